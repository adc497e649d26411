//! An instance's copies of the providers' approved templates. Meta limits how often an account's list may be read.

use crate::providers::Opened;
use channels::templates::Template;
use messages::encryption;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::Fault;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use web_base::{Result, Tier};

/// Beyond this total, the lists that were used longest ago are dropped.
const BYTES_MAX: usize = 64 << 20;
/// Counted for each list on top of its templates, which limits the number of lists too.
const ENTRY_BYTES: usize = 16 << 10;
/// The least pause after a failed read, with and without a previous list to use meanwhile.
const PAUSE_WITH_LIST_MS: i64 = 60_000;
const PAUSE_WITHOUT_LIST_MS: i64 = 5_000;
/// Meta counts these reads by the hour.
const PAUSE_MAX_MS: i64 = 3_600_000;

#[derive(Default)]
pub(crate) struct TemplateCache {
    entries: Mutex<HashMap<String, Entry>>,
}

#[derive(Default)]
struct Entry {
    used_at: i64,
    bytes: usize,
    /// Locked during a read, so that agents who ask at the same time share it.
    list: Arc<tokio::sync::Mutex<List>>,
}

struct List {
    /// The last successful read, or else the last failure.
    templates: std::result::Result<Arc<[Template]>, Fault>,
    read_at: Option<i64>,
    paused_until: i64,
}

impl Default for List {
    fn default() -> Self {
        Self { templates: Ok(Arc::default()), read_at: None, paused_until: 0 }
    }
}

/// A touchpoint's templates. A list older than `age_max_ms` is read again, and is still used if that fails.
pub async fn get(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    age_max_ms: i64,
) -> Result<Arc<[Template]>> {
    let opened = Opened::of(tier, touchpoint_config).await?;
    // New settings or credentials get a new list.
    let setup =
        serde_json::json!([touchpoint_config.touchpoint, touchpoint_config.settings.own, opened.credentials]);
    let key = encryption::hash(setup.to_string());
    let list = tier.state::<TemplateCache>().list(&key, tier.store.now());
    let mut list = list.lock().await;
    if list.is_due(age_max_ms, tier.store.now()) {
        let outcome = opened.provider.templates().await;
        list.update(outcome, tier.store.now());
        tier.state::<TemplateCache>().resize(&key, list.bytes());
    }
    list.templates.clone().map_err(|fault| opened.problem(fault))
}

impl List {
    fn is_due(&self, age_max_ms: i64, now: i64) -> bool {
        now >= self.paused_until && self.read_at.is_none_or(|at| now - at >= age_max_ms)
    }

    fn update(&mut self, outcome: std::result::Result<Vec<Template>, Fault>, now: i64) {
        match outcome {
            Ok(templates) => {
                self.templates = Ok(templates.into());
                self.read_at = Some(now);
            }
            Err(fault) if self.read_at.is_some() => {
                self.paused_until = now + fault.wait_ms.clamp(PAUSE_WITH_LIST_MS, PAUSE_MAX_MS);
            }
            Err(fault) => {
                self.paused_until = now + fault.wait_ms.clamp(PAUSE_WITHOUT_LIST_MS, PAUSE_MAX_MS);
                self.templates = Err(fault);
            }
        }
    }

    /// An estimate of its memory.
    fn bytes(&self) -> usize {
        let templates = self.templates.as_deref().unwrap_or_default();
        size_of_val(templates) + serde_json::to_vec(templates).map_or(0, |json| json.len())
    }
}

impl TemplateCache {
    fn entries(&self) -> MutexGuard<'_, HashMap<String, Entry>> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn list(&self, key: &str, now: i64) -> Arc<tokio::sync::Mutex<List>> {
        let mut entries = self.entries();
        let entry = entries.entry(key.to_owned()).or_default();
        entry.used_at = now;
        Arc::clone(&entry.list)
    }

    /// Notes the size of a list, and makes room for it.
    fn resize(&self, key: &str, bytes: usize) {
        let mut entries = self.entries();
        if let Some(entry) = entries.get_mut(key) {
            entry.bytes = bytes;
        }
        let mut by_use: Vec<(String, Entry)> = entries.drain().collect();
        by_use.sort_by_key(|(_, entry)| entry.used_at);
        let mut room = BYTES_MAX;
        for (key, entry) in by_use.into_iter().rev() {
            if let Some(rest) = room.checked_sub(ENTRY_BYTES + entry.bytes) {
                room = rest;
                entries.insert(key, entry);
            }
        }
    }
}
