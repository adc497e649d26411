//! Decides a call's next step. It is pure and looks only at the current state, so a step that failed is chosen again.
//!
//! The customer is only ever joined to the phone of the owner, or of the agent who has accepted an offer.

mod delays;
mod ending;
mod party_states;
mod routing;
#[cfg(test)]
mod tests;

pub use ending::{Ending, Outcome, Side};
pub use party_states::{Cause, Line, PartyStates, Role};
pub use routing::{AgentCommand, Offer, Owner, Routing};

use std::time::{Duration, Instant};

/// A caller who is answered sooner hears only ringing.
const MUSIC_AFTER: Duration = Duration::from_secs(2);
/// Music that ends or fails is rung at most this often.
const MUSIC_EVERY: Duration = Duration::from_secs(10);
/// A phone that is busy without ringing may still have its last call, whose end is on its way.
const BUSY_PAUSE: Duration = Duration::from_millis(500);
/// We give up this long before an offer's deadline. Otherwise an unanswered callback would count as a missed offer, not
/// as an attempt.
const DEADLINE_MARGIN: Duration = Duration::from_secs(2);

/// What the store, the cluster and the touchpoint's settings say about a call.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Context {
    pub routing: Routing,
    /// Whether `routing` is up to date, and commands may be sent to the cluster.
    pub may_send_commands: bool,
    /// Whether the cluster has refused to take the call back from its owner.
    pub is_stuck: bool,
    /// Whether the store has ended it.
    pub is_closed: bool,
    /// Whether the store knows it as a callback.
    pub is_booked: bool,
    /// The agent who wants the customer on hold.
    pub held_by: Option<String>,
    pub has_music: bool,
    /// Time for a customer, or an owner, to answer.
    pub ring_max: Duration,
}

/// One thing to do next, at the dialer or in routing.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub enum Step {
    Ring {
        role: Role,
        offer: Option<String>,
    },
    /// Hangs a line up, and remembers it as unanswered.
    GiveUp(Role),
    /// Hangs a line up, and forgets it.
    Drop(Role),
    /// Lets the customer hear this role.
    Join(Role),
    /// Lets the customer hear nobody.
    Park,
    Command {
        agent: String,
        command: AgentCommand,
    },
    /// Withdraws the offers whose phones could not be dialled, by returning the call to this queue.
    Requeue(String),
    /// Hangs all lines up.
    Finish(Ending),
}

/// The state of a live call, as staff see it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Progress {
    /// No phone rings, and the customer talks to nobody.
    Waiting,
    /// This agent's phone rings, and the customer talks to nobody.
    RingingAgent(String),
    /// The customer's phone rings.
    RingingCustomer,
    /// The customer and this agent hear each other.
    Talking(String),
    /// The customer is on hold.
    Held,
}

/// Everything from which the next step is decided.
#[allow(missing_docs, reason = "the names say it all")]
pub struct CallSnapshot<'a> {
    pub context: &'a Context,
    pub party_states: &'a PartyStates,
    pub now: Instant,
}

