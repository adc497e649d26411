//! The settings of a voice touchpoint.

use super::dialling::{self, DialFormat};
use super::encryption::{self, AudioEncryption};
use super::numbers::{self, LineNumber};
use super::second_trunk::{SecondTrunk, second_credentials};
use super::server::{Address, Server, SipTransport, without_scheme};
use super::{PRIVATE_KEY, form};
use crate::connector::phone_numbers;
use access::Network;
use outside::form::{Credentials, Values, filled, read, write};
use outside::tls;
use serde::{Deserialize, Serialize};
use std::net::SocketAddr;
use std::ops::RangeInclusive;
use std::sync::Arc;
use store::{Error, Result, validation as limits};
use tokio_rustls::rustls::{ClientConfig, ServerConfig};

/// Ports below it need privileges.
pub(super) const PORT_MIN: u16 = 1024;
pub(super) const RING_S: RangeInclusive<u16> = 5..=180;
pub(super) const RING_S_DEFAULT: u16 = 30;
const CALL_LIMIT_MAX: u32 = 1_000;
pub(super) const CALLS_PER_AGENT_DEFAULT: u32 = 1_000;
const CALLS_PER_AGENT_MAX: u32 = 100_000;
const NAME_MAX: usize = 64;

/// The settings of a voice touchpoint. The simulated phone has only some of them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Settings {
    /// Whether it makes and takes calls. Until then no port is open.
    pub is_enabled: bool,
    /// Whether the audio of its calls passes through our media servers. Otherwise it flows between the phones.
    pub carries_audio: bool,
    /// The PBX, as `host` or `host:port`.
    pub(super) server: String,
    pub transport: SipTransport,
    /// Certificate authorities beside the system's, as PEM.
    pub(super) authority: String,
    /// Our chain of certificates as PEM. If empty, we accept no TLS connections.
    pub(super) certificate: String,
    /// Whether the audio is encrypted.
    pub srtp: AudioEncryption,
    /// If empty, the server's host.
    pub(super) domain: String,
    /// The account's name.
    pub user: String,
    /// If empty, the user.
    pub(super) auth_user: String,
    /// Whether it registers. A trunk that knows us by our address needs none.
    pub registers: bool,
    /// Our port. If absent, any free one.
    pub port: Option<u16>,
    /// Additional addresses and networks from which calls are taken.
    pub other_peers: Vec<String>,
    /// The number that customers see, in E.164 or as an extension. May be empty.
    pub number: String,
    /// Its further numbers, with their names and queues.
    pub numbers: Vec<LineNumber>,
    /// The prefixes that may be dialled, for customers and agents alike. International ones have a plus.
    pub prefixes: Vec<String>,
    /// The international prefixes that are never dialled.
    pub barred_prefixes: Vec<String>,
    /// The extension at which the PBX plays music. May be empty.
    pub music: String,
    /// The form in which the PBX wants numbers.
    pub dial_format: DialFormat,
    /// The time for which a phone rings in a call that we start.
    pub ring_s: u16,
    /// The most phones that are dialled in a second. If absent, a default that suits a PBX.
    pub calls_per_second: Option<u32>,
    /// The most calls at once, including callers who wait. If absent, as many as a line can carry.
    pub concurrent_calls: Option<u32>,
    /// The most numbers that one agent dials in a day.
    pub calls_per_agent: u32,
    #[serde(flatten)]
    pub(super) second: SecondTrunk,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            is_enabled: false,
            carries_audio: false,
            server: String::new(),
            transport: SipTransport::Udp,
            authority: String::new(),
            certificate: String::new(),
            srtp: AudioEncryption::Off,
            domain: String::new(),
            user: String::new(),
            auth_user: String::new(),
            registers: true,
            port: None,
            other_peers: Vec::new(),
            number: String::new(),
            numbers: Vec::new(),
            prefixes: Vec::new(),
            barred_prefixes: Vec::new(),
            music: String::new(),
            dial_format: DialFormat::Plus,
            ring_s: RING_S_DEFAULT,
            calls_per_second: None,
            concurrent_calls: None,
            calls_per_agent: CALLS_PER_AGENT_DEFAULT,
            second: SecondTrunk::default(),
        }
    }
}

impl Settings {
    /// The PBX.
    #[must_use]
    pub fn server(&self) -> Server {
        let Address { host, port, .. } = Address::read(&self.server).unwrap_or_default();
        Server { host, port: port.unwrap_or(self.transport.usual_port()), has_own_port: port.is_some() }
    }

    /// The part after the `@` in the account's address, and in those that it dials.
    #[must_use]
    pub fn domain(&self) -> String {
        let named = if self.domain.is_empty() { &self.server } else { &self.domain };
        Address::read(named).unwrap_or_default().bracketed_host()
    }

