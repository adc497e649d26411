//! The task of one call. In a loop it reads the state, decides the next step, and carries it out.

mod dialling;
mod finish;
mod outside_phones;
mod own_audio;
mod steps;

use super::known_state::KnownState;
use super::log::Entry;
use super::records::{self, Record};
use super::shared::{PAUSE, Shared, with_timeout};
use super::stored_values;
use crate::Metrics;
use messages::ConversationId;
use messages::base::signals::{Subscription, Topic};
use messages::voice::calls::Progress;
use outside_phones::OutsidePhones;
use own_audio::OwnAudio;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::mpsc::{self, UnboundedReceiver, UnboundedSender};
use tokio_util::task::task_tracker::TaskTrackerToken;
use voice::decision::{self, CallSnapshot, Context, Ending, PartyStates, Role, Side, Step};
use voice::{Arrival, Event, Party, Reason};
use web_base::{Result, admission};

/// The state is read this often even without a signal, because signals are lost when the store fails.
const POLL_EVERY: Duration = Duration::from_secs(5);

pub(super) struct Call {
    shared: Arc<Shared>,
    id: ConversationId,
    party_states: PartyStates,
    events: UnboundedReceiver<Event>,
    /// The sending end of `events`.
    address: UnboundedSender<Event>,
    known: KnownState,
    /// The time of the next reading without a signal.
    read_at: Instant,
    /// After a failure, the store and the cluster are left alone until then.
    retry_at: Instant,
    reported: Progress,
    /// Whether to measure the time until a phone rings: only for an incoming call that has not had to queue.
    is_timed: bool,
    /// Its share of the line's concurrent calls.
    slot: Option<TaskTrackerToken>,
    /// The customer's side has refused the codec that the agent's phone chose.
    is_agents_codec_refused: bool,
    /// The refusals that the conversation shows already.
    shown_statuses: BTreeSet<Option<u16>>,
    /// The parties whose dialogs are in the store. `None` after a write whose outcome is unknown.
    saved_parties: Option<Vec<Party>>,
    outside_phones: OutsidePhones,
    /// `None` if the audio flows between the phones.
    audio: Option<OwnAudio>,
}

impl Call {
    pub(super) fn new(shared: &Arc<Shared>, caller: Option<Party>) -> Self {
        let (address, events) = mpsc::unbounded_channel();
        if let Some(caller) = caller {
            shared.parties.follow(caller, &address);
        }
        let now = Instant::now();
        Self {
            shared: Arc::clone(shared),
            id: ConversationId::default(),
            party_states: PartyStates::new(caller, now),
            events,
            address,
            known: KnownState::default(),
            read_at: now,
            retry_at: now,
            reported: Progress::Waiting,
            is_timed: caller.is_some(),
            slot: None,
            is_agents_codec_refused: false,
            shown_statuses: BTreeSet::new(),
            saved_parties: Some(Vec::new()),
            outside_phones: OutsidePhones::default(),
            audio: None,
        }
    }

    /// Runs a call from the PBX.
    pub(super) async fn answer(self, arrival: Arrival) {
        let (caller, touchpoint) = (arrival.party, self.shared.touchpoint());
        if admission::refuses_calls(&self.shared.tier, &touchpoint.touchpoint_config.domain).await {
            let cause = outside::Cause::CallLimit
                .with("a caller was turned away because the installation is overloaded");
            self.shared.log(Entry::failure(cause));
            return self.refuse(caller, Reason::Overloaded).await;
        }
        match records::arrive(&self.shared, arrival).await {
            Ok(conversation) => self.run(conversation.id, &conversation.thread).await,
            Err(problem) if problem.reason == "CONTACT_BLOCKED" => {
                self.refuse(caller, Reason::Declined).await
            }
            Err(problem) => {
                tracing::warn!(%problem, "a call was refused, since it could not be stored");
                self.refuse(caller, Reason::Unavailable).await;
            }
        }
    }

    pub(super) async fn refuse(self, caller: Party, reason: Reason) {
        self.shared.dialer.hang_up(caller, reason).await;
        self.shared.tier.state::<Metrics>().refused(reason);
    }

    /// Runs a call that the switchboard holds, until its end is stored.
    pub(super) async fn run(mut self, id: ConversationId, thread: &str) {
        self.id = id;
        let shared = Arc::clone(&self.shared);
        let signals = shared.tier.store.subscribe(Topic::Thread(thread));
        let ending = shared.closing.run_until_cancelled(self.control(signals)).await;
        let counting = std::mem::take(&mut self.outside_phones).count_minutes(&shared);
        let closing = async {
            match ending.flatten() {
                None if self.has_successor() => self.hand_over().await,
                ending => self.finish(ending).await,
            }
        };
        tokio::join!(closing, counting);
    }

