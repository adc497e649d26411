//! Keeps the catalogues of the help centres that were visited last.

use super::catalogue::Catalogue;
use articles::library;
use messages::{Doubt, Memory};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::time::Instant;
use web_base::{Result, Tier};

const CATALOGUES_MAX: usize = 128;
const UNUSED_MAX: Duration = Duration::from_secs(900);

/// One request reads a catalogue while the others wait.
type Slot = Arc<tokio::sync::Mutex<Option<Arc<Catalogue>>>>;

/// The catalogues of an instance, by domain.
#[derive(Default)]
struct HelpCentres(Mutex<HashMap<String, Entry>>);

struct Entry {
    used_at: Instant,
    slot: Slot,
}

impl Memory for HelpCentres {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::Restore);
}

impl HelpCentres {
    fn slot(&self, domain: &str) -> Slot {
        let now = Instant::now();
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entries.retain(|_, entry| now - entry.used_at < UNUSED_MAX);
        let slot = entries.remove(domain).map(|entry| entry.slot).unwrap_or_default();
        if entries.len() >= CATALOGUES_MAX {
            let oldest = entries.values().map(|entry| entry.used_at).min();
            entries.retain(|_, entry| Some(entry.used_at) != oldest);
        }
        entries.insert(domain.to_owned(), Entry { used_at: now, slot: Arc::clone(&slot) });
        slot
    }
}

/// A domain's catalogue at the library's current revision.
pub async fn catalogue(tier: &Tier, domain: &str) -> Result<Arc<Catalogue>> {
    let slot = tier.store.memory::<HelpCentres>().slot(domain);
    let mut cached = slot.lock().await;
    // The revision is read first, so that a change during the reading makes the next request read again.
    let revision = library::revision(&tier.store, domain).await?;
    if let Some(catalogue) = &*cached
        && catalogue.revision == revision
    {
        return Ok(Arc::clone(catalogue));
    }
    let catalogue = Arc::new(Catalogue::read(&tier.store, domain, revision).await?);
    *cached = Some(Arc::clone(&catalogue));
    Ok(catalogue)
}
