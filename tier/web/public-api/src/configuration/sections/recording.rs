//! Which calls are recorded and transcribed.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use messages::organisation::rights::Right;
use messages::voice::prompts::checked_language;
use messages::voice::recordings::settings::{self, Settings};
use serde::{Deserialize, Serialize};
use web_base::{Caller, Result};
use web_catalogue::{Kind, References, uses};

/// Has its queues in a list, where names can take the place of ids.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Recording {
    records_all_incoming: bool,
    queues: Vec<String>,
    records_outgoing: bool,
    announcement: String,
    records_hold: bool,
    retention_days: u16,
    agents_play_own: bool,
    transcribes_calls: bool,
    language: String,
}

impl From<Settings> for Recording {
    fn from(settings: Settings) -> Self {
        let Settings {
            records_all_incoming,
            queues,
            records_outgoing,
            announcement,
            records_hold,
            retention_days,
            agents_play_own,
            transcribes_calls,
            language,
        } = settings;
        let queues = queues.into_iter().collect();
        Self {
            records_all_incoming,
            queues,
            records_outgoing,
            announcement,
            records_hold,
            retention_days,
            agents_play_own,
            transcribes_calls,
            language,
        }
    }
}

impl From<Recording> for Settings {
    fn from(recording: Recording) -> Self {
        let Recording {
            records_all_incoming,
            queues,
            records_outgoing,
            announcement,
            records_hold,
            retention_days,
            agents_play_own,
            transcribes_calls,
            language,
        } = recording;
        let queues = queues.into_iter().collect();
        Self {
            records_all_incoming,
            queues,
            records_outgoing,
            announcement,
            records_hold,
            retention_days,
            agents_play_own,
            transcribes_calls,
            language,
        }
    }
}

impl Recording {
    fn records_any(&self) -> bool {
        Settings::from(self.clone()).records_any()
    }
}

impl Item for Recording {
    const SECTION: &'static str = "recording";
    const KINDS: &'static [Kind] = &[Kind::Recording];
    const KEY_FIELDS: &'static [&'static str] = &[];
    const NEEDS_ALL_NAMES: bool = true;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        Ok(vec![Stored::new("", settings::get(caller.store(), &caller.domain.id).await?.into())])
    }

    fn references(&mut self) -> References<'_> {
        let records_any = self.records_any();
        uses::of_recording(&mut self.queues, &self.announcement, records_any)
    }

    fn normalised(mut self) -> Result<Self> {
        self.queues.sort();
        self.queues.dedup();
        Ok(Self {
            announcement: self.announcement.trim().to_owned(),
            language: checked_language(&self.language)?,
            ..self
        })
    }

    async fn review(&self, former: Option<&Stored<Self>>, caller: &Caller, _: &Names) -> Result<Review> {
        let mut review = Review::default();
        if self.records_any() && self.announcement.is_empty() {
            review
                .problems
                .push("announcement: calls are recorded only after one, so name a prompt".to_owned());
        }
        let before = former.map_or(0, |former| former.item.retention_days);
        if before != self.retention_days {
            // A shorter period deletes recordings, so it takes the same right as deleting one.
            let refusal = caller.require(Right::ManageCustomerData).err();
            review.problems.extend(refusal.map(|refusal| format!("retention_days: {refusal}")));
        }
        if self.retention_days > 0 && (before == 0 || self.retention_days < before) {
            review
                .notes
                .push("the retention period gets shorter, so older recordings will be deleted".to_owned());
        }
        Ok(review)
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let tx = caller.store().begin().await?;
        settings::save(&tx, &caller.domain.id, self.into()).await?;
        Ok(tx.commit().await?)
    }
}
