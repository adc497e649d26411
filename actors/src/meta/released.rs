//! The meta group's state as release 2d9a98c stored it: its first fields, then those up to the last that is not the default.

use super::moves::Moves;
use super::state::{Levels, MetaState, Settings, hash_of};
use codec::released::encode;
use codec::{CodecError, Decoder};
use serde::de::DeserializeOwned;

pub(super) fn read(record: &[u8]) -> Result<MetaState, CodecError> {
    fn next<T: Default + DeserializeOwned>(decoder: &mut Decoder<'_>) -> Result<T, CodecError> {
        if decoder.is_over() { Ok(T::default()) } else { decoder.read() }
    }
    let mut decoder = Decoder::open(record)?;
    let mut state: MetaState = decoder.read()?;
    state.settings = next(&mut decoder)?;
    state.levels = next(&mut decoder)?;
    state.zones = next(&mut decoder)?;
    state.moves = next(&mut decoder)?;
    state.drained = next(&mut decoder)?;
    decoder.finish().map(|()| state)
}

/// The hash that the release took of this state: its backups hold such hashes.
pub(crate) fn hash(state: &MetaState) -> u64 {
    hash_of(&record(state))
}

pub(super) fn record(state: &MetaState) -> Vec<u8> {
    let MetaState { settings, levels, zones, moves, drained, .. } = state;
    if !drained.is_empty() {
        encode(&(state, settings, levels, zones, moves, drained))
    } else if *moves != Moves::default() {
        encode(&(state, settings, levels, zones, moves))
    } else if !zones.is_empty() {
        encode(&(state, settings, levels, zones))
    } else if *levels != Levels::default() {
        encode(&(state, settings, levels))
    } else if *settings != Settings::default() {
        encode(&(state, settings))
    } else {
        encode(state)
    }
}
