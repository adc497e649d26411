//! `media`: runs a media server. The web tier gets its media settings from this module too.

use crate::failure::{Failure, Kind};
use crate::serve;
use crate::settings::{MediaLayer, Settings, WebLayer};
use media::{Deployment, RemoteServers, Secret, Server, ServerSettings, TurnServers};
use node::commands::diagnostics;
use node::commands::serve::{Signals, start_telemetry};
use node::config::SecurityLayer;
use node::security::Security;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::io::ErrorKind;
use std::path::PathBuf;
use std::time::Duration;
use tokio::net::TcpListener;

/// Operators' log filters name this target, so it does not follow the module's path.
const LOG_TARGET: &str = "node::commands::web::media";
const DEFAULT_LISTEN: &str = "127.0.0.1:7490";
const DEFAULT_DRAIN_S: u32 = 60;

const EXAMPLES: &str = "\
Example:
  centralita media --media-listen 10.0.0.5:7490 --media-secret-file media.secret --media-public-address 203.0.113.7

Give the web instances --media-servers 10.0.0.5:7490 and the same secret. At SIGTERM, the server waits
until its calls have moved to another. Keys come from flags, the environment or a file, as for serve.";

/// Run a media server.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A TOML file with settings.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Address at which web instances control this server [default: 127.0.0.1:7490].
    #[arg(long, value_name = "HOST:PORT", value_parser = node::config::address)]
    media_listen: Option<String>,
    /// Longest wait for calls to move away before a stop [default: 60].
    #[arg(long, value_name = "SECONDS", value_parser = MediaLayer::seconds)]
    media_drain_s: Option<u32>,
    #[command(flatten)]
    media: MediaLayer,
    #[command(flatten)]
    security: SecurityLayer,
    /// Serve /livez, /readyz and /metrics at this address [default: disabled].
    #[arg(long, value_name = "HOST:PORT", value_parser = node::config::address)]
    health: Option<String>,
    /// Log filter, for example info or warn,media=debug [default: info].
    #[arg(long, value_name = "FILTER")]
    log: Option<String>,
}

/// Runs until the server has drained.
///
/// # Errors
/// See [`Failure`].
pub async fn run(args: Args) -> Result<(), Failure> {
    let Args { config, media_listen, media_drain_s, media, security, health, log } = args;
    let tier = WebLayer { media: MediaLayer { media_listen, media_drain_s, ..media }, ..WebLayer::default() };
    let settings = serve::Args { config, security, tier, health, log, ..Default::default() }.settings()?;
    let mut telemetry = start_telemetry(&settings)?;
    let mut signals = Signals::listen()?;
    diagnostics::listen()?;
    let security = Security::load(&settings)?;
    let readiness = node::health::start(&settings, &security).await?.readiness.clone();
    telemetry.export_as(&format!("{}-media-{}", settings.cluster, uuid::Uuid::now_v7()));
    node::metrics::process::observe(settings.data.clone(), security.clone());
    let (server, address) = start(&settings, &security).await?;
    diagnostics::enter("serving");
    readiness.set(true);
    println!(
        "{}",
        serde_json::json!({ "ready": true, "media": address, "version": env!("CARGO_PKG_VERSION") })
    );

    let signal = signals.next().await;
    readiness.set(false);
    tracing::info!(target: LOG_TARGET, signal, calls = server.rooms(), "draining");
    diagnostics::enter("stopping");
    let drain_max = Duration::from_secs(settings.tier.media.media_drain_s.unwrap_or(DEFAULT_DRAIN_S).into());
    tokio::select! {
        () = server.drain() => {}
        () = tokio::time::sleep(drain_max) => {}
        _ = signals.again() => {}
    }
    if server.rooms() > 0 {
        tracing::warn!(
            target: LOG_TARGET,
            calls = server.rooms(),
            "stopping with calls that have not moved to another media server"
        );
    }
    drop(server);
    telemetry.stop();
    Ok(())
}

