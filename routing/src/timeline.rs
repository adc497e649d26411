//! An ordered map for keys that mostly arrive in order, such as times.
//!
//! Nearly all that is added comes last, or close to it. So entries are side by side in pages, and one more is written behind
//! the last one, where memory is at hand. What is taken out from among many is not: that costs one page, which is read
//! from its beginning, since the processor sees that coming.

use std::collections::VecDeque;

/// Entries of a page at most.
const PAGE_MAX: usize = 16;
/// Pages are joined when they have fewer entries than this on average,
const PAGE_FEW: usize = PAGE_MAX / 8;
/// and are more than these.
const PAGES_FEW: usize = 16;

/// The map; without values it is a set. The first page has an entry, unless there is none at all.
#[derive(Debug, Clone)]
pub(crate) struct Timeline<K, V = ()> {
    /// Where each page starts: it has no entry before this, and none from where the next one starts.
    from: VecDeque<K>,
    /// Entries in their order.
    pages: VecDeque<Vec<(K, V)>>,
    len: usize,
}

impl<K, V> Default for Timeline<K, V> {
    fn default() -> Self {
        Self { from: VecDeque::new(), pages: VecDeque::new(), len: 0 }
    }
}

impl<K: Ord + Copy, V> Timeline<K, V> {
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// The smallest key.
    pub(crate) fn first(&self) -> Option<&K> {
        self.pages.front()?.first().map(|(key, _)| key)
    }

    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        // Most that is asked for is new, and comes after all others.
        if self.pages.back()?.last().is_some_and(|(last, _)| last < key) {
            return None;
        }
        let page = self.pages.get(self.page_of(key))?;
        place(page, key).map(|place| &page[place].1)
    }

    /// Adds an entry, or replaces the one with this key.
    pub(crate) fn insert(&mut self, key: K, value: V) {
        let (Some(from), Some(page)) = (self.from.back_mut(), self.pages.back_mut()) else {
            self.push_page(key, vec![(key, value)]);
            self.len = 1;
            return;
        };
        if self.len == 0 {
            *from = key;
        }
        if page.last().map_or(*from <= key, |(last, _)| *last < key) {
            self.len += 1;
            if page.len() < PAGE_MAX {
                page.push((key, value));
            } else {
                let mut next = Vec::with_capacity(PAGE_MAX);
                next.push((key, value));
                self.push_page(key, next);
            }
            return;
        }
        self.insert_between(key, value);
    }

    fn insert_between(&mut self, key: K, value: V) {
        let at = self.page_of(&key);
        let (from, page) = (&mut self.from[at], &mut self.pages[at]);
        match page.binary_search_by(|(other, _)| other.cmp(&key)) {
            Ok(place) => {
                page[place].1 = value;
                return;
            }
            Err(place) => page.insert(place, (key, value)),
        }
        *from = key.min(*from);
        self.len += 1;
        if page.len() > PAGE_MAX {
            let next = page.split_off(PAGE_MAX / 2);
            self.from.insert(at + 1, next[0].0);
            self.pages.insert(at + 1, next);
        }
    }

    fn push_page(&mut self, from: K, page: Vec<(K, V)>) {
        self.from.push_back(from);
        self.pages.push_back(page);
    }

    /// Takes an entry out; whether it was there.
    pub(crate) fn remove(&mut self, key: &K) -> bool {
        let at = self.page_of(key);
        let Some(page) = self.pages.get_mut(at) else { return false };
        let Some(place) = place(page, key) else { return false };
        page.remove(place);
        self.len -= 1;
        self.tidy(at);
        true
    }

    /// Takes the first entry out.
    pub(crate) fn pop_first(&mut self) -> Option<(K, V)> {
        let page = self.pages.front_mut().filter(|page| !page.is_empty())?;
        let first = page.remove(0);
        self.len -= 1;
        self.tidy(0);
        Some(first)
    }

    /// The page that has a key, if any has: the last that does not start after it.
    fn page_of(&self, key: &K) -> usize {
        match self.from.back() {
            Some(last) if last <= key => self.from.len() - 1,
            _ => self.from.partition_point(|from| from <= key).saturating_sub(1),
        }
    }

    /// After something was taken out of this page.
    fn tidy(&mut self, at: usize) {
        while at == 0 && self.pages.len() > 1 && self.pages[0].is_empty() {
            self.from.pop_front();
            self.pages.pop_front();
        }
        if self.pages.len() > PAGES_FEW && self.len < self.pages.len() * PAGE_FEW {
            self.join();
        }
    }

    /// Joins neighbours as long as they fill no more than half a page, so that it is long until the next time.
    fn join(&mut self) {
        let (from, pages) = (std::mem::take(&mut self.from), std::mem::take(&mut self.pages));
        for (from, page) in from.into_iter().zip(pages).filter(|(_, page)| !page.is_empty()) {
            match self.pages.back_mut() {
                Some(last) if last.len() + page.len() <= PAGE_MAX / 2 => last.extend(page),
                _ => self.push_page(from, page),
            }
        }
    }
}

/// Where a key is in a page.
fn place<K: Eq, V>(page: &[(K, V)], key: &K) -> Option<usize> {
    page.iter().position(|(other, _)| other == key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::{RngExt, SeedableRng};
    use std::collections::BTreeMap;

    /// Any course is what an ordered map makes of it: mostly in order, now and then between, filling and emptying.
    #[test]
    fn as_an_ordered_map() {
        for seed in 0..60 {
            let mut rng = rand_chacha::ChaCha8Rng::seed_from_u64(seed);
            let (mut times, mut model) = (Timeline::default(), BTreeMap::new());
            let (between, late) = (rng.random_range(0..30), rng.random_range(1..2_000));
            for step in 0..6_000u64 {
                let fills = step % 3_000 < 1_700;
                let draw = rng.random_range(0..100);
                let near = (step + 2_000 - rng.random_range(0..late)) / 2;
                if draw < if fills { 75 } else { 25 } {
                    let key = if draw < between { near } else { (step + 2_000) / 2 };
                    times.insert(key, step);
                    model.insert(key, step);
                } else if draw % 2 == 0 {
                    assert_eq!(times.pop_first(), model.pop_first());
                } else {
                    let key = model.range(near..).next().map_or(near, |(key, _)| *key);
                    assert_eq!(times.remove(&key), model.remove(&key).is_some());
                }
                assert_eq!(times.get(&near), model.get(&near));
                let first = model.first_key_value().map(|(key, _)| key);
                assert_eq!((times.first(), times.len()), (first, model.len()), "seed {seed}, step {step}");
                assert!(times.pages.len() <= PAGES_FEW.max(times.len / PAGE_FEW) + 1);
            }
            while let Some(first) = model.pop_first() {
                assert_eq!(times.pop_first(), Some(first));
            }
            assert_eq!(times.pop_first(), None);
        }
    }
}
