//! Conversations that are offered to several agents at once.

use super::{AgentNo, ConvNo, Conversation, Cx, Domain, Offer};
use crate::event::{OfferEnd, Revoked};
use crate::shard::PlantedBug;

impl Conversation {
    /// Its live offers, in the order of their numbers.
    pub(crate) fn offers(&self) -> impl Iterator<Item = &Offer> {
        self.offer.as_deref().into_iter().chain(self.also.iter().flat_map(|also| also.iter()))
    }

    /// The live offer that this agent has of it.
    pub(crate) fn offer_to(&self, agent: AgentNo) -> Option<&Offer> {
        self.offers().find(|offer| offer.agent == agent)
    }

    /// Takes the first offer away; the next one is the first.
    pub(super) fn take_first_offer(&mut self) -> Option<Box<Offer>> {
        let first = self.offer.take();
        if let Some(also) = &mut self.also {
            self.offer = Some(Box::new(also.remove(0)));
            if also.is_empty() {
                self.also = None;
            }
        }
        first
    }

    /// Makes an offer the first one, so that it is the one that is accepted or ended. What stays is in order again as
    /// soon as it is gone.
    fn bring_forward(&mut self, which: impl Fn(&Offer) -> bool) {
        let Some(also) = &mut self.also else { return };
        let Some(at) = also.iter().position(which) else { return };
        let chosen = also.remove(at);
        if let Some(first) = self.offer.replace(Box::new(chosen)) {
            let place = also.partition_point(|other| other.number < first.number);
            also.insert(place, *first);
        }
    }
}

impl Domain {
    /// Makes an agent's offer of a conversation the first one.
    pub(crate) fn bring_forward(&mut self, no: ConvNo, agent: AgentNo) {
        if self.conv(no).also.is_none() {
            return;
        }
        self.conv_mut(no).bring_forward(|offer| offer.agent == agent);
    }

    /// Makes the offer of this number the first one.
    pub(super) fn bring_number_forward(&mut self, no: ConvNo, number: u64) {
        if self.conv(no).also.is_none() {
            return;
        }
        self.conv_mut(no).bring_forward(|offer| offer.number == number);
    }

    /// One agent has accepted, so all other offers are withdrawn. The first offer is the one that stays.
    pub(crate) fn withdraw_others(&mut self, cx: &mut Cx<'_>, no: ConvNo) {
        if cx.planted(PlantedBug::RingsOn) {
            return;
        }
        while let Some(also) = self.conv(no).also.as_deref() {
            let (stays, goes) = (self.conv(no).offer.as_ref().map(|offer| offer.agent), also[0].agent);
            self.bring_forward(no, goes);
            self.take_offer(cx, no, OfferEnd::Revoked(Revoked::Taken));
            if let Some(stays) = stays {
                self.bring_forward(no, stays);
            }
        }
    }

    /// Takes away all offers of a conversation.
    pub(crate) fn take_offers(&mut self, cx: &mut Cx<'_>, no: ConvNo, why: Revoked) {
        while self.conv(no).offer.is_some() {
            self.take_offer(cx, no, OfferEnd::Revoked(why));
        }
    }
}
