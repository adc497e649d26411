//! The state of each party of a call, as the dialer's events have reported it.

use crate::{End, Event, Party};
use std::collections::BTreeMap;
use std::time::Instant;

/// A party's role in its call.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub enum Role {
    Customer,
    Music,
    /// The phone of this agent.
    Phone(String),
}

/// The cause of a line that is down.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub enum Cause {
    HungUp,
    Busy,
    Declined,
    NoAnswer,
    WrongNumber,
    /// There is no number to dial.
    NoNumber,
    /// The number starts with none of the allowed prefixes.
    Forbidden,
    /// The PBX has refused this call.
    Refused,
    /// It waits for its turn to be dialled, and asks again at this time. This is no failure yet.
    Delayed(Instant),
    /// The PBX takes no calls, or this one's turn did not come in time.
    LineUnavailable,
    Failed,
}

impl From<End> for Cause {
    fn from(end: End) -> Self {
        match end {
            End::HungUp | End::Cancelled => Self::HungUp,
            End::Busy => Self::Busy,
            End::Declined => Self::Declined,
            End::NoAnswer => Self::NoAnswer,
            End::WrongNumber => Self::WrongNumber,
            End::Unreachable | End::Failed(_) => Self::Failed,
        }
    }
}

/// One attempt to reach a phone, or a caller.
#[derive(Debug, Clone)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Line {
    /// Its party, or why it has none.
    pub party: Result<Party, Cause>,
    pub started_at: Instant,
    /// The number that was dialled.
    pub number: String,
    /// The time at which it was first to be dialled, before any delay.
    pub wanted_since: Instant,
    /// The number of refusals since then that may come from the phone rather than from the PBX.
    pub refusals: u32,
    /// The offer for which it was rung.
    pub offer: Option<String>,
    pub has_rung: bool,
    pub is_answered: bool,
    pub was_joined: bool,
    /// Whether the hold key on the phone itself was pressed.
    pub is_held: bool,
    pub is_second_try: bool,
}

impl Line {
    /// A line that was dialled just now, or that could not be.
    pub fn new(party: Result<Party, Cause>, offer: Option<String>, now: Instant) -> Self {
        Self {
            party,
            started_at: now,
            number: String::new(),
            wanted_since: now,
            refusals: 0,
            offer,
            has_rung: false,
            is_answered: false,
            was_joined: false,
            is_held: false,
            is_second_try: false,
        }
    }

    /// Notes what an event of its party says about ringing, answer and hold. It does not take the line down.
    pub fn note(&mut self, event: &Event) {
        match event {
            Event::Ringing(_) => self.has_rung = true,
            Event::Answered(_) | Event::Ended { end: End::HungUp, .. } => self.is_answered = true,
            Event::Held { is_held, .. } => self.is_held = *is_held,
            _ => {}
        }
    }

    /// The time of its next attempt, while it waits to be dialled.
    pub fn delayed_until(&self) -> Option<Instant> {
        match self.party {
            Err(Cause::Delayed(until)) => Some(until),
            _ => None,
        }
    }

    /// Whether it was delayed, and has still not rung: it may have been dialled again at a PBX that is silent.
    pub fn is_held_up(&self) -> bool {
        let was_delayed = self.wanted_since < self.started_at;
        self.delayed_until().is_some() || was_delayed && self.is_ringing() && !self.has_rung
    }

    /// The cause, if it is down and does not wait to be dialled.
    pub fn failure(&self) -> Option<Cause> {
        self.party.err().filter(|_| self.delayed_until().is_none())
    }

    /// Whether it has a party that has not answered yet.
    pub fn is_ringing(&self) -> bool {
        self.party.is_ok() && !self.is_answered
    }

    /// Whether it was answered and is still connected.
    pub fn is_up(&self) -> bool {
        self.party.is_ok() && self.is_answered
    }
}

/// A call's lines.
#[derive(Debug, Clone)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct PartyStates {
    pub started_at: Instant,
    pub customer: Option<Line>,
    /// Whether the customer has called us.
    pub is_incoming: bool,
    pub music: Option<Line>,
    /// By agent.
    pub phones: BTreeMap<String, Line>,
    /// The role that the customer hears.
    pub joined: Option<Role>,
    pub has_talked: bool,
    /// The last moment at which the customer heard an agent, or else the start.
    pub alone_since: Instant,
}

impl PartyStates {
    /// A new call, which is incoming if it has a `caller`.
    pub fn new(caller: Option<Party>, now: Instant) -> Self {
        Self {
            started_at: now,
            customer: caller.map(|party| Line::new(Ok(party), None, now)),
            is_incoming: caller.is_some(),
            music: None,
            phones: BTreeMap::new(),
            joined: None,
            has_talked: false,
            alone_since: now,
        }
    }

