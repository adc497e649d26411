//! A chunk of a recording in JSON, with its audio in Base64.

use super::frames::Binary;
use audio::room::Chunk;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

#[derive(Serialize, Deserialize)]
struct Encoded {
    recording: u64,
    offset: u64,
    said: Binary,
    heard: Binary,
}

pub(crate) fn serialize<S: Serializer>(chunk: &Chunk, serializer: S) -> Result<S::Ok, S::Error> {
    let Chunk { recording, offset, said, heard } = chunk.clone();
    Encoded { recording, offset, said: Binary(said), heard: Binary(heard) }.serialize(serializer)
}

pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Chunk, D::Error> {
    let Encoded { recording, offset, said, heard } = Encoded::deserialize(deserializer)?;
    Ok(Chunk { recording, offset, said: said.0, heard: heard.0 })
}
