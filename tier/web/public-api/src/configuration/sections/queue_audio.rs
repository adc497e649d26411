//! What waiting callers hear. The item without a queue is the workspace's default.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use messages::voice::prompts::queue_audio::{self, Entry, Settings};
use messages::voice::prompts::{Reference, Sentence};
use messages::voice::spoken::has_speech_server;
use serde::{Deserialize, Serialize};
use web_base::{Caller, Result};
use web_calls::prompts;
use web_catalogue::Workspace;
use web_catalogue::{Kind, References, uses};

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct QueueAudio {
    queue: String,
    #[serde(flatten)]
    settings: Settings,
}

impl Item for QueueAudio {
    const SECTION: &'static str = "queue_audio";
    const KINDS: &'static [Kind] = &[Kind::QueueAudio];
    const KEY_FIELDS: &'static [&'static str] = &["queue"];
    const HAS_DEFAULT: bool = true;
    const NEEDS_ALL_NAMES: bool = true;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let existing = Kind::QueueAudio.read(Workspace::of(caller, &caller.domain)).await?;
        let mut all = queue_audio::list(caller.store(), &caller.domain.id).await?;
        all.retain(|entry| existing.iter().any(|thing| thing.id == entry.queue));
        let stored =
            |Entry { queue, settings, .. }| Stored::new(queue.clone(), Self { queue, settings: settings.0 });
        Ok(all.into_iter().map(stored).collect())
    }

    fn references(&mut self) -> References<'_> {
        uses::of_queue_audio(&mut self.queue, &self.settings)
    }

    fn normalised(self) -> Result<Self> {
        Ok(Self { settings: self.settings.checked()?, ..self })
    }

    async fn review(&self, _: Option<&Stored<Self>>, caller: &Caller, names: &Names) -> Result<Review> {
        let (mut review, domain) = (Review::default(), &caller.domain.id);
        let sentences = self.settings.sentences();
        if sentences.is_empty()
            || names.has_synthesis.unwrap_or(has_speech_server(caller.store(), domain).await?)
        {
            return Ok(review);
        }
        let recorded: Vec<String> =
            names.recorded_texts.iter().map(|text| Reference::Text(text.clone()).key()).collect();
        let missing = prompts::missing(&caller.tier, domain, &sentences).await?;
        if let Some(Sentence { text, .. }) =
            missing.iter().find(|one| !recorded.contains(&one.reference().key()))
        {
            review.problems.push(format!(
                "there is no audio for '{text}': set up a speech server, or add a prompt with these words"
            ));
        }
        Ok(review)
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let domain = &caller.domain.id;
        prompts::prepare(&caller.tier, domain, &self.settings.sentences()).await?;
        let tx = caller.store().begin().await?;
        let stored =
            queue_audio::list(&tx, domain).await?.into_iter().find(|entry| entry.queue == self.queue);
        queue_audio::save(&tx, domain, &self.queue, &stored.unwrap_or_default().revision, self.settings)
            .await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, queue: String) -> Result {
        let tx = caller.store().begin().await?;
        queue_audio::remove(&tx, &caller.domain.id, &queue).await?;
        Ok(tx.commit().await?)
    }
}
