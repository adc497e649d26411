//! A model's draft of a reply. It is made from public articles and from what the customer has seen, and is not stored.

use super::context::{Context, no_text, unusable_output};
use super::suggestions::{self, DeskArticle};
use ::knowledge::search::{Hit, Query, Reader, detect_language};
use ::knowledge::support::{self, Line, Reason, Rejection, Source};
use articles::assistance::{Recipient, Speaker, Transcript};
use articles::models::{self, Use};
use messages::{ConversationId, wording};
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Problem, Result};
use web_services::knowledge::indexes::{self, Asker};
use web_services::knowledge::insights::{self, DraftOutcome, Event};
use web_services::knowledge::models::{ModelError, Part};

const SOURCES_MAX: usize = 3;

requests! {
    pub(super) struct DraftOutcomeReport {
        outcome: DraftOutcome,
    }
}

answers! {
    pub(super) struct ReplyDraft {
        text: String,
        /// The articles that it cites. If it cites none, all that the model was given.
        sources: Vec<DeskArticle>,
        /// Why the articles do not support it.
        rejection: Option<Rejection>,
    }
}

pub(super) async fn write(caller: &Caller, Id { id }: Id<ConversationId>) -> Result<ReplyDraft> {
    let context = Context::read(caller, &id, "conversations/draft").await?;
    // The search may already send the question to a server for embeddings.
    let settings = models::settings(caller.store(), &caller.domain.id).await?;
    if !settings.allows(Use::Draft, context.queue()) {
        return Err(ModelError::SwitchedOff.into());
    }
    let transcript = context.transcript(Recipient::Customer).await?;
    let question = transcript.questions().next().ok_or_else(no_text)?;
    let previous_question = transcript.questions().nth(1);
    let hits = find_sources(caller, question, previous_question).await?;
    let language = &hits.first().ok_or_else(no_answer)?.language;

    let sources: Vec<Source<'_>> = hits.iter().map(Source::from).collect();
    let prompt = support::prompt(&sources, &lines(&transcript));
    let input = [Part::Published(&prompt.passages), Part::Private(&prompt.conversation)];
    let output = context.ask(Use::Draft, &prompt.instructions, &input).await?;
    context.check_not_redacted().await?;

    let answer = support::check(&output, &sources, language);
    if matches!(answer.rejection, Some(Rejection { reason: Reason::NoAnswer, .. })) {
        return Err(no_answer());
    }
    if !answer.text.contains(char::is_alphanumeric) {
        return Err(unusable_output());
    }
    let cited: Vec<Hit> = answer.cited.iter().filter_map(|position| hits.get(*position)).cloned().collect();
    let shown = if cited.is_empty() { &hits } else { &cited };
    let sources = suggestions::describe(caller, shown, &answer.text).await?;
    Ok(ReplyDraft { text: answer.text, sources, rejection: answer.rejection })
}

async fn find_sources(caller: &Caller, question: &str, previous_question: Option<&str>) -> Result<Vec<Hit>> {
    let language = detect_language(question);
    let query =
        Query { previous_question, language, limit: SOURCES_MAX, ..Query::new(question, Reader::Customer) };
    Ok(indexes::search(&caller.tier, &caller.domain.id, query, Asker::Staff).await?.hits)
}

fn lines(transcript: &Transcript) -> Vec<Line<'_>> {
    let lines = transcript.lines.iter();
    lines.map(|line| Line { is_customer: line.speaker == Speaker::Customer, text: &line.text }).collect()
}

fn no_answer() -> Problem {
    Problem::wrong(wording!(
        "no_article_for_draft",
        "no answer was found in the public articles: search them, or write the reply yourself"
    ))
}

pub(super) async fn record_outcome(caller: &Caller, report: DraftOutcomeReport) -> Result<Nothing> {
    insights::record(&caller.tier, &caller.domain.id, Event::Draft(report.outcome));
    Ok(Nothing {})
}
