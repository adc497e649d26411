//! The list of connectors.

use crate::{Channel, Connector};

/// All connectors. A channel's first is its default.
pub static CONNECTORS: &[&Connector] = &[
    &crate::chat::CONNECTOR,
    &crate::app::CONNECTOR,
    &crate::email::CONNECTOR,
    &crate::email::simulated::CONNECTOR,
    &crate::sms::twilio::CONNECTOR,
    &crate::whatsapp::CONNECTOR,
    &crate::messenger::CONNECTOR,
    &crate::voice::SIP,
    &crate::voice::SIMULATED,
    #[cfg(debug_assertions)]
    &crate::test_channel::CONNECTOR,
];

/// A connector by its name.
#[must_use]
pub fn named(name: &str) -> Option<&'static Connector> {
    CONNECTORS.iter().copied().find(|connector| connector.name == name)
}

/// A channel's connector with a name; without one, its default.
#[must_use]
pub fn of_channel(channel: Channel, name: &str) -> Option<&'static Connector> {
    let is_wanted = |connector: &&Connector| name.is_empty() || connector.name == name;
    CONNECTORS.iter().copied().filter(|connector| connector.channel == channel).find(is_wanted)
}
