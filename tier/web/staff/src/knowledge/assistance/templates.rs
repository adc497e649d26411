//! Finds the reply templates that fit a customer's message, with the same search as for articles.

use ::knowledge::search::{AnalysedDocument, Audience, Document, Index, Query, detect_language};
use messages::base::signals::{SignalledValues, Topic};
use messages::staff::reply_templates::{self, Template, Text};
use std::time::Duration;
use web_base::Caller;
use web_base::api::answers;
use web_base::{Problem, Result};

/// The time after which the templates are read again, in case a signal was lost.
const LIFE: Duration = Duration::from_secs(300);
/// The most text of a domain's templates that is kept in memory. Templates beyond it are not suggested.
const BYTES_MAX: usize = 2 << 20;
const SUGGESTED_MAX: usize = 2;
/// Some of the best matches may be for other channels.
const CANDIDATES_MAX: usize = 20;

answers! {
    #[derive(Clone)]
    pub(super) struct SuggestedTemplate {
        name: String,
        content: Text,
    }
}

/// A document's id is its position among the texts.
struct TemplateIndex {
    texts: Vec<SuggestedTemplate>,
    index: Index,
}

impl TemplateIndex {
    fn new(templates: Vec<Template>) -> Self {
        let mut texts = Vec::new();
        let mut bytes = 0;
        for template in templates {
            for content in template.texts.0 {
                bytes += template.name.len() + content.text.len() + content.html.len();
                if bytes <= BYTES_MAX {
                    texts.push(SuggestedTemplate { name: template.name.clone(), content });
                }
            }
        }
        let index = Index::new((0..).zip(&texts).map(|(id, template)| analyse(id, template)));
        Self { texts, index }
    }

    async fn read(caller: &Caller) -> Result<Self> {
        let templates = reply_templates::list(caller.store(), &caller.domain.id).await?;
        tokio::task::spawn_blocking(|| Self::new(templates)).await.map_err(Problem::unavailable)
    }

    fn search(&self, query: &Query<'_>, channel: &str) -> Vec<SuggestedTemplate> {
        let results = self.index.search(&Query { limit: CANDIDATES_MAX, ..*query });
        let mut found: Vec<SuggestedTemplate> = Vec::new();
        for hit in results.hits.iter().filter(|hit| hit.is_worth_offering()) {
            let template = &self.texts[hit.id as usize];
            let fits_channel = template.content.channel.is_empty() || template.content.channel == channel;
            let is_new = found.iter().all(|other| other.name != template.name);
            if fits_channel && is_new && found.len() < SUGGESTED_MAX {
                found.push(template.clone());
            }
        }
        found
    }
}

fn analyse(id: i64, SuggestedTemplate { name, content }: &SuggestedTemplate) -> AnalysedDocument {
    // A template's language is an optional label in any form, so its text is asked first.
    let language = detect_language(&content.text).unwrap_or(&content.language).to_owned();
    let (title, body) = (name.clone(), content.text.clone());
    AnalysedDocument::new(Document { id, language, title, body, audience: Audience::Staff })
}

pub(super) async fn suggest(
    caller: &Caller,
    query: &Query<'_>,
    channel: &str,
) -> Result<Vec<SuggestedTemplate>> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let cache = store.memory::<SignalledValues<String, TemplateIndex>>();
    let place = cache.place(domain, LIFE, || store.subscribe(Topic::Directory(domain)));
    let templates = place.value.get_or_try_init(|| TemplateIndex::read(caller)).await?;
    Ok(templates.search(query, channel))
}