/// Returns the server and the address of its control port.
async fn start(settings: &Settings, security: &Security) -> Result<(Server, String), Failure> {
    let secret = secret(&settings.tier.media)?;
    let wanted = settings.tier.media.media_listen.as_deref().unwrap_or(DEFAULT_LISTEN);
    let cannot_listen = |error| {
        Failure::new(Kind::Listen, format!("cannot listen at {wanted}: {error}"))
            .remedy("choose another address with --media-listen HOST:PORT")
    };
    let listener = TcpListener::bind(wanted).await.map_err(cannot_listen)?;
    let address = listener.local_addr().map_err(cannot_listen)?;
    raise_open_files_limit();
    match Server::start(server_settings(settings), listener, security.acceptor(&[]), secret) {
        Ok(server) => Ok((server, address.to_string())),
        Err(error) if error.kind() == ErrorKind::InvalidInput => Err(Failure::new(Kind::Config, error)),
        Err(error) => Err(Failure::new(Kind::Listen, error)),
    }
}

/// Each phone in a call has two sockets, and the usual soft limit is 1,024.
fn raise_open_files_limit() {
    let maximum = getrlimit(Resource::Nofile).maximum;
    let _ = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum });
}

/// Where a web instance with these settings has the audio of its calls.
pub(super) fn deployment(settings: &Settings) -> Result<Deployment, Failure> {
    Ok(match &settings.tier.media_servers {
        None => Deployment::Embedded(server_settings(settings)),
        Some(names) => Deployment::Remote(RemoteServers {
            names: names.clone(),
            secret: secret(&settings.tier.media)?,
            authorities: settings.security.tls_ca.clone(),
        }),
    })
}

/// The secret alone does nothing, so that an installation can have its file before it has a relay.
pub(super) fn turn_servers(tier: &WebLayer) -> Result<Option<TurnServers>, Failure> {
    let Some(urls) = tier.turn_servers.clone() else { return Ok(None) };
    let failure = |problem: String| {
        Failure::new(Kind::Config, problem).remedy("put the TURN servers' static-auth-secret into that file")
    };
    let file = tier
        .turn_secret_file
        .as_ref()
        .ok_or_else(|| failure("turn_servers needs turn_secret_file".into()))?;
    let text = std::fs::read_to_string(file).map_err(|error| error.to_string());
    let servers = text.and_then(|text| TurnServers::new(urls, &text));
    servers.map(Some).map_err(|problem| failure(format!("turn_secret_file {}: {problem}", file.display())))
}

fn server_settings(settings: &Settings) -> ServerSettings {
    let WebLayer { media, sip_listen, sip_address, .. } = &settings.tier;
    let default = ServerSettings::default();
    ServerSettings {
        address: media.media_address.or(*sip_listen).unwrap_or(default.address),
        rtp_public_address: sip_address.or(media.media_public_address),
        webrtc_public_address: media.media_public_address.or(*sip_address),
        rtp_ports: media.media_rtp_ports.unwrap_or(default.rtp_ports),
        webrtc_port: media.media_webrtc_port,
        latch_networks: media.media_latch_networks.clone().unwrap_or_default(),
        rooms_max: media.media_max_calls.unwrap_or(default.rooms_max),
        account_percent: media.media_account_percent.unwrap_or(default.account_percent),
        threads: settings.threads,
    }
}

fn secret(media: &MediaLayer) -> Result<Option<Secret>, Failure> {
    let Some(file) = &media.media_secret_file else { return Ok(None) };
    let text = std::fs::read_to_string(file).map_err(|error| error.to_string());
    text.and_then(|text| text.parse()).map(Some).map_err(|problem| {
        Failure::new(Kind::Config, format!("media_secret_file {}: {problem}", file.display()))
            .remedy("make one with `openssl rand -hex 32 > media.secret`")
    })
}
