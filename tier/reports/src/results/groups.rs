//! Numbers the groups of a result, up to its row limit.

use crate::interner::Interner;
use crate::timeline::{Codes, Slot};
use std::collections::HashMap;
use std::ops::Range;

/// The number of the group that has every fact.
pub(super) const TOTAL: usize = 0;

/// The facts of one row.
pub(super) struct Group {
    pub(super) codes: Codes,
    pub(super) time: Range<i64>,
}

/// Groups, numbered in order of appearance. For dimensions other than time, a code is a number in `keys`.
pub(super) struct Groups {
    pub(super) all: Vec<Group>,
    pub(super) keys: Interner,
    pub(super) is_truncated: bool,
    numbers: HashMap<Codes, usize>,
    max: usize,
}

impl Groups {
    pub(super) fn new(time: Range<i64>, max: usize) -> Self {
        let all = vec![Group { codes: Codes::default(), time }];
        Self { all, keys: Interner::default(), is_truncated: false, numbers: HashMap::new(), max }
    }

    /// Returns `None` if the group is new and the row limit is reached.
    pub(super) fn number(&mut self, codes: Codes, slot: &Slot) -> Option<usize> {
        if let Some(number) = self.numbers.get(&codes) {
            return Some(*number);
        }
        if self.numbers.len() == self.max {
            self.is_truncated = true;
            return None;
        }
        self.numbers.insert(codes, self.all.len());
        self.all.push(Group { codes, time: slot.time.clone() });
        Some(self.all.len() - 1)
    }
}
