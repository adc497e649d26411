//! Builds a voice touchpoint's SIP accounts from its settings, and finds their servers.

use channels::voice::{AudioEncryption, PASSWORD, Server, Settings, SipTransport, second_credentials};
use futures::FutureExt;
use futures::future::join_all;
use media::Deployment;
use messages::touchpoints::credentials;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::form::Credentials;
use outside::{Cause, Fault};
use std::collections::HashSet;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};
use std::sync::Arc;
use tokio_rustls::rustls::pki_types::ServerName;
use voice::sip::{Account, AudioRules, Lookup, Reach, Srtp, Transport, srv};
use voice::{Number, Prefixes};
use web_base::Tier;
use web_base::problem::store_fault;

/// The account with its second trunk, enabled or not. A trunk whose name cannot be resolved does not stop the other.
pub async fn account(tier: &Arc<Tier>, touchpoint_config: &TouchpointConfig) -> Result<Account, Fault> {
    let (first, second) = TrunkSetup::read(tier, touchpoint_config).await?;
    let Some(second) = second else { return first.account().await };
    let (first, second) = match tokio::join!(first.account(), second.account()) {
        (Ok(first), Ok(second)) => (first, second),
        (Ok(first), Err(_)) => {
            let own = first.listen.ip();
            (first, second.account_at(own, Vec::new())?)
        }
        (Err(_), Ok(second)) => (first.account_at(second.listen.ip(), Vec::new())?, second),
        (Err(fault), Err(_)) => return Err(fault),
    };
    Ok(Account { second: Some(Box::new(second)), ..first })
}

/// The settings and credentials of one trunk.
#[derive(Clone)]
pub struct TrunkSetup {
    tier: Arc<Tier>,
    touchpoint: String,
    settings: Settings,
    credentials: Credentials,
}

impl TrunkSetup {
    /// A touchpoint's first trunk, and its second if it has one.
    pub async fn read(tier: &Arc<Tier>, config: &TouchpointConfig) -> Result<(Self, Option<Self>), Fault> {
        let settings: Settings = config.settings.own().map_err(store_fault)?;
        let credentials = credentials::get(&tier.store, &config.touchpoint).await.map_err(store_fault)?;
        let setup = |settings, credentials| Self {
            tier: Arc::clone(tier),
            touchpoint: config.touchpoint.clone(),
            settings,
            credentials,
        };
        let second = settings.second_trunk().map(|second| setup(second, second_credentials(&credentials)));
        Ok((setup(settings, credentials), second))
    }

    /// The server's name is looked up again, and passes the tier's guard of addresses.
    pub async fn account(&self) -> Result<Account, Fault> {
        let mut servers = self.servers().await?;
        let own =
            self.tier.config.sip_listen.or_else(|| servers.iter().copied().find_map(own_address_towards));
        let own = own.ok_or_else(|| Cause::PbxDown.with("this machine has no route to the PBX"))?;
        servers.retain(|server| server.is_ipv4() == own.is_ipv4());
        if servers.is_empty() {
            return Err(Cause::PbxDown.with(format_args!("the PBX has no address of the same kind as {own}")));
        }
        self.account_at(own, servers)
    }

    fn account_at(&self, own: IpAddr, servers: Vec<SocketAddr>) -> Result<Account, Fault> {
        let settings = self.settings.clone();
        Ok(Account {
            servers,
            lookup: Some(self.lookup()),
            domain: settings.domain(),
            user: Number::new(&settings.user).map_err(|error| Cause::PbxRefuses.with(error))?,
            auth_user: Some(settings.auth_user().to_owned()),
            password: self.credentials.get(PASSWORD).cloned().unwrap_or_default(),
            transport: transport(&settings)?,
            certificate: settings
                .tls_listener(&self.credentials)
                .map_err(|error| Cause::Encryption.with(error))?,
            audio: settings.carries_audio.then(|| self.audio_rules()),
            registers: settings.registers,
            other_peers: settings.other_peers.iter().filter_map(|peer| peer.parse().ok()).collect(),
            may_reach: self.reach(),
            listen: SocketAddr::new(own, settings.port.unwrap_or(0)),
            advertised: self.tier.config.sip_address,
            number: Number::new(&settings.number).ok(),
            prefixes: prefixes(&settings),
            written: Arc::new(move |number| {
                Number::new(&settings.dialled(number.as_str())).unwrap_or_else(|_| number.clone())
            }),
            traces: Some(super::traces::sink(&self.tier, &self.touchpoint)),
            standby_secret: None,
            second: None,
        })
    }

