//! Compares the settings that each configuration key produces with those of each release.

use super::Release;
use commands::settings::{Layer, Settings, WebLayer};
use node::config::{from_environment, from_text, keys, resolve};
use serde::{Deserialize, Serialize};

pub(super) const FILE: &str = "configuration.jsonl";

/// Values that a key was released with. What else must be written for it comes after it.
const WRITTEN: &[&[(&str, &str)]] = &[
    &[("data", "/var/lib/centralita")],
    &[("listen", "10.0.0.1:7400")],
    &[("advertise", "node-1.example.org:7400")],
    &[("join", "10.0.0.1:7400,10.0.0.2:7400")],
    &[("bootstrap_expect", "3"), ("join", "10.0.0.1:7400")],
    &[("zone", "eu-west-1a")],
    &[("node", "2")],
    &[("cluster", "acme")],
    &[("members", "1=10.0.0.1:7400,2=10.0.0.2:7400")],
    &[("shards", "16")],
    &[("speed", "60")],
    &[("events_bytes_max", "65536")],
    &[("events_age_max_s", "3600")],
    &[("events_age_max_s", "0")],
    &[("log", "warn,actors=debug")],
    &[("log_format", "json")],
    &[("log_format", "human")],
    &[("otlp", "http://127.0.0.1:4317")],
    &[("state_bytes_max", "2097152")],
    &[("events_age_max_s", "30d")],
    &[("threads", "2")],
    &[("health", "10.0.0.1:7401")],
    &[("tls", "off")],
    &[("tls", "both"), CERTIFICATE, KEY],
    &[("tls", "required"), CERTIFICATE, KEY],
    &[CERTIFICATE, KEY],
    &[KEY, CERTIFICATE],
    &[("tls_ca", "ca.crt")],
    &[("tokens", "off")],
    &[("tokens", "both"), TOKEN_KEYS],
    &[("tokens", "required"), TOKEN_KEYS, CERTIFICATE, KEY],
    &[TOKEN_KEYS, CERTIFICATE, KEY],
    &[("proxies", "10.0.0.0/8,192.0.2.1")],
    &[("limits", "address_calls=1,address_streams=2,address_connections=3,address_new_tokens=4")],
    &[("limits", "client_calls=5,client_streams=6,account_calls=7,account_streams=8,request_bytes=9")],
    &[("web", "10.0.0.1:7480")],
    &[("web_url", "https://desk.example.com")],
    &[("web_public", "10.0.0.1:7481")],
    &[("web_public_url", "https://chat.example.com:8443")],
    &[("web_tls_cert", "web.crt"), ("web_tls_key", "web.key")],
    &[("web_tls_key", "web.key"), ("web_tls_cert", "web.crt")],
    &[("web_limits", "account_calls=1,user_calls=2,app_calls=3,address_calls=4")],
    &[("web_limits", "account_streams=5,client_streams=6,address_streams=7,address_connections=8")],
    &[("token_signing_key", "tier.key")],
    &[ISSUER, CLIENT],
    &[CLIENT, ISSUER],
    &[("oidc_client_secret_file", "client.secret"), ISSUER, CLIENT],
    &[("web_proxies", "10.0.0.0/8,2001:db8::/32")],
    &[("webhook_networks", "10.1.0.0/16,192.0.2.1")],
    &[("store", "/var/lib/centralita/other.sqlite")],
    &[("store", "postgres://centralita:secret@db.example.com:5433/messages")],
    &[("store", "postgresql://centralita@db.example.com/messages?sslmode=require")],
    &[("store_key_file", "/run/centralita/messages.key")],
    &[("store_files", "s3://files/centralita")],
    &[("web_limits", "bodies_mib=512")],
    &[("oidc_client_auth", "client_secret_basic"), ISSUER, CLIENT],
    &[("oidc_client_auth", "client_secret_post"), ISSUER, CLIENT],
    &[("oidc_trust_email", "true"), ISSUER, CLIENT],
    &[("webhook_proxy", "http://user:secret@proxy.example.com:3128")],
    &[("smtp", "smtps://user:secret@mail.example.com?from=desk@example.com")],
    &[("smtp", "smtp://mail.example.com?from=desk@example.com")],
    &[("smtp", "smtp://mail.example.com:2525?from=desk@example.com&tls=off")],
    &[("media_servers", "a:1,b:2")],
    &[("turn_servers", "turns:a:443,turn:b")],
    &[("turn_secret_file", "turn.secret")],
    &[("media_listen", "10.0.0.1:7490")],
    &[("media_secret_file", "media.secret")],
    &[("media_address", "10.0.0.1")],
    &[("media_public_address", "203.0.113.7")],
    &[("media_rtp_ports", "20000-20099")],
    &[("media_webrtc_port", "443")],
    &[("media_latch_networks", "10.0.0.0/8")],
    &[("media_max_calls", "200")],
    &[("media_account_percent", "50")],
    &[("media_drain_s", "30")],
    &[("sip_listen", "10.0.0.1")],
    &[("sip_address", "203.0.113.7")],
    &[("otlp", "https://collector.example.com:4317")],
    &[("planning_workers", "0")],
];
const CERTIFICATE: (&str, &str) = ("tls_cert", "node.crt");
const KEY: (&str, &str) = ("tls_key", "node.key");
const TOKEN_KEYS: (&str, &str) = ("token_keys", "keys.json,https://id.example.com/keys");
const ISSUER: (&str, &str) = ("oidc_issuer", "https://id.example.com");
const CLIENT: (&str, &str) = ("oidc_client_id", "desk");

