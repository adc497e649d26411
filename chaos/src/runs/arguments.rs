//! The flags of `run`, `watch` and `clean`.

use crate::connection::Access;
use crate::scenario::{RUN_MAX, Span};
use anyhow::{Result, ensure};
use client::CredentialArgs;
use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;

#[derive(Debug, clap::Args)]
pub struct Run {
    /// A TOML file, such as one of chaos/scenarios, or the plan.toml of an earlier run.
    pub scenario: PathBuf,
    /// Prints the plan, and breaks nothing.
    #[arg(long)]
    pub dry_run: bool,
    /// The source of all choices, in place of the scenario's.
    #[arg(long)]
    pub seed: Option<u32>,
    /// The folder for verdict, plan and logs [default: chaos-reports/NAME].
    #[arg(long, value_name = "FOLDER")]
    pub report: Option<PathBuf>,
    /// The program of the installation that the kit starts [default: the one beside this program].
    #[arg(long, value_name = "FILE", conflicts_with = "namespace")]
    pub centralita: Option<PathBuf>,
    /// Breaks the installation in this namespace, which needs the label centralita-chaos=allowed.
    #[arg(long, short, help_heading = "Kubernetes")]
    pub namespace: Option<String>,
    /// The context of kubectl [default: the current one].
    #[arg(long, requires = "namespace", help_heading = "Kubernetes")]
    pub context: Option<String>,
    #[command(flatten)]
    pub installation: InstallationArgs,
}

#[derive(Debug, clap::Args)]
pub struct Watch {
    /// A scenario for load, steady state, bounds and aborts. Its faults are ignored [default: calls, and with a link
    /// the profile small-centre].
    pub scenario: Option<PathBuf>,
    /// The time to watch. Ctrl-C ends it earlier, with a verdict.
    #[arg(long, default_value = "6h", value_parser = duration)]
    pub duration: Duration,
    /// The folder for the verdict [default: chaos-reports/NAME].
    #[arg(long, value_name = "FOLDER")]
    pub report: Option<PathBuf>,
    #[command(flatten)]
    pub installation: InstallationArgs,
}

#[derive(Debug, clap::Args)]
pub struct Clean {
    /// The namespace of the runs.
    #[arg(long, short)]
    pub namespace: String,
    /// The context of kubectl [default: the current one].
    #[arg(long)]
    pub context: Option<String>,
}

/// Variables are read by hand, since a run on one machine ignores them, but refuses the flags.
#[derive(Debug, clap::Args)]
#[command(about = None, long_about = None, next_help_heading = "Your installation")]
pub struct InstallationArgs {
    /// The nodes, as HOST:PORT, separated by commas [env: CENTRALITA_TARGET].
    #[arg(long, value_name = "ADDRESS", value_delimiter = ',')]
    target: Vec<String>,
    #[command(flatten)]
    credentials: CredentialArgs,
    /// The setup link of a new account, for the centre [env: CENTRALITA_LINK].
    #[arg(long)]
    link: Option<String>,
    /// Addresses of the pages, separated by commas [default: that of the link].
    #[arg(long = "url", value_name = "URL", value_delimiter = ',')]
    urls: Vec<String>,
    /// Addresses for customers, where they differ.
    #[arg(long = "public-url", value_name = "URL", value_delimiter = ',')]
    public_urls: Vec<String>,
    /// This machine's address, at which the tier sends the answers by SMS and mail [default: 127.0.0.1].
    #[arg(long, value_name = "IP")]
    own_address: Option<IpAddr>,
    /// The Prometheus that has the shipped alerts.
    #[arg(long, value_name = "URL")]
    prometheus: Option<String>,
}

fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.trim().is_empty())
}

fn duration(text: &str) -> Result<Duration, String> {
    let Span(duration) = Span::parse(text)?;
    (duration <= RUN_MAX).then_some(duration).ok_or_else(|| "must be 6h or less".to_owned())
}

impl InstallationArgs {
    pub fn is_given(&self) -> bool {
        let has_addresses = !(self.target.is_empty() && self.urls.is_empty() && self.public_urls.is_empty());
        has_addresses || self.link.is_some() || self.prometheus.is_some()
    }

    pub fn access(&self) -> Result<Access> {
        let given = (!self.target.is_empty()).then(|| self.target.join(","));
        let target = given.or_else(|| variable("CENTRALITA_TARGET")).unwrap_or_default();
        let nodes: Vec<String> =
            target.split([',', ' ']).filter(|node| !node.is_empty()).map(str::to_owned).collect();
        ensure!(!nodes.is_empty(), "give the nodes' addresses: --target HOST:PORT,HOST:PORT");
        let link = self.link.clone().or_else(|| variable("CENTRALITA_LINK"));
        let access = Access::new(&nodes, &self.credentials)?;
        Ok(Access {
            link: link.map(|link| link.parse()).transpose().map_err(anyhow::Error::msg)?,
            urls: self.urls.clone(),
            public_urls: self.public_urls.clone(),
            own_address: self.own_address.unwrap_or(access.own_address),
            prometheus: self.prometheus.clone(),
            ..access
        })
    }
}
