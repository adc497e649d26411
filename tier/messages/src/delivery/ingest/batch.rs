//! Stores a batch of provider events. Related events keep their order; the others share commits.

use super::events::take;
use crate::delivery::provider_ids::ProviderId;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Store};
use channels::incoming::{Event, ThreadKey};
use futures::{StreamExt, TryStreamExt, stream};
use std::collections::BTreeMap;

/// The most groups that are stored at once. An e-mail waits for three batches in turn: those of its HTML, its original and
/// its message. So this limits a mailbox's rate.
const AT_ONCE: usize = 64;
/// Those of them that may hold a connection. PostgreSQL's pool must keep room for other work.
const LOCKING_AT_ONCE: usize = 8;

/// Stores events. After a failure some may be stored, and the whole can be repeated.
pub async fn take_all(store: &Store, config: &TouchpointConfig, events: Vec<Event>) -> Result {
    let store = &store.with_locking_limit(LOCKING_AT_ONCE);
    let take_group = |group: Vec<Event>| async move {
        for event in group {
            take(store, config, event).await?;
        }
        Ok(())
    };
    stream::iter(groups(events)).map(Ok).try_for_each_concurrent(AT_ONCE, take_group).await
}

/// The id of the message that an event reacts to, edits or deletes.
fn amended(event: &Event) -> Option<&str> {
    match event {
        Event::Message(message) if message.amendment.is_some() => Some(&message.about),
        _ => None,
    }
}

/// As [`take_all`], but it leaves out the amendments whose message has not come yet. True if there were none.
pub async fn take_all_in_order(store: &Store, config: &TouchpointConfig, events: Vec<Event>) -> Result<bool> {
    let (amendments, others): (Vec<_>, _) = events.into_iter().partition(|event| amended(event).is_some());
    take_all(store, config, others).await?;
    let mut is_complete = true;
    for event in amendments {
        let tx = store.begin().await?;
        let is_due = ProviderId::new(&tx, &config.touchpoint, amended(&event).unwrap_or_default())
            .is_known(&tx)
            .await?;
        drop(tx);
        if is_due {
            take(store, config, event).await?;
        }
        is_complete &= is_due;
    }
    Ok(is_complete)
}

/// The customer who caused all of these events, if there is just one. Statuses need no order, and an amendment must not
/// hold up the message that it waits for.
#[must_use]
pub fn only_customer(events: &[Event]) -> Option<&str> {
    let mut customers = events.iter().filter_map(|event| match event {
        Event::Message(message) => Some(message.from.key()),
        Event::NewAddress { new, .. } => Some(new.key()),
        _ => None,
    });
    let first = customers.next()?;
    let has_amendment = events.iter().any(|event| amended(event).is_some());
    (!has_amendment && customers.all(|other| other == first)).then_some(first)
}

/// The ids and addresses by which an event bears on others, the strongest first.
fn names(event: &Event) -> Vec<&String> {
    let mut names = match event {
        Event::Message(message) => {
            let referred = if let ThreadKey::References(ids) = &message.thread { &ids[..] } else { &[] };
            referred
                .iter()
                .chain([&message.from.user, &message.from.address, &message.alias, &message.id])
                .collect()
        }
        Event::Status(report) => vec![&report.id],
        Event::Watermark { to: customer, .. } | Event::Consent { from: customer, .. } => {
            vec![&customer.address]
        }
        Event::NewAddress { former, new, .. } => vec![&former.user, &former.address, &new.user, &new.address],
        Event::Recovered(_) | Event::Alert { .. } => Vec::new(),
    };
    names.retain(|name| !name.is_empty());
    names
}

fn groups(events: Vec<Event>) -> Vec<Vec<Event>> {
    let mut groups: Vec<Vec<Event>> = Vec::new();
    let mut group_of = BTreeMap::new();
    for event in events {
        let names = names(&event);
        let group = names.iter().find_map(|name| group_of.get(*name).copied()).unwrap_or(groups.len());
        for name in names {
            group_of.entry(name.clone()).or_insert(group);
        }
        groups.resize_with(groups.len().max(group + 1), Vec::new);
        groups[group].push(event);
    }
    groups
}
