//! The deadlines of a conversation.

use super::table::Derived;
use super::{ConvNo, Conversation, Domain, State};
use crate::LogTime;
use crate::deadlines::{Due, First};

impl Conversation {
    /// Each of its deadlines but for that of its offers. Of its exclusions all are named; only the first to end is waited for.
    pub(crate) fn each_due(&self, mut look: impl FnMut(Option<LogTime>, Due)) {
        let no = self.no;
        match self.state {
            State::Waiting | State::Offered => {
                for (agent, until) in &self.excluded {
                    look(Some(*until), Due::Exclusion(no, *agent));
                }
                look(self.waive_at, Due::Waive(no));
                look(self.fallback_deadline, Due::Fallback(no));
                look(self.seeking.as_ref().and_then(|seeking| seeking.until), Due::Step(no));
                look(self.standing.as_ref().and_then(|stand| stand.due), Due::Rule(no));
                look(self.rests_until(), Due::Rested(no));
                if !self.clock_stands() {
                    look(self.wait_deadline, Due::Wait(no));
                    look(self.calling.as_ref().and_then(|calling| calling.due), Due::Callback(no));
                }
            }
            State::Assigned(_) | State::Wrapping(_) => {
                let over =
                    if let State::Assigned(_) = self.state { Due::Assigned(no) } else { Due::WrapUp(no) };
                look(self.work_deadline, over);
                look(self.grace_deadline, Due::Grace(no));
            }
            State::Transferring => {
                look(self.departure.as_ref().and_then(|departure| departure.deadline), Due::Recall(no));
            }
            State::Ended(_) => look(self.forget_at, Due::Forget(no)),
        }
    }

    fn first_due(&self) -> First {
        let mut first = First::default();
        let mut look = |at: Option<LogTime>, due: Due| {
            if let Some(at) = at {
                first = first.or(at, due);
            }
        };
        look(self.offer.as_ref().map(|offer| offer.deadline), Due::Offer(self.no));
        self.each_due(look);
        first
    }
}

impl Domain {
    /// A conversation's deadlines changed. To be called after every change of one of them.
    pub(crate) fn retime(&mut self, no: ConvNo) {
        self.index.0.deadlines.retime(no);
    }

    /// Lists what changed under its first deadline. To be called before deadlines are looked at.
    pub(crate) fn settle_deadlines(&mut self) {
        while let Some(no) = self.index.0.deadlines.next_retimed() {
            // It may be forgotten since.
            let Some(conversation) = self.conversations.get_mut(&no) else { continue };
            let now = conversation.first_due();
            let before = std::mem::replace(&mut conversation.listed.0, now);
            if before != now {
                self.index.0.deadlines.relist(no, before, now);
            }
        }
    }

    /// The next deadline that is due at `now`. The caller must change the state that made it due.
    pub(crate) fn pop_due(&mut self, now: LogTime) -> Option<Due> {
        self.settle_deadlines();
        let (_, due) = self.index.0.deadlines.pop_due(now)?;
        if let Some(no) = due.conversation() {
            self.list_anew(no);
        }
        Some(due)
    }

    /// A conversation is gone, and with it the deadline that it is listed under.
    pub(crate) fn forget(&mut self, no: ConvNo) {
        if let Some(listed) = self.conversations.get(&no).map(|conversation| conversation.listed.0) {
            self.index.0.deadlines.relist(no, listed, First::default());
            self.conversations.remove(&no);
        }
    }

    /// A conversation is not listed, and is to be.
    pub(super) fn list_anew(&mut self, no: ConvNo) {
        self.conv_mut(no).listed = Derived::default();
        self.retime(no);
    }
}
