//! The account of a run. Its setup link is also its administrator's password, so every generator and later run can enter.

use super::http::{Caller, Endpoint, Fault, PAUSE};
use super::meter::Meter;
use super::responses::Identified;
use anyhow::{Context, Result, bail, ensure};
use hyper::header::{self, HeaderName};
use ring::digest::{SHA256, digest};
use serde::Deserialize;
use serde_json::{Value, json};
use std::net::Ipv4Addr;
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// The administrator makes thousands of calls, and waits for its rate.
const ADMINISTRATOR_PATIENCE: Duration = Duration::from_secs(300);
/// Time for the first generator to set the account up.
const SET_UP_MAX: Duration = Duration::from_secs(600);
/// 198.18.0.0/15 is reserved for benchmarks. Its addresses are only named in a header.
const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 0);
const ADDRESSES: u64 = 1 << 17;

const REFUSED_LINK: &str =
    "the link was refused: check that it is whole, and that no other was used after its making";

/// The link that `centralita store link` prints.
#[derive(Clone)]
pub struct SetupLink {
    pub(super) url: String,
    secret: String,
}

impl std::fmt::Debug for SetupLink {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.url)
    }
}

impl FromStr for SetupLink {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text.trim().split_once('#') {
            Some((url, secret)) if !secret.is_empty() => Ok(Self { url: url.into(), secret: secret.into() }),
            _ => {
                Err("give the whole link that `centralita store link` prints, in quotes: it ends in #SECRET")
            }
        }
    }
}

/// The tier's endpoints.
pub(super) struct Ports {
    /// People take turns at these.
    pub(super) staff: Vec<Arc<Endpoint>>,
    pub(super) customers: Vec<Arc<Endpoint>>,
    pub(super) meter: Arc<Meter>,
}

impl Ports {
    pub(super) fn of_staff(&self, number: u64) -> Caller {
        self.caller(&self.staff, number)
    }

    pub(super) fn of_customer(&self, number: u64) -> Caller {
        self.caller(&self.customers, number)
    }

    /// Each person has an address of its own, as behind a proxy.
    fn caller(&self, endpoints: &[Arc<Endpoint>], number: u64) -> Caller {
        Caller::new(endpoints, number as usize, &self.meter)
            .with(HeaderName::from_static("x-forwarded-for"), &address(number))
    }
}

fn address(number: u64) -> String {
    Ipv4Addr::from(u32::from(FIRST_ADDRESS) + (number % ADDRESSES) as u32).to_string()
}

pub(super) struct Account {
    pub(super) admin: Caller,
    pub(super) domain: String,
    /// The password of all its users.
    pub(super) password: String,
    /// The domain of their e-mail addresses.
    pub(super) site: String,
}

impl Account {
    /// The first generator sets it up, unless that is done. The others wait for it.
    pub(super) async fn enter(ports: &Ports, link: &SetupLink, is_first: bool) -> Result<Self> {
        let hash = digest(&SHA256, link.secret.as_bytes());
        let tag: String = hash.as_ref()[..4].iter().map(|byte| format!("{byte:02x}")).collect();
        let (company, site) = (format!("Load test {tag}"), format!("load-{tag}.invalid"));
        let (email, password) = (format!("admin@{site}"), link.secret.clone());
        let stranger = ports.of_staff(0).with_patience(Duration::from_secs(5));

        let admin = if is_first {
            let setup = json!({
                "link": password, "company": company, "name": "Load generator", "email": email, "password": password
            });
            match sign_in(&stranger, "setup", setup).await {
                Err(refusal) if refusal.is_final() => by_password(&stranger, &email, &password)
                    .await
                    .map_err(|_| refusal)
                    .context(REFUSED_LINK)?,
                outcome => outcome?,
            }
        } else {
            let waited = timeout(SET_UP_MAX, await_set_up(&stranger, link)).await;
            waited.context("the first generator has not set the account up: look at its output")??;
            by_password(&stranger, &email, &password).await.context(REFUSED_LINK)?
        };

        let admin = admin.with_patience(ADMINISTRATOR_PATIENCE);
        let Domain { id: domain, settings } = admin.call("/api/Admin/GetDomain", json!({})).await?;
        if settings.name != company {
            lock_out(&admin, &password).await?;
            bail!(
                "this link's account is in use, and a run would empty it: make a new account, and a link for it. \
                 Disable the user {email}, whom the link has made; nobody knows its password"
            );
        }
        Ok(Self { admin, domain, password, site })
    }

    /// Fails unless the tier believes the addresses that the generator names.
    pub(super) async fn check_proxy(&self) -> Result<()> {
        let log: AuditLog = self.admin.call("/api/audit", json!({})).await?;
        let sign_in = log.rows.iter().find(|entry| entry.action.starts_with("sign-in/"));
        let seen = sign_in.map_or_else(|| address(0), |entry| entry.subject.clone());
        ensure!(
            seen == address(0),
            "all people would share the limits of one address, such as 20 new chats a minute: \
             start the tier with {seen} among its --web-proxies"
        );
        Ok(())
    }
}

#[derive(Deserialize)]
struct Domain {
    id: String,
    settings: Named,
}

#[derive(Deserialize)]
struct Named {
    name: String,
}

#[derive(Deserialize)]
struct AuditLog {
    rows: Vec<AuditEntry>,
}

#[derive(Deserialize)]
struct AuditEntry {
    action: String,
    subject: String,
}

/// A link is refused once it is used.
async fn await_set_up(stranger: &Caller, link: &SetupLink) -> Result<(), Fault> {
    loop {
        match stranger.post("/sign-in/link", json!({ "link": link.secret })).await {
            Ok(()) => sleep(PAUSE * 4).await,
            Err(refusal) if refusal.is_final() => return Ok(()),
            Err(fault) => return Err(fault),
        }
    }
}

pub(super) async fn by_password(stranger: &Caller, email: &str, password: &str) -> Result<Caller, Fault> {
    sign_in(stranger, "password", json!({ "email": email, "password": password })).await
}

async fn sign_in(stranger: &Caller, way: &str, input: Value) -> Result<Caller, Fault> {
    let path = format!("/sign-in/{way}");
    let response = stranger.send(&path, input.to_string().as_bytes()).await?;
    Ok(stranger.clone().with(header::COOKIE, &response.cookie.ok_or(Fault::Unreadable(path))?))
}

/// The link must not remain a way into a real account.
async fn lock_out(admin: &Caller, password: &str) -> Result<(), Fault> {
    let unknown = format!("{}{}", uuid::Uuid::now_v7(), uuid::Uuid::now_v7());
    admin.post("/api/me/password", json!({ "current": password, "password": unknown })).await?;
    admin.post("/api/me/end-session", json!({})).await
}

/// Creates a queue, an agent or a touchpoint, and gives its id.
pub(super) async fn create(admin: &Caller, kind: &str, settings: Value) -> Result<String, Fault> {
    let created: Identified =
        admin.call(&format!("/api/Admin/Create{kind}"), json!({ "settings": settings })).await?;
    Ok(created.id)
}
