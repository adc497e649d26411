//! A call without tasks: a small cluster and dialer around the real decision.

use crate::decision::{Cause, Ending, Line, Moment, Offer, Owner, PartyStates, Role, Step, View, Word};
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
pub(super) enum Happening {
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
    pub(super) view: View,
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
        let mut view = View { may_tell: true, ring_max: Duration::from_secs(RING_S), ..View::default() };
        view.routing.queue = Some("sales".to_owned());
        let (party_states, live) = (PartyStates::new(caller, now), caller.into_iter().collect());
        Self { view, party_states, has_second_step: true, live, ending: None, now, last_id: 0 }
    }

    pub(super) fn moment(&self) -> Moment<'_> {
        Moment { view: &self.view, party_states: &self.party_states, now: self.now }
    }

    /// Returns the steps that follow.
    pub(super) fn run(&mut self, happening: Happening) -> Vec<Step> {
        self.happen(happening);
        self.view.routing.may_requeue = self.view.routing.owner.is_none();
        let mut steps = Vec::new();
        while let (None, Some(step)) = (&self.ending, self.moment().next()) {
            self.take(step.clone());
            steps.push(step);
            assert!(steps.len() < STEPS_MAX, "the steps do not end: {steps:?}");
        }
        steps
    }

    fn happen(&mut self, happening: Happening) {
        let routing = &mut self.view.routing;
        match happening {
            Happening::Offered(agent) if routing.is_owner(agent) => {}
            Happening::Offered(agent) => {
                self.last_id += 1;
                let deadline = self.now + Duration::from_secs(OFFER_S);
                let (id, agent) = (self.last_id.to_string(), agent.to_owned());
                routing.offers = vec![Offer { id, agent, is_accepted: false, deadline }];
            }
            Happening::Assigned(agent) => self.assign(agent.to_owned()),
            Happening::DeskAccepts => self.accept(),
            Happening::OfferEnds => routing.offers.clear(),
            Happening::Requeued => (routing.owner, routing.offers) = (None, Vec::new()),
            Happening::Booked if routing.owner.is_some() || routing.is_callback => {}
            Happening::Booked => {
                routing.offers.clear();
                (routing.is_callback, self.view.is_booked) = (true, true);
            }
            Happening::Closed => routing.is_over = true,
            Happening::Hold(is_held) => {
                self.view.held_by = routing.owner.clone().filter(|_| is_held).map(|owner| owner.agent);
            }
            Happening::ClusterAway(is_away) => self.view.may_tell = !is_away,
            Happening::Delayed("customer", _) if self.party_states.is_incoming => {}
            Happening::Delayed(name, seconds) => self.delay(&role(name), seconds),
            Happening::Rings(name) => self.tell(name, Event::Ringing),
            Happening::Answers("customer") if self.party_states.is_incoming => {}
            Happening::Answers(name) => self.tell(name, Event::Answered),
            Happening::Ends(name, end) => self.tell(name, |party| Event::Ended { party, end }),
            Happening::Seconds(seconds) => {
                self.now += Duration::from_secs(seconds);
                routing.offers.retain(|offer| offer.deadline > self.now);
            }
        }
    }

    fn tell(&mut self, name: &str, event: impl Fn(Party) -> Event) {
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
        let routing = &mut self.view.routing;
        routing.owner = Some(Owner { agent, since: self.now });
        routing.offers.clear();
        routing.is_callback = false;
    }

    fn accept(&mut self) {
        let routing = &mut self.view.routing;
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
            Step::Tell { word: Word::Accept { .. }, .. } => self.accept(),
            Step::Tell { word: Word::Connected { .. }, agent } => self.assign(agent),
            Step::Tell { word: Word::GiveBack { .. }, .. } => self.happen(Happening::Requeued),
            Step::Tell { .. } | Step::Requeue(_) => self.happen(Happening::OfferEnds),
            Step::Finish(ending) => {
                let roles: Vec<Role> = self.party_states.lines().map(|(role, _)| role).collect();
                roles.iter().for_each(|role| self.hang_up(role));
                self.ending = Some(ending);
            }
        }
    }
}
