//! Callbacks, and abandoned conversations whose place is resumed.

use super::{ConvNo, Conversation, Cx, Domain, State};
use crate::callback::{Callback, CallbackSettings, EXPIRED, NOT_REACHED};
use crate::command::By;
use crate::event::{Ending, EventKind, OfferEnd, Requeued, Revoked};
use crate::shard::PlantedBug;
use crate::{LogTime, Span};
use serde::{Deserialize, Serialize};

/// A callback under way.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Calling {
    pub(crate) callback: Callback,
    /// As they were when it was asked for.
    terms: CallbackSettings,
    /// When it expires; none: that waits for an offer's outcome.
    pub(crate) due: Option<LogTime>,
}

impl Conversation {
    /// Until when nobody is offered it: it stands in no line.
    pub(crate) fn rests_until(&self) -> Option<LogTime> {
        self.calling.as_ref()?.callback.not_before
    }
}

impl Domain {
    /// Callbacks that wait and stand in no line.
    pub(crate) fn resting(&self) -> impl Iterator<Item = &Conversation> {
        self.index.0.resting.iter().map(|no| self.conv(*no)).filter(|conv| conv.state == State::Waiting)
    }

    /// How long a connection may take that is made after an accept, if there is a second step.
    pub(crate) fn connects_within(&self, no: ConvNo) -> Option<Span> {
        let conversation = self.conv(no);
        match &conversation.calling {
            Some(calling) => Some(calling.terms.dial),
            None => self.settings.handling.connects_within(conversation.channel),
        }
    }

    /// A conversation that waits, or rings, is one that is to be called back, by these settings and not before that
    /// time.
    pub(crate) fn call_back(
        &mut self,
        cx: &mut Cx<'_>,
        no: ConvNo,
        terms: CallbackSettings,
        contact: String,
        not_before: Option<LogTime>,
    ) {
        let ringing = self.conv(no).offer.is_some();
        let offer = ringing.then(|| self.take_offer(cx, no, OfferEnd::Revoked(Revoked::CalledBack)));
        self.take_offers(cx, no, Revoked::CalledBack);
        if !ringing {
            self.leave_lines(no);
        }
        self.clear_wait(no);
        // Its time starts now, whether its clock stands still or not.
        self.run_clock(cx.now, no);
        self.note_clock_of(no);
        let expires_at = cx.now + terms.expires_after;
        let callback =
            Callback { contact: contact.clone(), requested_at: cx.now, attempts: 0, not_before, expires_at };
        let conversation = self.conv_mut(no);
        conversation.calling = Some(Box::new(Calling { callback, terms, due: Some(expires_at) }));
        if cx.planted(PlantedBug::CallbackToTheEnd) {
            conversation.arrived_at = cx.now;
        }
        self.retime(no);
        self.rest_until(no, not_before);
        let conversation = no.id(self.id);
        self.emit(cx, EventKind::CallbackRequested { conversation, contact, not_before, expires_at });
        match offer {
            Some(offer) => _ = self.wait_after_offer(cx, no, &offer, Requeued::Revoked),
            None => self.enter_lines(no),
        }
    }

    /// An agent dialled and did not reach the customer: it waits again, and rests first, or that was the last attempt.
    pub(crate) fn not_reached(&mut self, cx: &mut Cx<'_>, no: ConvNo, reason: String) {
        let offer = self.take_offer(cx, no, OfferEnd::NotConnected { reason });
        let calling = self.conv_mut(no).calling.as_mut().expect("only callbacks are tried");
        calling.callback.attempts += 1;
        let attempts = calling.callback.attempts;
        let again = attempts < calling.terms.attempts;
        let not_before = again.then(|| cx.now + calling.terms.retry_after);
        let conversation = no.id(self.id);
        self.emit(cx, EventKind::CallbackTried { conversation, attempts, not_before });
        if !again {
            let ending = Ending::Closed { reason: NOT_REACHED.to_owned(), by: By::System };
            self.end(cx, no, ending, String::new(), Revoked::Closed);
            return;
        }
        if !cx.planted(PlantedBug::CalledTooEarly) {
            self.rest_until(no, not_before);
        }
        self.wait_after_offer(cx, no, &offer, Requeued::NotConnected);
    }

    /// Nobody is offered it before then. It stands in no line.
    fn rest_until(&mut self, no: ConvNo, until: Option<LogTime>) {
        self.rest_no_more(no);
        if until.is_none() {
            return;
        }
        if let Some(calling) = &mut self.conv_mut(no).calling {
            calling.callback.not_before = until;
            self.index.0.resting.insert(no);
            self.retime(no);
        }
    }

    fn rest_no_more(&mut self, no: ConvNo) {
        if let Some(calling) = &mut self.conv_mut(no).calling {
            calling.callback.not_before = None;
            self.retime(no);
        }
        self.index.0.resting.remove(&no);
    }

    /// A callback has rested: it stands in its lines from now on.
    pub(crate) fn rested(&mut self, no: ConvNo) {
        self.rest_no_more(no);
        if self.conv(no).state == State::Waiting {
            self.rules_go_on(no);
            self.enter_lines(no);
        }
    }

    /// A callback stood for as long as it may; if an offer of it is live, that is waited for.
    pub(crate) fn callback_over(&mut self, cx: &mut Cx<'_>, no: ConvNo) {
        if let Some(calling) = &mut self.conv_mut(no).calling {
            calling.due = None;
        }
        if self.conv(no).state == State::Waiting {
            let ending = Ending::Closed { reason: EXPIRED.to_owned(), by: By::System };
            self.end(cx, no, ending, String::new(), Revoked::Expired);
        }
    }

    /// A callback comes to wait: that it expires need not wait any longer.
    pub(crate) fn callback_runs_on(&mut self, no: ConvNo) {
        let Some(calling) = &mut self.conv_mut(no).calling else { return };
        if calling.due.is_none() {
            calling.due = Some(calling.callback.expires_at);
            self.retime(no);
        }
    }

    /// It is no callback any more: the customer was reached, or it ended.
    pub(crate) fn end_callback(&mut self, no: ConvNo) {
        self.rest_no_more(no);
        if self.conv_mut(no).calling.take().is_some() {
            self.retime(no);
        }
    }

    /// The abandoned conversation whose place one that starts now by this channel has again, if there is one.
    pub(crate) fn resumes(&self, cx: &Cx<'_>, former: ConvNo, channel: crate::Channel) -> bool {
        let within = self.settings.callback.map_or(Span::ZERO, |settings| settings.resume_within);
        self.conversations.get(&former).is_some_and(|conversation| {
            let lately = conversation.ended_at.is_some_and(|ended| ended + within >= cx.now);
            let free = !conversation.resumed || cx.planted(PlantedBug::ResumedTwice);
            let abandoned = conversation.state == State::Ended(Box::new(Ending::Abandoned));
            within > Span::ZERO && abandoned && lately && free && conversation.channel == channel
        })
    }
}
