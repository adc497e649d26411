//! The ways in which a bot can fail to reply.

use serde::{Deserialize, Serialize};
use std::fmt;

/// The kind of a failure. The pages translate it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "BotCause")]
#[allow(missing_docs, reason = "each has its sentence")]
pub enum Cause {
    #[error("the bot did not respond within its time limit")]
    Late,
    #[error("the bot cannot be reached")]
    Unreachable,
    #[error("the bot has a private address: an operator can allow it with --webhook-networks")]
    PrivateAddress,
    #[error("the bot's URL cannot be used: correct it")]
    BadAddress,
    #[error("the bot's server rejects the key or signature: enter the correct one")]
    WrongKey,
    #[error("the account at the bot's provider has no credit left: add some there")]
    NoQuota,
    #[error("the bot's server is busy or failing")]
    Busy,
    #[error("the request is too long for the model: shorten the instructions or the knowledge")]
    TooLong,
    #[error("the bot's server refused the request")]
    Refused,
    #[error("the bot's response cannot be used")]
    Broken,
    #[error("the bot named something that does not exist")]
    Invented,
    #[error("the bot said nothing")]
    Empty,
    #[error("the model's answer was cut off: allow more tokens")]
    CutOff,
    #[error("the turn was interrupted, and Rasa cannot be asked twice")]
    Interrupted,
    #[error("the bot has reached a daily limit: an administrator can raise it")]
    DailyLimit,
    #[error(
        "the key may not use this model: check its permissions, project and allowed networks at the provider"
    )]
    NoPermission,
    #[error(
        "the provider offers this model only to verified organisations: verify yours, or choose another model"
    )]
    Unverified,
    #[error("the server has no model of this name: correct the name, or install or deploy the model")]
    UnknownModel,
    #[error("the model cannot call tools: choose another, or enable tools at its server")]
    NoTools,
    #[error("the model does not accept a field of the request: change or remove it in the bot's settings")]
    BadParameter,
    #[error("the model or its content filter declined this message")]
    Filtered,
    #[error("the provider's rate limit is reached: raise it there, or lower the bot's turns per minute")]
    RateLimited,
    #[error("the bot has used up its turns per minute: raise them in its settings")]
    TooManyTurns,
}

impl Cause {
    /// Whether the same request may succeed a moment later.
    #[must_use]
    pub fn is_temporary(self) -> bool {
        matches!(self, Self::Busy | Self::RateLimited | Self::Unreachable)
    }

    /// Whether it says something about the bot, and not only about one customer's message.
    #[must_use]
    pub fn affects_health(self) -> bool {
        self != Self::Filtered
    }

    /// A failure with a detail, which must hold no secret and no customer's text.
    #[must_use]
    pub fn with(self, detail: impl Into<String>) -> Failure {
        Failure { cause: self, detail: detail.into(), parameter: None }
    }
}

/// A bot's failure to reply to a turn.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "BotFailure")]
#[allow(missing_docs)]
pub struct Failure {
    pub cause: Cause,
    /// More about it, in English. May be empty.
    pub detail: String,
    /// The field of the request that the server has rejected. The detail names it too.
    #[serde(skip)]
    pub(crate) parameter: Option<String>,
}

impl From<Cause> for Failure {
    fn from(cause: Cause) -> Self {
        cause.with("")
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.detail.as_str() {
            "" => self.cause.fmt(f),
            detail => write!(f, "{} ({detail})", self.cause),
        }
    }
}

impl std::error::Error for Failure {}
