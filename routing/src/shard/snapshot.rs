//! A shard's snapshot: its own fields, the pieces of each domain, and last those of a domain that is on its way here.

use super::moves::Moves;
use super::{PlantedBug, Shard};
use crate::domain::{Domain, Piece};
use crate::{LogTime, ShardId, released};
use codec::{CodecError, Decoder, Encoder, Writer};
use serde::{Deserialize, Serialize};
use std::hash::Hasher;

/// Bytes of a part, roughly: some hundred microseconds of work.
const PART_BYTES: usize = 64 << 10;

/// The shard's own fields.
#[derive(Serialize, Deserialize)]
struct Head {
    id: ShardId,
    now: LogTime,
    level: u32,
    moves: Moves,
}

/// A shard as of one entry ([`Shard::freeze`]), to be stored while the next ones are applied. It has no indexes. It shares
/// its memory with the shard; pages that the shard changes meanwhile are in memory twice.
#[derive(Debug)]
pub struct Frozen(Shard);

impl Frozen {
    /// As [`Shard::state_hash`].
    #[must_use]
    pub fn state_hash(&self) -> u64 {
        self.0.state_hash()
    }

    /// The shard's feature level.
    #[must_use]
    pub fn level(&self) -> u32 {
        self.0.level()
    }

    /// The body of the snapshot in small parts, for a [`codec::Encoder`].
    #[must_use]
    pub fn parts(&self) -> Box<dyn Iterator<Item = Vec<u8>> + Send + '_> {
        Box::new(self.0.parts(self.0.index.0.planted))
    }

    /// As [`Shard::encode`].
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        self.0.encode()
    }
}

impl Shard {
    /// A copy to be stored. Its cost grows with queues and with pages, not with single agents and conversations.
    #[must_use]
    pub fn freeze(&mut self) -> Frozen {
        let mut copy = Self {
            now: self.now,
            level: self.level,
            domains: self.domains.iter_mut().map(|(id, domain)| (*id, domain.frozen())).collect(),
            moves: self.moves.clone(),
            coming: self.coming.as_mut().map(|domain| Box::new(domain.frozen())),
            ..Self::new(self.id)
        };
        copy.index.0.planted = self.index.0.planted;
        Frozen(copy)
    }

    /// Hash of the whole state: equal on all replicas at equal index. Costs a walk of the state.
    #[must_use]
    pub fn state_hash(&self) -> u64 {
        let mut hasher = twox_hash::XxHash3_64::new();
        self.parts(None).for_each(|part| hasher.write(&part));
        hasher.finish()
    }

    /// The snapshot as one record.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut encoder = Encoder::default();
        self.parts(self.index.0.planted).for_each(|part| encoder.extend(&part));
        encoder.finish()
    }

    /// Reads a snapshot.
    ///
    /// # Errors
    /// The record is damaged, of a later format, or no snapshot.
    pub fn decode(record: &[u8]) -> Result<Self, CodecError> {
        let read = if codec::released::wrote(record) { released::read_shard } else { Self::read };
        let mut shard = read(Decoder::open(record)?)?;
        for domain in shard.domains.values_mut() {
            domain.index.0.level = shard.level;
            // A quarantined domain may be torn: it is kept for reading, and never matched again.
            if domain.quarantined.is_none() {
                domain.index_anew();
            }
        }
        for id in shard.domain_ids().collect::<Vec<_>>() {
            shard.reindex(id);
        }
        Ok(shard)
    }

    fn read(mut decoder: Decoder<'_>) -> Result<Self, CodecError> {
        let headless = || CodecError::Content("the head of a domain is missing".to_owned());
        let Head { id, now, level, moves } = decoder.read()?;
        let mut domains: Vec<Domain> = Vec::new();
        while !decoder.is_over() {
            let piece: Piece<'_> = decoder.read()?;
            match piece.begins() {
                Some((domain, _)) => domains.push(domain),
                None => domains.last_mut().ok_or_else(headless)?.put(piece),
            }
        }
        let coming =
            if moves.is_taking() { Some(Box::new(domains.pop().ok_or_else(headless)?)) } else { None };
        let domains = domains.into_iter().map(|domain| (domain.id, domain)).collect();
        Ok(Self { now, level, domains, moves, coming, ..Self::new(id) })
    }

    fn parts(&self, planted: Option<PlantedBug>) -> impl Iterator<Item = Vec<u8>> + Send {
        let Self { id, now, level, ref domains, ref moves, ref coming, index: _ } = *self;
        let mut writer = Writer::default();
        writer.push(&Head { id, now, level, moves: moves.clone() });
        let mut pieces =
            domains.values().chain(coming.as_deref()).flat_map(|domain| domain.pieces(LogTime(0)));
        std::iter::from_fn(move || {
            while writer.bytes().len() < PART_BYTES
                && let Some(piece) = pieces.next()
            {
                if !(piece.is_answer() && planted == Some(PlantedBug::SnapshotWithoutRequests)) {
                    writer.push(&piece);
                }
            }
            Some(std::mem::take(&mut writer).into_bytes()).filter(|part| !part.is_empty())
        })
    }
}
