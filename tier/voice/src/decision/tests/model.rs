//! A call without tasks: a small cluster and dialer around the real decision.

use crate::decision::{
    AgentCommand, CallSnapshot, Cause, Context, Ending, Line, Offer, Owner, PartyStates, Role, Step,
};
use crate::{End, Event, Party};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};

pub(super) const RING_S: u64 = 30;
/// The time to accept an offer, and then the time to connect.
pub(super) const OFFER_S: u64 = 20;
/// More steps than this after one input mean an endless loop.
const STEPS_MAX: usize = 20;

/// An event in a call's life. Lines are named `customer`, `music`, or by their agent.
#[derive(Debug, Clone, Copy)]
pub(super) enum Input {
    /// With an owner, it is a transfer.
    Offered(&'static str),
    Assigned(&'static str),
    DeskAccepts,
    OfferEnds,
    /// A transfer to a queue, or a lost desk.
    Requeued,
    Booked,
    Closed,
    Hold(bool),
    ClusterAway(bool),
    /// The line takes no call for so many seconds.
    Delayed(&'static str, u64),
    Rings(&'static str),
    Answers(&'static str),
    Ends(&'static str, End),
    Seconds(u64),
}

pub(super) struct Model {
    pub(super) context: Context,
    pub(super) party_states: PartyStates,
    pub(super) has_second_step: bool,
    /// The parties that the dialer has.
    pub(super) live: BTreeSet<Party>,
    pub(super) ending: Option<Ending>,
    now: Instant,
    last_id: u64,
}

fn role(name: &str) -> Role {
    match name {
        "customer" => Role::Customer,
        "music" => Role::Music,
        agent => Role::Phone(agent.to_owned()),
    }
}

impl Model {
    pub(super) fn new(is_incoming: bool) -> Self {
        let (now, caller) = (Instant::now(), is_incoming.then_some(Party(0)));
        let mut context =
            Context { may_send_commands: true, ring_max: Duration::from_secs(RING_S), ..Context::default() };
        context.routing.queue = Some("sales".to_owned());
        let (party_states, live) = (PartyStates::new(caller, now), caller.into_iter().collect());
        Self { context, party_states, has_second_step: true, live, ending: None, now, last_id: 0 }
    }

    pub(super) fn snapshot(&self) -> CallSnapshot<'_> {
        CallSnapshot { context: &self.context, party_states: &self.party_states, now: self.now }
    }

    /// Returns the steps that follow.
    pub(super) fn run(&mut self, input: Input) -> Vec<Step> {
        self.apply(input);
        self.context.routing.may_requeue = self.context.routing.owner.is_none();
        let mut steps = Vec::new();
        while let (None, Some(step)) = (&self.ending, self.snapshot().next()) {
            self.take(step.clone());
            steps.push(step);
            assert!(steps.len() < STEPS_MAX, "the steps do not end: {steps:?}");
        }
        steps
    }

    fn apply(&mut self, input: Input) {
        let routing = &mut self.context.routing;
        match input {
            Input::Offered(agent) if routing.is_owner(agent) => {}
            Input::Offered(agent) => {
                self.last_id += 1;
                let deadline = self.now + Duration::from_secs(OFFER_S);
                let (id, agent) = (self.last_id.to_string(), agent.to_owned());
                routing.offers = vec![Offer { id, agent, is_accepted: false, deadline }];
            }
            Input::Assigned(agent) => self.assign(agent.to_owned()),
            Input::DeskAccepts => self.accept(),
            Input::OfferEnds => routing.offers.clear(),
            Input::Requeued => (routing.owner, routing.offers) = (None, Vec::new()),
            Input::Booked if routing.owner.is_some() || routing.is_callback => {}
            Input::Booked => {
                routing.offers.clear();
                (routing.is_callback, self.context.is_booked) = (true, true);
            }
            Input::Closed => routing.is_over = true,
            Input::Hold(is_held) => {
                self.context.held_by = routing.owner.clone().filter(|_| is_held).map(|owner| owner.agent);
            }
            Input::ClusterAway(is_away) => self.context.may_send_commands = !is_away,
            Input::Delayed("customer", _) if self.party_states.is_incoming => {}
            Input::Delayed(name, seconds) => self.delay(&role(name), seconds),
            Input::Rings(name) => self.send_event(name, Event::Ringing),
            Input::Answers("customer") if self.party_states.is_incoming => {}
            Input::Answers(name) => self.send_event(name, Event::Answered),
            Input::Ends(name, end) => self.send_event(name, |party| Event::Ended { party, end }),
            Input::Seconds(seconds) => {
                self.now += Duration::from_secs(seconds);
                routing.offers.retain(|offer| offer.deadline > self.now);
            }
        }
    }

    fn send_event(&mut self, name: &str, event: impl Fn(Party) -> Event) {
        if let Some(party) = self.party_states.party(&role(name))
            && self.party_states.note(&event(party), self.now)
        {
            self.live.remove(&party);
        }
    }

    fn delay(&mut self, role: &Role, seconds: u64) {
        if self.party_states.line(role).is_some_and(Line::is_ringing) {
            self.hang_up(role);
            self.party_states.fail(role, Cause::Delayed(self.now + Duration::from_secs(seconds)), self.now);
        }
    }

    fn assign(&mut self, agent: String) {
        let routing = &mut self.context.routing;
        routing.owner = Some(Owner { agent, since: self.now });
        routing.offers.clear();
        routing.is_callback = false;
    }

    fn accept(&mut self) {
        let routing = &mut self.context.routing;
        let Some(offer) = routing.offers.first_mut().filter(|offer| !offer.is_accepted) else { return };
        (offer.is_accepted, offer.deadline) = (true, self.now + Duration::from_secs(OFFER_S));
        if !self.has_second_step && !routing.is_callback {
            let agent = offer.agent.clone();
            self.assign(agent);
        }
    }

    fn hang_up(&mut self, role: &Role) {
        if let Some(party) = self.party_states.party(role) {
            assert!(self.live.remove(&party), "{role:?} was hung up twice");
        }
    }

    fn take(&mut self, step: Step) {
        match step {
            Step::Ring { role, offer } => {
                assert_eq!(self.party_states.party(&role), None, "{role:?} is rung twice");
                self.last_id += 1;
                self.live.insert(Party(self.last_id));
                self.party_states.add(role, Line::new(Ok(Party(self.last_id)), offer, self.now));
            }
            Step::GiveUp(role) => {
                self.hang_up(&role);
                self.party_states.fail(&role, self.party_states.timeout_cause(&role), self.now);
            }
            Step::Drop(role) => {
                self.hang_up(&role);
                self.party_states.forget(&role, self.now);
            }
            Step::Join(role) => self.party_states.join(role, self.now),
            Step::Park => self.party_states.park(self.now),
            Step::Command { command: AgentCommand::Accept { .. }, .. } => self.accept(),
            Step::Command { command: AgentCommand::Connected { .. }, agent } => self.assign(agent),
            Step::Command { command: AgentCommand::GiveBack { .. }, .. } => self.apply(Input::Requeued),
            Step::Command { .. } | Step::Requeue(_) => self.apply(Input::OfferEnds),
            Step::Finish(ending) => {
                let roles: Vec<Role> = self.party_states.lines().map(|(role, _)| role).collect();
                roles.iter().for_each(|role| self.hang_up(role));
                self.ending = Some(ending);
            }
        }
    }
}
