//! A B+ tree: an ordered set with order statistics and a summary of each subtree.
//!
//! Most sets here are small, and are one block of keys side by side in memory; in a large one a search goes through
//! a block per level, of which 100,000 keys have four. The smallest key is kept at hand.

use std::ops::ControlFlow;

/// Entries of a block at most. Of 16, 32 and 64 the one with which commands take the fewest instructions, small domains and large.
const BLOCK_MAX: usize = 32;
/// A block with fewer entries than this joins a neighbour, if there is room for both and some more.
const BLOCK_FEW: usize = BLOCK_MAX / 4;

/// A summary of some members that does not depend on their order or on duplicates.
pub(crate) trait Summary: Copy + PartialEq {
    /// Of both.
    #[must_use]
    fn join(self, other: Self) -> Self;
}

impl Summary for () {
    fn join(self, (): Self) -> Self {}
}

/// A part of the set, of which no block but the root is empty.
#[derive(Debug, Clone)]
enum Block<K, S> {
    Leaf(Vec<(K, S)>),
    Inner(Vec<Part<K, S>>),
}

/// A block and what is known of it.
#[derive(Debug, Clone)]
struct Part<K, S> {
    first: K,
    all: S,
    count: usize,
    block: Block<K, S>,
}

/// The set.
#[derive(Debug, Clone)]
pub(crate) struct Tree<K, S = ()> {
    root: Block<K, S>,
    count: usize,
    first: Option<K>,
}

impl<K, S> Default for Tree<K, S> {
    fn default() -> Self {
        Self { root: Block::Leaf(Vec::new()), count: 0, first: None }
    }
}

impl<K: Ord + Copy, S: Summary> Tree<K, S> {
    pub(crate) fn len(&self) -> usize {
        self.count
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// What is known of all members together.
    pub(crate) fn all(&self) -> Option<S> {
        self.root.all()
    }

    /// The smallest key.
    pub(crate) fn first(&self) -> Option<K> {
        self.first
    }

    /// Adds a key that is not in the set.
    pub(crate) fn insert(&mut self, key: K, own: S) {
        if let Some(right) = self.root.insert(key, own) {
            let left = std::mem::replace(&mut self.root, Block::Leaf(Vec::new()));
            self.root = Block::Inner([left, right].into_iter().filter_map(Part::of).collect());
        }
        self.count += 1;
        if self.first.is_none_or(|first| key < first) {
            self.first = Some(key);
        }
    }

    /// Takes a key out; whether it was there.
    pub(crate) fn remove(&mut self, key: &K) -> bool {
        if !self.root.remove(key) {
            return false;
        }
        if let Block::Inner(parts) = &mut self.root
            && parts.len() == 1
            && let Some(only) = parts.pop()
        {
            self.root = only.block;
        }
        self.count -= 1;
        if self.first == Some(*key) {
            self.first = self.root.first();
        }
        true
    }

    /// Changes what the summaries know of one key; whether it is there.
    pub(crate) fn set(&mut self, key: &K, own: S) -> bool {
        self.root.set(key, own)
    }

    /// How many keys are smaller, and whether this one is in the set.
    pub(crate) fn rank(&self, key: &K) -> (usize, bool) {
        self.root.rank(key)
    }

    /// The smallest key that is not in `without`, a subset of this set. Counts keys that are compared in `visited`.
    pub(crate) fn first_without<T: Summary>(&self, without: &Tree<K, T>, visited: &mut u64) -> Option<K> {
        *visited += 1;
        if without.count >= self.count {
            return None;
        }
        // Nearly always the first few say it already: one that is not in a subset comes before what is there instead.
        let (mine, theirs) = (self.root.beginning(), without.root.beginning());
        let same = mine.iter().zip(theirs).take_while(|(own, other)| own.0 == other.0).count();
        if same < mine.len() && (same < theirs.len() || same == without.count) {
            return Some(mine[same].0);
        }
        self.root.first_without(0, without, visited)
    }

    /// The smallest key after `after` that passes. `pass` is asked of summaries too: it must pass
    /// for a join whenever it passes for a part. Counts blocks in `visited`.
    pub(crate) fn find(&self, after: Option<&K>, pass: &impl Fn(&S) -> bool, visited: &mut u64) -> Option<K> {
        let mut found = None;
        self.walk(after, pass, visited, &mut |key| {
            found = Some(key);
            ControlFlow::Break(())
        });
        found
    }

    /// Shows the keys after `after` that pass, in order, until asked to stop: what [`Tree::find`] finds one by one, for
    /// the price of the first.
    pub(crate) fn walk(
        &self,
        after: Option<&K>,
        pass: &impl Fn(&S) -> bool,
        visited: &mut u64,
        show: &mut impl FnMut(K) -> ControlFlow<()>,
    ) {
        let _ = self.root.walk(after, pass, visited, show);
    }

    /// All keys in order; for reads and rebuilding only.
    pub(crate) fn keys(&self) -> Vec<K> {
        let mut keys = Vec::with_capacity(self.count);
        self.walk(None, &|_| true, &mut 0, &mut |key| {
            keys.push(key);
            ControlFlow::Continue(())
        });
        keys
    }
}

/// Which of a block's parts has a key, if any has: the last that does not start after it.
fn part_of<K: Ord, S>(parts: &[Part<K, S>], key: &K) -> usize {
    parts.partition_point(|part| part.first <= *key).saturating_sub(1)
}

/// The second half of what is too much.
fn halve<T>(entries: &mut Vec<T>) -> Option<Vec<T>> {
    (entries.len() > BLOCK_MAX).then(|| entries.split_off(entries.len() / 2))
}

impl<K: Ord + Copy, S: Summary> Part<K, S> {
    /// Nothing is known of an empty block.
    fn of(block: Block<K, S>) -> Option<Self> {
        Some(Part { first: block.first()?, all: block.all()?, count: block.count(), block })
    }

