//! The release's snapshot of a shard: id, time, level, domains; above the first level also moves and side tables.

use super::side_tables::{self as tables, SideTable};
use crate::domain::{Conversation, Domain};
use crate::settings::{DomainSettings, QueueSettings};
use crate::shard::moves::{Coming, Hold, Moves, Side};
use crate::{DomainId, LogTime, Shard, ShardId, feature_level};
use codec::released::digest;
use codec::{CodecError, Decoder};
use serde::{Deserialize, Serialize};
use std::hash::Hasher;

/// The domain follows `Coming`.
#[derive(Serialize, Deserialize)]
enum StoredSide {
    Leaving { to: ShardId, at: LogTime },
    Coming { parts: u32, whole: bool, at: LogTime },
}

struct Table {
    read: fn(&mut Decoder<'_>, &mut Shard) -> Result<(), CodecError>,
    hash: fn(&[&Domain], &mut dyn Hasher),
}

/// In the stored order.
const TABLES: [Table; 15] = [
    table::<tables::Skills>(),
    table::<tables::QueuePolicies>(),
    table::<tables::ChannelRules>(),
    table::<tables::Handlings>(),
    table::<tables::Paces>(),
    table::<tables::OpeningHours>(),
    table::<tables::Callbacks>(),
    table::<tables::Rings>(),
    table::<tables::Weights>(),
    table::<tables::Presences>(),
    table::<tables::Interruptible>(),
    table::<tables::Devices>(),
    table::<tables::Links>(),
    table::<tables::Enquiries>(),
    table::<tables::DeclineReasons>(),
];

const fn table<T: SideTable>() -> Table {
    Table {
        read: |decoder, shard| {
            for _ in 0..decoder.read::<u64>()? {
                let domain = domain_of(shard, decoder.read()?)?;
                decoder.read::<T>()?.put(domain);
            }
            Ok(())
        },
        hash: |domains, hasher| {
            let mut rows = Vec::new();
            for domain in domains {
                let row = T::of(domain);
                if row != T::default() {
                    rows.push((domain.id, row));
                }
            }
            digest(&rows, hasher);
        },
    }
}

fn domain_of(shard: &mut Shard, id: DomainId) -> Result<&mut Domain, CodecError> {
    let coming = shard.coming.as_deref_mut().filter(|domain| domain.id == id);
    let domain = shard.domains.get_mut(&id).or(coming);
    domain.ok_or_else(|| CodecError::Content(format!("a table names {id}, which is missing")))
}

/// Reads a shard, without indexes.
pub(crate) fn read_shard(mut decoder: Decoder<'_>) -> Result<Shard, CodecError> {
    let mut shard = Shard::new(decoder.read()?);
    (shard.now, shard.level) = decoder.read()?;
    feature_level::check(shard.level, feature_level::RELEASED)
        .map_err(|unknown| CodecError::Content(unknown.to_string()))?;
    for _ in 0..decoder.read::<u64>()? {
        shard.domains.insert(decoder.read()?, read_domain(&mut decoder)?);
    }
    if shard.level > feature_level::FIRST {
        let (last, gone, ahead, hold): (_, _, _, Option<_>) = decoder.read()?;
        let hold = hold.map(|(number, domain, side)| {
            let side = match side {
                StoredSide::Leaving { to, at } => Side::Leaving { to, at },
                StoredSide::Coming { parts, whole, at } => {
                    Side::Coming(Coming { parts, whole, at, released: true })
                }
            };
            Hold { number, domain, side }
        });
        shard.moves = Moves { last, gone, ahead, hold };
        if shard.moves.is_taking() {
            shard.coming = Some(Box::new(read_domain(&mut decoder)?));
        }
        for table in TABLES {
            (table.read)(&mut decoder, &mut shard)?;
        }
    }
    decoder.finish().map(|()| shard)
}

fn read_domain(decoder: &mut Decoder<'_>) -> Result<Domain, CodecError> {
    let (id, account, version, settings) = decoder.read()?;
    let mut domain =
        Domain { version, ..Domain::new(id, account, DomainSettings::default().with_basics(&settings)) };
    (domain.sequence, domain.quarantined, domain.counters) = decoder.read()?;
    (domain.queues, domain.agents, domain.touchpoints) = decoder.read()?;
    for queue in domain.queues.iter_mut() {
        queue.settings = QueueSettings::default().with_basics(&queue.settings);
    }
    for _ in 0..decoder.read::<u64>()? {
        let conversation: Conversation = decoder.read()?;
        domain.conversations.insert(conversation.no, conversation);
    }
    (domain.requests, domain.crossings, domain.dirty) = decoder.read()?;
    Ok(domain)
}

/// The hash that the release took of this state: its exported logs and backups hold such hashes.
#[must_use]
pub fn state_hash(shard: &Shard) -> u64 {
    let hasher = &mut twox_hash::XxHash3_64::new();
    digest(&(shard.id(), shard.now, shard.level, shard.domains.len()), hasher);
    for (id, domain) in &shard.domains {
        digest(id, hasher);
        hash_domain(domain, hasher);
    }
    if shard.level > feature_level::FIRST {
        let Moves { last, gone, ahead, hold } = &shard.moves;
        let hold = hold.as_ref().map(|hold| {
            let side = match hold.side {
                Side::Leaving { to, at } => StoredSide::Leaving { to, at },
                Side::Coming(Coming { parts, whole, at, .. }) => StoredSide::Coming { parts, whole, at },
            };
            (hold.number, hold.domain, side)
        });
        digest(&(last, gone, ahead, hold), hasher);
        let mut domains: Vec<&Domain> = shard.domains.values().collect();
        if let Some(coming) = &shard.coming {
            hash_domain(coming, hasher);
            domains.insert(domains.partition_point(|domain| domain.id < coming.id), coming);
        }
        for table in TABLES {
            (table.hash)(&domains, hasher);
        }
    }
    hasher.finish()
}

fn hash_domain(domain: &Domain, hasher: &mut dyn Hasher) {
    digest(&(domain.id, domain.account, domain.version, &domain.settings), hasher);
    digest(&(domain.sequence, &domain.quarantined, domain.counters), hasher);
    digest(&(&domain.queues, &domain.agents, &domain.touchpoints, domain.conversations.len()), hasher);
    for conversation in domain.conversations.values() {
        digest(conversation, hasher);
    }
    digest(&(&domain.requests, &domain.crossings, &domain.dirty), hasher);
}