    /// The user name for digest authentication.
    #[must_use]
    pub fn auth_user(&self) -> &str {
        if self.auth_user.is_empty() { &self.user } else { &self.auth_user }
    }

    /// TLS to the PBX.
    #[must_use]
    pub fn tls(&self) -> Arc<ClientConfig> {
        tls::client(&self.authority)
    }

    /// TLS for the connections that the PBX opens, if we have a certificate.
    pub fn tls_listener(&self, credentials: &Credentials) -> Result<Option<Arc<ServerConfig>>> {
        encryption::listener(&self.certificate, credentials.get(PRIVATE_KEY).map_or("", String::as_str))
    }

    /// A number in E.164 as the PBX wants it. An extension stays as it is.
    #[must_use]
    pub fn dialled(&self, number: &str) -> String {
        self.dial_format.write(number, &self.number)
    }

    /// A number from the PBX in E.164, if it is a valid one; else as it came.
    #[must_use]
    pub fn received(&self, number: &str) -> String {
        let read = self.dial_format.read(number, &self.number);
        match self.second_trunk() {
            Some(second) if !read.starts_with('+') => second.received(number),
            _ => read,
        }
    }

    /// Whether a number leads back to the touchpoint, or to its music. No person is there.
    #[must_use]
    pub fn is_own(&self, number: &str) -> bool {
        self.has_number(number)
            || [&self.user, &self.music].into_iter().any(|own| own == number)
            || self.second_trunk().is_some_and(|second| second.user == number)
    }

    /// Validates and normalises the settings that do not concern the PBX account.
    fn with_dialling(self) -> Result<Self> {
        if !RING_S.contains(&self.ring_s) {
            let (min, max) = RING_S.into_inner();
            return Err(Error::invalid(wording!(
                "ring_time",
                "a phone must ring from {min} to {max} seconds",
                min,
                max
            )));
        }
        self.check_limits()?;
        let number = own_number(&self.number)?;
        if self.dial_format == DialFormat::National && !number.starts_with('+') {
            return Err(Error::invalid(wording!(
                "no_home_country",
                "national dialling needs the touchpoint's own number, with its country code"
            )));
        }
        Ok(Self {
            number,
            numbers: numbers::checked(&self.numbers)?,
            prefixes: dialling::prefixes(&self.prefixes)?,
            barred_prefixes: dialling::barred_prefixes(&self.barred_prefixes)?,
            ..self
        })
    }

    /// Validates and normalises the account. A full SIP address, entered as the server or the user, also fills other
    /// fields.
    fn with_account(self) -> Result<Self> {
        let server = Address::typed(&self.server)?;
        let typed_user = limits::name("user", &self.user)?;
        let account = Address::read(&typed_user).filter(|address| !address.user.is_empty());
        let user = match &account {
            Some(account) => &account.user,
            None if typed_user.is_empty() => &server.user,
            None => &typed_user,
        };
        let domain = match limits::name("server", &self.domain)?.as_str() {
            "" => account.as_ref().filter(|account| account.host != server.host).map(Address::bracketed_host),
            typed => Some(Address::typed(typed)?.bracketed_host()),
        };
        let transport = server.transport.unwrap_or(self.transport);
        let certificate = if transport == SipTransport::Tls { self.certificate.as_str() } else { "" };
        Ok(Self {
            server: server.place(),
            transport,
            certificate: encryption::certificate(certificate)?,
            authority: tls::authority(&self.authority)?,
            domain: domain.unwrap_or_default(),
            user: sip_name(&limits::required("user", user)?, "")?,
            auth_user: sip_name(&limits::name("user", &self.auth_user)?, "@")?,
            music: extension(&self.music)?,
            other_peers: peers(&self.other_peers)?,
            ..self
        })
    }

    /// The music extension must not lead back to the touchpoint, or each waiting call would create another.
    fn check_music(&self) -> Result {
        if !self.music.is_empty() && [&self.user, &self.number].contains(&&self.music) {
            return Err(Error::invalid(wording!(
                "music_is_own",
                "the music needs an extension of its own: this one calls the touchpoint itself"
            )));
        }
        Ok(())
    }

    fn check_limits(&self) -> Result {
        let max = CALL_LIMIT_MAX;
        let mut limits = [self.calls_per_second, self.concurrent_calls].into_iter().flatten();
        if limits.any(|limit| !(1..=max).contains(&limit)) {
            return Err(Error::invalid(wording!(
                "bad_call_limit",
                "a limit of calls must be from 1 to {max}, or empty for the default",
                max
            )));
        }
        if !(1..=CALLS_PER_AGENT_MAX).contains(&self.calls_per_agent) {
            return Err(Error::invalid(wording!(
                "bad_agent_call_limit",
                "the daily calls of one agent must be from 1 to 100,000"
            )));
        }
        Ok(())
    }

