//! The workspace's settings for its desks and its data.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use messages::accounts::domains;
pub(super) use messages::accounts::domains::Settings;
use web_base::Caller;
use web_base::Result;
use web_catalogue::Kind;

impl Item for Settings {
    const SECTION: &'static str = "settings";
    const KINDS: &'static [Kind] = &[Kind::Settings, Kind::Tag];
    const KEY_FIELDS: &'static [&'static str] = &[];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let domain = domains::get(caller.store(), &caller.domain.id).await?;
        Ok(vec![Stored::new(domain.id, domain.settings.0)])
    }

    fn normalised(self) -> Result<Self> {
        Ok(domains::checked(self)?)
    }

    fn declare(&self, _: &str, names: &mut Names) {
        names.index.remove_all(Kind::Tag, "");
        self.tags.iter().for_each(|tag| names.index.add(Kind::Tag, tag, tag));
    }

    async fn review(&self, former: Option<&Stored<Self>>, _: &Caller, _: &Names) -> Result<Review> {
        let periods = |one: &Self| [one.retention_days, one.facts_retention_days, one.contact_retention_days];
        let before = former.map(|former| periods(&former.item)).unwrap_or_default();
        // No days means for ever.
        let is_shorter = |(before, after): (u16, u16)| after > 0 && (before == 0 || after < before);
        let mut review = Review::default();
        if before.into_iter().zip(periods(self)).any(is_shorter) {
            review.notes.push("a retention period gets shorter, so older data will be deleted".to_owned());
        }
        Ok(review)
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let mut tx = caller.store().begin().await?;
        domains::configure(&mut tx, &caller.domain.id, self).await?;
        Ok(tx.commit().await?)
    }
}
