//! Tells pages which help there is, so that they load and request nothing else.

use articles::library;
use articles::models::{self, Use};
use messages::Store;
use messages::accounts::cluster_config::Resource;
use messages::content::translations;
use std::collections::BTreeMap;
use web_base::Result;
use web_base::api::answers;

answers! {
    /// The help that a domain's desks have.
    #[derive(Clone)]
    pub(crate) struct DeskAssistance {
        /// The uses that are on, each with the queues in which it is off.
        uses: BTreeMap<Use, Vec<String>>,
        /// Stored translations are shown even after the model has been removed.
        has_translations: bool,
    }
}

/// `None` while the domain has no articles, no model and no translations.
pub(crate) async fn read(store: &Store, domain: &str, queues: &[Resource]) -> Result<Option<DeskAssistance>> {
    let has_articles = library::revision(store, domain).await? > 0;
    let has_translations = translations::exist(store, domain).await?;
    let settings = models::settings(store, domain).await?;
    let mut uses = BTreeMap::new();
    for purpose in [Use::Suggestions, Use::Draft, Use::Tone, Use::Summary, Use::Translation] {
        let needs_articles = matches!(purpose, Use::Suggestions | Use::Draft);
        if settings.allows(purpose, None) && (has_articles || !needs_articles) {
            let excluded = queues.iter().filter(|queue| !settings.allows(purpose, Some(&queue.id)));
            uses.insert(purpose, excluded.map(|queue| queue.id.clone()).collect());
        }
    }
    let is_in_use = has_articles || has_translations || !uses.is_empty();
    Ok(is_in_use.then_some(DeskAssistance { uses, has_translations }))
}
