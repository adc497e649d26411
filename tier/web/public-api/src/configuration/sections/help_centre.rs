//! The settings of the help centre.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::{Names, Touchpoints};
use ::articles::help_centre;
pub(super) use ::articles::help_centre::Settings;
use web_base::Caller;
use web_base::Result;
use web_catalogue::{Effect, Kind, References, uses};

impl Item for Settings {
    const SECTION: &'static str = "help_centre";
    const KINDS: &'static [Kind] = &[Kind::HelpCentre];
    const KEY_FIELDS: &'static [&'static str] = &[];
    const TOUCHPOINTS: Touchpoints = Touchpoints::Chats;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let (store, domain) = (caller.store(), &caller.domain.id);
        let mut settings = help_centre::get(store, domain).await?.unwrap_or_default();
        // Its chat may have been deleted.
        if help_centre::chat(store, domain, &settings).await?.is_none() {
            settings.chat.clear();
        }
        Ok(vec![Stored::new(domain, settings)])
    }

    fn references(&mut self) -> References<'_> {
        uses::of_id(Kind::Touchpoint, Effect::Broken, &mut self.chat)
    }

    async fn review(&self, _: Option<&Stored<Self>>, caller: &Caller, _: &Names) -> Result<Review> {
        let mut review = Review::default();
        let (store, domain) = (caller.store(), &caller.domain.id);
        if help_centre::at_address(store, &self.address).await?.is_some_and(|(owner, _)| owner != *domain) {
            review.problems.push("address: another help centre has it, so choose a different one".to_owned());
        }
        let needs_address = *self != Self::default() || help_centre::get(store, domain).await?.is_some();
        if needs_address && self.address.is_empty() {
            review.problems.push("address: give one, or leave this section out".to_owned());
        }
        Ok(review)
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let tx = caller.store().begin().await?;
        help_centre::save(&tx, &caller.domain.id, self).await?;
        Ok(tx.commit().await?)
    }
}
