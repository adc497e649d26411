//! A model's summary for a transfer or a wrap-up. It is stored only when the agent sends it as a note.

use super::context::{Context, language_of, no_text, unusable_output};
use ::knowledge::assistance::summary::{self, Summary};
use articles::assistance::Recipient;
use articles::models::Use;
use messages::ConversationId;
use messages::accounts::cluster_config;
use web_base::Caller;
use web_base::Result;
use web_base::api::{answers, requests};
use web_services::knowledge::models::Part;

requests! {
    pub(super) struct SummaryRequest {
        conversation: ConversationId,
        language: String,
        proposes_disposition: bool,
    }
}

answers! {
    pub(super) struct ProposedSummary {
        #[serde(flatten)]
        summary: Summary,
        /// Whether the conversation was too long for the model to see all of it.
        is_partial: bool,
        /// The thread's last change when it was read. The note gives it back, so that a later redaction is noticed.
        summarised_change: i64,
    }
}

pub(super) async fn write(caller: &Caller, request: SummaryRequest) -> Result<ProposedSummary> {
    let language = language_of(&request.language)?;
    let context = Context::read(caller, &request.conversation, "conversations/summarise").await?;
    let transcript = context.transcript(Recipient::Colleague).await?;
    if transcript.lines.is_empty() {
        return Err(no_text());
    }
    let queue = cluster_config::settings_of(caller.store(), &context.conversation.queue).await?;
    let dispositions = if request.proposes_disposition { queue.dispositions.0 } else { Vec::new() };
    let text = transcript.to_text();
    let instructions = summary::instructions(language, &dispositions);
    let output = context.ask(Use::Summary, &instructions, &[Part::Private(&text)]).await?;
    context.check_not_redacted().await?;
    Ok(ProposedSummary {
        summary: summary::read(&text, &output, &dispositions).ok_or_else(unusable_output)?,
        is_partial: transcript.is_shortened,
        summarised_change: context.thread.last_change,
    })
}
