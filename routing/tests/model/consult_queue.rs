//! Enquiries: "Consulting a queue" of the rules.

use super::Did;
use super::consult::may_say;
use super::state::{ModelDomain, not_allowed, unknown, wrong_state};
use routing::command::{By, TransferFallback, TransferTarget};
use routing::criteria::Criteria;
use routing::event::{Ending, How, Place, Revoked, Subject};
use routing::outcome::DoneWhat;
use routing::settings::limits;
use routing::view::{Lease, Stage};
use routing::{AgentId, ConversationId, EventKind, Points, QueueId, Rejected, Span};

impl ModelDomain {
    pub fn consult_queue(&mut self, id: ConversationId, queue: QueueId, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        let c = self.conv(id)?.clone();
        let Stage::Assigned(owner) = c.stage else { return Err(wrong_state(&c)) };
        may_say(&by, owner)?;
        let Some(line) = self.queues.get(&queue) else { return Err(unknown("queue", queue)) };
        if self.is_about(id).is_some() {
            return Err(not_allowed());
        }
        let waits_there = |former: ConversationId| {
            matches!(&self.convs[&former].stage, Stage::Waiting(_))
                && self.convs[&former].queues.contains(&queue)
        };
        if !c.enquiry.is_some_and(waits_there) && self.waiting_in(queue) >= line.settings.waiting_max {
            return Err(Rejected::Full { what: String::new(), limit: 0, remedy: String::new() });
        }
        self.check_classes(&Criteria::default(), c.own_weight)?;

        self.end_enquiry(id, by.clone());
        self.end_left_over();
        self.end_offers(id, Revoked::Transferred);
        let place = Place::Queues(vec![queue]);
        let mut asks = self.fresh(c.touchpoint, c.channel, c.priority, place, vec![queue], c.accept);
        let enquiry = asks.id;
        (asks.own_weight, asks.continues) = (c.own_weight, Some(id));
        asks.stays_with_agent = c.stays_with_agent;
        (asks.customer, asks.reference) = (c.customer.clone(), c.reference.clone());
        self.c(id).enquiry = Some(enquiry);
        let arrived = EventKind::Arrived {
            conversation: enquiry,
            touchpoint: c.touchpoint,
            channel: c.channel,
            priority: c.priority,
            customer: c.customer,
            reference: c.reference,
            continues: Some(id),
        };
        self.admit(asks, arrived, Criteria::default(), None);
        self.emit(EventKind::EnquiryStarted { conversation: id, owner, enquiry, queue, by });
        Ok((DoneWhat::Ok, Subject::Conversation(id)))
    }

    /// What an enquiry is about.
    pub fn is_about(&self, enquiry: ConversationId) -> Option<ConversationId> {
        let about = self.convs.values().find(|c| c.enquiry == Some(enquiry));
        about.map(|c| c.id)
    }

    /// It rings at others than who asks.
    pub fn not_to_who_asks(&mut self, id: ConversationId) {
        let asker = self.is_about(id).and_then(|about| self.convs[&about].stage.owner());
        if let Some(asker) = asker
            && !self.convs[&id].excluded.contains_key(&asker)
        {
            let until = self.now + Span::seconds(31 * 24 * 3_600);
            self.exclude_until(id, asker, until);
        }
    }

    pub fn enquiry_taken(&mut self, enquiry: ConversationId, agent: AgentId) {
        let Some(conversation) = self.is_about(enquiry) else { return };
        match self.convs[&conversation].stage.owner() {
            Some(owner) if owner == agent => self.enquiry_over(enquiry),
            Some(owner) => {
                let agent = Some(agent);
                self.emit(EventKind::EnquiryTaken { conversation, owner, enquiry, agent });
            }
            None => panic!("{conversation} has an enquiry and no owner"),
        }
    }

    /// It ended, or its contact did.
    pub fn enquiry_over(&mut self, enquiry: ConversationId) {
        if let Some(about) = self.is_about(enquiry) {
            self.forget_enquiry(about, By::System);
        }
    }

