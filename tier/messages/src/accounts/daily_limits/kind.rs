//! The kinds of daily limit, and their defaults.

use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use channels::Transport;
use serde::{Deserialize, Serialize};

words! {
    /// What a daily limit counts.
    #[derive(ts_rs::TS)]
    #[ts(rename = "DailyLimitKind")]
    pub enum Kind {
        /// Messages that no agent wrote, on a channel that is billed by segments.
        AutomaticSms = "automatic_sms",
        /// Automatic messages through any other provider.
        AutomaticMessages = "automatic_messages",
        AgentMessages = "agent_messages",
        /// Calls that agents dial, and callbacks.
        Calls = "calls",
        /// The minutes of those calls, counted when each ends.
        CallMinutes = "call_minutes",
        /// The files of a chat's visitors. The limit is in MiB, and the use in bytes.
        Uploads = "uploads",
        /// The turns of a bot that has a server, including test turns.
        BotTurns = "bot_turns",
        /// The examples that a built-in bot sends to its server for their embeddings.
        Embeddings = "embeddings",
        /// The e-mails of rules and flows.
        Mails = "mails",
        /// Their other actions and look-ups at a connection, and the desks' searches there.
        Requests = "requests",
        /// A domain's look-ups that use no connection.
        LookUps = "look_ups",
        /// The answers that a domain's language model writes for bots. The next four count its work for agents.
        ModelAnswers = "model_answers",
        Drafts = "drafts",
        ToneChanges = "tone_changes",
        Summaries = "summaries",
        Translations = "translations",
        /// The passages of articles that go to a domain's embedding server.
        PassageEmbeddings = "passage_embeddings",
        /// The characters that a domain's speech server turns into prompts.
        SpokenCharacters = "spoken_characters",
        /// The minutes of recordings that go to a domain's transcription server.
        TranscriptionMinutes = "transcription_minutes",
    }
}

/// The most that may be used in a day.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "DailyLimit")]
pub struct Limit {
    /// For all customers together.
    pub total: Option<i64>,
    /// For one customer.
    pub per_customer: Option<i64>,
}

impl Kind {
    /// The kinds that count requests to a domain's language model.
    pub const OF_LANGUAGE_MODEL: [Self; 5] =
        [Self::ModelAnswers, Self::Drafts, Self::ToneChanges, Self::Summaries, Self::Translations];

    /// What is counted, in the words of an e-mail to administrators.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::AutomaticSms => "automatic SMS",
            Self::AutomaticMessages => "automatic messages",
            Self::AgentMessages => "agents' messages",
            Self::Calls => "calls",
            Self::CallMinutes => "minutes of outgoing calls",
            Self::Uploads => "uploads",
            Self::BotTurns => "bot turns",
            Self::Embeddings => "embeddings of examples",
            Self::Mails => "e-mails",
            Self::Requests => "requests",
            Self::LookUps => "look-ups without a connection",
            Self::ModelAnswers => "bot answers by the language model",
            Self::Drafts => "drafts",
            Self::ToneChanges => "changes of tone",
            Self::Summaries => "summaries",
            Self::Translations => "translations",
            Self::PassageEmbeddings => "embeddings of passages",
            Self::SpokenCharacters => "characters made into speech",
            Self::TranscriptionMinutes => "minutes of transcription",
        }
    }

    /// The limit until an administrator sets another. An absent number means no limit.
    #[must_use]
    pub fn default_limit(self) -> Limit {
        let (total, per_customer) = match self {
            Self::AutomaticSms => (Some(200_000), Some(30)),
            Self::AutomaticMessages => (Some(1_000_000), Some(100)),
            Self::AgentMessages => (None, None),
            Self::Calls => (Some(250_000), None),
            Self::CallMinutes | Self::Embeddings | Self::PassageEmbeddings => (Some(1_000_000), None),
            Self::SpokenCharacters | Self::TranscriptionMinutes => (Some(1_000_000), None),
            Self::Uploads => (Some(50_000), Some(250)),
            Self::BotTurns => (Some(500_000), Some(50)),
            Self::Mails => (Some(500_000), Some(10)),
            Self::Requests | Self::LookUps => (Some(2_000_000), None),
            Self::ModelAnswers => (Some(100_000), Some(50)),
            Self::Drafts | Self::ToneChanges | Self::Summaries | Self::Translations => (Some(100_000), None),
        };
        Limit { total, per_customer }
    }

    pub(super) fn is_counted_by_customer(self) -> bool {
        let total_only = [
            Self::CallMinutes,
            Self::Embeddings,
            Self::Requests,
            Self::LookUps,
            Self::PassageEmbeddings,
            Self::SpokenCharacters,
            Self::TranscriptionMinutes,
        ];
        self == Self::ModelAnswers || !total_only.contains(&self) && !Self::OF_LANGUAGE_MODEL.contains(&self)
    }

    /// The counted amount that makes one unit of the limit.
    pub(super) fn unit(self) -> i64 {
        if self == Self::Uploads { 1 << 20 } else { 1 }
    }

    /// The kind under which a touchpoint's automatic messages count.
    pub(crate) fn automatic(config: &TouchpointConfig) -> Self {
        let has_segments = config.connector().is_ok_and(|connector| connector.capabilities.has_segments);
        if has_segments { Self::AutomaticSms } else { Self::AutomaticMessages }
    }

    pub(super) fn of_touchpoint(config: &TouchpointConfig) -> Vec<Self> {
        match config.connector().map(|connector| connector.transport) {
            Ok(Transport::Provider(_)) => vec![Self::automatic(config), Self::AgentMessages],
            Ok(Transport::Calls(_)) => vec![Self::Calls, Self::CallMinutes],
            Ok(Transport::Widget) => vec![Self::Uploads],
            Ok(Transport::Feed) | Err(_) => Vec::new(),
        }
    }
}
