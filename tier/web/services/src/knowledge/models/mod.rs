//! Requests to a workspace's model servers. Private text is masked here, so that no caller can forget it.

mod client;
mod error;
mod metrics;
pub(super) mod questions;

pub use client::ModelClient;
pub use error::ModelError;

use super::insights::{self, Event};
use crate::knowledge::Knowledge;
use ::bots::{Cause, Failure};
use ::knowledge::masking::{Masker, Restore, Rules};
use articles::models::{self, ServerKind, Use};
use messages::accounts::daily_limits::{self, Spending};
use messages::accounts::domains;
use messages::fair_pool::{Permit, Pool, Shares};
use tokio::time::{Instant, timeout_at};
use web_base::Tier;

/// The requests in progress. Each use of a workspace is a destination, so that busy bots leave room for agents.
static REQUESTS: Pool = Pool::new(Shares { total: 512, per_account: 256, per_destination: 64 });
/// The requests for one use of an account that may wait for a turn.
const WAITING_MAX: u32 = 64;
const INPUT_BYTES_MAX: usize = 256 << 10;
const ABOUT_MARKERS: &str = "Markers in square brackets with a name and a number stand for private data. \
    Copy a marker exactly wherever its data belongs, and never translate or invent one.";
const WITHOUT_MARKERS: &str = "Markers in square brackets with a name and a number stand for private data. \
    Do not repeat them.";

/// What the requests of an instance share.
#[derive(Default)]
pub struct Models {
    questions: questions::Cache,
    metrics: metrics::Metrics,
}

/// A piece of a model's input.
#[derive(Clone, Copy)]
pub enum Part<'a> {
    /// What a customer or an agent wrote. It is masked.
    Private(&'a str),
    /// Passages and fixed labels. They are not masked, so that the company's own phone number can be quoted.
    Published(&'a str),
}

/// A task for the language model.
pub struct Request<'a> {
    pub purpose: Use,
    /// The id of the conversation's queue, if it has one.
    pub queue: Option<&'a str>,
    /// The contact's id and the hash of its network address, if a customer has asked. Either may be empty.
    pub contact: &'a str,
    pub network: &'a str,
    /// The system prompt. It is not masked, so it must hold nothing that users wrote.
    pub instructions: &'a str,
    /// The pieces of the user message.
    pub input: &'a [Part<'a>],
    /// Ends the request before the model's own time limit.
    pub deadline: Option<Instant>,
}

/// Asks the workspace's language model, within its switches, its daily limits and its time limit.
pub async fn complete(tier: &Tier, domain: &str, request: Request<'_>) -> Result<String, ModelError> {
    let began = Instant::now();
    let outcome = Box::pin(admit_and_ask(tier, domain, &request)).await;
    let purpose = request.purpose.word();
    let metrics = &tier.state::<Knowledge>().models.metrics;
    match &outcome {
        Ok(_) => metrics.count(purpose, None, began),
        Err(ModelError::Failed(failure)) => metrics.count(purpose, Some(failure), began),
        Err(ModelError::SwitchedOff | ModelError::BudgetUsedUp | ModelError::Store(_)) => {}
    }
    outcome
}

async fn admit_and_ask(tier: &Tier, domain: &str, request: &Request<'_>) -> Result<String, ModelError> {
    let stored = models::stored(&tier.store, domain).await?;
    if !stored.settings.allows(request.purpose, request.queue) {
        return Err(ModelError::SwitchedOff);
    }
    let kind = request.purpose.daily_limit().ok_or(ModelError::SwitchedOff)?;
    let client =
        ModelClient::stored(tier, &stored, ServerKind::LanguageModel)?.ok_or(ModelError::SwitchedOff)?;
    let bytes: usize =
        request.input.iter().map(|(Part::Private(text) | Part::Published(text))| text.len()).sum();
    if bytes > INPUT_BYTES_MAX {
        return Err(ModelError::Failed(Cause::TooLong.into()));
    }

    let own_deadline = client.deadline();
    let deadline = request.deadline.map_or(own_deadline, |deadline| deadline.min(own_deadline));
    let _turn = wait_for_turn(tier, domain, request.purpose, deadline).await?;
    let spending = Spending { subject: domain, domain, kind, customers: &[request.contact], amount: 1 };
    if !daily_limits::spend_now_from(&tier.store, spending, request.network).await? {
        return Err(ModelError::BudgetUsedUp);
    }

    let prompt = MaskedPrompt::new(request, &stored.settings.masking);
    let completion = client.complete(&prompt.instructions, &prompt.input, deadline).await?;
    let (input, output) =
        completion.usage.map_or((0, 0), |usage| (usage.prompt_tokens.into(), usage.completion_tokens.into()));
    insights::record(tier, domain, Event::Tokens { purpose: request.purpose, input, output });
    Ok(prompt.restore(&completion.text?)?)
}

async fn wait_for_turn(
    tier: &Tier,
    domain: &str,
    purpose: Use,
    deadline: Instant,
) -> Result<Permit, ModelError> {
    let busy = || ModelError::Failed(Cause::Busy.with("too many requests are waiting for it"));
    let account = domains::get(&tier.store, domain).await?.account;
    let waiting = format!("{account} {}", purpose.word());
    let _place = tier.limiter.hold(WAITING_MAX, "requests to models", &waiting).map_err(|_| busy())?;
    let destination = format!("{domain} {}", purpose.word());
    timeout_at(deadline, REQUESTS.take(&account, &destination, 1)).await.map_err(|_| busy())
}

/// The texts of a request as they leave.
struct MaskedPrompt<'a> {
    instructions: String,
    input: String,
    masker: Masker<'a>,
    restore: Restore,
}

impl<'a> MaskedPrompt<'a> {
    fn new(request: &Request<'_>, rules: &'a Rules) -> Self {
        let mut masker = Masker::new(rules);
        let mut input = String::new();
        for part in request.input {
            match part {
                Part::Private(text) => input.push_str(&masker.mask(text)),
                Part::Published(text) => input.push_str(text),
            }
        }
        let (restore, explanation) = match request.purpose {
            Use::Tone | Use::Translation => (Restore::Everything, ABOUT_MARKERS),
            Use::Draft | Use::Summary => (Restore::AllButCards, ABOUT_MARKERS),
            Use::BotAnswers | Use::Suggestions => (Restore::Nothing, WITHOUT_MARKERS),
        };
        let mut instructions = request.instructions.to_owned();
        if masker.has_markers() {
            instructions.push('\n');
            instructions.push_str(explanation);
        }
        Self { instructions, input, masker, restore }
    }

    fn restore(&self, reply: &str) -> Result<String, Failure> {
        self.masker.restore(reply, self.restore).map_err(|error| Cause::Broken.with(error.to_string()))
    }
}
