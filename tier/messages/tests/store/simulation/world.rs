//! The instances of one simulated run, and what their clients have seen.

use super::database::{Link, Server};
use crate::harness::{NOW, Shop};
use messages::accounts::domains::{self, Domain};
use messages::reporting::live::current::Load;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::{Clock, SCHEMA, Store};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use tempfile::TempDir;
use tokio::time::Instant;

pub const INSTANCES: usize = 3;
pub const HANDLE: &str = "customer";
pub const AGENT: &str = "ana";

/// A closed store with an account, a domain and an app.
pub fn template() -> TempDir {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(async { Shop::on_sqlite().await.folder })
}

/// A message whose sender has got its number.
pub struct Acknowledged {
    pub text: String,
    pub number: i64,
    pub first_sent_at: Instant,
    pub acknowledged_at: Instant,
}

/// What the clients have seen.
#[derive(Default)]
pub struct History {
    pub acknowledged: Vec<Acknowledged>,
    /// Replies that were refused without any doubt about an earlier attempt.
    pub refused: Vec<String>,
    /// Each acknowledged read mark: its conversation, and its number.
    pub read_marks: Vec<(String, i64)>,
    /// The numbers and texts that each reader has got, in their order.
    pub readers: Vec<Vec<(i64, String)>>,
    /// The numbers of the messages that the app has got from its feed, in their order.
    pub feed: Vec<i64>,
    /// The load that the live view of each instance shows at the end.
    pub loads: Vec<Vec<Load>>,
}

pub struct World {
    pub server: Arc<Server>,
    instances: Mutex<Vec<(Store, Link)>>,
    pub domain: Domain,
    pub app: TouchpointConfig,
    pub history: Mutex<History>,
    folder: TempDir,
}

async fn start(server: &Arc<Server>, folder: &Path, instance: usize) -> messages::Result<(Store, Link)> {
    let link = Link { server: Arc::clone(server), instance, is_dead: Arc::new(AtomicBool::new(false)) };
    let opened =
        Store::open_simulated(&SCHEMA, Arc::new(link.clone()), &folder.join("key"), Clock::stopped_at(NOW))
            .await;
    let (store, receiver) = opened?;
    server.receivers.lock().unwrap()[instance] = Some(Arc::new(receiver));
    Ok((store, link))
}

impl World {
    pub async fn new(template: &Path, seed: u64) -> Self {
        let folder = TempDir::new().unwrap();
        for file in ["store", "key"] {
            std::fs::copy(template.join(file), folder.path().join(file)).unwrap();
        }
        let server = Server::open(&folder.path().join("store"), seed, INSTANCES);
        let mut instances = Vec::new();
        for instance in 0..INSTANCES {
            instances.push(start(&server, folder.path(), instance).await.unwrap());
        }
        let store = &instances[0].0;
        let domain = domains::get(store, crate::harness::DOMAIN).await.unwrap();
        let app = touchpoint_configs::get(store, "touch_1_1").await.unwrap().unwrap();
        Self { server, instances: Mutex::new(instances), domain, app, history: Mutex::default(), folder }
    }

    pub fn instance(&self, number: usize) -> Store {
        self.instances.lock().unwrap()[number].0.clone()
    }

    /// The instance that a load balancer chooses.
    pub fn any_instance(&self) -> Store {
        self.instance(self.server.below(INSTANCES as u64) as usize)
    }

    /// Kills an instance in the middle of its work, and starts it again with empty caches.
    pub async fn restart(&self, number: usize) {
        self.instances.lock().unwrap()[number].1.is_dead.store(true, Ordering::Relaxed);
        loop {
            if let Ok(instance) = start(&self.server, self.folder.path(), number).await {
                return self.instances.lock().unwrap()[number] = instance;
            }
        }
    }

    pub fn trace(&self) -> Vec<String> {
        self.server.trace.lock().unwrap().clone()
    }
}
