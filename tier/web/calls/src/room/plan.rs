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
    /// The parties that have answered.
    pub answered: BTreeSet<Party>,
    /// Who hears whom. A party that still rings is heard as ringback, or as what its network plays.
    pub hears: BTreeMap<Party, BTreeSet<Party>>,
    /// The customer and the outside numbers, which get the keys that staff press.
    pub outsiders: BTreeSet<Party>,
    /// The conversation is over, and the customer only hears a closing message or talks to an outside number.
    pub is_ending: bool,
}

impl Plan {
    pub(super) fn heard_by(&self, listener: Party) -> impl Iterator<Item = Party> {
        self.hears.get(&listener).into_iter().flatten().copied()
    }

    /// The parties that get a party's keys. The customer's go on only after a transfer to an outside number.
    pub(super) fn key_receivers(&self, sender: Party) -> Vec<Party> {
        if self.outsiders.contains(&sender) && !self.is_ending {
            return Vec::new();
        }
        let hears_sender = |outsider: &Party| self.heard_by(*outsider).any(|party| party == sender);
        self.outsiders.iter().copied().filter(hears_sender).collect()
    }
}
