//! The keys of the web tier, which `serve` and `web` share.

use super::media::MediaLayer;
use media::TurnUrl;
use messages::{Bucket, BucketName, Location};
use node::config::{Key, TierLayer, address, text_of};
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use web::{ClientAuth, Network, Origin};

/// The web tier's settings of one source; each may be absent.
#[derive(Debug, Clone, Default, PartialEq, Eq, clap::Args)]
pub struct WebLayer {
    /// Serve the pages and the API for apps at this address [default: disabled for serve, 127.0.0.1:7480 for web].
    #[arg(long, value_name = "HOST:PORT", value_parser = address)]
    pub web: Option<String>,
    /// Address at which browsers reach the pages, as https://desk.example.com. Required beyond loopback.
    #[arg(long, value_name = "URL")]
    pub web_url: Option<Origin>,
    /// Addresses or networks of the proxies in front of the pages. Required beyond loopback without TLS.
    #[arg(long, value_name = "NETWORK", value_delimiter = ',')]
    pub web_proxies: Option<Vec<Network>>,
    /// Private addresses or networks that webhooks may reach [default: none].
    #[arg(long, value_name = "NETWORK", value_delimiter = ',')]
    pub webhook_networks: Option<Vec<Network>>,
    /// Proxy for webhooks to the internet, as http://proxy.example.com:3128 [default: none].
    #[arg(long, value_name = "URL")]
    pub webhook_proxy: Option<access::http::Proxy>,
    /// SMTP account for the product's own mails, as smtps://USER:PASSWORD@HOST?from=ADDRESS [default: none].
    #[arg(long, value_name = "URL")]
    pub smtp: Option<web::SystemMailer>,
    /// IP address on which voice touchpoints open their ports [default: the local one towards the PBX].
    #[arg(long, value_name = "IP", value_parser = ip)]
    pub sip_listen: Option<IpAddr>,
    /// IP address at which PBXs reach this instance, as behind NAT [default: the local one towards the PBX].
    #[arg(long, value_name = "IP", value_parser = reachable_ip)]
    pub sip_address: Option<IpAddr>,
    /// Message store: a SQLite file, or postgres://… [default: messages.sqlite in the data folder].
    #[arg(long, value_name = "STORE")]
    pub store: Option<Location>,
    /// File with the message store's master key [default: messages.key in the data folder].
    #[arg(long, value_name = "FILE")]
    pub store_key_file: Option<PathBuf>,
    /// Bucket for new files, as s3://BUCKET/PREFIX [default: files are in the store].
    #[arg(long, value_name = "BUCKET")]
    pub store_files: Option<BucketName>,
    /// Second address, which serves customers alone [default: disabled].
    #[arg(long, value_name = "HOST:PORT", value_parser = address)]
    pub web_public: Option<String>,
    /// Address at which customers reach that port; required beyond loopback [default: none].
    #[arg(long, value_name = "URL")]
    pub web_public_url: Option<Origin>,
    /// PEM file with a certificate for browsers [default: tls_cert].
    #[arg(long, value_name = "FILE")]
    pub web_tls_cert: Option<PathBuf>,
    /// PEM file with that certificate's private key [default: tls_key].
    #[arg(long, value_name = "FILE")]
    pub web_tls_key: Option<PathBuf>,
    /// Changed limits of the web tier, as user_calls=600 [default: none].
    #[arg(long, value_name = "NAME=NUMBER,…")]
    pub web_limits: Option<web::Limits>,
    /// Planning jobs that this instance runs at once, 0 for none [default: 2].
    #[arg(long, value_name = "N", value_parser = worker_count)]
    pub planning_workers: Option<u8>,
    /// File with the private key that signs the web tier's tokens [default: none].
    #[arg(long, value_name = "FILE")]
    pub token_signing_key: Option<PathBuf>,
    /// OpenID Connect provider for single sign-on [default: disabled].
    #[arg(long, value_name = "URL")]
    pub oidc_issuer: Option<String>,
    /// Client id at that provider [default: none].
    #[arg(long, value_name = "ID")]
    pub oidc_client_id: Option<String>,
    /// File with that client's secret [default: none].
    #[arg(long, value_name = "FILE")]
    pub oidc_client_secret_file: Option<PathBuf>,
    /// Way to send that secret: client_secret_basic or client_secret_post [default: as the provider offers].
    #[arg(long, value_name = "METHOD")]
    pub oidc_client_auth: Option<ClientAuth>,
    /// Accept e-mail addresses that the provider sends without email_verified [default: false].
    #[arg(long, value_name = "BOOLEAN", num_args = 0..=1, default_missing_value = "true", value_parser = boolean)]
    pub oidc_trust_email: Option<bool>,
    /// Media servers for the audio of calls; every address of a name is one [default: an embedded one].
    #[arg(long, value_name = "HOST:PORT", value_delimiter = ',', value_parser = listed_address)]
    pub media_servers: Option<Vec<String>>,
    /// TURN servers for browsers behind strict firewalls, as turns:turn.example.com:443 [default: none].
    #[arg(long, value_name = "URL", value_delimiter = ',')]
    pub turn_servers: Option<Vec<TurnUrl>>,
    /// File with the secret from which those servers' credentials are derived.
    #[arg(long, value_name = "FILE")]
    pub turn_secret_file: Option<PathBuf>,
    /// The audio of calls.
    #[command(flatten)]
    pub media: MediaLayer,
}

