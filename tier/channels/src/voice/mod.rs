//! Telephone calls: the settings of an account at a PBX. The crate `voice` speaks SIP with them.

mod dialling;
mod emergency;
mod encryption;
mod errors;
mod form;
mod guard;
mod numbers;
mod second_trunk;
mod server;
mod settings;

pub use dialling::DialFormat;
pub use encryption::AudioEncryption;
pub use errors::ERRORS;
pub use guard::{ChosenBy, Dialable, Forbidden};
pub use numbers::LineNumber;
pub use second_trunk::second_credentials;
pub use server::{Server, SipTransport};
pub use settings::Settings;

use crate::{AddressKind, Capabilities, Channel, Connector, Transport};

/// The name of the account's password among the credentials.
pub const PASSWORD: &str = "password";
const PRIVATE_KEY: &str = "private_key";
const SECOND_PASSWORD: &str = "second_password";
const SECOND_PRIVATE_KEY: &str = "second_private_key";

/// An account at a PBX or a trunk.
pub static SIP: Connector = Connector {
    name: "sip",
    channel: Channel::Voice,
    capabilities: Capabilities {
        agent_may_begin: true,
        address_kind: AddressKind::Phone,
        has_calls: true,
        ..Capabilities::PLAIN
    },
    form: form::SIP,
    transport: Transport::Calls(Carrier::Sip),
    hook: None,
    presets: || outside::form::write(&Settings::default()),
    check: settings::check,
    check_credentials: settings::check_credentials,
    ..Connector::PLAIN
};

/// Phones without a PBX, for the example company and for tests.
pub static SIMULATED: Connector = Connector {
    name: "simulated_phone",
    form: form::SIMULATED,
    transport: Transport::Calls(Carrier::Simulated),
    is_offered: false,
    check: settings::check_simulated,
    ..SIP
};

/// The kind of dialer that carries a touchpoint's calls.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Carrier {
    /// SIP, to a PBX.
    Sip,
    /// No phone rings.
    Simulated,
}
