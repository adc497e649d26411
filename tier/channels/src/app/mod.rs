//! The connector for a company's own app. Its API is in `tier/web/services/src/apps/`.

use crate::{Capabilities, Channel, Connector, FILE_BYTES_MAX, Transport};
use outside::form::{self, Control, Field, Values};
use serde::{Deserialize, Serialize};
use store::Result;

/// The connector for apps.
pub static CONNECTOR: Connector = Connector {
    name: "digital_connect",
    channel: Channel::App,
    capabilities: Capabilities {
        // The API allows one file per message, and returns it in a single response.
        files_max: 1,
        cards: crate::cards::CardLimits::per_message(1),
        sends_files_apart: true,
        file_bytes_max: FILE_BYTES_MAX,
        agent_may_begin: true,
        repeats_are_safe: true,
        ..Capabilities::PLAIN
    },
    form: &[Field::new("webhook", "webhook", Control::Text).hint("webhook_hint")],
    transport: Transport::Feed,
    check,
    ..Connector::PLAIN
};

/// The settings of an app.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Settings {
    /// The app's webhook URL. May be empty.
    pub webhook: String,
}

fn check(values: &Values) -> Result<Values> {
    let Settings { webhook } = form::read(values)?;
    Ok(form::write(&Settings { webhook: form::request_address("webhook", &webhook)? }))
}