    /// `None` if a successor has taken the call.
    async fn control(&mut self, mut signals: Subscription) -> Option<Ending> {
        signals.changed().await;
        if !self.open_room().await {
            self.read().await;
            return Some(Ending::Here(decision::Outcome::Failed, Side::System));
        }
        loop {
            while let Ok(event) = self.events.try_recv() {
                self.note(&event);
            }
            if Instant::now() >= self.read_at {
                self.read().await;
            }
            if self.is_taken_over() {
                return None;
            }
            let now = Instant::now();
            let (context, may_retry) = (self.known.context(&self.shared), now >= self.retry_at);
            let context = Context {
                may_send_commands: context.may_send_commands && may_retry,
                has_music: context.has_music && self.audio.is_none(),
                ..context
            };
            let snapshot = CallSnapshot { context: &context, party_states: &self.party_states, now };
            let step = snapshot.next();
            let progress = snapshot.progress();
            let attendant = snapshot.attendant().map(str::to_owned);
            let step = self.adjust(step).await;
            // The room would play music for the moment between these steps and the next.
            if !matches!(step, Some(Step::Join(_) | Step::Drop(_) | Step::Finish(_))) {
                self.update_room(progress.clone(), attendant.as_deref());
            }
            let progress = stored_values::progress(progress);
            let done = match step {
                // After a freeze, it may be a successor that has ended the call. The sound is then to go on, and the
                // switchboard closes as soon as it finds its lease lost.
                Some(Step::Finish(Ending::Elsewhere)) if self.party_states.talker().is_some() => {
                    self.shared.await_valid_lease().await;
                    return Some(Ending::Elsewhere);
                }
                Some(Step::Finish(ending)) => return Some(ending),
                Some(Step::Ring { role: Role::Phone(_), .. }) | None if !may_retry => {
                    self.wait(&mut signals).await
                }
                Some(step) => self.take(step).await,
                None if self.has_unsaved_room() && self.known.has_store => self.save_room().await,
                None if self.has_unsaved_parties() && self.known.has_store => self.save_parties().await,
                None if progress != self.reported && self.known.has_store => self.report(progress).await,
                None if self.has_unreported_audio() && self.known.has_store => self.report_audio().await,
                None if self.is_desk_check_due(now) => self.drop_phone_if_agent_is_gone().await,
                None => self.wait(&mut signals).await,
            };
            if let Err(problem) = done {
                tracing::debug!(conversation = %self.id, %problem, "a call's step has failed");
                self.retry_at = Instant::now() + PAUSE;
            }
        }
    }

    /// An agent's hang-up means something else after a transfer, so the state is read again first.
    fn note(&mut self, event: &Event) {
        let now = Instant::now();
        if let Some(audio) = &mut self.audio {
            audio.note(event);
        }
        self.outside_phones.note(event);
        if let Event::Attempted(party, attempt) = event {
            self.note_attempt(*party, attempt, now);
        } else if self.party_states.note(event, now) {
            self.read_at = now;
        }
    }

    /// Waits for an event, a signal, or the next look at the clock.
    async fn wait(&mut self, signals: &mut Subscription) -> Result {
        let now = Instant::now();
        let redials = self.party_states.lines().filter_map(|(_, line)| line.delayed_until());
        let wake_at = redials.filter(|at| *at > now).fold(now + PAUSE, Instant::min);
        tokio::select! {
            Some(event) = self.events.recv() => self.note(&event),
            _ = signals.changed() => self.read_at = Instant::now(),
            () = OwnAudio::changed(self.audio.as_mut()) => {}
            () = tokio::time::sleep_until(wake_at.into()) => {}
        }
        Ok(())
    }

    /// Takes events while work is under way, and gives that up when the customer has gone.
    async fn meanwhile<T>(&mut self, work: impl Future<Output = T>) -> Option<T> {
        let mut work = std::pin::pin!(work);
        while !self.party_states.has_lost_customer() {
            tokio::select! {
                biased;
                done = &mut work => return Some(done),
                Some(event) = self.events.recv() => self.note(&event),
            }
        }
        None
    }

    async fn read(&mut self) {
        let (shared, id) = (Arc::clone(&self.shared), self.id.clone());
        let started_at = Instant::now();
        self.read_at = started_at + POLL_EVERY;
        let Some(known) = self.meanwhile(self.known.clone().read_again(&shared, &id)).await else {
            return;
        };
        if !(known.has_store && known.has_cluster) {
            self.read_at = Instant::now() + PAUSE;
        }
        self.is_timed &= known.call_state.routing.is_empty() || !known.routing.offers.is_empty();
        self.known = known;
    }

    fn has_unsaved_parties(&self) -> bool {
        self.audio.is_none() && self.saved_parties != Some(self.party_states.waiting_parties())
    }

    async fn save_parties(&mut self) -> Result {
        let shared = Arc::clone(&self.shared);
        let id = self.id.clone();
        let record = Record { shared: &shared, id: &id };
        let parties = self.party_states.waiting_parties();
        self.saved_parties = None;
        let saved = self.meanwhile(with_timeout(record.save_dialogs(&parties))).await.transpose()?;
        self.saved_parties = saved.map(|()| parties);
        Ok(())
    }

    async fn report(&mut self, progress: Progress) -> Result {
        let (shared, id, former) = (Arc::clone(&self.shared), self.id.clone(), self.reported.clone());
        let record = Record { shared: &shared, id: &id };
        self.meanwhile(with_timeout(record.report(&former, progress.clone()))).await.transpose()?;
        self.reported = progress;
        Ok(())
    }
}
