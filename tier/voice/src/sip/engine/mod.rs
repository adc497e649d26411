//! The task that owns the state of all parties. It waits only for its inputs: anything slow runs in a task of its own.

mod commands;
mod media;
mod party;
mod requests;

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, SystemTime};

use rsipstack::sip::{Method, StatusCode};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, MissedTickBehavior, interval, timeout};
use tokio_util::sync::CancellationToken;

use party::{Negotiation, Partner, PartyState, Phase};

use super::dialog::Dialog;
use super::input::{Command, Input, Progress};
use super::message::sdp::Origin;
use super::offer_answer::Session;
use super::stack::Stack;
use crate::{End, Event, PARTIES_MAX, Party, Reason};

const TICK: Duration = Duration::from_millis(200);
/// Proxies give up on a call that is silent for three minutes.
const RINGING_EVERY: Duration = Duration::from_secs(60);
/// The partner of an ended party is mostly hung up or joined at once, and is spared a re-INVITE that would cross that.
const PARK_PAUSE: Duration = Duration::from_secs(1);
/// Time for the PBX to take our last requests at a stop.
const SHUTDOWN_TIME: Duration = Duration::from_millis(1_500);

pub struct Engine {
    stack: Arc<Stack>,
    /// For the tasks that it starts.
    inputs: mpsc::Sender<Input>,
    parties: HashMap<Party, PartyState>,
    by_call_id: HashMap<String, Party>,
    /// Dialogs whose BYE must wait for the ACK of our 200, by `Call-ID`.
    leaving: HashMap<String, Dialog>,
    last_party: u64,
    count: Arc<AtomicUsize>,
    /// Events that the channel has not taken yet.
    pending_events: VecDeque<Event>,
    events: mpsc::Sender<Event>,
    is_stopping: bool,
}

/// The inputs of an engine.
pub struct Inbox {
    pub commands: mpsc::Receiver<Command>,
    pub inputs: mpsc::Receiver<Input>,
    pub stopping: CancellationToken,
}

impl Engine {
    pub fn new(
        stack: Arc<Stack>,
        inputs: mpsc::Sender<Input>,
        events: mpsc::Sender<Event>,
        count: Arc<AtomicUsize>,
    ) -> Self {
        Self {
            stack,
            inputs,
            parties: HashMap::new(),
            by_call_id: HashMap::new(),
            leaving: HashMap::new(),
            last_party: 0,
            count,
            pending_events: VecDeque::new(),
            events,
            is_stopping: false,
        }
    }

    /// Runs until it is stopped, or its dialer is dropped. Then it lets go of `registered`, and closes the stack.
    pub async fn run(mut self, mut inbox: Inbox, registered: oneshot::Sender<()>) {
        let _guard = self.stack.guard();
        self.serve(&mut inbox).await;
        drop((inbox.commands, registered));
        timeout(SHUTDOWN_TIME, self.shut_down(&mut inbox.inputs)).await.ok();
        self.stack.close().await;
        self.count.store(0, Ordering::Relaxed);
        let Self { pending_events, events, .. } = self;
        if !pending_events.is_empty() {
            tokio::spawn(async move {
                for event in pending_events {
                    events.send(event).await.ok();
                }
            });
        }
    }

    async fn serve(&mut self, inbox: &mut Inbox) {
        let mut ticks = interval(TICK);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let events = self.events.clone();
        loop {
            tokio::select! {
                () = inbox.stopping.cancelled() => return,
                command = inbox.commands.recv() => match command {
                    Some(command) => self.execute(command),
                    None => return,
                },
                Some(input) = inbox.inputs.recv() => self.take(input),
                Ok(permit) = events.reserve(), if !self.pending_events.is_empty() => {
                    if let Some(event) = self.pending_events.pop_front() {
                        permit.send(event);
                    }
                }
                _ = ticks.tick() => self.tick(),
            }
        }
    }

    /// Ends the parties that are not in a call with each other.
    async fn shut_down(&mut self, inputs: &mut mpsc::Receiver<Input>) {
        self.is_stopping = true;
        let is_talking = |state: &PartyState| {
            let partner = state.joined_to().and_then(|partner| self.parties.get(&partner));
            state.is_connected() && partner.is_some_and(PartyState::is_connected)
        };
        let alone: Vec<_> =
            self.parties.iter().filter(|(_, state)| !is_talking(state)).map(|(id, _)| *id).collect();
        for party in alone {
            self.hang_up(party, Reason::Unavailable);
        }
        let unfinished = self.stack.unfinished.clone();
        unfinished.close();
        while !(unfinished.is_empty() && inputs.is_empty()) {
            tokio::select! {
                Some(input) = inputs.recv() => self.take(input),
                () = unfinished.wait() => {}
            }
        }
    }