    /// Brings what is known up to date, which is no more than `most`; false: nothing is left of it.
    fn renew(&mut self, most: S) -> bool {
        let (Some(first), Some(all)) = (self.block.first(), self.block.all_up_to(most)) else { return false };
        (self.first, self.all, self.count) = (first, all, self.block.count());
        true
    }
}

impl<K: Ord + Copy, S: Summary> Block<K, S> {
    fn entries(&self) -> usize {
        match self {
            Block::Leaf(keys) => keys.len(),
            Block::Inner(parts) => parts.len(),
        }
    }

    fn count(&self) -> usize {
        match self {
            Block::Leaf(keys) => keys.len(),
            Block::Inner(parts) => parts.iter().map(|part| part.count).sum(),
        }
    }

    fn first(&self) -> Option<K> {
        match self {
            Block::Leaf(keys) => keys.first().map(|(key, _)| *key),
            Block::Inner(parts) => parts.first().map(|part| part.first),
        }
    }

    /// The smallest keys: those of the first block of the lowest level.
    fn beginning(&self) -> &[(K, S)] {
        match self {
            Block::Leaf(keys) => keys,
            Block::Inner(parts) => parts.first().map_or(&[], |part| part.block.beginning()),
        }
    }

    /// The keys from this one on, if it is there: those of its block.
    fn from(&self, key: &K) -> &[(K, S)] {
        match self {
            Block::Leaf(keys) => &keys[keys.partition_point(|(other, _)| other < key)..],
            Block::Inner(parts) => parts[part_of(parts, key)].block.from(key),
        }
    }

    fn all(&self) -> Option<S> {
        match self {
            Block::Leaf(keys) => keys.iter().map(|(_, own)| *own).reduce(S::join),
            Block::Inner(parts) => parts.iter().map(|part| part.all).reduce(S::join),
        }
    }

    /// The same where it is known to be no more than `most`: often the first few say that much.
    fn all_up_to(&self, most: S) -> Option<S> {
        fn join<S: Summary>(mut each: impl Iterator<Item = S>, most: S) -> Option<S> {
            let mut all = each.next()?;
            while all != most
                && let Some(next) = each.next()
            {
                all = all.join(next);
            }
            Some(all)
        }
        match self {
            Block::Leaf(keys) => join(keys.iter().map(|(_, own)| *own), most),
            Block::Inner(parts) => join(parts.iter().map(|part| part.all), most),
        }
    }

    /// Adds a key; the block that follows this one from now on, if it was too much for one.
    fn insert(&mut self, key: K, own: S) -> Option<Block<K, S>> {
        match self {
            Block::Leaf(keys) => {
                let at = keys.partition_point(|(other, _)| *other < key);
                keys.insert(at, (key, own));
                halve(keys).map(Block::Leaf)
            }
            Block::Inner(parts) => {
                let at = part_of(parts, &key);
                let part = &mut parts[at];
                if let Some(next) = part.block.insert(key, own) {
                    part.renew(part.all.join(own));
                    parts.splice(at + 1..at + 1, Part::of(next));
                    return halve(parts).map(Block::Inner);
                }
                part.first = part.first.min(key);
                part.all = part.all.join(own);
                part.count += 1;
                None
            }
        }
    }