    /// All lines, including those that are down.
    pub fn lines(&self) -> impl Iterator<Item = (Role, &Line)> {
        let customer = self.customer.iter().map(|line| (Role::Customer, line));
        let music = self.music.iter().map(|line| (Role::Music, line));
        let phones = self.phones.iter().map(|(agent, line)| (Role::Phone(agent.clone()), line));
        customer.chain(music).chain(phones)
    }

    /// The latest line of a role.
    pub fn line(&self, role: &Role) -> Option<&Line> {
        self.lines().find(|(other, _)| other == role).map(|(_, line)| line)
    }

    /// Like [`Self::line`], for changing it.
    pub fn line_mut(&mut self, role: &Role) -> Option<&mut Line> {
        match role {
            Role::Customer => self.customer.as_mut(),
            Role::Music => self.music.as_mut(),
            Role::Phone(agent) => self.phones.get_mut(agent),
        }
    }

    /// A role's party, unless it has ended.
    pub fn party(&self, role: &Role) -> Option<Party> {
        self.line(role)?.party.ok()
    }

    /// The agent whom the customer hears.
    pub fn talker(&self) -> Option<&str> {
        match &self.joined {
            Some(Role::Phone(agent)) => Some(agent),
            _ => None,
        }
    }

    /// The connected parties besides a customer and an agent who talk. Those two can go on without us.
    pub fn waiting_parties(&self) -> Vec<Party> {
        let talks = |role: &Role| {
            self.talker().is_some() && (*role == Role::Customer || self.joined.as_ref() == Some(role))
        };
        let waiting = self.lines().filter(|(role, line)| line.is_up() && !talks(role));
        waiting.filter_map(|(_, line)| line.party.ok()).collect()
    }

    /// Whether the customer can be joined.
    pub fn has_customer(&self) -> bool {
        self.customer.as_ref().is_some_and(|line| line.is_up() || self.is_incoming && line.is_ringing())
    }

    /// Whether the customer's line was answered, even if it has ended since.
    pub fn is_customer_answered(&self) -> bool {
        self.customer.as_ref().is_some_and(|line| line.is_answered)
    }

    /// Whether the customer's line is down and will not be dialled again.
    pub fn has_lost_customer(&self) -> bool {
        self.customer.as_ref().is_some_and(|line| line.failure().is_some())
    }

    /// Adds a line, in place of one that is down.
    pub fn add(&mut self, role: Role, mut line: Line) {
        match self.line(&role) {
            Some(former) if former.delayed_until().is_some() => {
                line.wanted_since = former.wanted_since;
                line.refusals = former.refusals;
                line.is_second_try = former.is_second_try;
            }
            former => line.is_second_try = former.is_some(),
        }
        match role {
            Role::Customer => self.customer = Some(line),
            Role::Music => self.music = Some(line),
            Role::Phone(agent) => drop(self.phones.insert(agent, line)),
        }
    }

    /// Removes a line, so that its role can be rung afresh.
    pub fn forget(&mut self, role: &Role, now: Instant) {
        self.fail(role, Cause::HungUp, now);
        match role {
            Role::Customer => self.customer = None,
            Role::Music => self.music = None,
            Role::Phone(agent) => drop(self.phones.remove(agent)),
        }
    }

    /// The cause with which a role fails when its time is up.
    pub fn timeout_cause(&self, role: &Role) -> Cause {
        if self.line(role).is_some_and(Line::is_held_up) { Cause::LineUnavailable } else { Cause::NoAnswer }
    }

    /// Takes a line down. If it is down already, it keeps its first cause.
    pub fn fail(&mut self, role: &Role, cause: Cause, now: Instant) {
        if *role == Role::Customer || self.joined.as_ref() == Some(role) {
            self.park(now);
        }
        if let Some(line) = self.line_mut(role) {
            line.party = Err(line.failure().unwrap_or(cause));
        }
    }

    /// Notes that the customer hears nobody.
    pub fn park(&mut self, now: Instant) {
        if let Some(Role::Phone(_)) = self.joined.take() {
            self.alone_since = now;
        }
    }

    /// Notes that the customer hears this role.
    pub fn join(&mut self, role: Role, now: Instant) {
        self.park(now);
        self.has_talked |= role != Role::Music;
        for joined in [&Role::Customer, &role] {
            if let Some(line) = self.line_mut(joined) {
                line.is_answered = true;
                line.was_joined = true;
            }
        }
        // Either may have hung up meanwhile.
        if self.party(&Role::Customer).and(self.party(&role)).is_some() {
            self.joined = Some(role);
        }
    }

    /// Applies an event. Returns true if that took a line down.
    pub fn note(&mut self, event: &Event, now: Instant) -> bool {
        let Some(party) = event.party() else { return false };
        let Some((role, _)) = self.lines().find(|(_, line)| line.party == Ok(party)) else { return false };
        if let Some(line) = self.line_mut(&role) {
            line.note(event);
        }
        if let Event::Ended { end, .. } = event {
            self.fail(&role, Cause::from(*end), now);
        }
        matches!(event, Event::Ended { .. })
    }
}