    fn take(&mut self, input: Input) {
        match input {
            Input::Line(state) => {
                // Only the latest state matters to a reader who lags.
                self.pending_events.retain(|event| event.party().is_some());
                self.notify(state.map_or_else(Event::Unreachable, |()| Event::Registered));
            }
            Input::UnknownSender(address) if self.pending_events.is_empty() => {
                self.notify(Event::UnknownSender(address))
            }
            Input::UnknownSender(_) => {}
            Input::Request(incoming) => self.on_request(*incoming),
            Input::Cancelled(invite) => self.on_cancel(&invite),
            Input::Acknowledged { invite, ack } => self.on_ack(&invite, ack),
            Input::Rung { party, progress } => self.on_progress(party, progress),
            Input::Reinvited { party, response } => self.on_reinvited(party, response),
        }
    }

    fn tick(&mut self) {
        let now = Instant::now();
        let is_due = |state: &PartyState| {
            state.due <= now || matches!(state.negotiation, Negotiation::Pause(at) if at <= now)
        };
        let due: Vec<_> = self.parties.iter().filter(|(_, state)| is_due(state)).map(|(id, _)| *id).collect();
        for party in due {
            let Some(state) = self.parties.get_mut(&party) else { continue };
            match (&state.phase, &state.negotiation) {
                (Phase::Rung { is_ringing: true, .. }, _) => self.end(party, End::NoAnswer),
                (Phase::Rung { .. }, _) => self.on_progress(party, Progress::NoResponse),
                (Phase::Waiting { until }, Negotiation::Owed { request, .. }) if now < *until => {
                    request.ringing();
                    state.due = now + RINGING_EVERY;
                }
                (Phase::Waiting { .. }, _) => self.hang_up(party, Reason::Unavailable),
                (Phase::Connected, _) => self.reconcile(party),
            }
        }
    }

    fn notify(&mut self, event: Event) {
        if !self.pending_events.is_empty() {
            self.pending_events.push_back(event);
        } else if let Err(mpsc::error::TrySendError::Full(event)) = self.events.try_send(event) {
            self.pending_events.push_back(event);
        }
    }

    fn has_room(&self) -> bool {
        self.parties.len() < PARTIES_MAX && self.pending_events.is_empty()
    }

    fn new_session(&self) -> Session {
        let since_1970 = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
        Session::new(Origin::new(since_1970.as_secs() + self.last_party, self.stack.local().ip()))
    }

    fn add(&mut self, state: PartyState) -> Party {
        self.last_party += 1;
        let party = Party(self.last_party);
        self.by_call_id.insert(state.dialog.call_id.clone(), party);
        self.parties.insert(party, state);
        self.count.store(self.parties.len(), Ordering::Relaxed);
        party
    }

    /// Forgets a party, which cancels our INVITE and refuses its own. This is the only source of `Ended`.
    fn end(&mut self, party: Party, end: End) {
        let Some(mut state) = self.parties.remove(&party) else { return };
        self.by_call_id.remove(&state.dialog.call_id);
        self.count.store(self.parties.len(), Ordering::Relaxed);
        if let Negotiation::Owed { request, .. } = state.take_negotiation() {
            request.reply(StatusCode::RequestTerminated);
        }
        self.notify(Event::Ended { party, end });
        if let Some(partner) = state.joined_to() {
            self.set_partner(partner, Partner::Parked);
            if let Some(PartyState { negotiation: negotiation @ Negotiation::Idle, .. }) =
                self.parties.get_mut(&partner)
            {
                *negotiation = Negotiation::Pause(Instant::now() + PARK_PAUSE);
            }
            self.reconcile(partner);
        }
    }

    /// Ends a connected party from our side.
    fn send_bye(&mut self, party: Party, end: End) {
        let Some(state) = self.parties.get(&party) else { return };
        if matches!(state.negotiation, Negotiation::Accepted { .. }) {
            self.leaving.insert(state.dialog.call_id.clone(), state.dialog.clone());
        } else {
            self.stack.send_and_forget(state.dialog.draft(Method::Bye));
        }
        self.end(party, end);
    }
}
