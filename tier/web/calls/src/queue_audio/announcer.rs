//! The task that chooses one caller's music and announcements. A round reads only caches and the cluster.

use super::caller::Caller;
use super::requests;
use super::wait::Wait;
use crate::prompts::Speech;
use crate::shared::{Shared, with_timeout};
use audio::room::Sound;
use audio::{Clip, Key};
use messages::ConversationId;
use messages::voice::prompts::queue_sentences::{Announcement, Phrase};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep, timeout_at};
use web_base::Result;

/// A caller whom an agent takes at once hears no announcement.
const FIRST_PAUSE: Duration = Duration::from_secs(3);
const RETRY_PAUSE: Duration = Duration::from_secs(5);
/// An announcement may start this much later, since a flow's last words come first.
const DELAY_MAX: Duration = Duration::from_secs(60);

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Wanted {
    pub speech: Option<Speech>,
    /// `None` until the settings have been read.
    pub(crate) music: Option<Sound>,
    /// The clip of the music, if it has one.
    pub clips: Vec<Clip>,
    /// A callback is being booked or confirmed, so the caller's line must stay open.
    pub is_busy: bool,
}

pub(super) enum Event {
    Key(Key),
    Played(u64),
}

pub(super) struct Announcer {
    pub(super) shared: Arc<Shared>,
    pub(super) id: ConversationId,
    pub(super) events: mpsc::Receiver<Event>,
    pub(super) wanted: watch::Sender<Wanted>,
}

impl Announcer {
    pub(super) async fn run(mut self, mut callers: watch::Receiver<Option<Caller>>) {
        while callers.changed().await.is_ok() {
            self.wanted.send_if_modified(|wanted| wanted.speech.take().is_some());
            let Some(caller) = callers.borrow_and_update().clone() else { continue };
            let mut wait = Wait::new(caller);
            let mut changes = callers.clone();
            loop {
                tokio::select! {
                    biased;
                    _ = changes.changed() => break,
                    () = self.play_until_key(&mut wait) => {}
                }
                // Booking changes the call, and that must not cut off the confirmation.
                self.book_callback(&mut wait).await;
            }
        }
    }

    /// Returns when the caller asks for a callback.
    async fn play_until_key(&mut self, wait: &mut Wait) {
        while let Err(problem) = self.choose_music(wait).await {
            tracing::debug!(conversation = %self.id, %problem, "a queue's music was not loaded");
            sleep(RETRY_PAUSE).await;
        }
        if !wait.caller.is_waiting {
            return std::future::pending().await;
        }
        let mut pause = FIRST_PAUSE;
        while !self.listen(wait, pause, None).await {
            let clips = self.next_round(wait).await.unwrap_or_else(|problem| {
                tracing::debug!(conversation = %self.id, %problem, "a queue's announcement was skipped");
                Vec::new()
            });
            if self.say(wait, clips).await {
                return;
            }
            pause = Duration::from_secs(wait.settings.interval_s.into());
        }
    }

    /// Reads the settings again, so that a change reaches those who already wait.
    async fn choose_music(&self, wait: &mut Wait) -> Result {
        wait.read_settings(&self.shared, &self.id).await?;
        let clip = wait.prompt(&self.shared, &wait.settings.music).await?;
        let music = Some(clip.as_ref().map_or(Sound::Melody, |clip| Sound::Clip(clip.id().clone())));
        self.wanted.send_if_modified(|wanted| {
            wanted.clips = Vec::from_iter(clip);
            std::mem::replace(&mut wanted.music, music) != wanted.music
        });
        Ok(())
    }

    async fn next_round(&self, wait: &mut Wait) -> Result<Vec<Clip>> {
        self.choose_music(wait).await?;
        let mut clips = Vec::from_iter(wait.prompt(&self.shared, &wait.settings.message).await?);
        for announcement in wait.announcements(&self.shared).await {
            clips.extend(wait.sentence(&self.shared, announcement).await?);
        }
        Ok(clips)
    }

    /// The booking comes first, because callers hang up as soon as they hear the confirmation begin.
    async fn book_callback(&mut self, wait: &mut Wait) {
        let key = wait.offered_key.take().unwrap_or_default();
        self.wanted.send_modify(|wanted| wanted.is_busy = true);
        let booked = with_timeout(requests::book_callback(&self.shared, &wait.caller)).await;
        match &booked {
            Ok(_) => wait.may_offer_callback = Some(false),
            Err(problem) => tracing::debug!(conversation = %self.id, %problem, "a callback was not booked"),
        }
        let is_booked = booked.unwrap_or(false);
        self.wanted.send_modify(|wanted| wanted.is_busy = is_booked);
        let phrase = if is_booked { Phrase::CallbackBooked } else { Phrase::CallbackRefused };
        let clip = with_timeout(wait.sentence(&self.shared, Announcement(phrase, key.into()))).await;
        self.say(wait, Vec::from_iter(clip.unwrap_or_default())).await;
        self.wanted.send_modify(|wanted| wanted.is_busy = false);
    }

    /// Returns whether the caller has interrupted it with the offered key.
    async fn say(&mut self, wait: &Wait, clips: Vec<Clip>) -> bool {
        if clips.is_empty() {
            return false;
        }
        let length: Duration = clips.iter().map(Clip::duration).sum();
        let speech = Speech::of(clips, false);
        let playback = speech.playback.id;
        self.wanted.send_modify(|wanted| wanted.speech = Some(speech));
        let is_pressed = self.listen(wait, length + DELAY_MAX, Some(playback)).await;
        self.wanted.send_modify(|wanted| wanted.speech = None);
        is_pressed
    }

    /// Waits for the end of a playback or of the time. Returns true as soon as the offered key is pressed.
    async fn listen(&mut self, wait: &Wait, time_max: Duration, playback: Option<u64>) -> bool {
        let deadline = Instant::now() + time_max;
        let offered_key = wait.offered_key.and_then(Key::from_code);
        loop {
            match timeout_at(deadline, self.events.recv()).await {
                Ok(Some(Event::Key(key))) if Some(key) == offered_key => return true,
                Ok(Some(Event::Played(id))) if Some(id) == playback => return false,
                Ok(Some(_)) => {}
                // The call is over, and the task is about to be cancelled.
                Ok(None) => std::future::pending().await,
                Err(_) => return false,
            }
        }
    }
}