/// The limits that release 64c82415 added to `web_limits` are recorded in lines of their own, under this name.
const MEMORY_AND_DISK_LIMITS: &str = "web_limits of memory and disk";
const MEMORY_AND_DISK_WRITTEN: (&str, &str) =
    ("web_limits", "bodies_mib=512,knowledge_mib=64,recordings_gib=3");

/// A key, what is written, and what a node makes of it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Line {
    key: String,
    /// Keys and values; nothing: the default.
    written: Vec<(String, String)>,
    means: String,
}

/// What a node runs with, as far as this key says it.
fn means(key: &str, settings: &Settings) -> String {
    let Settings { security, tier, .. } = settings;
    match key {
        "data" => settings.data.display().to_string(),
        "listen" => settings.listen.clone(),
        "advertise" => format!("{:?}", settings.advertise),
        "join" => settings.join.join(" and "),
        "bootstrap_expect" => format!("{:?}", settings.bootstrap_expect),
        "zone" => settings.zone.clone(),
        "node" => settings.node.to_string(),
        "cluster" => settings.cluster.clone(),
        "members" => format!("{:?}", settings.members),
        "shards" => settings.shards.to_string(),
        "speed" => settings.speed.to_string(),
        "events_bytes_max" => settings.events.retained_bytes_max.to_string(),
        "events_age_max_s" => format!("{:?}", settings.events.retained_age_max),
        "log" => settings.log.clone(),
        "log_format" => format!("{:?}", settings.log_format),
        "otlp" => format!("{:?}", settings.otlp),
        "state_bytes_max" => format!("{:?}", settings.state_bytes_max),
        "threads" => format!("{:?}", settings.threads),
        "health" => format!("{:?}", settings.health),
        "tls" => format!("{:?}", security.tls()),
        "tls_cert" => format!("{:?}, TLS {:?}", security.tls_cert, security.tls()),
        "tls_key" => format!("{:?}", security.tls_key),
        "tls_ca" => format!("{:?}", security.tls_ca),
        "tokens" => format!("{:?}", security.tokens()),
        "token_keys" => format!("{:?}, tokens {:?}", security.token_keys, security.tokens()),
        "proxies" => format!("{:?}", security.proxies),
        // Its numbers are private; an unknown name is refused.
        "limits" => security.limits.is_some().to_string(),
        "web" => format!("{:?}, listens at {}", tier.web, tier.listen()),
        "web_url" => format!("{:?}", tier.web_url.as_ref().map(ToString::to_string)),
        "web_public" => format!("{:?}", tier.web_public),
        "web_public_url" => format!("{:?}", tier.web_public_url.as_ref().map(ToString::to_string)),
        "web_tls_cert" => format!("{:?}", tier.web_tls_cert),
        "web_tls_key" => format!("{:?}", tier.web_tls_key),
        "web_limits" => web_limits(tier.web_limits.unwrap_or_default()),
        MEMORY_AND_DISK_LIMITS => memory_and_disk_limits(tier.web_limits.unwrap_or_default()),
        "planning_workers" => format!("{:?}", tier.planning_workers),
        "token_signing_key" => format!("{:?}", tier.token_signing_key),
        "oidc_issuer" => format!("{:?}", tier.oidc_issuer),
        "oidc_client_id" => format!("{:?}", tier.oidc_client_id),
        "oidc_client_secret_file" => format!("{:?}", tier.oidc_client_secret_file),
        "web_proxies" => format!("{:?}", tier.web_proxies),
        "webhook_networks" => format!("{:?}", tier.webhook_networks),
        "store" => match tier.store(&settings.data) {
            messages::Location::File(path) => path.display().to_string(),
            _ => "PostgreSQL".to_owned(),
        },
        "store_key_file" => tier.key_file(&settings.data).display().to_string(),
        "store_files" => format!("{:?}", tier.store_files),
        "oidc_client_auth" => format!("{:?}", tier.oidc_client_auth),
        "oidc_trust_email" => format!("{:?}", tier.oidc_trust_email),
        "webhook_proxy" => format!("{:?}", tier.webhook_proxy),
        "smtp" => format!("{:?}", tier.smtp),
        "sip_listen" => format!("{:?}", tier.sip_listen),
        "sip_address" => format!("{:?}", tier.sip_address),
        "media_servers" => format!("{:?}", tier.media_servers),
        "turn_servers" => format!("{:?}", tier.turn_servers),
        "turn_secret_file" => format!("{:?}", tier.turn_secret_file),
        "media_listen" => format!("{:?}", tier.media.media_listen),
        "media_secret_file" => format!("{:?}", tier.media.media_secret_file),
        "media_address" => format!("{:?}", tier.media.media_address),
        "media_public_address" => format!("{:?}", tier.media.media_public_address),
        "media_rtp_ports" => format!("{:?}", tier.media.media_rtp_ports),
        "media_webrtc_port" => format!("{:?}", tier.media.media_webrtc_port),
        "media_latch_networks" => format!("{:?}", tier.media.media_latch_networks),
        "media_max_calls" => format!("{:?}", tier.media.media_max_calls),
        "media_account_percent" => format!("{:?}", tier.media.media_account_percent),
        "media_drain_s" => format!("{:?}", tier.media.media_drain_s),
        later => panic!("{later}: say here what it means, and above what can be written"),
    }
}

