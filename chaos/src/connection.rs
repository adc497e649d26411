//! The addresses and credentials for connecting to an installation.

use access::tls::Trust;
use anyhow::{Result, ensure};
use client::{AddressError, CredentialArgs, Credentials, Link, Times};
use hyper::Request;
use hyper::body::Bytes;
use simulator::centre::SetupLink;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::Duration;

/// A probe's call outlasts a long outage, and ends before its request id is too old.
const CALL_MAX: Duration = Duration::from_secs(240);
const ANSWER_BYTES_MAX: usize = 64 << 20;

/// A client of an open or a closed cluster.
pub type Client = client::Client<Link>;

/// A node, as its place among a client's addresses.
pub type Place = (Arc<Client>, usize);

/// The addresses and credentials of an installation.
pub struct Access {
    pub client: Arc<Client>,
    /// The same cluster, for the probes.
    pub patient_client: Arc<Client>,
    pub trust: Trust,
    /// The setup link of the centre's account.
    pub link: Option<SetupLink>,
    /// The setup link of the account for phone calls.
    pub phone_link: Option<String>,
    /// The addresses of the pages and those for customers, where they are not the link's.
    pub urls: Vec<String>,
    pub public_urls: Vec<String>,
    /// The address at which the tier reaches the kit's provider.
    pub own_address: IpAddr,
    pub prometheus: Option<String>,
}

impl Access {
    pub fn new(nodes: &[String], credentials: &CredentialArgs) -> Result<Self> {
        let credentials = credentials.load()?;
        let patient = Times { call: CALL_MAX, ..Times::default() };
        Ok(Self {
            client: Arc::new(Client::secured(nodes, Times::default(), credentials.clone())?),
            patient_client: Arc::new(Client::secured(nodes, patient, credentials.clone())?),
            trust: credentials.trust.unwrap_or(Trust::System),
            link: None,
            phone_link: None,
            urls: Vec::new(),
            public_urls: Vec::new(),
            own_address: Ipv4Addr::LOCALHOST.into(),
            prometheus: None,
        })
    }

    pub fn nodes(&self) -> Vec<Place> {
        (0..self.client.len()).map(|place| (Arc::clone(&self.client), place)).collect()
    }
}

/// A client of an open cluster.
pub fn open(addresses: &[String]) -> Result<Client, AddressError> {
    Client::secured(addresses, Times::default(), Credentials::default())
}

/// The body of a successful GET.
pub async fn get(url: &str, patience: Duration) -> Result<Bytes> {
    let request = Request::get(url).body("")?;
    let answer = access::http::Client::for_operators(patience).send(request).await?;
    ensure!(answer.status.is_success(), "the answer is {}", answer.status);
    Ok(answer.body(ANSWER_BYTES_MAX).await?)
}
