//! The description of one way to carry a channel's messages.

pub(crate) mod capabilities;
pub(crate) mod line;
pub(crate) mod phone_numbers;
pub(crate) mod provider;

use crate::voice::Carrier;
use crate::{Capabilities, Channel, Hook, Line, Provider, Refusals, Setup};
use outside::form::{Field, Values};
use serde::{Serialize, Serializer};
use store::Result;

/// One way to carry a channel's messages. Its texts are `connector.NAME` and those of its form.
#[derive(Debug, Serialize, ts_rs::TS)]
pub struct Connector {
    /// Its name in the store. A released one never changes.
    pub name: &'static str,
    /// The channel that the cluster routes it as.
    pub channel: Channel,
    /// What it can carry.
    pub capabilities: Capabilities,
    /// Its own settings and credentials.
    pub form: &'static [Field],
    /// The way of its messages.
    #[ts(type = r#""widget" | "feed" | "provider" | "calls""#)]
    pub transport: Transport,
    /// Its provider's calls. Without them, one instance [listens](Provider::listen).
    pub hook: Option<Hook>,
    /// Whether the administration offers it for a new entrance.
    pub is_offered: bool,
    /// The file types of a new entrance; empty: all.
    pub file_types: &'static [&'static str],
    /// The settings of a new entrance.
    #[serde(serialize_with = "called")]
    #[ts(type = "Record<string, unknown>")]
    pub presets: fn() -> Values,
    /// The touchpoint at its provider, by its settings.
    #[serde(skip)]
    pub line: fn(&Values) -> Line,
    /// What it cannot send to an address, by its settings.
    #[serde(skip)]
    pub refusals: fn(&Values, &str) -> Refusals,
    /// The parts of its settings that the editor of letters needs.
    #[serde(skip)]
    pub sender_identity: fn(&Values) -> SenderIdentity,
    /// Checks its settings, and returns them in their normal form.
    #[serde(skip)]
    pub check: fn(&Values) -> Result<Values>,
}

fn called<S: Serializer>(presets: &fn() -> Values, serializer: S) -> std::result::Result<S::Ok, S::Error> {
    presets().serialize(serializer)
}

/// A touchpoint as the sender of letters.
#[derive(Debug, Clone, Default, Serialize, ts_rs::TS)]
pub struct SenderIdentity {
    /// Its own address.
    pub address: String,
    /// Other addresses that lead to it.
    pub aliases: Vec<String>,
    /// Its signature, as HTML.
    pub signature: String,
}

/// The way between the store and a customer.
#[derive(Debug, Clone, Copy)]
pub enum Transport {
    /// Our widget writes and reads its thread.
    Widget,
    /// An app calls our API, and reads its touchpoint's feed.
    Feed,
    /// An outside service calls our webhook or is listened to, and a job sends each answer to it.
    Provider(fn(Setup) -> Result<Box<dyn Provider>>),
    /// A dialer carries its calls, at one instance at a time.
    Calls(Carrier),
}

impl Serialize for Transport {
    fn serialize<S: Serializer>(&self, serializer: S) -> std::result::Result<S::Ok, S::Error> {
        serializer.serialize_str(match self {
            Self::Widget => "widget",
            Self::Feed => "feed",
            Self::Provider(_) => "provider",
            Self::Calls(_) => "calls",
        })
    }
}

impl Connector {
    /// The values that a connector begins with.
    pub const PLAIN: Self = Self {
        name: "",
        channel: Channel::Chat,
        capabilities: Capabilities::PLAIN,
        form: &[],
        transport: Transport::Widget,
        hook: Some(Hook::PLAIN),
        is_offered: true,
        file_types: &[],
        presets: Values::new,
        line: |_| Line::default(),
        refusals: |_, _| Refusals::default(),
        sender_identity: |_| SenderIdentity::default(),
        check: |_| Ok(Values::new()),
    };

    /// Whether an outside service carries its messages. Their senders get no notices, so they cannot be refused.
    #[must_use]
    pub fn has_provider(&self) -> bool {
        matches!(self.transport, Transport::Provider(_))
    }
}
