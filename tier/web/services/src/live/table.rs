//! Rows that know which of them have changed, so that a viewer's work grows with the changes and not with the rows.

use serde::{Serialize, Serializer};
use serde_json::value::RawValue;
use std::borrow::Borrow;
use std::collections::BTreeMap;
use std::marker::PhantomData;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use ts_rs::TS;

/// A row of a table.
pub(super) trait Keyed: Clone + PartialEq + Serialize {
    fn key(&self) -> String;
}

/// One state of some rows. The default is empty.
pub(super) struct Table<Row> {
    /// Unique in the process; 0 for the default.
    serial: u64,
    /// States share the rows in which they agree.
    rows: BTreeMap<Arc<str>, Arc<Row>>,
    /// The serial of the state before, and the keys at which that differs.
    parent: u64,
    touched: Vec<Arc<str>>,
    /// The changes since that state, for readers who see them all.
    all_changes: OnceLock<Arc<RawValue>>,
}

impl<Row> Default for Table<Row> {
    fn default() -> Self {
        Self {
            serial: 0,
            rows: BTreeMap::new(),
            parent: 0,
            touched: Vec::new(),
            all_changes: OnceLock::new(),
        }
    }
}

/// Rows by their keys. One without a value is gone.
#[derive(Serialize, TS)]
#[ts(rename = "LiveRows")]
pub(super) struct Rows<Row>(#[ts(as = "BTreeMap<String, Option<Row>>")] SharedJson<Row>);

struct SharedJson<Row>(Arc<RawValue>, PhantomData<Row>);

impl<Row> Serialize for SharedJson<Row> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(serializer)
    }
}

impl<Row> Rows<Row> {
    fn new(json: Arc<RawValue>) -> Self {
        Self(SharedJson(json, PhantomData))
    }
}

impl<Row: Keyed> Table<Row> {
    /// The state with these rows: the same one, if nothing differs.
    pub(super) fn next(self: &Arc<Self>, rows: impl IntoIterator<Item = Row>) -> Arc<Self> {
        let mut changes: BTreeMap<_, _> = rows.into_iter().map(|row| (row.key(), Some(row))).collect();
        for key in self.rows.keys() {
            if !changes.contains_key(&**key) {
                changes.insert(key.to_string(), None);
            }
        }
        self.with(changes)
    }

    /// The state with other rows at some keys, and without those that have no value: the same one, if nothing differs.
    pub(super) fn with(self: &Arc<Self>, mut changes: BTreeMap<String, Option<Row>>) -> Arc<Self> {
        static LAST_SERIAL: AtomicU64 = AtomicU64::new(0);
        changes.retain(|key, row| self.get(key) != row.as_ref());
        if changes.is_empty() {
            return Arc::clone(self);
        }
        let (mut rows, mut touched) = (self.rows.clone(), Vec::new());
        for (key, row) in changes {
            let key = Arc::<str>::from(key);
            match row {
                Some(row) => rows.insert(Arc::clone(&key), Arc::new(row)),
                None => rows.remove(&key),
            };
            touched.push(key);
        }
        let serial = LAST_SERIAL.fetch_add(1, Ordering::Relaxed) + 1;
        Arc::new(Self { serial, rows, parent: self.serial, touched, all_changes: OnceLock::new() })
    }

    /// The keys at which a former state differs.
    fn differences(&self, former: &Self) -> Vec<Arc<str>> {
        let is_changed = |(key, row): &(&Arc<str>, &Arc<Row>)| {
            former.rows.get(*key).is_none_or(|former| !Arc::ptr_eq(former, row) && former != *row)
        };
        let changed = self.rows.iter().filter(is_changed).map(|(key, _)| key);
        let gone = former.rows.keys().filter(|key| !self.rows.contains_key(*key));
        changed.chain(gone).cloned().collect()
    }

    pub(super) fn get(&self, key: &str) -> Option<&Row> {
        self.rows.get(key).map(Arc::as_ref)
    }

    fn all_since(&self, former: &Self) -> Option<Rows<Row>> {
        if self.parent != former.serial || self.serial == former.serial {
            return self.visible_since(former, |_| true);
        }
        let rows = || self.touched.iter().map(|key| (&**key, self.get(key))).collect();
        let json = self.all_changes.get_or_init(|| to_json(&rows()));
        Some(Rows::new(Arc::clone(json)))
    }

    /// The changes since any previous state, for a reader who sees some rows, or all without a filter. `None` without any.
    pub(super) fn since(&self, former: &Self, sees: Option<impl Fn(&Row) -> bool>) -> Option<Rows<Row>> {
        match sees {
            Some(sees) => self.visible_since(former, sees),
            None => self.all_since(former),
        }
    }

    fn visible_since(&self, former: &Self, sees: impl Fn(&Row) -> bool) -> Option<Rows<Row>> {
        self.mapped_since(former, sees, |row| row)
    }

    /// The changes for a reader who sees some rows, each in the form that `map` gives it.
    pub(super) fn mapped_since<'a, Shown: Borrow<Row> + Serialize>(
        &'a self,
        former: &Self,
        sees: impl Fn(&Row) -> bool,
        map: impl Fn(&'a Row) -> Shown,
    ) -> Option<Rows<Row>> {
        if self.serial == former.serial {
            return None;
        }
        let is_child = self.parent == former.serial;
        let touched = if is_child { &self.touched } else { &self.differences(former) };
        let mut changes = BTreeMap::new();
        for key in touched {
            let row = self.get(key).filter(|row| sees(row));
            if row.is_some() || former.get(key).is_some_and(&sees) {
                changes.insert(&**key, row.map(&map));
            }
        }
        (!changes.is_empty()).then(|| Rows::new(to_json(&changes)))
    }
}

fn to_json<Row: Serialize>(rows: &BTreeMap<&str, Option<Row>>) -> Arc<RawValue> {
    serde_json::value::to_raw_value(rows).expect("rows are plain data").into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    impl Keyed for (u8, u8) {
        fn key(&self) -> String {
            self.0.to_string()
        }
    }

    proptest! {
        #[test]
        fn a_reader_who_skips_states_has_exactly_its_rows(
            states in prop::collection::vec((prop::collection::btree_map(0..5u8, 0..4u8, 0..5), any::<bool>()), 1..20),
            sees_all in any::<bool>(),
        ) {
            let sees = |row: &(u8, u8)| sees_all || row.1 != 0;
            let mut table = Arc::new(Table::default());
            let mut read = Arc::clone(&table);
            let mut copy = BTreeMap::new();
            for (rows, is_read) in states {
                table = table.next(rows.clone());
                if !is_read {
                    continue;
                }
                let changes = table.since(&read, (!sees_all).then_some(sees));
                let changes: Option<BTreeMap<String, Option<(u8, u8)>>> =
                    changes.map(|rows| serde_json::from_str(&serde_json::to_string(&rows).unwrap()).unwrap());
                for (key, row) in changes.into_iter().flatten() {
                    let replaced = match row {
                        Some(row) => copy.insert(key, row),
                        None => copy.remove(&key),
                    };
                    prop_assert_ne!(replaced, row);
                }
                read = Arc::clone(&table);
                prop_assert!(copy.values().copied().eq(rows.into_iter().filter(sees)));
            }
        }
    }
}
