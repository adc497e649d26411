//! The options of a run.

use super::account::{Ports, SetupLink};
use super::generators::Share;
use super::http::Endpoint;
use super::open_files;
use super::threshold::Threshold;
use access::tls::Trust;
use anyhow::Result;
use std::net::IpAddr;
use std::sync::Arc;

/// The installation, and the way to load it.
#[derive(Debug)]
pub struct Options {
    /// The link of the run's account.
    pub link: SetupLink,
    /// The addresses of the pages; empty: that of the link.
    pub urls: Vec<String>,
    /// The addresses for customers; empty: those of the pages.
    pub public_urls: Vec<String>,
    /// The authorities of their certificates.
    pub trust: Trust,
    /// The address at which the tier reaches the generator.
    pub own_address: IpAddr,
    /// This generator's place in the run.
    pub share: Share,
    /// The conditions under which a stage has held.
    pub thresholds: Vec<Threshold>,
    /// The speed of the first stage.
    pub speed: f64,
    /// Whether further stages look for the highest speed that holds.
    pub finds_limit: bool,
    /// Whether the account stays as the run leaves it.
    pub keeps: bool,
    /// The source of all that is random.
    pub seed: u64,
}

impl Options {
    pub(super) fn ports(&self) -> Result<Ports> {
        open_files::raise_limit();
        let open = |urls: &[String]| -> Result<Vec<_>> {
            urls.iter().map(|url| Endpoint::new(url, &self.trust)).collect()
        };
        let staff =
            open(if self.urls.is_empty() { std::slice::from_ref(&self.link.url) } else { &self.urls })?;
        let customers = if self.public_urls.is_empty() { staff.clone() } else { open(&self.public_urls)? };
        Ok(Ports { staff, customers, meter: Arc::default() })
    }
}