    fn forget_enquiry(&mut self, conversation: ConversationId, by: By) -> ConversationId {
        let owner = self.convs[&conversation].stage.owner().expect("who asks owns it");
        let enquiry = self.c(conversation).enquiry.take().expect("there is one");
        self.emit(EventKind::EnquiryEnded { conversation, owner, enquiry, by });
        enquiry
    }

    /// The agent who consulted is now alone with the conversation, or has lost it.
    pub fn end_enquiry(&mut self, id: ConversationId, by: By) {
        if self.convs[&id].enquiry.is_some() {
            let enquiry = self.forget_enquiry(id, by.clone());
            self.left_over.push((enquiry, by));
        }
    }

    pub fn end_left_over(&mut self) {
        while let Some((enquiry, by)) = self.left_over.pop() {
            if !self.convs[&enquiry].stage.is_terminal() {
                let ending = Ending::Closed { reason: "the enquiry is over".to_owned(), by };
                self.end(enquiry, ending, Revoked::Closed, String::new());
            }
        }
    }

    /// The previous agent no longer has it.
    pub fn enquiry_returned(&mut self, enquiry: ConversationId) {
        if let Some(conversation) = self.is_about(enquiry) {
            let owner = self.convs[&conversation].stage.owner().expect("who asks owns it");
            self.emit(EventKind::EnquiryTaken { conversation, owner, enquiry, agent: None });
        }
    }

    pub fn take_enquiry_back(&mut self, id: ConversationId, enquiry: ConversationId, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        let has_it = self.convs[&enquiry].stage.owner();
        if !matches!(&by, By::Agent(desk) if Some(desk.agent) == has_it) {
            may_say(&by, self.convs[&id].stage.owner().expect("who asks owns it"))?;
        }
        self.end_enquiry(id, by);
        Ok((DoneWhat::Ok, Subject::Conversation(id)))
    }

    /// Who has the enquiry, and is there.
    fn enquired(&self, id: ConversationId) -> Option<AgentId> {
        match self.convs[&self.convs[&id].enquiry?].stage {
            Stage::Assigned(agent) if self.people[&agent].lease == Lease::Live => Some(agent),
            _ => None,
        }
    }

    pub fn complete_enquiry(&mut self, id: ConversationId, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        let c = &self.convs[&id];
        may_say(&by, c.stage.owner().expect("who asks owns it"))?;
        if self.enquired(id).is_none() {
            return Err(wrong_state(c));
        }
        if c.hops == limits::HOPS_MAX {
            return Err(Rejected::HopLimit { limit: limits::HOPS_MAX });
        }
        self.give_to_enquired(id, by);
        Ok((DoneWhat::Ok, Subject::Conversation(id)))
    }

    /// Whether who has the enquiry takes over from an owner who is gone.
    pub fn enquired_takes_over(&mut self, id: ConversationId) -> bool {
        let takes = self.enquired(id).is_some() && self.convs[&id].hops < limits::HOPS_MAX;
        if takes {
            self.give_to_enquired(id, By::System);
        }
        takes
    }

    fn give_to_enquired(&mut self, id: ConversationId, by: By) {
        let agent = self.enquired(id).expect("asked before");
        let owner = self.convs[&id].stage.owner().expect("who asks owns it");
        let (target, fallback) = (TransferTarget::Agent(agent), TransferFallback::Source);
        self.c(id).hops += 1;
        let hop = self.convs[&id].hops;
        self.emit(EventKind::TransferStarted { conversation: id, target, fallback, hop, by });
        self.end_offers(id, Revoked::Transferred);
        let enquiry = self.c(id).enquiry.take().expect("there is one");
        self.end_offers(enquiry, Revoked::Closed);
        self.rest(enquiry, agent, false, By::System);
        self.emit(EventKind::Released { conversation: id, agent: owner });
        // Its points are the conversation's from now on.
        let weight = std::mem::replace(&mut self.c(enquiry).weight, Points(0));
        self.c(id).came_from = None;
        self.give(id, agent, How::Enquiry(enquiry), weight);
        self.c(enquiry).weight = weight;
        self.end(enquiry, Ending::Completed { disposition: None }, Revoked::Closed, String::new());
        self.free_owner(owner);
    }
}
