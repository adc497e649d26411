//! The clips that controllers have uploaded. A room keeps those that it plays, even when they leave the cache.

use crate::protocol::ClipName;
use audio::Clip;
use std::collections::BTreeMap;

/// A short clip counts as this much, which bounds the number of clips too.
const CLIP_COST_MIN: usize = 16 << 10;

pub(super) struct ClipCache {
    entries: BTreeMap<ClipName, Entry>,
    bytes: usize,
    bytes_max: usize,
    uses: u64,
}

struct Entry {
    clip: Clip,
    last_use: u64,
}

impl ClipCache {
    pub(super) fn new(bytes_max: usize) -> Self {
        Self { entries: BTreeMap::new(), bytes: 0, bytes_max, uses: 0 }
    }

    pub(super) fn get(&mut self, name: &ClipName) -> Option<Clip> {
        let entry = self.entries.get_mut(name)?;
        self.uses += 1;
        entry.last_use = self.uses;
        Some(entry.clip.clone())
    }

    /// Makes space by removing the clips that were used least recently.
    pub(super) fn insert(&mut self, name: ClipName, clip: Clip) {
        self.remove(&name);
        self.bytes += cost(&clip);
        while self.bytes > self.bytes_max
            && let Some((oldest, _)) = self.entries.iter().min_by_key(|(_, entry)| entry.last_use)
        {
            self.remove(&oldest.clone());
        }
        self.uses += 1;
        self.entries.insert(name, Entry { clip, last_use: self.uses });
    }

    fn remove(&mut self, name: &ClipName) {
        self.bytes -= self.entries.remove(name).map_or(0, |entry| cost(&entry.clip));
    }
}

fn cost(clip: &Clip) -> usize {
    clip.bytes().len().max(CLIP_COST_MIN)
}

#[cfg(test)]
mod tests {
    use super::*;
    use audio::ClipId;

    #[test]
    fn the_clip_that_was_used_least_recently_makes_space() {
        let name = |id: &str| ClipName { account: "acme".into(), id: ClipId(id.into()) };
        let mut cache = ClipCache::new(2 * CLIP_COST_MIN);
        for id in ["music", "greeting", "greeting", "menu"] {
            cache.insert(name(id), Clip::new(name(id).id, vec![0; 160]));
            cache.get(&name("music"));
        }
        assert_eq!(
            ["music", "greeting", "menu"].map(|id| cache.get(&name(id)).is_some()),
            [true, false, true]
        );
    }
}