    fn remove(&mut self, key: &K) -> bool {
        match self {
            Block::Leaf(keys) => match keys.binary_search_by(|(other, _)| other.cmp(key)) {
                Ok(at) => {
                    keys.remove(at);
                    true
                }
                Err(_) => false,
            },
            Block::Inner(parts) => {
                let at = part_of(parts, key);
                if !parts[at].block.remove(key) {
                    return false;
                }
                let before = parts[at].all;
                if !parts[at].renew(before) {
                    parts.remove(at);
                } else if parts[at].block.entries() < BLOCK_FEW {
                    join_neighbours(parts, at.saturating_sub(1));
                    join_neighbours(parts, at);
                }
                true
            }
        }
    }

    /// Takes over what follows: a block of the same level.
    fn append(&mut self, next: Block<K, S>) {
        match (self, next) {
            (Block::Leaf(keys), Block::Leaf(mut more)) => keys.append(&mut more),
            (Block::Inner(parts), Block::Inner(mut more)) => parts.append(&mut more),
            _ => unreachable!("neighbours are of one level"),
        }
    }

    fn set(&mut self, key: &K, own: S) -> bool {
        match self {
            Block::Leaf(keys) => match keys.binary_search_by(|(other, _)| other.cmp(key)) {
                Ok(at) => {
                    keys[at].1 = own;
                    true
                }
                Err(_) => false,
            },
            Block::Inner(parts) => {
                let at = part_of(parts, key);
                let part = &mut parts[at];
                part.block.set(key, own) && part.renew(part.all.join(own))
            }
        }
    }

    fn rank(&self, key: &K) -> (usize, bool) {
        match self {
            Block::Leaf(keys) => match keys.binary_search_by(|(other, _)| other.cmp(key)) {
                Ok(at) => (at, true),
                Err(at) => (at, false),
            },
            Block::Inner(parts) => {
                let at = part_of(parts, key);
                let before: usize = parts[..at].iter().map(|part| part.count).sum();
                let (within, found) = parts[at].block.rank(key);
                (before + within, found)
            }
        }
    }

    /// The first key here that is not in `without`, which lacks one of this block and has all `before` that stand before it.
    fn first_without<T: Summary>(&self, before: usize, without: &Tree<K, T>, visited: &mut u64) -> Option<K> {
        match self {
            Block::Leaf(keys) => {
                let mut rest = &keys[..];
                while let Some((key, _)) = rest.first() {
                    *visited += 1;
                    let theirs = without.root.from(key);
                    let same = rest.iter().zip(theirs).take_while(|(own, other)| own.0 == other.0).count();
                    rest = &rest[same..];
                    // What follows in a block of theirs is not this one, or it is in their next block.
                    if same == 0 || same < theirs.len() {
                        break;
                    }
                }
                rest.first().map(|(key, _)| *key)
            }
            Block::Inner(parts) => {
                // Of the parts before which all are in it, the last.
                let (mut at, mut end) = ((0, before), parts.len());
                while at.0 + 1 < end {
                    *visited += 1;
                    let middle = at.0.midpoint(end);
                    let stand = at.1 + parts[at.0..middle].iter().map(|part| part.count).sum::<usize>();
                    if without.rank(&parts[middle].first).0 == stand {
                        at = (middle, stand);
                    } else {
                        end = middle;
                    }
                }
                parts[at.0].block.first_without(at.1, without, visited)
            }
        }
    }

    fn walk(
        &self,
        after: Option<&K>,
        pass: &impl Fn(&S) -> bool,
        visited: &mut u64,
        show: &mut impl FnMut(K) -> ControlFlow<()>,
    ) -> ControlFlow<()> {
        *visited += 1;
        match self {
            Block::Leaf(keys) => {
                let from = after.map_or(0, |after| keys.partition_point(|(key, _)| key <= after));
                keys[from..].iter().filter(|(_, own)| pass(own)).try_for_each(|(key, _)| show(*key))
            }
            Block::Inner(parts) => {
                let from = after.map_or(0, |after| part_of(parts, after));
                let mut after = after;
                for part in &parts[from..] {
                    if pass(&part.all) {
                        part.block.walk(after, pass, visited, show)?;
                    }
                    after = None;
                }
                ControlFlow::Continue(())
            }
        }
    }
}

/// Makes one of two parts if there is room for it and some more.
fn join_neighbours<K: Ord + Copy, S: Summary>(parts: &mut Vec<Part<K, S>>, at: usize) {
    if let [left, right, ..] = &parts[at..]
        && left.block.entries() + right.block.entries() <= BLOCK_MAX - BLOCK_FEW
    {
        let right = parts.remove(at + 1);
        parts[at].block.append(right.block);
        let both = parts[at].all.join(right.all);
        parts[at].renew(both);
    }
}

#[cfg(test)]
mod tests {
    use super::{BLOCK_MAX, Block, Summary, Tree};
    use std::collections::BTreeMap;

    #[derive(Debug, Clone, Copy, PartialEq)]
    struct Max(u8);

