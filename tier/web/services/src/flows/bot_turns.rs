//! The turns that bots get: of a real run, and of the editor's test chat.

use super::async_replies;
use crate::bots::{Line, StoredMessage, Turn};
use channels::Channel;
use flows::facts::Variables;
use flows::run::{Input, Request};
use flows::test_cases::{self, Case, TestRun};
use messages::base::limits::PAGE;
use messages::content::message::{self, Author, Kind, View};
use messages::self_service::runs::Pending;
use web_base::{Result, Tier};

/// A real run's turn.
pub(crate) struct RunTurn {
    pub turn: Turn,
    /// The number of the customer's message that it is about.
    pub number: i64,
}

pub(crate) async fn of_run(tier: &Tier, pending: &Pending, is_repeat: bool) -> Result<RunTurn> {
    let Pending { run, conversation, thread, .. } = pending;
    let turn = Turn {
        id: format!("{}.{}", conversation.id, run.turn),
        conversation: conversation.id.to_string(),
        channel: conversation.channel,
        contact: conversation.contact.to_string(),
        network: thread.details(&tier.store)?.network,
        is_repeat,
        ..Turn::default()
    };
    let Some(Request::Bot { texts, payload, .. }) = run.request() else {
        return Ok(RunTurn { turn, number: 0 });
    };
    let view = View::Staff(&conversation.id);
    let mut messages = message::after(&tier.store, thread, view, thread.last_number - PAGE as i64).await?;
    messages.retain(|message| matches!(message.head.kind, Kind::Text | Kind::Earlier));
    let is_asked = |message: &&message::Message| {
        message.head.author == Author::Customer && texts.last() == Some(&message.body.text)
    };
    let number =
        messages.iter().rfind(is_asked).map_or(conversation.last_text, |message| message.head.number);
    let lines = messages
        .into_iter()
        .map(|one| Line { is_customer: one.head.author == Author::Customer, text: one.body.text });
    let turn = Turn {
        answer_url: async_replies::address(tier, &conversation.id, run.turn),
        language: known_language(run.language()),
        message: Some(StoredMessage { thread: thread.id.to_string(), number }),
        ..turn
    };
    Ok(RunTurn { turn: completed(turn, texts, payload, lines.collect(), &run.variables), number })
}

/// A case's seed tells its chats apart, for a bot that keeps a state.
pub fn of_test_run(user: &str, case: &Case, trial: &TestRun) -> Turn {
    let conversation = format!("test-{user}-{}", case.facts.seed);
    let channel = Channel::from_word(&case.facts.channel).unwrap_or_default();
    let language = known_language(&case.facts.language);
    let turn = Turn { id: messages::new_id(), conversation, channel, language, ..Turn::default() };
    let Some(Request::Bot { texts, payload, .. }) = &trial.request else { return turn };
    let lines = trial.lines.iter().filter_map(|line| match line {
        test_cases::Line::Input(Input::Says(text)) => Some(Line { is_customer: true, text: text.clone() }),
        test_cases::Line::OutgoingMessage(outgoing) => {
            Some(Line { is_customer: false, text: outgoing.text.clone() })
        }
        test_cases::Line::Input(_)
        | test_cases::Line::Action(_)
        | test_cases::Line::Link(_)
        | test_cases::Line::Spoken(_) => None,
    });
    completed(turn, texts, payload, lines.collect(), &trial.variables)
}

/// A contact's property or a page's data may hold any text in place of a code.
fn known_language(code: &str) -> Option<String> {
    ::articles::library::language_code(code).ok()
}

/// Completes a turn, leaving the customer's new messages out of its history.
fn completed(
    turn: Turn,
    texts: &[String],
    payload: &str,
    mut history: Vec<Line>,
    variables: &Variables,
) -> Turn {
    for text in texts {
        let same = history.iter().rposition(|line| line.is_customer && line.text == *text);
        // A choice may have been typed as its number.
        if let Some(index) = same.or(history.iter().rposition(|line| line.is_customer)) {
            history.remove(index);
        }
    }
    let variables = variables.iter().map(|(name, value)| (name.clone(), serde_json::json!(value))).collect();
    Turn { text: texts.join("\n"), payload: payload.to_owned(), history, variables, ..turn }
}
