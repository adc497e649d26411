//! A built-in bot's answers from public articles.

mod replies;
mod report;
mod written_answer;

pub use report::ArticleReport;

use self::report::Writing;
use super::Outcome;
use crate::knowledge::help_centre;
use crate::knowledge::indexes::{self, Asker};
use crate::knowledge::insights::{self, BotQuestion, Event};
use ::bots::built_in::{ArticleChoice, Dialogue, Reaction};
use ::bots::learn::{Decision, Ranking};
use ::bots::{Answer, ArticleUse, Confirmation, Settings, Turn};
use ::flows::reply::Reply;
use ::knowledge::search::{Confidence, Hit, Index, Query, Reader, Results, content_words, detect_language};
use std::collections::BTreeSet;
use tokio::time::Instant;
use web_base::{Result, Tier};

/// The most articles that are offered as choices, or given to a model.
const HITS_MAX: usize = 3;
const COMPARED_EXAMPLES_MAX: usize = 200;

/// A turn that articles may answer. Every search here is made as [`Reader::Customer`], also in a test.
pub(super) struct ArticleTurn<'a> {
    pub(super) tier: &'a Tier,
    pub(super) domain: &'a str,
    pub(super) settings: &'a Settings,
    pub(super) own_answers: &'a [Answer],
    pub(super) dialogue: &'a Dialogue<'a>,
    pub(super) turn: &'a Turn,
    pub(super) deadline: Instant,
}

impl ArticleTurn<'_> {
    /// Answers a question, offers articles, or else keeps the reaction that the bot's `own` answers gave.
    pub(super) async fn answer(&self, own: &Reaction, ranking: Ranking) -> Result<Outcome> {
        let Results { mut hits, confidence, .. } = self.search().await?;
        hits.retain(|hit| confidence != Confidence::None && hit.is_worth_offering());
        let is_sure = confidence == Confidence::Answer && !hits.is_empty();
        let must_ask = !is_sure
            || self.has_own_rival(own, &hits[0].language)
            || self.settings.confirmation == Confirmation::Always;

        let mut writing = None;
        if !must_ask && self.settings.articles == ArticleUse::Write {
            writing = Some(written_answer::write(self, &hits).await);
            if !self.are_still_public(&hits).await? {
                return Ok(self.hand_over());
            }
        }
        // A model that has read the passages and found no answer casts doubt on the search.
        let has_declined = writing.as_ref().is_some_and(Writing::has_declined);
        let (reply, used) = match &writing {
            _ if hits.is_empty() => (self.dialogue.reply(own), Vec::new()),
            _ if must_ask || has_declined => {
                (self.dialogue.offer_articles(own, replies::buttons(&hits)), Vec::new())
            }
            Some(Writing::Accepted { text, cited }) => {
                let used: Vec<&Hit> = cited.iter().map(|index| &hits[*index]).collect();
                let links = help_centre::links(self.tier, self.domain).await?;
                (replies::written(text, &used, links.as_ref()), used)
            }
            _ => (self.quote(&hits[0], &self.turn.text).await?, vec![&hits[0]]),
        };

        self.note_question(is_sure && !has_declined);
        self.count_use(&used);
        let articles = Some(ArticleReport::new(&hits, &used, writing));
        Ok(Outcome::Replied { reply, is_unanswered: used.is_empty(), ranking: Some(ranking), articles })
    }

    /// Quotes the article that the customer has chosen. An article for staff is treated like one that does not exist.
    pub(super) async fn open(&self, choice: ArticleChoice<'_>) -> Result<Outcome> {
        let index = indexes::current(self.tier, self.domain).await?;
        let Some(article) = index.get(choice.id, choice.language) else { return Ok(self.hand_over()) };
        let title = article.document().title.as_str();
        let question = self.dialogue.previous_question().unwrap_or(title);
        let only_article = Index::new([article.clone()]);
        let best_passage = |text| only_article.search(&Query::new(text, Reader::Customer)).hits.pop();
        let Some(hit) = best_passage(question).or_else(|| best_passage(title)) else {
            return Ok(self.hand_over());
        };

        let reply = self.quote(&hit, question).await?;
        self.count_use(&[&hit]);
        let articles = Some(ArticleReport::new(std::slice::from_ref(&hit), &[&hit], None));
        Ok(Outcome::Replied { reply, is_unanswered: false, ranking: None, articles })
    }

    /// Whether the bot proposes an own answer whose examples have at least half of the question's words. A small bot
    /// also proposes answers for a shared "what does", which should not hold back a clear article.
    fn has_own_rival(&self, own: &Reaction, language: &str) -> bool {
        let proposed: &[usize] = match own {
            Reaction::Confirm(answer) => std::slice::from_ref(answer),
            Reaction::Decided(Decision::Offer(answers)) => answers,
            _ => &[],
        };
        let asked = BTreeSet::from_iter(content_words(&self.turn.text, language));
        proposed.iter().any(|position| {
            let examples = self.own_answers[*position].examples.iter().take(COMPARED_EXAMPLES_MAX);
            let known = examples.flat_map(|example| content_words(example, language)).collect();
            2 * asked.intersection(&known).count() >= asked.len()
        })
    }

    /// Searches in the customer's language, and then in that of the question, since a widget's language may be wrong.
    async fn search(&self) -> Result<Results> {
        let known = self.turn.language.as_deref();
        let results = self.search_in(known).await?;
        match known.zip(detect_language(&self.turn.text)) {
            Some((known, written))
                if results.confidence != Confidence::Answer && !known.starts_with(written) =>
            {
                let second = self.search_in(Some(written)).await?;
                Ok(if second.confidence > results.confidence { second } else { results })
            }
            _ => Ok(results),
        }
    }

    async fn search_in(&self, language: Option<&str>) -> Result<Results> {
        let query = Query {
            previous_question: self.dialogue.previous_question(),
            language,
            limit: HITS_MAX,
            ..Query::new(&self.turn.text, Reader::Customer)
        };
        indexes::search(self.tier, self.domain, query, Asker::Bot).await
    }

    /// An article may be unpublished, or changed to staff, while the model writes.
    async fn are_still_public(&self, hits: &[Hit]) -> Result<bool> {
        let index = indexes::current(self.tier, self.domain).await?;
        let mut articles = hits.iter().map(|hit| index.get(hit.id, &hit.language));
        Ok(articles
            .all(|article| article.is_some_and(|one| Reader::Customer.may_read(one.document().audience))))
    }

    async fn quote(&self, hit: &Hit, question: &str) -> Result<Reply> {
        let links = help_centre::links(self.tier, self.domain).await?;
        Ok(replies::quoted(hit, question, self.turn.channel, links.as_ref()))
    }

    fn hand_over(&self) -> Outcome {
        Outcome::plain(self.dialogue.reply(&Reaction::GiveUp))
    }

    fn note_question(&self, is_answered: bool) {
        let Some(message) = &self.turn.message else { return };
        let question = BotQuestion {
            thread: message.thread.clone().into(),
            number: message.number,
            language: self.turn.language.clone().unwrap_or_default(),
            is_answered,
        };
        insights::note_question(self.tier, self.domain, question);
    }

    /// Tests are not counted.
    fn count_use(&self, used: &[&Hit]) {
        if self.turn.message.is_some() {
            for hit in used {
                insights::record(self.tier, self.domain, Event::UsedByBot { article: hit.id });
            }
        }
    }
}
