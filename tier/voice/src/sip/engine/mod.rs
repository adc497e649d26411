//! The task that owns the state of all parties. It waits only for its inputs: anything slow runs in a task of its own.

mod commands;
mod media;
mod media_server;
mod outgoing;
mod party;
mod requests;
mod ringing;
mod saved;
mod takeover;
mod trunks;

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, SystemTime};

use rsipstack::sip::{Method, StatusCode};
use tokio::sync::mpsc;
use tokio::time::{Instant, MissedTickBehavior, interval, timeout};
use tokio_util::sync::CancellationToken;

use party::{Negotiation, Partner, PartyState, Phase};
use takeover::Takeover;
pub use trunks::{TrunkState, Trunks};

use super::dialog::{Dialog, Draft};
use super::input::{Command, Input, Progress};
use super::message::sdp::Origin;
use super::offer_answer::Session;
use super::random;
use crate::{End, Event, PARTIES_MAX, Party, Reason, Trunk};

const TICK: Duration = Duration::from_millis(200);
/// A dialer counts its parties from a random id below this, so that the adopted ones keep theirs.
const FIRST_PARTY_MAX: u64 = 1 << 51;
/// Keeps the session id of our descriptions within the 32 bits that some phones have for it.
const SESSION_OFFSET_MAX: u64 = 1_000_000;
/// The partner of an ended party is mostly hung up or joined at once, and is spared a re-INVITE that would cross that.
const PARK_PAUSE: Duration = Duration::from_secs(1);
/// Time for the PBX to take our last requests at a stop.
const SHUTDOWN_TIME: Duration = Duration::from_millis(1_500);

pub struct Engine {
    trunks: Trunks,
    takeover: Takeover,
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
        trunks: Trunks,
        inputs: mpsc::Sender<Input>,
        events: mpsc::Sender<Event>,
        count: Arc<AtomicUsize>,
    ) -> Self {
        Self {
            trunks,
            takeover: Takeover::new(),
            inputs,
            parties: HashMap::new(),
            by_call_id: HashMap::new(),
            leaving: HashMap::new(),
            last_party: random::below(FIRST_PARTY_MAX),
            count,
            pending_events: VecDeque::new(),
            events,
            is_stopping: false,
        }
    }

    /// Runs until it is stopped, or its dialer is dropped. Then it unregisters, and closes the stacks.
    pub async fn run(mut self, mut inbox: Inbox) {
        self.serve(&mut inbox).await;
        drop(inbox.commands);
        inbox.stopping.cancel();
        timeout(SHUTDOWN_TIME, self.shut_down(&mut inbox.inputs)).await.ok();
        for sockets in self.trunks.all() {
            sockets.stack.close().await;
        }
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

    /// Ends the parties whose audio would not outlast the dialer.
    async fn shut_down(&mut self, inputs: &mut mpsc::Receiver<Input>) {
        self.is_stopping = true;
        let is_talking = |state: &PartyState| {
            let partner = state.joined_to().and_then(|partner| self.parties.get(&partner));
            let has_audio = state.media_server().is_some() || partner.is_some_and(PartyState::is_connected);
            state.is_connected() && has_audio
        };
        let alone: Vec<_> =
            self.parties.iter().filter(|(_, state)| !is_talking(state)).map(|(id, _)| *id).collect();
        for party in alone {
            self.hang_up(party, Reason::Unavailable);
        }
        let trackers: Vec<_> = self.trunks.all().map(|sockets| sockets.stack.unfinished.clone()).collect();
        for unfinished in trackers {
            unfinished.close();
            while !(unfinished.is_empty() && inputs.is_empty()) {
                tokio::select! {
                    Some(input) = inputs.recv() => self.take(input),
                    () = unfinished.wait() => {}
                }
            }
        }
    }

    fn take(&mut self, input: Input) {
        match input {
            Input::Line(trunk, state) => {
                self.trunks.note_line(trunk, state);
                self.report_trunks();
            }
            Input::UnknownSender(address) if self.pending_events.is_empty() => {
                self.notify(Event::UnknownSender(address))
            }
            Input::UnknownSender(_) => {}
            Input::Request(incoming) => self.on_request(*incoming),
            Input::Cancelled(invite) => self.on_cancel(&invite),
            Input::Acknowledged { invite, ack } => self.on_ack(&invite, ack),
            Input::Rung { party, trunk, progress } => self.on_progress(party, trunk, progress),
            Input::Reinvited { party, response } => self.on_reinvited(party, response),
        }
    }

    fn report_trunks(&mut self) {
        if let Some(event) = self.trunks.take_change() {
            // Only the latest state matters to a reader who lags.
            self.pending_events.retain(|event| event.party().is_some());
            self.notify(event);
        }
    }

    fn tick(&mut self) {
        self.takeover.refuse_overdue();
        for sockets in self.trunks.all() {
            let is_live = |id: &str| self.by_call_id.contains_key(id) || self.leaving.contains_key(id);
            sockets.stack.tracer.hand_over_ended(is_live);
        }
        let now = Instant::now();
        let is_due = |state: &PartyState| {
            state.due <= now || matches!(state.negotiation, Negotiation::Pause(at) if at <= now)
        };
        let due: Vec<_> = self.parties.iter().filter(|(_, state)| is_due(state)).map(|(id, _)| *id).collect();
        for party in due {
            let Some(state) = self.parties.get(&party) else { continue };
            match (&state.phase, &state.negotiation) {
                (Phase::Rung { is_ringing: true, .. }, _) => self.end(party, End::NoAnswer),
                (Phase::Rung { .. }, _) => self.on_progress(party, state.dialog.trunk, Progress::NoResponse),
                (Phase::Waiting { until }, Negotiation::Owed { .. }) if now < *until => {
                    self.send_ringing(party)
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

    fn new_session(&self, trunk: Trunk) -> Session {
        let since_1970 = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
        let id = since_1970.as_secs() + self.last_party % SESSION_OFFSET_MAX;
        let stack = self.trunks.stack(trunk);
        Session::new(Origin::new(id, stack.local().ip()), stack.account.audio.clone())
    }

    fn next_party(&mut self) -> Party {
        self.last_party += 1;
        Party(self.last_party)
    }

    /// Replacing a party's state cancels its INVITE.
    fn insert(&mut self, party: Party, state: PartyState) {
        self.by_call_id.insert(state.dialog.call_id.clone(), party);
        if let Some(former) = self.parties.insert(party, state) {
            self.by_call_id.remove(&former.dialog.call_id);
        }
        self.count.store(self.parties.len(), Ordering::Relaxed);
    }

    fn send_and_forget(&self, draft: Draft) {
        let sockets = self.trunks.sockets(draft.dialog.trunk).clone();
        if draft.dialog.link.is_some() {
            return sockets.stack.send_and_forget(draft);
        }
        let stack = sockets.stack.clone();
        stack.spawn(stack.unfinished.track_future(async move {
            sockets.reach_peer_of(&draft.dialog).await;
            sockets.stack.send_and_forget(draft);
        }));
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
            self.send_and_forget(state.dialog.draft(Method::Bye));
        }
        self.end(party, end);
    }
}
