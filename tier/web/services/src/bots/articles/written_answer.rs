//! Lets the workspace's language model write an answer from passages, and checks it.

use super::ArticleTurn;
use super::report::Writing;
use crate::bots::Bots;
use crate::knowledge::models::{self, ModelError, Part, Request};
use ::articles::models::Use;
use ::bots::Cause;
use ::knowledge::search::Hit;
use ::knowledge::support::{self, CheckedAnswer, Line, Source};

/// The model gets the passages and this customer's last two questions, and nothing else.
pub(super) async fn write(context: &ArticleTurn<'_>, hits: &[Hit]) -> Writing {
    let sources: Vec<Source> = hits.iter().map(Source::from).collect();
    let questions = [context.dialogue.previous_question(), Some(context.turn.text.as_str())];
    let lines: Vec<Line> =
        questions.into_iter().flatten().map(|text| Line { is_customer: true, text }).collect();
    let prompt = support::prompt(&sources, &lines);
    let request = Request {
        purpose: Use::BotAnswers,
        queue: None,
        contact: &context.turn.contact,
        network: &context.turn.network,
        instructions: &prompt.instructions,
        input: &[Part::Published(&prompt.passages), Part::Private(&prompt.conversation)],
        deadline: Some(context.deadline),
    };
    let language = hits.first().map_or("", |hit| &hit.language);
    let writing = match models::complete(context.tier, context.domain, request).await {
        Ok(output) => match support::check(&output, &sources, language) {
            CheckedAnswer { text, rejection: Some(rejection), .. } => Writing::Rejected { text, rejection },
            CheckedAnswer { text, cited, .. } => Writing::Accepted { text, cited },
        },
        Err(ModelError::SwitchedOff) => Writing::SwitchedOff,
        Err(ModelError::BudgetUsedUp) => Writing::BudgetUsedUp,
        Err(ModelError::Failed(failure)) => Writing::Failed { failure },
        Err(ModelError::Store(error)) => {
            tracing::warn!(%error, "a bot quotes an article, because the store failed when it asked the model");
            Writing::Failed { failure: Cause::Broken.with("the store failed") }
        }
    };
    context.tier.state::<Bots>().metrics.count_written_answer(writing.word());
    writing
}
