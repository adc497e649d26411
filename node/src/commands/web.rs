//! `web`: the web tier without a node; and its start, which `serve` and `try` share.

use super::serve::{self, Signals};
use crate::config::{Settings, WebLayer};
use crate::failure::{Failure, Kind};
use messages::Store;
use std::path::PathBuf;
use tokio::net::TcpListener;
use web::{Config, Web};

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
    #[arg(long, env = "CENTRALITA_TARGET", default_value = "127.0.0.1:7400", value_name = "HOST:PORT", value_delimiter = ',', value_parser = crate::config::address)]
    cluster: Vec<String>,
    /// A TOML file with settings.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Folder of the default store and key file [default: ./centralita-data].
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    #[command(flatten)]
    tier: WebLayer,
    /// Serve /livez, /readyz and /metrics at this address [default: disabled].
    #[arg(long, value_name = "HOST:PORT", value_parser = crate::config::address)]
    health: Option<String>,
    /// Log filter, for example info or warn,web=debug [default: info].
    #[arg(long, value_name = "FILTER")]
    log: Option<String>,
}

/// Carries the command out: returns when the tier has stopped.
///
/// # Errors
/// See [`Failure`].
pub async fn run(Args { cluster, config, data, tier, health, log }: Args) -> Result<(), Failure> {
    let settings = serve::Args { config, data, tier, health, log, ..Default::default() }.settings()?;
    let mut telemetry = serve::start_telemetry(&settings)?;
    let mut signals = Signals::listen(None)?;
    let security = crate::security::Security::load(&settings)?;
    let readiness = crate::health::start(&settings, &security).await?.readiness.clone();
    telemetry.export_as(&format!("{}-web-{}", settings.cluster, uuid::Uuid::now_v7()));
    crate::metrics::process::observe(settings.data.clone(), security.clone());
    let web = start(&settings, cluster).await?;
    say_setup_link(&web).await?;
    println!(
        "{}",
        serde_json::json!({ "ready": true, "web": web.url(), "version": env!("CARGO_PKG_VERSION") })
    );
    readiness.set(true);
    let signal = signals.next().await;
    readiness.set(false);
    tracing::info!(signal, "stopping");
    web.stop().await;
    telemetry.stop();
    Ok(())
}

pub(super) async fn start(
    Settings { tier, data, .. }: &Settings,
    cluster: Vec<String>,
) -> Result<Web, Failure> {
    let listener = TcpListener::bind(tier.listen()).await.map_err(|error| {
        Failure::new(Kind::Listen, format!("cannot listen at {}: {error}", tier.listen()))
            .remedy("choose another address with --web HOST:PORT")
    })?;
    if tier.store.is_none() || tier.store_key_file.is_none() {
        std::fs::create_dir_all(data)
            .map_err(|error| Failure::new(Kind::Data, format!("{}: {error}", data.display())))?;
    }
    let store = Store::open(&tier.store(data), &tier.key_file(data)).await?;
    let config = Config {
        cluster,
        url: tier.web_url.clone(),
        proxies: tier.web_proxies.clone().unwrap_or_default(),
        webhook_networks: tier.webhook_networks.clone().unwrap_or_default(),
    };
    let web = Web::start(config, store, listener).map_err(|problem| Failure::new(Kind::Config, problem))?;
    tracing::info!(url = web.url(), store = %tier.store(data), "serving the pages");
    Ok(web)
}

pub(super) async fn say_setup_link(web: &Web) -> Result<(), Failure> {
    if let Some(link) = web.setup_link().await.map_err(|problem| Failure::new(Kind::Data, problem))? {
        eprintln!("Open this link to create the first administrator. It works once, within a day:\n  {link}");
    }
    Ok(())
}
