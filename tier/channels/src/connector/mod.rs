//! The interface that each connector implements: its capabilities, its settings and its provider.

pub(crate) mod capabilities;
pub(crate) mod line;
pub(crate) mod phone_numbers;
pub(crate) mod provider;

use crate::voice::Carrier;
use crate::{Capabilities, Channel, Hook, Line, Provider, SendRestrictions, Setup};
use outside::form::{Credentials, Field, Values};
use serde::{Serialize, Serializer};
use store::Result;

/// An implementation of a channel, such as Twilio for SMS. The pages label it with the text `connector.NAME`.
#[derive(Debug, Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct Connector {
    /// Its name in the store. A released one never changes.
    pub name: &'static str,
    /// The channel that the cluster routes it as.
    pub channel: Channel,
    pub capabilities: Capabilities,
    /// Its own settings and credentials.
    pub form: &'static [Field],
    #[ts(type = r#""widget" | "feed" | "provider" | "calls""#)]
    pub transport: Transport,
    /// How its provider's webhooks are received. Without webhooks, one instance [listens](Provider::listen).
    pub hook: Option<Hook>,
    /// Whether administrators can choose it for a new touchpoint.
    pub is_offered: bool,
    /// The file types that a new touchpoint allows. Empty means all.
    pub file_types: &'static [&'static str],
    /// The settings of a new touchpoint.
    #[serde(serialize_with = "called")]
    #[ts(type = "Record<string, unknown>")]
    pub presets: fn() -> Values,
    /// Derives the touchpoint's addresses and limits from its settings.
    #[serde(skip)]
    pub line: fn(&Values) -> Line,
    /// Derives from the settings what cannot be sent to an address.
    #[serde(skip)]
    pub refusals: fn(&Values, &str) -> SendRestrictions,
    /// Extracts the settings that the e-mail editor needs.
    #[serde(skip)]
    pub sender_identity: fn(&Values) -> SenderIdentity,
    /// Checks its settings, and returns them in their normal form.
    #[serde(skip)]
    pub check: fn(&Values) -> Result<Values>,
    /// Checks its credentials against its checked settings.
    #[serde(skip)]
    pub check_credentials: fn(&Values, &Credentials) -> Result,
}

fn called<S: Serializer>(presets: &fn() -> Values, serializer: S) -> std::result::Result<S::Ok, S::Error> {
    presets().serialize(serializer)
}

/// A touchpoint's identity as the sender of e-mails.
#[derive(Debug, Clone, Default, Serialize, ts_rs::TS)]
pub struct SenderIdentity {
    /// Its own address.
    pub address: String,
    /// Other addresses that lead to it.
    pub aliases: Vec<String>,
    /// Its signature, as HTML.
    pub signature: String,
}

/// How messages travel between the store and a customer.
#[derive(Debug, Clone, Copy)]
pub enum Transport {
    /// Our widget writes and reads its thread.
    Widget,
    /// An app calls our API, and reads its touchpoint's feed.
    Feed,
    /// An outside service calls our webhook or is listened to, and a job sends each reply to it.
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
    /// The defaults, which each connector overrides.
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
        refusals: |_, _| SendRestrictions::default(),
        sender_identity: |_| SenderIdentity::default(),
        check: |_| Ok(Values::new()),
        check_credentials: |_, _| Ok(()),
    };

    /// Whether an outside service carries its messages. Their senders get no notices, so they cannot be rejected.
    #[must_use]
    pub fn has_provider(&self) -> bool {
        matches!(self.transport, Transport::Provider(_))
    }
}