impl CallSnapshot<'_> {
    /// The next step, if any. Steps that need neither the store nor the cluster come first, so that no outage delays
    /// them.
    pub fn next(&self) -> Option<Step> {
        (self.ending().map(Step::Finish))
            .or_else(|| self.drop_phone())
            .or_else(|| self.give_up())
            .or_else(|| self.end_delay())
            .or_else(|| self.connect_audio())
            .or_else(|| self.ring_customer())
            .or_else(|| self.next_command())
            .or_else(|| self.requeue())
            .or_else(|| self.ring_phone())
            .or_else(|| self.redial())
    }

    /// The state that staff see.
    pub fn progress(&self) -> Progress {
        let party_states = self.party_states;
        let is_dialling =
            !party_states.is_incoming && party_states.customer.as_ref().is_some_and(Line::is_ringing);
        match (party_states.talker(), party_states.phones.iter().find(|(_, line)| line.party.is_ok())) {
            (Some(agent), _) if party_states.phones[agent].is_held => Progress::Held,
            (Some(agent), _) => Progress::Talking(agent.to_owned()),
            _ if is_dialling => Progress::RingingCustomer,
            _ if self.attendant().is_some_and(|agent| self.is_held_by(agent)) => Progress::Held,
            (None, Some((agent, _))) => Progress::RingingAgent(agent.clone()),
            (None, None) => Progress::Waiting,
        }
    }

    fn has_passed(&self, time: Duration, since: Instant) -> bool {
        self.now >= since + time
    }

    fn owner(&self) -> Option<&str> {
        self.context.routing.owner.as_ref().map(|owner| owner.agent.as_str())
    }

    fn accepted(&self) -> Option<&Offer> {
        self.context.routing.offers.iter().find(|offer| offer.is_accepted)
    }

    fn is_held_by(&self, agent: &str) -> bool {
        self.context.held_by.as_deref() == Some(agent) && self.context.routing.is_owner(agent)
    }

    /// The agent who is on the phone for the customer. In a transfer the owner is, until the colleague has answered.
    pub fn attendant(&self) -> Option<&str> {
        let agents = self.accepted().map(|offer| offer.agent.as_str()).into_iter().chain(self.owner());
        agents.into_iter().find(|agent| self.party_states.phones.get(*agent).is_some_and(Line::is_up))
    }

    fn awaits_second_try(line: &Line) -> bool {
        line.party == Err(Cause::Busy) && !line.has_rung && !line.is_second_try
    }

    /// The cause, if an agent's phone is down and will not be tried again.
    fn failure(&self, agent: &str) -> Option<Cause> {
        self.party_states.phones.get(agent).filter(|line| !Self::awaits_second_try(line))?.failure()
    }

    /// An owner who hangs up during a transfer has not ended the call, and is rung again if the transfer fails.
    fn drop_phone(&self) -> Option<Step> {
        let routing = &self.context.routing;
        let is_wanted = |agent: &str, line: &Line| match routing.is_owner(agent) {
            true => line.party.is_ok() || routing.offers.is_empty(),
            false => routing.offer(line.offer.as_ref()).is_some(),
        };
        let (agent, _) = self.party_states.phones.iter().find(|(agent, line)| !is_wanted(agent, line))?;
        Some(Step::Drop(Role::Phone(agent.clone())))
    }

    /// A phone with an offer rings as long as that lasts.
    fn give_up(&self) -> Option<Step> {
        let Context { routing, ring_max, .. } = self.context;
        let has_rung_out = |role: &Role, line: &Line| match role {
            Role::Customer if self.party_states.is_incoming => false,
            Role::Customer => {
                let offer = routing.offer(line.offer.as_ref());
                self.has_passed(*ring_max, line.started_at)
                    || offer.is_some_and(|offer| self.now + DEADLINE_MARGIN >= offer.deadline)
            }
            Role::Music => self.has_passed(MUSIC_EVERY, line.started_at),
            Role::Phone(agent) => (routing.owner.as_ref()).is_some_and(|owner| {
                owner.agent == *agent && self.has_passed(*ring_max, line.started_at.max(owner.since))
            }),
        };
        let (role, _) =
            self.party_states.lines().find(|(role, line)| line.is_ringing() && has_rung_out(role, line))?;
        Some(Step::GiveUp(role))
    }

    fn connect_audio(&self) -> Option<Step> {
        let party_states = self.party_states;
        if !party_states.has_customer() {
            return None;
        }
        match self.attendant().filter(|agent| !self.is_held_by(agent)) {
            Some(agent) if party_states.talker() != Some(agent) => {
                Some(Step::Join(Role::Phone(agent.to_owned())))
            }
            Some(_) => party_states.music.as_ref().map(|_| Step::Drop(Role::Music)),
            None if party_states.talker().is_some() => Some(Step::Park),
            None => self.music(),
        }
    }

    fn music(&self) -> Option<Step> {
        let party_states = self.party_states;
        let is_due = party_states.has_talked || self.has_passed(MUSIC_AFTER, party_states.started_at);
        match &party_states.music {
            None if self.context.has_music && is_due => Some(Step::Ring { role: Role::Music, offer: None }),
            Some(music) if music.is_up() && party_states.joined.is_none() => Some(Step::Join(Role::Music)),
            Some(music) if music.failure().is_some() && self.has_passed(MUSIC_EVERY, music.started_at) => {
                Some(Step::Drop(Role::Music))
            }
            _ => None,
        }
    }

    /// A customer is rung only when an agent is on the phone.
    fn ring_customer(&self) -> Option<Step> {
        let is_due = self.party_states.customer.is_none() && self.attendant().is_some();
        is_due.then(|| Step::Ring {
            role: Role::Customer,
            offer: self.accepted().map(|offer| offer.id.clone()),
        })
    }

    fn ring_phone(&self) -> Option<Step> {
        let offers = &self.context.routing.offers;
        let owner = self.owner().filter(|_| offers.is_empty()).map(|agent| (agent, None));
        let mut wanted = offers.iter().map(|offer| (offer.agent.as_str(), Some(&offer.id))).chain(owner);
        let is_due =
            |line: &Line| Self::awaits_second_try(line) && self.has_passed(BUSY_PAUSE, line.started_at);
        let (agent, offer) =
            wanted.find(|(agent, _)| self.party_states.phones.get(*agent).is_none_or(is_due))?;
        Some(Step::Ring { role: Role::Phone(agent.to_owned()), offer: offer.cloned() })
    }

    fn next_command(&self) -> Option<Step> {
        let routing = &self.context.routing;
        let give_back = || {
            let owner = self.owner().filter(|owner| self.failure(owner).is_some())?;
            Some((owner, AgentCommand::GiveBack { queue: routing.queue.clone()? }))
        };
        let answer =
            routing.offers.iter().find_map(|offer| Some((offer.agent.as_str(), self.answer(offer)?)));
        let (agent, command) = answer.or_else(give_back).filter(|_| self.context.may_send_commands)?;
        Some(Step::Command { agent: agent.to_owned(), command })
    }

    /// The command that reports how an agent's phone has reacted to an offer.
    fn answer(&self, Offer { id, agent, is_accepted, .. }: &Offer) -> Option<AgentCommand> {
        let offer = id.clone();
        match (self.failure(agent), is_accepted) {
            (Some(Cause::LineUnavailable), _) if self.context.routing.may_requeue => None,
            (Some(cause), false) => Some(AgentCommand::Reject { offer, cause }),
            // `ConnectFailed` would cost the customer an attempt. The offer runs out instead, as the agent's miss.
            (Some(_), true) if self.context.routing.is_callback && self.party_states.customer.is_none() => {
                None
            }
            (Some(cause), true) => Some(AgentCommand::ConnectFailed { offer, cause }),
            (None, false) => {
                self.party_states.phones.get(agent)?.is_up().then_some(AgentCommand::Accept { offer })
            }
            (None, true) => {
                (self.party_states.talker() == Some(agent)).then_some(AgentCommand::Connected { offer })
            }
        }
    }
}
