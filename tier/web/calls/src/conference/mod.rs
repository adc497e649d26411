//! A call's guests, as the call's task sees them. The task rings and hangs up the guests that [`Conference`] wants, and a
//! [`worker`] keeps the store and the cluster in step with their phones.

pub mod reservation;
mod steps;
mod worker;

use super::shared::Shared;
use super::situation::Situation;
use messages::ConversationId;
use messages::voice::conferences::{self, Role};
use std::collections::BTreeMap;
use std::sync::Arc;
use steps::{Observed, Phone};
use tokio::sync::watch;
use tokio_util::task::AbortOnDropHandle;
use voice::Party;
use voice::conference::{self as hearing, Hearing, Parties};
use voice::decision::Line;
use worker::{Stored, Worker};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Target {
    User(String),
    Number(String),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Guest {
    pub(super) id: String,
    pub(super) target: Target,
    /// Empty for a number, and for a user without a desk.
    pub(super) agent: String,
    /// The agent who has invited the guest, or whom the guest monitors.
    pub(super) host: String,
    /// A supervisor has asked to be rung.
    pub(super) is_own_request: bool,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Wanted {
    pub(super) guests: Vec<Guest>,
    /// The guest who keeps the customer after the conversation has ended.
    pub(super) successor: Option<String>,
}

/// What follows when the owner's phone has hung up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum AfterHangUp {
    End,
    /// A guest is about to get the customer.
    Wait,
    /// The customer still waits, and no guest takes over.
    RingAgain,
}

pub(super) struct Conference {
    observed: watch::Sender<Observed>,
    stored: watch::Receiver<Option<Stored>>,
    worker: AbortOnDropHandle<()>,
}

impl Conference {
    pub(super) fn start(shared: &Arc<Shared>, id: &ConversationId) -> Self {
        let (observed, observations) = watch::channel(Observed::default());
        let (readings, stored) = watch::channel(None);
        let worker = Worker::new(shared, id, readings).run(observations);
        Self { observed, stored, worker: AbortOnDropHandle::new(tokio::spawn(worker)) }
    }

    pub(super) fn follow(&mut self, situation: &Situation) {
        // The state is empty until the store has answered.
        if situation.call_state.thread.is_empty() {
            return;
        }
        self.observe(|observed| {
            let former = observed.call_state.replace(situation.call_state.clone());
            if former.is_some_and(|former| former.owner != situation.call_state.owner) {
                observed.heir = None;
            }
        });
    }

    pub(super) fn follow_guests(&mut self, lines: &BTreeMap<String, Line>) {
        let phones = lines.iter().map(|(id, line)| (id.clone(), Phone::of(line))).collect();
        self.observe(|observed| observed.phones = Some(phones));
    }

    /// Notes that a guest's line has become an agent's line.
    pub(super) fn handed_over(&mut self, guest: &str) {
        self.observe(|observed| {
            observed.handed_over.insert(guest.to_owned());
            observed.heir = None;
        });
    }

    /// As at an office phone, an owner who hangs up leaves the customer to the other party.
    pub(super) fn agent_hung_up(&mut self) -> AfterHangUp {
        let observed = self.observed.borrow().clone();
        let stored = self.stored.borrow().clone();
        let Some((state, stored)) = observed.call_state.zip(stored) else { return AfterHangUp::Wait };
        if stored.changes < state.call.guest_changes {
            return AfterHangUp::Wait;
        }
        let was_consulting = state.call.is_held
            && stored.guests.iter().any(|guest| guest.role == Role::Consulted && guest.host == state.owner);
        let mut candidates = stored.guests;
        candidates
            .retain(|guest| !stored.refused.contains(&guest.id) && !observed.handed_over.contains(&guest.id));
        let heir = conferences::heir(&candidates).map(|guest| guest.id.clone());
        let next = match heir {
            Some(_) => AfterHangUp::Wait,
            None if observed.heir.is_some() || was_consulting => AfterHangUp::RingAgain,
            None => AfterHangUp::End,
        };
        self.observe(|observed| observed.heir = heir);
        next
    }

    /// Safe to cancel.
    pub(super) async fn changed(&mut self) {
        if self.stored.changed().await.is_err() {
            std::future::pending::<()>().await;
        }
    }

    /// `None` until the store has been read.
    pub(super) fn wanted(&self) -> Option<Wanted> {
        let stored = self.stored.borrow();
        let observed = self.observed.borrow();
        let mut wanted = Wanted::default();
        for guest in
            stored.as_ref()?.guests.iter().filter(|guest| guest.is_live() && !observed.has_lost(guest))
        {
            if guest.role == Role::Successor {
                wanted.successor = Some(guest.id.clone());
            }
            wanted.guests.push(Guest {
                id: guest.id.clone(),
                target: match guest.outside_number() {
                    Some(number) => Target::Number(number.to_owned()),
                    None => Target::User(guest.user.clone()),
                },
                agent: guest.agent.clone(),
                host: guest.host.clone(),
                is_own_request: guest.role.is_supervisor(),
            });
        }
        Some(wanted)
    }

    /// Who hears whom. `is_joined` is false during a hold.
    pub(super) fn arrange(&self, customer: Option<Party>, agent: Option<Party>, is_joined: bool) -> Hearing {
        let stored = self.stored.borrow();
        let observed = self.observed.borrow();
        let live = stored.iter().flat_map(|stored| &stored.guests).filter(|guest| guest.is_live());
        let guests = live.filter_map(|guest| {
            let (party, has_answered) = match observed.phone(guest)? {
                Phone::Ringing(party) => (party, false),
                Phone::Connected(party) => (party, true),
                Phone::Delayed | Phone::Down(_) => return None,
            };
            Some(hearing::Guest { party, role: hearing_role(guest.role), has_answered })
        });
        Parties { customer, agent, is_agent_with_customer: is_joined, guests: guests.collect() }.hearing()
    }

    /// Stores the end of the remaining guests.
    pub(super) async fn finish(self) {
        self.observe(|observed| observed.is_finished = true);
        let _ = self.worker.await;
    }

    /// Wakes the worker only if something has changed.
    fn observe(&self, change: impl FnOnce(&mut Observed)) {
        self.observed.send_if_modified(|observed| {
            let former = observed.clone();
            change(observed);
            *observed != former
        });
    }
}

fn hearing_role(role: Role) -> hearing::Role {
    match role {
        Role::Consulted => hearing::Role::Consulted,
        Role::Member => hearing::Role::Member,
        Role::Successor => hearing::Role::Successor,
        Role::Listening => hearing::Role::Listening,
        Role::Whispering => hearing::Role::Whispering,
        Role::Joined => hearing::Role::Joined,
    }
}
