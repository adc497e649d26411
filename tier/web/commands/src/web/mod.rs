//! `web`: runs the web tier without a node. `serve` and `try` start their tier through this module too.

pub mod media;
mod replay_conversions;

use crate::failure::{Failure, Kind};
use crate::serve;
use crate::settings::{Settings, WebLayer};
use access::Mode;
use access::tls::{Identity, Trust};
use access::token::Signer;
use messages::{Clock, Location};
use node::commands::diagnostics;
use node::commands::serve::{Signals, start_telemetry};
use node::config::SecurityLayer;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use tokio::net::TcpListener;
use web::{Config, Diagnostics, Extension, Oidc, Web};

/// Operators' log filters name this target, so it does not follow the module's path.
const LOG_TARGET: &str = "node::commands::web";

const EXAMPLES: &str = "\
Example:
  centralita web --cluster 10.0.0.1:7400,10.0.0.2:7400 --store postgres://db/centralita --store-key-file messages.key

All instances need the same store and the same key file. Keys come from flags, the environment or
a file, as for serve.";

/// Run the web tier.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Nodes of the cluster.
    #[arg(long, env = "CENTRALITA_TARGET", default_value = "127.0.0.1:7400", value_name = "HOST:PORT", value_delimiter = ',', value_parser = node::config::address)]
    cluster: Vec<String>,
    /// A TOML file with settings.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Folder of the default store and key file [default: ./centralita-data].
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    #[command(flatten)]
    security: SecurityLayer,
    #[command(flatten)]
    tier: WebLayer,
    /// Serve /livez, /readyz and /metrics at this address [default: disabled].
    #[arg(long, value_name = "HOST:PORT", value_parser = node::config::address)]
    health: Option<String>,
    /// Log filter, for example info or warn,web=debug [default: info].
    #[arg(long, value_name = "FILTER")]
    log: Option<String>,
}

/// Runs until the tier has stopped.
///
/// # Errors
/// See [`Failure`].
pub async fn run(Args { cluster, config, data, security, tier, health, log }: Args) -> Result<(), Failure> {
    let settings =
        serve::Args { config, data, security, tier, health, log, ..Default::default() }.settings()?;
    let mut telemetry = start_telemetry(&settings)?;
    let mut signals = Signals::listen()?;
    diagnostics::listen()?;
    let security = node::security::Security::load(&settings)?;
    if settings.health.is_some() && settings.tier.token_signing_key.is_some() && security.tokens == Mode::Off
    {
        tracing::warn!(
            target: LOG_TARGET,
            "/metrics needs no token, although the cluster does: give --token-keys, as for a node"
        );
    }
    let readiness = node::health::start(&settings, &security).await?.readiness.clone();
    telemetry.export_as(&format!("{}-web-{}", settings.cluster, uuid::Uuid::now_v7()));
    node::metrics::process::observe(settings.data.clone(), security.clone());
    let web = launch(&settings, configure(&settings, cluster)?).await?;
    say_setup_link(&web).await?;
    diagnostics::enter("serving");
    println!(
        "{}",
        serde_json::json!({ "ready": true, "web": web.url(), "version": env!("CARGO_PKG_VERSION") })
    );
    readiness.set(true);
    let signal = signals.next().await;
    readiness.set(false);
    tracing::info!(target: LOG_TARGET, signal, "stopping");
    diagnostics::enter("stopping");
    web.stop().await;
    telemetry.stop();
    Ok(())
}

/// Starts the tier of a node that listens at `address`, and that peers reach at `reached`.
pub(super) async fn start_in_node(
    settings: &Settings,
    address: SocketAddr,
    reached: String,
    extension: Extension,
) -> Result<Web, Failure> {
    if settings.security.tls() == Mode::Off {
        let config = configure(settings, vec![address.to_string()])?;
        return launch(settings, Config { trust: None, extension, ..config }).await;
    }
    // The node's certificate names this host.
    let named = settings.members.get(&settings.node).cloned().unwrap_or(reached);
    let unnamed = named.parse().is_ok_and(|named: SocketAddr| named.ip().is_unspecified());
    if unnamed {
        return Err(Failure::new(Kind::Config, "the web tier needs a name by which to verify its node")
            .remedy("give --advertise HOST:PORT, with a host of the node's certificate"));
    }
    launch(settings, Config { extension, ..configure(settings, vec![named])? }).await
}

/// The part of the tier's configuration that calls to the cluster need.
pub(super) fn cluster_config(settings: &Settings, cluster: Vec<String>) -> Result<Config, Failure> {
    Ok(Config {
        cluster,
        cluster_name: settings.cluster.clone(),
        trust: settings.security.tls_ca.as_deref().map(Trust::open).transpose()?,
        signer: settings.tier.token_signing_key.as_deref().map(Signer::from_file).transpose()?,
        conversions: Some(replay_conversions::CONVERSIONS),
        ..Config::default()
    })
}