    impl Summary for Max {
        fn join(self, other: Self) -> Self {
            Max(self.0.max(other.0))
        }
    }

    /// What must hold of every block; the levels below it.
    fn levels<K: Ord + Copy>(block: &Block<K, Max>) -> usize {
        assert!(block.entries() <= BLOCK_MAX);
        let Block::Inner(parts) = block else { return 0 };
        let below = parts.iter().map(|part| {
            let known = (Some(part.first), Some(part.all), part.count);
            assert!(known == (part.block.first(), part.block.all(), part.block.count()));
            levels(&part.block)
        });
        let below: Vec<usize> = below.collect();
        assert!(below.iter().all(|levels| *levels == below[0]));
        below[0] + 1
    }

    /// Compares with a plain map over many steps, the keys up to a number; the most levels it had.
    fn agrees(keys: u64, steps: u64, compared_every: u64) -> usize {
        let mut tree = Tree::<u64, Max>::default();
        let mut excluded = Tree::<u64>::default();
        let mut map = BTreeMap::<u64, (Max, bool)>::new();
        let (mut state, mut most) = (7u64, 0);
        for step in 0..steps {
            state = crate::deterministic_hash::fold(state, 99);
            let (key, value, action) = (state % keys, Max((state >> 20) as u8), (state >> 40) % 8);
            // It grows, is emptied from the front as a line is, and grows again.
            let shrinks = step % (steps / 2) > steps / 3;
            let (key, action) = if shrinks && action < 7 {
                (map.keys().next().copied().unwrap_or(key), 0)
            } else {
                (key, action)
            };
            match (action, map.contains_key(&key)) {
                (0, true) => {
                    assert!(tree.remove(&key));
                    excluded.remove(&key);
                    map.remove(&key);
                }
                (1, true) => {
                    assert!(tree.set(&key, value));
                    map.insert(key, (value, map[&key].1));
                }
                (2.., true) if !map[&key].1 => {
                    excluded.insert(key, ());
                    map.insert(key, (map[&key].0, true));
                }
                (_, true) => {}
                (0, false) => assert!(!tree.remove(&key) && !tree.set(&key, value)),
                (_, false) => {
                    tree.insert(key, value);
                    map.insert(key, (value, false));
                }
            }
            assert_eq!((tree.len(), tree.first()), (map.len(), map.keys().next().copied()));
            let mut visited = 0;
            let free = map.iter().find(|(_, (_, excluded))| !excluded).map(|(key, _)| *key);
            assert_eq!(tree.first_without(&excluded, &mut visited), free);
            let big = map.range(key + 1..).find(|(_, (max, _))| max.0 >= 250).map(|(key, _)| *key);
            assert_eq!(tree.find(Some(&key), &|max| max.0 >= 250, &mut visited), big);
            if step % compared_every == 0 {
                most = most.max(levels(&tree.root));
                assert_eq!(tree.keys(), map.keys().copied().collect::<Vec<_>>());
                assert_eq!(tree.rank(&(keys / 2)).0, map.range(..keys / 2).count());
                assert_eq!(tree.all(), map.values().map(|(max, _)| *max).reduce(Max::join));
            }
        }
        most
    }

    #[test]
    fn agrees_with_a_plain_map() {
        assert_eq!(agrees(23, 5_000, 1), 0);
        assert_eq!(agrees(200, 10_000, 1), 1);
        assert!(agrees(20_000, 30_000, 100) >= 2);
    }

    /// As for an agent who has declined all that stand before.
    #[test]
    fn a_long_beginning_is_passed_over() {
        let (mut tree, mut without) = (Tree::<u64>::default(), Tree::<u64>::default());
        (0..3_000).for_each(|key| tree.insert(key * 2, ()));
        for first in 0..3_000 {
            assert_eq!(tree.first_without(&without, &mut 0), Some(first * 2));
            // One far behind says nothing of those before it.
            without.insert(5_998, ());
            assert_eq!(tree.first_without(&without, &mut 0), (first < 2_999).then_some(first * 2));
            without.remove(&5_998);
            without.insert(first * 2, ());
        }
        assert_eq!(tree.first_without(&without, &mut 0), None);
    }

    #[test]
    fn blocks_that_are_left_with_little_are_joined() {
        let mut tree = Tree::<u64, Max>::default();
        (0..10_000).for_each(|key| tree.insert(key, Max(0)));
        for key in (0..10_000).filter(|key| key % 100 != 0) {
            assert!(tree.remove(&key));
        }
        let mut visited = 0;
        assert_eq!(tree.find(None, &|_| true, &mut visited), Some(0));
        tree.walk(None, &|_| true, &mut visited, &mut |_| std::ops::ControlFlow::Continue(()));
        assert!(visited < 30, "{visited} blocks for 100 keys");
    }
}
