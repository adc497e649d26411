//! Checks the events of queue consultations, which use a separate enquiry conversation. The owner keeps the original
//! until a handover, and the enquiry ends as soon as the consultation does.

use super::Replay;
use super::consult::TRANSFERS_MAX;
use crate::checker::entities::Enquiry;
use crate::checker::model::Event;
use crate::checker::violation::Promise;
use routing::{AgentId, ConversationId, OfferId};

/// The fields that all events of an enquiry share.
#[derive(Debug, Clone, Copy)]
pub(super) struct EnquiryEvent {
    /// What it is about.
    conversation: ConversationId,
    /// Whose that is said to be.
    owner: AgentId,
    enquiry: ConversationId,
}

impl EnquiryEvent {
    pub(super) fn of(conversation: ConversationId, owner: AgentId, enquiry: ConversationId) -> Self {
        Self { conversation, owner, enquiry }
    }

    fn who(self) -> [String; 3] {
        [self.conversation.to_string(), self.owner.to_string(), self.enquiry.to_string()]
    }
}

impl Replay<'_> {
    /// the consulting agent owns the original conversation, regardless of what happens to the enquiry.
    fn asker_owns(&mut self, told: EnquiryEvent) {
        let own = self.known_owner(told.conversation).filter(|own| *own != Some(told.owner));
        if let Some(own) = own {
            let what = format!("{} is said to ask about it, while {own:?} owns it", told.owner);
            self.broken(Promise::R1, &told.who(), what);
        }
    }

    /// who asks again has ended what it asked by before.
    pub(super) fn enquiry_started(&mut self, told: EnquiryEvent) {
        self.asker_owns(told);
        let known = self.conversations.entry(told.conversation).or_default();
        // Any other operation in progress was dropped for it.
        known.transfer_to = None;
        known.advice.left_out = None;
        let former = known.asks_by.replace(told.enquiry);
        let asks = self.conversations.entry(told.enquiry).or_default();
        asks.enquiry = Some(Enquiry { asker: told.owner, told: None });
        if let Some(former) = former {
            self.broken(Promise::R7, &told.who(), format!("{former} goes on beside it"));
        }
    }

    /// who is said to have an enquiry has it, and where nobody is, nobody has.
    pub(super) fn enquiry_taken(&mut self, told: EnquiryEvent, agent: Option<AgentId>) {
        self.asker_owns(told);
        let has = self.known_owner(told.enquiry).filter(|has| *has != agent);
        if let Some(has) = has {
            let what = format!("{agent:?} is said to have the enquiry, while {has:?} has it");
            self.broken(Promise::R3, &told.who(), what);
        }
        let asks = self.conversations.entry(told.enquiry).or_default();
        if let Some(enquiry) = &mut asks.enquiry {
            enquiry.told = agent;
        }
    }

    /// what is said to be over was under way.
    pub(super) fn enquiry_ended(&mut self, told: EnquiryEvent, follows: bool) {
        self.asker_owns(told);
        let has = self.conversations.get(&told.enquiry).and_then(|known| known.owner);
        let is_there = |agent: AgentId| self.agents.get(&agent).is_some_and(|known| known.live);
        // What becomes of the conversation is reported next, unless the enquiry ends by itself.
        let next = self.events.get(self.now + 1).and_then(|next| next.kind.conversation());
        let taken_away = follows && next == Some(told.conversation);
        let left_out = has.filter(|has| taken_away && is_there(*has) && !is_there(told.owner));

        let known = self.conversations.entry(told.conversation).or_default();
        let left_out = left_out.filter(|_| known.transfers < TRANSFERS_MAX);
        known.advice.left_out = left_out;
        let (arrived, asked_by) = (known.arrived_at.is_some(), known.asks_by.take());
        let asks = self.conversations.entry(told.enquiry).or_default();
        asks.enquiry = None;
        // Given to who asks, it goes on like any other.
        asks.asked_no_more = has != Some(told.owner);
        if arrived && asked_by != Some(told.enquiry) {
            let what = format!("an enquiry is said to be over, under way was {asked_by:?}");
            self.broken(Promise::R3, &told.who(), what);
        }
    }

    /// who has an enquiry has what it is about only if that was transferred, and has it instead of the enquiry: the
    /// points of both are counted once.
    pub(super) fn had_by_enquiry(
        &mut self,
        event: &Event,
        id: ConversationId,
        agent: AgentId,
        enquiry: ConversationId,
    ) {
        let known = self.conversations.entry(id).or_default();
        let handed = known.transfer_in == Some(event.entry) && known.transfer_to == Some(agent);
        let (arrived, asked_by) = (known.arrived_at.is_some(), known.asks_by.take());
        let asks = self.conversations.entry(enquiry).or_default();
        let has = asks.owner;
        asks.enquiry = None;
        asks.asked_no_more = true;
        self.let_go(enquiry);
        if arrived && !(handed && asked_by == Some(enquiry) && has == Some(agent)) {
            let who = [id.to_string(), agent.to_string(), enquiry.to_string()];
            let what = format!(
                "has what it was asked about: transferred {handed}, asked by {asked_by:?}, which {has:?} had"
            );
            self.broken(Promise::R1, &who, what);
        }
    }

    /// an enquiry rings at others than who asks, unless a human wants it so.
    pub(super) fn rings_at_who_asks(
        &mut self,
        id: ConversationId,
        offer: OfferId,
        agent: AgentId,
        transfer: bool,
    ) {
        let enquiry = self.conversations.get(&id).and_then(|known| known.enquiry);
        if !transfer && enquiry.is_some_and(|enquiry| enquiry.asker == agent) {
            let who = [id.to_string(), agent.to_string(), offer.to_string()];
            self.broken(Promise::R4, &who, "an enquiry rings at who asks by it".to_owned());
        }
    }

    /// What must hold of enquiries between entries.
    pub(super) fn enquiry_settled(&mut self, id: ConversationId) {
        let Some(known) = self.conversations.get_mut(&id) else { return };
        let asked_no_more = std::mem::take(&mut known.asked_no_more);
        let (ended, owner) = (known.ended.is_some(), known.owner);
        let (enquiry, asks_by) = (known.enquiry, known.asks_by.filter(|_| known.arrived_at.is_some()));
        let work = owner.and_then(|owner| self.agents.get(&owner)?.holdings.get(&id));
        let over = ended || work.is_some_and(|work| work.wrapping);

        // it is over with what it is about, and with whose that was.
        let by = asks_by.and_then(|by| Some((by, self.conversations.get(&by)?.enquiry?.asker)));
        if let Some((by, asker)) = by.filter(|(_, asker)| over || owner != Some(*asker)) {
            let who = [id.to_string(), asker.to_string(), by.to_string()];
            self.broken(Promise::R7, &who, "its enquiry goes on, though nobody asks any more".to_owned());
            self.conversations.entry(id).or_default().asks_by = None;
        }
        // it ends when it is over.
        if asked_no_more && !over {
            self.broken(Promise::R7, &[id.to_string()], "was an enquiry, is over and goes on".to_owned());
        }
        // the owner is notified of who is consulted.
        if let (Some(Enquiry { asker, told }), Some(owner), false) = (enquiry, owner, over)
            && told != Some(owner)
        {
            let who = [id.to_string(), asker.to_string(), owner.to_string()];
            self.broken(Promise::R3, &who, "who asks was not told who has the enquiry".to_owned());
        }
    }
}
