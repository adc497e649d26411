//! Sets up the test company, using only requests and statements that every measured build supports.

use crate::fill::insert;
use crate::http::{Credential, Http};
use crate::processes::Processes;
use anyhow::{Context, Result, bail};
use serde_json::{Value, json};
use std::sync::Arc;
use store::sql::{self, Database, Purpose};
use store::{Clock, DAY_MS, Location, args, encryption, new_id};

/// The ids that a new cluster gives.
pub const ACCOUNT: &str = "acct_1";
pub const DOMAIN: &str = "dom_1";
pub const QUEUE: &str = "queue_1_1";
pub const TOUCHPOINT: &str = "touch_1_1";
pub const INBOX_TOUCHPOINT: &str = "touch_1_2";

pub struct Site {
    pub processes: Processes,
    pub database: Arc<dyn Database>,
    /// Of each desk's user; the first is an administrator.
    pub cookies: Vec<String>,
    /// Its conversations are offered to desks.
    app: Credential,
    /// Its conversations wait in the inbox.
    inbox_app: Credential,
}

pub fn text(value: &Value) -> Result<String> {
    Ok(value.as_str().context("an answer lacks a field")?.to_owned())
}

impl Site {
    pub async fn set_up(processes: Processes, store: &Location, desks: usize) -> Result<Self> {
        let database = store.connect(Purpose::Maintain).await?;
        let (app, inbox_app) = (Credential::None, Credential::None);
        let mut site = Self { processes, database, cookies: Vec::new(), app, inbox_app };
        site.add_account().await?;
        site.add_users(desks).await?;
        site.add_agents().await?;
        site.app = site.add_app("App", "to_queue").await?;
        site.inbox_app = site.add_app("Inbox", "simplified").await?;
        Ok(site)
    }

    async fn add_account(&self) -> Result<()> {
        let (link, tx) = (encryption::token(), self.database.begin().await?);
        let row = args![encryption::hash(&link), "", 1_i64, Clock::system().now() + DAY_MS];
        insert(tx.as_ref(), "link (id, staff, uses, expires_at)", &[row]).await?;
        tx.commit().await?;
        let setup = json!({
            "link": link, "company": "Bench", "name": "Admin", "email": "admin@example.com", "password": link
        });
        self.open(Credential::None).await?.post("/sign-in/setup", setup).await.map(drop)
    }

    /// By statements: thousands of passwords would take minutes to hash.
    async fn add_users(&mut self, count: usize) -> Result<()> {
        let (now, mut users, mut sessions) = (Clock::system().now(), Vec::new(), Vec::new());
        for number in 1..=count {
            let (id, agent, secret) = (new_id(), format!("agent_1_{number}"), encryption::token());
            let role = if number == 1 { "administrator" } else { "agent" };
            let email = format!("{agent}@example.com");
            users.push(args![id, ACCOUNT, email, agent, role, agent, "[]", "[]", false]);
            sessions.push(args![encryption::hash(&secret), id, "", now, now + DAY_MS]);
            self.cookies.push(format!("centralita={secret}"));
        }
        let tx = self.database.begin().await?;
        let staff = "staff (id, account, email, name, role, agent, domains, queues, disabled)";
        insert(tx.as_ref(), staff, &users).await?;
        insert(tx.as_ref(), "session (id, staff, browser, created_at, expires_at)", &sessions).await?;
        Ok(tx.commit().await?)
    }

    async fn add_agents(&self) -> Result<()> {
        let mut admin = self.staff(0).await?;
        admin.post("/api/Admin/CreateQueue", json!({ "settings": { "name": "Support" } })).await?;
        for number in 0..self.cookies.len() {
            let settings = Self::agent_settings(number, []);
            admin.post("/api/Admin/CreateAgent", json!({ "settings": settings })).await?;
        }
        Ok(())
    }

    /// Every agent is in [`QUEUE`].
    pub fn agent_settings(number: usize, other_queues: impl IntoIterator<Item = String>) -> Value {
        let queues: Vec<_> = [QUEUE.to_owned()].into_iter().chain(other_queues).collect();
        let caps = json!([{ "channel": "CHANNEL_DIGITAL_CONNECT", "conversations": 1 }]);
        json!({ "name": number.to_string(), "queues": queues, "caps": caps })
    }

    async fn add_app(&self, address: &str, mode: &str) -> Result<Credential> {
        let mut admin = self.staff(0).await?;
        let settings =
            json!({ "address": address, "channel": "CHANNEL_DIGITAL_CONNECT", mode: { "queues": [QUEUE] } });
        let created = admin.post("/api/Admin/CreateTouchpoint", json!({ "settings": settings })).await?;
        let touchpoint_config = json!({ "touchpoint": created["id"], "channel": "digital_connect" });
        admin.post("/api/entrances/save", touchpoint_config).await?;
        let secrets = admin.post("/api/entrances/renew", json!({ "touchpoint": created["id"] })).await?;
        Ok(Credential::Bearer(text(&secrets["api_key"])?))
    }

    /// The one number that a statement reads from the store.
    pub async fn number(&self, statement: &str, parameters: Vec<sql::Value>) -> Result<i64> {
        match self.database.query(statement, parameters).await?.concat()[..] {
            [sql::Value::Int(number)] => Ok(number),
            _ => bail!("no number from {statement}"),
        }
    }

    pub async fn open(&self, credential: Credential) -> Result<Http> {
        Http::open(&self.processes.host, credential).await
    }

    pub async fn staff(&self, desk: usize) -> Result<Http> {
        Http::open(&self.processes.staff_host, Credential::Cookie(self.cookies[desk].clone())).await
    }

    pub async fn app(&self) -> Result<Http> {
        self.open(self.app.clone()).await
    }

    pub async fn inbox_app(&self) -> Result<Http> {
        self.open(self.inbox_app.clone()).await
    }
}