/// The limits of release 126654f alone, so that a new one changes no line.
fn web_limits(limits: web::Limits) -> String {
    let named = [
        ("account_calls", limits.account_calls),
        ("user_calls", limits.user_calls),
        ("app_calls", limits.app_calls),
        ("address_calls", limits.address_calls),
        ("account_streams", limits.account_streams),
        ("client_streams", limits.client_streams),
        ("address_streams", limits.address_streams),
        ("address_connections", limits.address_connections),
    ];
    named.map(|(name, number)| format!("{name}={number}")).join(",")
}

fn memory_and_disk_limits(limits: web::Limits) -> String {
    let web::Limits { bodies_mib, knowledge_mib, recordings_gib, .. } = limits;
    format!("bodies_mib={bodies_mib},knowledge_mib={knowledge_mib},recordings_gib={recordings_gib}")
}

fn resolved(layer: Result<Layer, node::config::ConfigError>) -> Result<Settings, String> {
    layer.and_then(resolve).map_err(|error| error.to_string())
}

fn by_environment(written: &[(String, String)]) -> Result<Settings, String> {
    let variable =
        |(key, value): &(String, String)| (format!("CENTRALITA_{}", key.to_uppercase()), value.clone());
    resolved(from_environment(written.iter().map(variable)))
}

fn by_file(written: &[(String, String)]) -> Result<Settings, String> {
    let line = |(key, value): &(String, String)| match key.as_str() {
        "members" => value.split(',').fold("[members]\n".to_owned(), |text, member| {
            let (node, address) = member.split_once('=').expect("N=HOST:PORT");
            format!("{text}{node} = \"{address}\"\n")
        }),
        _ => format!("{key} = \"{value}\"\n"),
    };
    resolved(from_text("centralita.toml", &written.iter().map(line).collect::<String>()))
}

pub(super) fn today() -> String {
    let defaults = keys::<WebLayer>().map(|key| (key.name, Vec::new()));
    let text = |(key, value): &(&str, &str)| ((*key).to_owned(), (*value).to_owned());
    let written = WRITTEN.iter().map(|one| (one[0].0, one.iter().map(text).collect::<Vec<_>>()));
    let limits =
        [Vec::new(), vec![text(&MEMORY_AND_DISK_WRITTEN)]].map(|written| (MEMORY_AND_DISK_LIMITS, written));
    let line = |(key, written): (&str, Vec<(String, String)>)| {
        let means = means(key, &by_environment(&written).expect("sound"));
        serde_json::to_string(&Line { key: key.to_owned(), written, means }).expect("text") + "\n"
    };
    defaults.chain(written).chain(limits).map(line).collect()
}

/// What `was` says and `settle` does not.
fn lost(was: &[Line], settle: impl Fn(&[(String, String)]) -> Result<Settings, String>) -> Vec<String> {
    let differs = |line: &Line| {
        let written: Vec<String> =
            line.written.iter().map(|(key, value)| format!("{key} = {value}")).collect();
        let written = if written.is_empty() { "nothing written".to_owned() } else { written.join(", ") };
        match settle(&line.written).map(|settings| means(&line.key, &settings)) {
            Ok(is) if is == line.means => None,
            Ok(is) => Some(format!("{written}: {} was {}, is {is}", line.key, line.means)),
            Err(error) => Some(format!("{written}: {error}")),
        }
    };
    was.iter().filter_map(differs).collect()
}

#[test]
fn every_key_is_there_and_means_the_same() {
    for release in Release::all() {
        let was: Vec<Line> = release.lines(FILE);
        assert!(was.len() > 30, "the released keys are whole: {}", was.len());
        release.assert_kept("variables", &lost(&was, by_environment));
        release.assert_kept("keys in files", &lost(&was, by_file));
    }
}

#[test]
fn a_changed_configuration_is_noticed() {
    let was: Vec<Line> = Release::first().lines(FILE);
    let other_default = |written: &[(String, String)]| {
        let mut settings = by_environment(written)?;
        if written.is_empty() {
            settings.shards = 16;
        }
        Ok(settings)
    };
    assert_eq!(lost(&was, other_default), ["nothing written: shards was 8, is 16"]);
    let renamed = |written: &[(String, String)]| match written.iter().find(|(key, _)| key == "zone") {
        Some(_) => Err("unknown key 'zone'".to_owned()),
        None => by_environment(written),
    };
    assert_eq!(lost(&was, renamed), ["zone = eu-west-1a: unknown key 'zone'"]);
}