fn configure(settings: &Settings, cluster: Vec<String>) -> Result<Config, Failure> {
    let Settings { tier, security, .. } = settings;
    let refuse = |problem: &str| Err(Failure::new(Kind::Config, problem));
    if security.tokens() == Mode::Required && tier.token_signing_key.is_none() {
        return refuse("the web tier needs token_signing_key: make one with `centralita token key`");
    }
    let (tls, pair) = match (&tier.web_tls_cert, &tier.web_tls_key) {
        (Some(certificate), Some(key)) => (security.tls.unwrap_or(Mode::Required), Some((certificate, key))),
        (None, None) => (security.tls(), security.tls_cert.as_ref().zip(security.tls_key.as_ref())),
        _ => return refuse("give both web_tls_cert and web_tls_key"),
    };
    let oidc = match (&tier.oidc_issuer, &tier.oidc_client_id, tier.oidc_client_secret_file.as_deref()) {
        (Some(issuer), Some(client), secret) => Some(
            Oidc::new(issuer, client, secret)?
                .with_client_auth(tier.oidc_client_auth)
                .trusting_email(tier.oidc_trust_email.unwrap_or(false)),
        ),
        (None, None, None) => None,
        _ => return refuse("give both oidc_issuer and oidc_client_id"),
    };
    Ok(Config {
        tls,
        identity: pair
            .filter(|_| tls != Mode::Off)
            .map(|(certificate, key)| Identity::open(certificate, key))
            .transpose()?,
        url: tier.web_url.clone(),
        public_url: tier.web_public_url.clone(),
        proxies: tier.web_proxies.clone().unwrap_or_default(),
        webhook_networks: tier.webhook_networks.clone().unwrap_or_default(),
        webhook_proxy: tier.webhook_proxy.clone(),
        smtp: tier.smtp.clone(),
        sip_listen: tier.sip_listen,
        sip_address: tier.sip_address,
        media: media::deployment(settings)?,
        turn: media::turn_servers(tier)?,
        oidc,
        limits: tier.web_limits.unwrap_or_default(),
        planning_workers: tier.planning_workers,
        ..cluster_config(settings, cluster)?
    })
}

async fn listen(address: &str, flag: &str) -> Result<TcpListener, Failure> {
    TcpListener::bind(address).await.map_err(|error| {
        Failure::new(Kind::Listen, format!("cannot listen at {address}: {error}"))
            .remedy(format!("choose another address with {flag} HOST:PORT"))
    })
}

/// In debug builds, tests move the clock forward by writing milliseconds into the file `TEST_CLOCK_FILE`.
fn clock() -> Clock {
    let clock = Clock::system();
    if let Some(file) = std::env::var_os("TEST_CLOCK_FILE").filter(|_| cfg!(debug_assertions)) {
        let moved = clock.clone();
        tokio::spawn(async move {
            let mut ahead_ms = 0;
            loop {
                let wanted = tokio::fs::read_to_string(&file).await.ok().and_then(|text| text.parse().ok());
                let step_ms = wanted.map_or(0, |wanted_ms: i64| wanted_ms - ahead_ms);
                moved.advance(step_ms);
                ahead_ms += step_ms;
                tokio::time::sleep(std::time::Duration::from_millis(20)).await;
            }
        });
    }
    clock
}

async fn launch(Settings { tier, data, .. }: &Settings, config: Config) -> Result<Web, Failure> {
    let listener = listen(tier.listen(), "--web").await?;
    let public = match &tier.web_public {
        Some(address) => Some(listen(address, "--web-public").await?),
        None => None,
    };
    if tier.store.is_none() || tier.store_key_file.is_none() {
        std::fs::create_dir_all(data)
            .map_err(|error| Failure::new(Kind::Data, format!("{}: {error}", data.display())))?;
    }
    diagnostics::enter("starting: opening and migrating the store");
    let bucket = tier.bucket()?;
    let store = messages::open(&tier.store(data), &tier.key_file(data), clock()).await?.with_bucket(bucket);
    let web =
        Web::start(config, store, listener, public).map_err(|problem| Failure::new(Kind::Config, problem))?;
    node::health::include(web.readiness());
    include_in_diagnostics(&web);
    diagnostics::enter("starting: preparing the first sign-in");
    if let Location::File(file) = tier.store(data)
        && node::telemetry::is_measured()
    {
        node::metrics::process::observe_store(file, data.clone());
    }
    tracing::info!(target: LOG_TARGET, url = web.url(), store = %tier.store(data), "serving the pages");
    Ok(web)
}

/// Adds the tier's tasks and jobs to the answer to SIGUSR1.
fn include_in_diagnostics(web: &Web) {
    let tier = Arc::new(Diagnostics::of(web));
    diagnostics::include(move || {
        let tier = tier.clone();
        Box::pin(async move {
            diagnostics::print(tier.own_work());
            diagnostics::print(tier.stored_jobs().await);
        })
    });
}

pub(super) async fn say_setup_link(web: &Web) -> Result<(), Failure> {
    if let Some(link) = web.setup_link().await.map_err(|problem| Failure::new(Kind::Data, problem))? {
        eprintln!("Open this link to create the first administrator. It works once, within a day:\n  {link}");
    }
    Ok(())
}