    /// Validates and normalises everything but the second trunk.
    fn with_trunk(self) -> Result<Self> {
        let settings = self.with_account()?.with_dialling()?;
        settings.check_port()?;
        settings.check_music()?;
        if settings.srtp != AudioEncryption::Off && !settings.carries_audio {
            return Err(Error::invalid(wording!(
                "srtp_without_audio",
                "only audio that passes through Centralita can be encrypted: turn that on, or turn the encryption off"
            )));
        }
        Ok(settings)
    }

    fn with_second_trunk(self) -> Result<Self> {
        let second = self.second_trunk().map(Self::with_trunk).transpose()?;
        if second.as_ref().is_some_and(|second| second.port.is_some() && second.port == self.port) {
            return Err(Error::invalid(wording!(
                "trunks_share_port",
                "each trunk needs a local port of its own: give the second another, such as 5062"
            )));
        }
        Ok(Self { second: second.map(SecondTrunk::from).unwrap_or_default(), ..self })
    }

    fn check_port(&self) -> Result {
        match self.port {
            Some(port) if port < PORT_MIN => Err(Error::invalid(wording!(
                "low_port",
                "our port must be from 1024 to 65535, or empty for any free one"
            ))),
            None if !self.registers => Err(Error::invalid(wording!(
                "no_fixed_port",
                "without registration the PBX must know our port: enter one, such as 5060"
            ))),
            _ => Ok(()),
        }
    }
}

pub(super) fn check(values: &Values) -> Result<Values> {
    let given: Settings = read(&filled(form::SIP, values))?;
    Ok(write(&given.with_trunk()?.with_second_trunk()?))
}

pub(super) fn check_credentials(values: &Values, credentials: &Credentials) -> Result {
    let settings: Settings = read(values)?;
    settings.tls_listener(credentials)?;
    if let Some(second) = settings.second_trunk() {
        second.tls_listener(&second_credentials(credentials))?;
    }
    Ok(())
}

pub(super) fn check_simulated(values: &Values) -> Result<Values> {
    let Settings {
        is_enabled,
        carries_audio,
        number,
        numbers,
        prefixes,
        barred_prefixes,
        calls_per_agent,
        ring_s,
        calls_per_second,
        concurrent_calls,
        ..
    } = read(&filled(form::SIMULATED, values))?;
    Ok(write(
        &Settings {
            is_enabled,
            carries_audio,
            number,
            numbers,
            prefixes,
            barred_prefixes,
            calls_per_agent,
            ring_s,
            calls_per_second,
            concurrent_calls,
            ..Settings::default()
        }
        .with_dialling()?,
    ))
}

fn own_number(typed: &str) -> Result<String> {
    let typed = limits::name("number", typed)?;
    if typed.is_empty() || phone_numbers::is_short_code(&typed) {
        Ok(typed)
    } else {
        phone_numbers::international(&typed)
    }
}

/// An optional extension, also from a whole address.
fn extension(typed: &str) -> Result<String> {
    let typed = limits::name("number", typed)?;
    let bare = typed.split_once('@').map_or(typed.as_str(), |(user, _)| without_scheme(user).1);
    sip_name(&bare.trim_start_matches("sip:").replace(' ', ""), "")
}

/// An optional name that is safe within an address. `others` are additional characters that it may have.
fn sip_name(name: &str, others: &str) -> Result<String> {
    let fits = |c: char| c.is_ascii_alphanumeric() || "*#._-".contains(c) || others.contains(c);
    if name.len() <= NAME_MAX && name.strip_prefix('+').unwrap_or(name).chars().all(fits) && name != "+" {
        return Ok(name.to_owned());
    }
    Err(Error::invalid(wording!(
        "no_sip_name",
        "'{name}' is not a user or extension at a PBX: it has up to 64 letters, digits and * # . _ -",
        name
    )))
}

fn peers(lines: &[String]) -> Result<Vec<String>> {
    let peers: Vec<&str> = phone_numbers::entries(lines).flat_map(str::split_whitespace).collect();
    limits::count("addresses", peers.len(), limits::FIELDS_MAX)?;
    peers.into_iter().map(peer).collect()
}

fn peer(typed: &str) -> Result<String> {
    let typed = limits::name("address", typed)?;
    let is_network = typed.parse::<Network>().is_ok() && !typed.ends_with("/0");
    if is_network || typed.parse::<SocketAddr>().is_ok() {
        return Ok(typed);
    }
    Err(Error::invalid(wording!(
        "no_peer",
        "'{typed}' is not the address or network of a PBX: it looks like 192.0.2.7 or 192.0.2.0/24",
        typed
    )))
}
