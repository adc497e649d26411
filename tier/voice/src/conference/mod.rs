//! Decides who hears whom in a call that has guests: parties besides its customer and its agent.
//!
//! The agent is either with the customer or, during a hold, away from the customer. Switching between the customer and a
//! consulted guest is therefore the ordinary hold.

#[cfg(test)]
mod tests;

use crate::Party;
use std::collections::{BTreeMap, BTreeSet};

/// A guest's part in a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// Talks with the agent while the customer is on hold, and waits otherwise.
    Consulted,
    /// Takes part in the conference, and waits during a consultation.
    Member,
    /// Has taken the customer over. The two are alone.
    Successor,
    /// A supervisor whom nobody hears.
    Listening,
    /// A supervisor whom only the agent hears.
    Whispering,
    /// A supervisor who talks wherever the agent does.
    Joined,
}

/// A guest whose phone rings or is connected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Guest {
    pub party: Party,
    pub role: Role,
    pub has_answered: bool,
}

/// The parties of a call.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Parties {
    pub customer: Option<Party>,
    pub agent: Option<Party>,
    /// False during a hold.
    pub is_agent_with_customer: bool,
    pub guests: Vec<Guest>,
}

/// For each party, the parties that it hears.
pub type Hearing = BTreeMap<Party, BTreeSet<Party>>;

impl Parties {
    /// Who hears whom. Every party has an entry.
    pub fn hearing(&self) -> Hearing {
        let guests = self.guests.iter().map(|guest| guest.party);
        let all = guests.chain(self.customer).chain(self.agent);
        let mut hearing: Hearing = all.map(|party| (party, BTreeSet::new())).collect();

        let talkers = self.talkers();
        for &talker in &talkers {
            hearing.insert(talker, talkers.iter().copied().filter(|other| *other != talker).collect());
        }
        let Some(agent) = self.agent.filter(|agent| talkers.contains(agent)) else { return hearing };
        for supervisor in self.connected(Role::Listening).chain(self.connected(Role::Whispering)) {
            hearing.insert(supervisor, talkers.clone());
        }
        let heard_by_agent = hearing.entry(agent).or_default();
        heard_by_agent.extend(self.connected(Role::Whispering));
        if !self.is_agent_with_customer {
            // Before an answer, this is the ringing tone or the carrier's announcement.
            heard_by_agent.extend(self.with_role(Role::Consulted).map(|guest| guest.party));
        }
        hearing
    }

    /// The parties that all hear each other.
    fn talkers(&self) -> BTreeSet<Party> {
        if let Some(successor) = self.connected(Role::Successor).next() {
            return self.customer.into_iter().chain([successor]).collect();
        }
        let mut talkers: BTreeSet<Party> = self.connected(Role::Joined).chain(self.agent).collect();
        let is_on_hold = self.agent.is_some() && !self.is_agent_with_customer;
        let is_consulting = is_on_hold && self.with_role(Role::Consulted).next().is_some();
        talkers.extend(self.connected(if is_consulting { Role::Consulted } else { Role::Member }));
        if !is_on_hold {
            talkers.extend(self.customer);
        }
        talkers
    }

    fn with_role(&self, role: Role) -> impl Iterator<Item = &Guest> {
        self.guests.iter().filter(move |guest| guest.role == role)
    }

    fn connected(&self, role: Role) -> impl Iterator<Item = Party> {
        self.with_role(role).filter(|guest| guest.has_answered).map(|guest| guest.party)
    }
}
