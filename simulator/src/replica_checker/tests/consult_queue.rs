//! Generates queue consultations for a test log, from a separate random stream.

use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use routing::command::{By, Desk};
use routing::view::{ConversationView, DomainView, Stage};
use routing::{AgentId, Command, QueueId};

pub struct Enquiries {
    rng: ChaCha8Rng,
}

impl Enquiries {
    pub fn new(seed: u64) -> Self {
        Self { rng: ChaCha8Rng::seed_from_u64(seed ^ 0xe9_01e5) }
    }

    pub fn chance(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }

    fn one<T: Clone>(&mut self, all: &[T]) -> Option<T> {
        if all.is_empty() { None } else { Some(all[self.rng.random_range(0..all.len())].clone()) }
    }

    fn desk(view: &DomainView, agent: AgentId) -> Option<Desk> {
        Some(Desk { agent, epoch: view.agents.get(&agent)?.epoch })
    }

    /// An owner consults a queue, or what comes of that.
    pub fn command(&mut self, view: &DomainView, boss: By) -> Option<Command> {
        let assigned = view.conversations.values().filter(|c| matches!(c.stage, Stage::Assigned(_)));
        let (asking, alone): (Vec<_>, Vec<_>) = assigned.cloned().partition(|c| c.enquiry.is_some());
        match self.one(&asking).filter(|_| self.chance(80)) {
            Some(c) => self.goes_on(view, &c, boss),
            None => self.begins(view, &alone, boss),
        }
    }

    /// Uses a queue in which another agent is available.
    fn begins(&mut self, view: &DomainView, alone: &[ConversationView], boss: By) -> Option<Command> {
        let c = self.one(alone)?;
        let owner = c.stage.owner()?;
        let ready = view.agents.values().filter(|a| a.takes_offers() && a.id != owner);
        let queues: Vec<QueueId> = ready.flat_map(|a| a.settings.queues.iter().copied()).collect();
        let queue = self.one(&queues)?;
        let by = if self.chance(20) { boss } else { By::Agent(Self::desk(view, owner)?) };
        Some(Command::ConsultQueue { conversation: c.id, queue, by })
    }

    fn goes_on(&mut self, view: &DomainView, c: &ConversationView, boss: By) -> Option<Command> {
        let (conversation, owner) = (c.id, c.stage.owner()?);
        let enquiry = view.conversations.get(&c.enquiry?)?;
        if let Some(offer) = &enquiry.offer {
            let (desk, connecting, offer) = (Self::desk(view, offer.agent)?, offer.connecting, offer.id);
            return Some(match connecting {
                true => Command::Connected { desk, offer },
                false => Command::Accept { desk, offer },
            });
        }
        let own = Self::desk(view, owner)?;
        let Some(asked) = enquiry.stage.owner() else {
            // Nobody has room yet.
            return self.chance(20).then_some(Command::EndConsult { conversation, by: By::Agent(own) });
        };
        let asked = Self::desk(view, asked)?;
        Some(match self.rng.random_range(0..10) {
            0..4 => Command::CompleteConsult { conversation, by: By::Agent(own) },
            4 => Command::EndConsult { conversation, by: By::Agent(own) },
            5 => Command::EndConsult { conversation, by: By::Agent(asked) },
            6 => Command::EndContact { conversation: enquiry.id, by: By::Agent(asked) },
            7 => Command::LoseLease { desk: if self.chance(50) { own } else { asked } },
            8 => Command::EndContact { conversation, by: By::Agent(own) },
            _ => Command::LogOut { agent: owner, by: boss },
        })
    }
}