fn listed_address(text: &str) -> Result<String, String> {
    address(text.trim())
}

fn boolean(text: &str) -> Result<bool, String> {
    text.trim().to_ascii_lowercase().parse().map_err(|_| format!("'{text}' is neither true nor false"))
}

fn ip(text: &str) -> Result<IpAddr, String> {
    let parsed = text.trim().trim_matches(['[', ']']).parse();
    parsed.map_err(|_| {
        format!("'{text}' is no IP address: it looks like 10.0.0.7, and the port is a touchpoint's setting")
    })
}

fn reachable_ip(text: &str) -> Result<IpAddr, String> {
    let address = Some(ip(text)?).filter(|address| !address.is_unspecified());
    address.ok_or_else(|| format!("a PBX cannot reach '{text}': give an address such as 203.0.113.7"))
}

fn worker_count(text: &str) -> Result<u8, String> {
    text.trim().parse().map_err(|_| format!("'{text}' is not a number of workers: give 0 to {}", u8::MAX))
}

impl TierLayer for WebLayer {
    const KEYS: &'static [Key] = super::keys::KEYS;
    const OTHER_VARIABLES: &'static [&'static str] = &["CENTRALITA_LINK", "CENTRALITA_MAIL_PASSWORD"];
    const SHORT_KEYS: &'static [&'static str] = &["WEB", "WEB_URL", "STORE"];

    fn set(&mut self, key: &str, text: &str) -> Option<Result<(), String>> {
        let networks = || text.split(',').map(str::parse).collect::<Result<Vec<Network>, _>>();
        Some(match key {
            "web" => address(text).map(|address| self.web = Some(address)),
            "web_url" => text.parse().map(|url| self.web_url = Some(url)),
            "web_proxies" => networks().map(|networks| self.web_proxies = Some(networks)),
            "webhook_networks" => networks().map(|networks| self.webhook_networks = Some(networks)),
            "webhook_proxy" => text.parse().map(|proxy| self.webhook_proxy = Some(proxy)),
            "smtp" => text.parse().map(|account| self.smtp = Some(account)),
            "sip_listen" => ip(text).map(|address| self.sip_listen = Some(address)),
            "sip_address" => reachable_ip(text).map(|address| self.sip_address = Some(address)),
            "store" => text.parse().map(|store| self.store = Some(store)),
            "store_key_file" => text_of(text).map(|file| self.store_key_file = Some(file.into())),
            "store_files" => text.parse().map(|bucket| self.store_files = Some(bucket)),
            "web_public" => address(text).map(|address| self.web_public = Some(address)),
            "web_public_url" => text.parse().map(|value| self.web_public_url = Some(value)),
            "web_tls_cert" => text_of(text).map(|file| self.web_tls_cert = Some(file.into())),
            "web_tls_key" => text_of(text).map(|file| self.web_tls_key = Some(file.into())),
            "web_limits" => text.parse().map(|value| self.web_limits = Some(value)),
            "planning_workers" => worker_count(text).map(|count| self.planning_workers = Some(count)),
            "token_signing_key" => text_of(text).map(|file| self.token_signing_key = Some(file.into())),
            "oidc_issuer" => text_of(text).map(|text| self.oidc_issuer = Some(text)),
            "oidc_client_id" => text_of(text).map(|text| self.oidc_client_id = Some(text)),
            "oidc_client_secret_file" => {
                text_of(text).map(|file| self.oidc_client_secret_file = Some(file.into()))
            }
            "oidc_client_auth" => text.parse().map(|method| self.oidc_client_auth = Some(method)),
            "oidc_trust_email" => boolean(text).map(|trust| self.oidc_trust_email = Some(trust)),
            "media_servers" => {
                let names: Result<_, _> = text.split(',').map(listed_address).collect();
                names.map(|names| self.media_servers = Some(names))
            }
            "turn_servers" => {
                let urls: Result<_, _> = text.split(',').map(str::parse).collect();
                urls.map(|urls| self.turn_servers = Some(urls))
            }
            "turn_secret_file" => text_of(text).map(|file| self.turn_secret_file = Some(file.into())),
            _ => return self.media.set(key, text),
        })
    }

    fn over(self, below: Self) -> Self {
        Self {
            web: self.web.or(below.web),
            web_url: self.web_url.or(below.web_url),
            web_proxies: self.web_proxies.or(below.web_proxies),
            webhook_networks: self.webhook_networks.or(below.webhook_networks),
            webhook_proxy: self.webhook_proxy.or(below.webhook_proxy),
            smtp: self.smtp.or(below.smtp),
            sip_listen: self.sip_listen.or(below.sip_listen),
            sip_address: self.sip_address.or(below.sip_address),
            store: self.store.or(below.store),
            store_key_file: self.store_key_file.or(below.store_key_file),
            store_files: self.store_files.or(below.store_files),
            web_public: self.web_public.or(below.web_public),
            web_public_url: self.web_public_url.or(below.web_public_url),
            web_tls_cert: self.web_tls_cert.or(below.web_tls_cert),
            web_tls_key: self.web_tls_key.or(below.web_tls_key),
            web_limits: self.web_limits.or(below.web_limits),
            planning_workers: self.planning_workers.or(below.planning_workers),
            token_signing_key: self.token_signing_key.or(below.token_signing_key),
            oidc_issuer: self.oidc_issuer.or(below.oidc_issuer),
            oidc_client_id: self.oidc_client_id.or(below.oidc_client_id),
            oidc_client_secret_file: self.oidc_client_secret_file.or(below.oidc_client_secret_file),
            oidc_client_auth: self.oidc_client_auth.or(below.oidc_client_auth),
            oidc_trust_email: self.oidc_trust_email.or(below.oidc_trust_email),
            media_servers: self.media_servers.or(below.media_servers),
            turn_servers: self.turn_servers.or(below.turn_servers),
            turn_secret_file: self.turn_secret_file.or(below.turn_secret_file),
            media: self.media.over(below.media),
        }
    }
}

impl WebLayer {
    /// The listen address, or its default.
    #[must_use]
    pub fn listen(&self) -> &str {
        self.web.as_deref().unwrap_or("127.0.0.1:7480")
    }

    /// The store, by default in this data folder.
    #[must_use]
    pub fn store(&self, data: &Path) -> Location {
        self.store.clone().unwrap_or_else(|| Location::File(data.join("messages.sqlite")))
    }

    /// The bucket of the store's files, if it has one.
    ///
    /// # Errors
    /// When its credentials are missing.
    pub fn bucket(&self) -> messages::Result<Option<Bucket>> {
        self.store_files.as_ref().map(Bucket::from_environment).transpose()
    }

    /// The key file, by default in this data folder.
    #[must_use]
    pub fn key_file(&self, data: &Path) -> PathBuf {
        self.store_key_file.clone().unwrap_or_else(|| data.join("messages.key"))
    }
}
