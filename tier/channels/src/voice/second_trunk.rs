//! The settings of a second trunk. They mirror those of the first, and pass the same checks.

use super::{AudioEncryption, DialFormat, Settings, SipTransport};
use super::{PASSWORD, PRIVATE_KEY, SECOND_PASSWORD, SECOND_PRIVATE_KEY};
use outside::form::Credentials;
use serde::{Deserialize, Serialize};

words! {
    /// The way in which SIP travels to a second trunk, if there is one.
    pub enum SecondTransport { Unused = "none", Udp = "udp", Tcp = "tcp", Tls = "tls" }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct SecondTrunk {
    second_transport: SecondTransport,
    second_server: String,
    second_authority: String,
    second_certificate: String,
    second_domain: String,
    second_user: String,
    second_auth_user: String,
    second_registers: bool,
    second_port: Option<u16>,
    second_other_peers: Vec<String>,
    second_dial_format: DialFormat,
    second_srtp: AudioEncryption,
}

impl Default for SecondTrunk {
    fn default() -> Self {
        Self {
            second_transport: SecondTransport::Unused,
            second_server: String::new(),
            second_authority: String::new(),
            second_certificate: String::new(),
            second_domain: String::new(),
            second_user: String::new(),
            second_auth_user: String::new(),
            second_registers: true,
            second_port: None,
            second_other_peers: Vec::new(),
            second_dial_format: DialFormat::Plus,
            second_srtp: AudioEncryption::Off,
        }
    }
}

impl From<Settings> for SecondTrunk {
    fn from(settings: Settings) -> Self {
        Self {
            second_transport: match settings.transport {
                SipTransport::Udp => SecondTransport::Udp,
                SipTransport::Tcp => SecondTransport::Tcp,
                SipTransport::Tls => SecondTransport::Tls,
            },
            second_server: settings.server,
            second_authority: settings.authority,
            second_certificate: settings.certificate,
            second_domain: settings.domain,
            second_user: settings.user,
            second_auth_user: settings.auth_user,
            second_registers: settings.registers,
            second_port: settings.port,
            second_other_peers: settings.other_peers,
            second_dial_format: settings.dial_format,
            second_srtp: settings.srtp,
        }
    }
}

impl Settings {
    /// The settings of a line that would have only the second trunk.
    #[must_use]
    pub fn second_trunk(&self) -> Option<Self> {
        let trunk = self.second.clone();
        Some(Self {
            transport: SipTransport::from_word(trunk.second_transport.word())?,
            server: trunk.second_server,
            authority: trunk.second_authority,
            certificate: trunk.second_certificate,
            domain: trunk.second_domain,
            user: trunk.second_user,
            auth_user: trunk.second_auth_user,
            registers: trunk.second_registers,
            port: trunk.second_port,
            other_peers: trunk.second_other_peers,
            dial_format: trunk.second_dial_format,
            srtp: trunk.second_srtp,
            second: SecondTrunk::default(),
            ..self.clone()
        })
    }
}

/// The credentials that go with [`Settings::second_trunk`].
#[must_use]
pub fn second_credentials(credentials: &Credentials) -> Credentials {
    let names = [(PASSWORD, SECOND_PASSWORD), (PRIVATE_KEY, SECOND_PRIVATE_KEY)].into_iter();
    names.filter_map(|(name, stored)| Some((name.to_owned(), credentials.get(stored)?.clone()))).collect()
}
