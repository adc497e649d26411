//! The task that plays a run's exchanges, and gives the run their results. It ends with the run.

use super::turn::{Turn, speech_of};
use super::{Wanted, new_voicemail_id};
use crate::prompts::Speech;
use crate::shared::{PAUSE, Shared, with_timeout};
use audio::Key;
use flows::run::{Awaited, Input};
use flows::spoken::{Keypad, ListensFor};
use messages::base::signals::Topic;
use messages::self_service::runs::{self, SpokenRun};
use messages::{ConversationId, ThreadId};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, watch};
use tokio::time::{sleep, timeout};
use web_base::Result;

/// The time for which a farewell waits for the caller's audio.
const CONNECT_MAX: Duration = Duration::from_secs(3);

pub(super) enum Heard {
    /// A key, and its time.
    Key(Key, i64),
    /// The end of the playback with this id.
    End(u64),
}

pub(super) struct Dialogue {
    pub(super) shared: Arc<Shared>,
    pub(super) id: ConversationId,
    pub(super) thread: ThreadId,
    pub(super) wanted: watch::Sender<Wanted>,
    pub(super) is_listening: watch::Receiver<bool>,
    pub(super) heard: mpsc::Receiver<Heard>,
}

enum State {
    /// The run waits briefly, as for a look-up. Keys are kept for its next question.
    Working,
    /// The run waits for longer, with music. Keys are meant for the queue.
    Holding,
    Speaking(Box<Turn>),
    Ended(Option<Speech>),
}

impl Dialogue {
    pub(super) async fn run(mut self) {
        if let Some(farewell) = self.converse().await {
            self.say_farewell(farewell).await;
        }
        self.want(Wanted::default());
    }

    /// Returns the run's farewell.
    async fn converse(&mut self) -> Option<Speech> {
        let mut signals = self.shared.tier.store.subscribe(Topic::Thread(&self.thread));
        signals.changed().await;
        let (mut state, mut keypad, mut must_read) = (State::Working, Keypad::default(), true);
        let mut result = None;
        loop {
            if must_read
                && let Err(problem) = with_timeout(self.update(&mut state, &mut keypad, result.take())).await
            {
                tracing::debug!(conversation = %self.id, %problem, "a call's flow has not advanced");
                sleep(PAUSE).await;
                continue;
            }
            while let Ok(heard) = self.heard.try_recv() {
                self.note(&heard, &mut state, &mut keypad);
            }
            let now = self.shared.tier.store.now();
            let mut deadline = None;
            match &mut state {
                State::Ended(farewell) => return farewell.take(),
                State::Speaking(turn) => {
                    result = turn.result(&mut keypad, now).map(|input| (turn.number, input));
                    deadline = turn.deadline(&keypad);
                }
                State::Working | State::Holding => {}
            }
            self.publish(&state);
            must_read = result.is_some();
            if must_read {
                continue;
            }
            let remaining = Duration::from_millis(deadline.map_or(0, |at| at.max(now).abs_diff(now)));
            tokio::select! {
                heard = self.heard.recv() => self.note(&heard?, &mut state, &mut keypad),
                changed = self.is_listening.changed() => changed.ok()?,
                _ = signals.changed() => must_read = true,
                () = sleep(remaining), if deadline.is_some() => {}
            }
        }
    }

    /// Stores the result of a turn, if there is one, and reads what follows. The run drops a result that it has had.
    async fn update(&self, state: &mut State, keypad: &mut Keypad, result: Option<(i64, Input)>) -> Result {
        let store = &self.shared.tier.store;
        if let Some((turn, input)) = result {
            let mut tx = store.begin().await?;
            runs::answer(&mut tx, &self.id, turn, input).await?;
            tx.commit().await?;
        }
        *state = match runs::spoken(store, &self.thread, &self.id).await? {
            SpokenRun::Speaking { turn, .. } if matches!(state, State::Speaking(known) if known.number == turn) =>
            {
                return Ok(());
            }
            SpokenRun::Speaking { turn, exchange } => {
                if matches!(exchange.listens_for, ListensFor::Keys(entry) if entry.follows_mistake) {
                    keypad.clear();
                }
                State::Speaking(Box::new(Turn::load(&self.shared, turn, &exchange).await?))
            }
            SpokenRun::Waiting(Awaited::Agent | Awaited::Time | Awaited::Action | Awaited::Forward) => {
                keypad.clear();
                State::Holding
            }
            SpokenRun::Waiting(_) => State::Working,
            SpokenRun::Ended(Some(farewell)) => State::Ended(speech_of(&self.shared, &[farewell]).await?),
            SpokenRun::Ended(None) => State::Ended(None),
        };
        Ok(())
    }

    fn note(&self, heard: &Heard, state: &mut State, keypad: &mut Keypad) {
        match (heard, state) {
            (Heard::End(playback), State::Speaking(turn)) => {
                turn.note_end(*playback, self.shared.tier.store.now())
            }
            (Heard::Key(key, _), State::Speaking(turn)) if turn.is_voicemail() => {
                turn.note_voicemail_key(key.to_char())
            }
            (Heard::Key(key, at), State::Speaking(_) | State::Working) => keypad.press(key.to_char(), *at),
            _ => {}
        }
    }

    fn publish(&self, state: &State) {
        let mut wanted =
            Wanted { is_busy: true, is_quiet: !matches!(state, State::Holding), ..Wanted::default() };
        if let State::Speaking(turn) = state {
            wanted.speech = turn.speech.clone().filter(|_| *self.is_listening.borrow());
            wanted.is_secret = turn.is_secret();
            let recording = self.wanted.borrow().voicemail;
            wanted.voicemail = turn.is_voicemail().then(|| recording.unwrap_or_else(new_voicemail_id));
        }
        self.want(wanted);
    }

    fn want(&self, wanted: Wanted) {
        self.wanted.send_if_modified(|known| std::mem::replace(known, wanted) != *known);
    }

    /// The call's task bounds this wait.
    async fn say_farewell(&mut self, speech: Speech) {
        if timeout(CONNECT_MAX, self.is_listening.wait_for(|is_listening| *is_listening)).await.is_err() {
            return;
        }
        let id = speech.playback.id;
        self.want(Wanted { speech: Some(speech), is_busy: true, is_quiet: true, ..Wanted::default() });
        while self.heard.recv().await.is_some_and(|heard| !matches!(heard, Heard::End(ended) if ended == id))
        {
        }
    }
}
