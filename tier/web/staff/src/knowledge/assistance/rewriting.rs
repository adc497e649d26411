//! A reply in another tone or language, and customers' messages in the reader's language.

use super::context::{Context, language_of, no_text, unusable_output};
use ::knowledge::assistance::languages::Language;
use ::knowledge::assistance::rewriting::{self, Change, Rewritten, Tone};
use ::knowledge::search::detect_language;
use articles::assistance::Recipient;
use articles::models::Use;
use messages::ConversationId;
use messages::base::limits::{self, TEXT_MAX};
use messages::content::message;
use messages::content::translations::{self, Translation};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, answers, requests};
use web_services::knowledge::models::Part;

/// The customer's last messages from which the language is guessed.
const SAMPLED_MESSAGES: usize = 5;

requests! {
    pub(super) struct ToneRequest {
        conversation: ConversationId,
        text: String,
        tone: Tone,
    }

    pub(super) struct ReplyTranslationRequest {
        conversation: ConversationId,
        text: String,
        language: String,
    }

    pub(super) struct MessageTranslationRequest {
        conversation: ConversationId,
        number: i64,
        language: String,
    }
}

answers! {
    pub(super) struct ReplyLanguages {
        codes: Vec<&'static str>,
        /// The language in which the customer seems to write.
        detected: Option<&'static str>,
    }
}

async fn rewrite(context: &Context<'_>, text: &str, change: Change) -> Result<Rewritten> {
    limits::length("message", text, TEXT_MAX)?;
    if !text.contains(char::is_alphabetic) {
        return Err(no_text());
    }
    let purpose = match change {
        Change::Tone(_) => Use::Tone,
        Change::Language(_) => Use::Translation,
    };
    let output = context.ask(purpose, &change.instructions(), &[Part::Private(text)]).await?;
    rewriting::read(text, &output).ok_or_else(unusable_output)
}

pub(super) async fn change_tone(caller: &Caller, request: ToneRequest) -> Result<Rewritten> {
    let context = Context::open(caller, &request.conversation).await?;
    rewrite(&context, &request.text, Change::Tone(request.tone)).await
}

pub(super) async fn languages(caller: &Caller, Id { id }: Id<ConversationId>) -> Result<ReplyLanguages> {
    let context = Context::open(caller, &id).await?;
    let transcript = context.transcript(Recipient::Customer).await?;
    let sample = Vec::from_iter(transcript.questions().take(SAMPLED_MESSAGES)).join("\n");
    let codes = Language::all().map(|language| language.code).collect();
    Ok(ReplyLanguages { codes, detected: detect_language(&sample) })
}

/// Nothing is stored yet. The agent's own words are kept when the reply is sent.
pub(super) async fn translate_reply(caller: &Caller, request: ReplyTranslationRequest) -> Result<Rewritten> {
    let language = language_of(&request.language)?;
    let context = Context::open(caller, &request.conversation).await?;
    rewrite(&context, &request.text, Change::Language(language)).await
}

/// A message is translated into each language only once.
pub(super) async fn translate_message(
    caller: &Caller,
    request: MessageTranslationRequest,
) -> Result<Translation> {
    let (id, number) = (&request.conversation, request.number);
    let language = language_of(&request.language)?;
    let context = Context::read(caller, id, "conversations/translate").await?;
    let stored = context.translations().await?;
    if let Some(known) = stored.into_iter().find(|one| one.number == number && one.language == language.code)
    {
        return Ok(known);
    }
    let message = message::get(caller.store(), &context.thread, context.view(), number).await?;
    let Rewritten { text, .. } = rewrite(&context, &message.body.text, Change::Language(language)).await?;
    let translation = Translation { number, language: language.code.to_owned(), text };
    let tx = context.lock_unless_redacted().await?;
    translations::save(&tx, id, &translation).await?;
    tx.commit().await?;
    Ok(translation)
}

pub(super) async fn stored_translations(
    caller: &Caller,
    Id { id }: Id<ConversationId>,
) -> Result<Vec<Translation>> {
    let context = Context::open(caller, &id).await?;
    let translations = context.translations().await?;
    if context.conversation.ended_at.is_some() && !translations.is_empty() {
        web_base::audit::note_reading(caller, "conversations/translate", &id).await?;
    }
    Ok(translations)
}
