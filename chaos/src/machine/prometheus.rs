//! Runs Prometheus with the shipped alerts and an interval of one second.

use super::keys::Keys;
use super::process::{self, Launch};
use anyhow::Result;
use serde_json::json;
use std::net::SocketAddr;
use std::path::Path;

const ALERTS: &str = include_str!("../../../monitoring/alerts.yaml");

pub fn is_shipped(alert: &str) -> bool {
    ALERTS.contains(&format!("alert: {alert}\n"))
}

/// Its command line; `None` if it is not installed. The targets are health ports.
pub fn launch(
    folder: &Path,
    keys: &Keys,
    address: SocketAddr,
    [nodes, instances]: [Vec<SocketAddr>; 2],
) -> Result<Option<Launch>> {
    let Some(program) = process::find("prometheus", []) else { return Ok(None) };
    let job = |name: &str, targets: Vec<SocketAddr>| {
        json!({
            "job_name": name,
            "scheme": "https",
            "tls_config": { "ca_file": keys.file("ca.crt") },
            "authorization": { "credentials_file": keys.file("monitor.token") },
            "static_configs": [{ "targets": targets }],
        })
    };
    let configuration = json!({
        "global": { "scrape_interval": "1s", "evaluation_interval": "1s" },
        "scrape_configs": [job("centralita", nodes), job("centralita-web", instances)],
        "rule_files": ["alerts.yaml"],
    });
    std::fs::create_dir(folder)?;
    std::fs::write(folder.join("alerts.yaml"), ALERTS)?;
    std::fs::write(folder.join("prometheus.yaml"), configuration.to_string())?;
    let launch = Launch::new(&program).flag("--config.file", folder.join("prometheus.yaml"));
    Ok(Some(
        launch
            .flag("--storage.tsdb.path", folder.join("data"))
            .flag("--web.listen-address", address.to_string()),
    ))
}
