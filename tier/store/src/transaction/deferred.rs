//! Changes of rows that many transactions share, such as counters. They are collected and written right before the
//! commit, so their locks are short, and a batch writes each row once.

use super::Tx;
use crate::Result;
use futures::FutureExt;
use futures::future::BoxFuture;
use std::any::{Any, type_name};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// A kind of change that waits for the commit.
pub trait Deferred: Sized + Send + Sync + 'static {
    /// Whether it is written after the other kinds, because they may cause it.
    const IS_LAST: bool = false;

    /// Writes all changes of this kind. It must lock rows in a fixed order, so that commits cannot deadlock.
    fn write_all(changes: Vec<Self>, tx: &mut Tx) -> impl Future<Output = Result> + Send;
}

pub(super) trait List: Any + Send + Sync {
    fn append(&mut self, other: Box<dyn List>);
    fn write(self: Box<Self>, tx: &mut Tx) -> BoxFuture<'_, Result>;
}

impl<T: Deferred> List for Vec<T> {
    fn append(&mut self, other: Box<dyn List>) {
        let other: Box<dyn Any> = other;
        self.extend(*other.downcast::<Self>().expect("lists are kept by their type"));
    }

    fn write(self: Box<Self>, tx: &mut Tx) -> BoxFuture<'_, Result> {
        T::write_all(*self, tx).boxed()
    }
}

/// The changes of each kind, in the order in which they are written.
#[derive(Default)]
pub(super) struct Lists(BTreeMap<(bool, &'static str), Box<dyn List>>);

impl Lists {
    pub(super) fn push<T: Deferred>(&mut self, change: T) {
        self.add((T::IS_LAST, type_name::<T>()), Box::new(vec![change]));
    }

    pub(super) fn append(&mut self, other: Self) {
        other.0.into_iter().for_each(|(kind, list)| self.add(kind, list));
    }

    fn add(&mut self, kind: (bool, &'static str), list: Box<dyn List>) {
        match self.0.entry(kind) {
            Entry::Occupied(own) => own.into_mut().append(list),
            Entry::Vacant(free) => drop(free.insert(list)),
        }
    }

    pub(super) fn take_next(&mut self) -> Option<Box<dyn List>> {
        self.0.pop_first().map(|(_, list)| list)
    }
}
