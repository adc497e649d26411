//! The processes, and the company in them.

use crate::fill;
use crate::http::Http;
use anyhow::{Context, Result, ensure};
use messages::users::{self, Role, User};
use messages::{Clock, Location, Store, domains, sessions};
use serde_json::{Value, json};
use std::ffi::OsStr;
use std::process::Stdio;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

pub const ACCOUNT: &str = "acct_1";
pub const DOMAIN: &str = "dom_1";

pub struct Site {
    store: Store,
    location: Location,
    pub host: String,
    /// Of each desk's user; the first is an administrator.
    pub cookies: Vec<String>,
    api_key: String,
    tier: Child,
    _node: Child,
    _folder: TempDir,
}

/// Starts `centralita`, and returns one field of its readiness line.
async fn launch(folder: &TempDir, arguments: &str, store: &OsStr, field: &str) -> Result<(Child, String)> {
    let mut command = Command::new(std::env::current_exe()?.with_file_name("centralita"));
    command
        .args(arguments.split(' '))
        .env_clear()
        .env("CENTRALITA_STORE", store)
        .env("CENTRALITA_LOG", "warn");
    let mut child = command
        .current_dir(folder)
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()
        .context("build centralita-node first")?;
    let line = BufReader::new(child.stdout.as_mut().context("no output")?).lines().next_line().await?;
    let ready: Value = serde_json::from_str(&line.context("centralita has ended")?)?;
    Ok((child, text(&ready[field]).replace("http://", "")))
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

impl Site {
    pub async fn start(location: Option<Location>, contacts: u64, desks: usize) -> Result<Self> {
        let folder = TempDir::new()?;
        let location = location.unwrap_or_else(|| Location::File(folder.path().join("store")));
        let store = messages::open(&location, &folder.path().join("key"), Clock::system()).await?;
        ensure!(domains::accounts(&store).await?.is_empty(), "the database is not empty");
        fill::fill(&store, &location, contacts).await?;

        let address = match &location {
            Location::File(path) => path.as_os_str(),
            Location::Postgres(url) => url.as_ref(),
        };
        let (_node, cluster) =
            launch(&folder, "serve --shards 1 --listen 127.0.0.1:0", address, "address").await?;
        // All load comes from one address and one app.
        let limits = "account_calls user_calls app_calls address_calls address_streams address_connections";
        let limits: String = limits.split(' ').map(|name| format!("{name}=100000000,")).collect();
        let (tier, host) = launch(
            &folder,
            &format!("web --cluster {cluster} --web 127.0.0.1:0 --store-key-file key --web-limits {limits}"),
            address,
            "web",
        )
        .await?;
        let mut site = Self {
            store,
            location,
            host,
            cookies: Vec::new(),
            api_key: String::new(),
            tier,
            _node,
            _folder: folder,
        };
        site.add_users(desks).await?;
        site.add_routing().await?;
        Ok(site)
    }

    async fn add_users(&mut self, count: usize) -> Result<()> {
        let link = sessions::link(&self.store, "", 1).await?;
        let setup = json!({ "link": link, "company": "Bench", "name": "Admin", "email": "admin@example.com", "password": link });
        self.app().await?.post("/sign-in/setup", setup).await?;
        let mut tx = self.store.begin().await?;
        for number in 1..=count {
            let (agent, role) =
                (format!("agent_1_{number}"), if number == 1 { Role::Administrator } else { Role::Agent });
            let user = User {
                account: ACCOUNT.into(),
                email: format!("{agent}@example.com"),
                name: agent.clone(),
                agent,
                role,
                ..User::default()
            };
            let id = users::save(&mut tx, &user).await?;
            self.cookies.push(format!("centralita={}", sessions::begin(&tx, &id, "").await?));
        }
        Ok(tx.commit().await?)
    }

    async fn add_routing(&mut self) -> Result<()> {
        let mut admin = self.staff(0).await?;
        let queues =
            [admin.post("/api/Admin/CreateQueue", json!({ "settings": { "name": "Support" } })).await?["id"]
                .take()];
        for number in 0..self.cookies.len() {
            let caps = json!([{ "channel": "CHANNEL_DIGITAL_CONNECT", "conversations": 1 }]);
            admin
                .post(
                    "/api/Admin/CreateAgent",
                    json!({ "settings": { "name": number.to_string(), "queues": queues, "caps": caps } }),
                )
                .await?;
        }
        let settings = json!({ "address": "App", "channel": "CHANNEL_DIGITAL_CONNECT", "to_queue": { "queues": queues } });
        let touchpoint =
            admin.post("/api/Admin/CreateTouchpoint", json!({ "settings": settings })).await?["id"].take();
        let entrance = admin
            .post("/api/entrances/save", json!({ "touchpoint": touchpoint, "channel": "digital_connect" }))
            .await?;
        self.api_key = text(&admin.post("/api/entrances/renew", entrance).await?["api_key"]);
        Ok(())
    }

    /// One durable row in the cheapest way: with shared flushes in SQLite, in one round trip to PostgreSQL.
    pub async fn insert(&self, sql: &str, row: Vec<messages::sql::Value>) -> messages::Result {
        match self.location {
            Location::File(_) => self.store.write(sql, row).await,
            Location::Postgres(_) => self.store.any(sql, row).await.map(drop),
        }
    }

    pub async fn staff(&self, desk: usize) -> Result<Http> {
        Http::open(&self.host, ("cookie", self.cookies[desk].clone())).await
    }

    pub async fn app(&self) -> Result<Http> {
        Http::open(&self.host, ("authorization", format!("Bearer {}", self.api_key))).await
    }

    /// Begins conversations, and returns their threads.
    pub async fn begin(&self, count: usize) -> Result<Vec<String>> {
        let (mut app, mut threads) = (self.app().await?, Vec::new());
        for number in 0..count {
            threads.push(text(
                &app.post("/apps/v1/Start", json!({ "customer": { "id": format!("live-{number}") } }))
                    .await?["id"],
            ));
        }
        Ok(threads)
    }

    fn process_file(&self, name: &str) -> Result<String> {
        Ok(std::fs::read_to_string(format!(
            "/proc/{}/{name}",
            self.tier.id().context("the instance has ended")?
        ))?)
    }

    /// The instance's resident memory.
    pub fn memory_kb(&self) -> Result<f64> {
        Ok(self
            .process_file("status")?
            .split_whitespace()
            .skip_while(|word| *word != "VmRSS:")
            .nth(1)
            .context("no VmRSS")?
            .parse()?)
    }

    /// The instance's processor time.
    pub fn processor_s(&self) -> Result<f64> {
        Ok(self
            .process_file("stat")?
            .split(' ')
            .skip(13)
            .take(2)
            .map(str::parse::<f64>)
            .sum::<Result<f64, _>>()?
            / 100.0)
    }
}