    /// The addresses of the name's SRV targets, and then its own, from which calls were always accepted.
    async fn servers(&self) -> Result<Vec<SocketAddr>, Fault> {
        let named = self.settings.server();
        let targets = match srv::record_name(&named.host, &transport(&self.settings)?) {
            Some(name) if !named.has_own_port => srv::look_up(&name, &srv::system_name_servers()).await,
            _ => Vec::new(),
        };
        let mut lookups = Vec::new();
        let targets = targets.into_iter().map(|target| Server {
            host: target.host,
            port: target.port,
            has_own_port: true,
        });
        for server in targets.chain([named]) {
            // The client for providers is not used here, because an extension may have opened more networks to it.
            lookups.push(async move { server.resolve(&self.tier.outgoing).await });
        }
        let results = join_all(lookups).await;
        let mut seen = HashSet::new();
        let addresses: Vec<_> =
            results.iter().flatten().flatten().copied().filter(|address| seen.insert(*address)).collect();
        match results.into_iter().find_map(Result::err) {
            Some(fault) if addresses.is_empty() => Err(fault),
            _ => Ok(addresses),
        }
    }

    fn lookup(&self) -> Lookup {
        let setup = self.clone();
        Arc::new(move || {
            let setup = setup.clone();
            async move { setup.servers().await.unwrap_or_default() }.boxed()
        })
    }

    fn audio_rules(&self) -> AudioRules {
        let srtp = match self.settings.srtp {
            AudioEncryption::Off => Srtp::Off,
            AudioEncryption::Optional => Srtp::Optional,
            AudioEncryption::Required => Srtp::Required,
        };
        let latches = match &self.tier.config.media {
            Deployment::Embedded(settings) => !settings.latch_networks.is_empty(),
            // Only those servers know their settings.
            Deployment::Remote(_) => true,
        };
        AudioRules { srtp, may_reach: self.reach(), latches }
    }

    fn reach(&self) -> Reach {
        let tier = Arc::clone(&self.tier);
        // An IP address needs no lookup, so the guard's answer is ready at once.
        Arc::new(move |ip| {
            matches!(tier.outgoing.resolve(&ip.to_string(), 0, true).now_or_never(), Some(Ok(_)))
        })
    }
}

/// Connecting a datagram socket sends nothing: it only chooses the route.
pub(crate) fn own_address_towards(server: SocketAddr) -> Option<IpAddr> {
    let any =
        if server.is_ipv4() { IpAddr::from(Ipv4Addr::UNSPECIFIED) } else { Ipv6Addr::UNSPECIFIED.into() };
    let socket = UdpSocket::bind((any, 0)).ok()?;
    socket.connect(server).ok()?;
    Some(socket.local_addr().ok()?.ip())
}

fn transport(settings: &Settings) -> Result<Transport, Fault> {
    Ok(match settings.transport {
        SipTransport::Udp => Transport::Udp,
        SipTransport::Tcp => Transport::Tcp,
        SipTransport::Tls => Transport::Tls {
            config: settings.tls(),
            name: ServerName::try_from(settings.server().host)
                .map_err(|error| Cause::Encryption.with(error))?,
        },
    })
}

/// The prefixes that the dialer may ring: the allowed ones, and the music.
pub fn prefixes(settings: &Settings) -> Prefixes {
    Prefixes::new(&settings.prefixes).and(Number::new(&settings.music).ok())
}
