//! One caller's wait in one queue, and what there is to announce about it.

use super::caller::Caller;
use super::requests::{self, Place};
use crate::prompts::{self, Reference};
use crate::shared::{Shared, with_timeout};
use audio::Clip;
use messages::ConversationId;
use messages::self_service::runs;
use messages::voice::prompts::queue_audio::{self, Settings};
use messages::voice::prompts::queue_sentences::{Announcement, Phrase};
use tokio::time::Instant;
use web_base::Result;

pub(super) struct Wait {
    pub(super) caller: Caller,
    began: Instant,
    pub(super) settings: Settings,
    /// The caller's language, once it has been read.
    language: Option<String>,
    /// `None` until the offer is due.
    pub(super) may_offer_callback: Option<bool>,
    /// The key that the caller has been told. No other key does anything.
    pub(super) offered_key: Option<u8>,
}

impl Wait {
    pub(super) fn new(caller: Caller) -> Self {
        Self {
            caller,
            began: Instant::now(),
            settings: Settings::default(),
            language: None,
            may_offer_callback: None,
            offered_key: None,
        }
    }

    pub(super) async fn read_settings(&mut self, shared: &Shared, id: &ConversationId) -> Result {
        let store = &shared.tier.store;
        self.settings = queue_audio::in_queue(store, &self.caller.domain, &self.caller.queue).await?;
        let has_prompts =
            self.caller.is_waiting && self.settings.has_announcements() || !self.settings.music.is_empty();
        if has_prompts && self.language.is_none() {
            self.language = Some(runs::language(store, id).await?);
        }
        Ok(())
    }

    /// The sentences of the next round. What the cluster does not know is left out.
    pub(super) async fn announcements(&mut self, shared: &Shared) -> Vec<Announcement> {
        let Settings { says_position, says_wait, callback_key, callback_after_s, .. } = self.settings;
        let is_offer_pending = callback_key.is_some() && self.may_offer_callback.is_none();
        let place = if says_position || says_wait || is_offer_pending {
            with_timeout(requests::place(shared, &self.caller)).await.unwrap_or_default()
        } else {
            Place::default()
        };
        let waited = place.waited.max(self.began.elapsed());
        if is_offer_pending && waited.as_secs() >= u64::from(callback_after_s) {
            self.may_offer_callback =
                with_timeout(requests::may_offer_callback(shared, &self.caller)).await.ok();
        }
        self.offered_key = callback_key.filter(|_| self.may_offer_callback == Some(true));

        let position = place.position.filter(|_| says_position).map(Announcement::of_position);
        let wait =
            place.expected_wait.filter(|_| says_wait).map(|wait| Announcement::of_wait(wait.as_secs()));
        let offer = self.offered_key.map(|key| Announcement(Phrase::CallbackOffer, key.into()));
        [position, wait, offer].into_iter().flatten().collect()
    }

    /// The audio of a prompt of the library. An empty name has none.
    pub(super) async fn prompt(&self, shared: &Shared, name: &str) -> Result<Option<Clip>> {
        if name.is_empty() {
            return Ok(None);
        }
        let reference = Reference::Name(name.to_owned());
        prompts::load(&shared.tier, &self.caller.domain, &reference, self.language()).await
    }

    pub(super) async fn sentence(&self, shared: &Shared, announcement: Announcement) -> Result<Option<Clip>> {
        let Some(language) = self.settings.language_for(self.language()) else { return Ok(None) };
        let reference = language.sentence(announcement).reference();
        prompts::load(&shared.tier, &self.caller.domain, &reference, &language.code).await
    }

    /// The caller's language, or else the queue's first.
    fn language(&self) -> &str {
        let own = self.language.as_deref().filter(|code| !code.is_empty());
        let first = self.settings.languages.first().map(|language| language.code.as_str());
        own.or(first).unwrap_or_default()
    }
}
