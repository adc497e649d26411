//! What a call wants of its room.

use crate::situation::Situation;
use std::collections::{BTreeMap, BTreeSet};
use voice::Party;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Plan {
    /// `None` until the store and the cluster have been read. The room adds what only it knows.
    pub situation: Option<Situation>,
    pub customer: Option<Party>,
    /// The phone of the agent who attends to the customer.
    pub agent: Option<Party>,
    /// That agent's id; empty if there is none.
    pub agent_id: String,
    /// The parties that have answered.
    pub answered: BTreeSet<Party>,
    /// Who hears whom. A party that still rings is heard as ringback, or as what its network plays.
    pub hears: BTreeMap<Party, BTreeSet<Party>>,
    /// The customer and the outside numbers, which get the keys of those whom they hear.
    pub outsiders: BTreeSet<Party>,
    /// The conversation is over, and the customer only hears a closing message or talks to an outside number.
    pub is_ending: bool,
}

impl Plan {
    pub(super) fn heard_by(&self, listener: Party) -> impl Iterator<Item = Party> {
        self.hears.get(&listener).into_iter().flatten().copied()
    }

    /// The parties that get a party's keys. So a customer can use the menu of an outside number, such as a payment line.
    pub(super) fn key_receivers(&self, sender: Party) -> Vec<Party> {
        let hears_sender = |outsider: &Party| self.heard_by(*outsider).any(|party| party == sender);
        self.outsiders.iter().copied().filter(hears_sender).collect()
    }
}
