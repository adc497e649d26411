//! Consulting a queue. This creates an enquiry: a separate conversation to which all waiting rules apply, and which
//! ends with the original conversation.

use super::{AgentNo, ConvNo, Cx, Domain, State};
use crate::command::{By, TransferFallback, TransferTarget};
use crate::event::{Ending, EventKind, How, Revoked};
use crate::shard::PlantedBug;
use crate::view::Lease;
use crate::{Points, Span};

/// How long an enquiry excludes the agent who made it: longer than any wait and any other exclusion.
const ASKER_EXCLUDED: Span = Span::seconds(31 * 24 * 3_600);

impl Domain {
    /// What an enquiry is about, while it is one.
    pub(crate) fn enquires_about(&self, no: ConvNo) -> Option<ConvNo> {
        let about = ConvNo::of(*self.conv(no).continues.as_deref()?, self.id)?;
        let asked = self.conversations.get(&about)?.enquiry.as_deref();
        (asked == Some(&no)).then_some(about)
    }

    /// Who has the enquiry about a conversation and is there: it can be given the conversation.
    pub(crate) fn enquired(&self, no: ConvNo) -> Option<AgentNo> {
        match self.conv(*self.conv(no).enquiry.as_deref()?).state {
            State::Assigned(agent) if self.agent(agent).lease == Lease::Live => Some(agent),
            _ => None,
        }
    }

    /// Who asks by a conversation, if it is an enquiry.
    pub(super) fn asker(&self, no: ConvNo) -> Option<AgentNo> {
        self.enquires_about(no).and_then(|about| self.conv(about).owner())
    }

    /// An enquiry rings at others than who asks.
    pub(crate) fn keep_from_asker(&mut self, cx: &Cx<'_>, no: ConvNo) {
        if let Some(asker) = self.asker(no).filter(|asker| !self.conv(no).is_excluded(*asker)) {
            self.exclude_until(no, asker, cx.now + ASKER_EXCLUDED);
        }
    }

    /// A conversation was assigned or released. If it is an enquiry, this notifies the agent who made it.
    pub(super) fn enquiry_is_with(&mut self, cx: &mut Cx<'_>, no: ConvNo, agent: Option<AgentNo>) {
        let Some(about) = self.enquires_about(no) else { return };
        let Some(owner) = self.conv(about).owner() else { return };
        // Given to who asks, by hand, it is a conversation like any other.
        if agent == Some(owner) {
            self.part(cx, about, By::System);
            return;
        }
        let (conversation, owner, enquiry) = (about.id(self.id), owner.id(self.id), no.id(self.id));
        let agent = agent.map(|agent| agent.id(self.id));
        self.emit(cx, EventKind::EnquiryTaken { conversation, owner, enquiry, agent });
    }

    /// An enquiry ends, or its contact does.
    pub(super) fn enquiry_over(&mut self, cx: &mut Cx<'_>, no: ConvNo) {
        if let Some(about) = self.enquires_about(no) {
            self.part(cx, about, By::System);
        }
    }

    /// The enquiry about a conversation is over, if there is one. It ends once what is under way is done, since that may
    /// have it in hand.
    pub(crate) fn end_enquiry(&mut self, cx: &mut Cx<'_>, no: ConvNo, by: By) {
        if self.conv(no).enquiry.is_none() || cx.planted(PlantedBug::EnquiryGoesOn) {
            return;
        }
        if let Some(enquiry) = self.part(cx, no, by.clone()) {
            cx.left_over.push((enquiry, by));
        }
    }

    /// Ends the enquiries that are about nothing any more.
    pub(crate) fn end_left_over(&mut self, cx: &mut Cx<'_>) {
        while let Some((no, by)) = cx.left_over.pop() {
            if !self.conv(no).is_terminal() {
                let ending = Ending::Closed { reason: "the enquiry is over".to_owned(), by };
                self.end(cx, no, ending, String::new(), Revoked::Closed);
            }
        }
    }

    /// A conversation and the enquiry about it have nothing to do with each other any more.
    fn part(&mut self, cx: &mut Cx<'_>, no: ConvNo, by: By) -> Option<ConvNo> {
        let enquiry = *self.conv_mut(no).enquiry.take()?;
        if let Some(owner) = self.conv(no).owner() {
            let (conversation, owner) = (no.id(self.id), owner.id(self.id));
            let enquiry = enquiry.id(self.id);
            self.emit(cx, EventKind::EnquiryEnded { conversation, owner, enquiry, by });
        }
        Some(enquiry)
    }

    /// The agent with the enquiry gets the original conversation instead, at the same points.
    pub(crate) fn hand_over_to_enquired(&mut self, cx: &mut Cx<'_>, no: ConvNo, by: By) {
        let (Some(agent), Some(enquiry)) = (self.enquired(no), self.conv(no).enquiry.as_deref().copied())
        else {
            return;
        };
        let (domain, hop) = (self.id, self.conv(no).hops + 1);
        let (target, fallback) = (TransferTarget::Agent(agent.id(domain)), TransferFallback::Source);
        self.conv_mut(no).hops = hop;
        self.emit(cx, EventKind::TransferStarted { conversation: no.id(domain), target, fallback, hop, by });
        self.take_offers(cx, no, Revoked::Transferred);
        self.take_offers(cx, enquiry, Revoked::Closed);
        self.set_idle(cx, enquiry, false, By::System);
        self.conv_mut(no).enquiry = None;
        let (weight, channel) = (self.conv(enquiry).weight, self.conv(no).channel);
        self.release(cx, enquiry);
        self.release_to_wait(cx, no);
        self.change_load(agent, |agent| {
            agent.hold_points(channel, Points(0), weight);
            agent.index.0.counts[channel.index()] += 1;
        });
        self.conv_mut(no).from_queue = None;
        self.assign(cx, no, agent, weight, How::Enquiry(enquiry.id(domain)));
        self.conclude(cx, enquiry, Ending::Completed { disposition: None }, String::new(), Some(agent));
    }
}
