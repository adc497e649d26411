//! Encodes a shard's snapshot in parts and yields between them, because a large one takes a quarter of a second or
//! more.

use routing::Frozen;

/// Encodes a shard as one record.
pub(super) async fn encode(frozen: &Frozen) -> Vec<u8> {
    let mut encoder = codec::Encoder::default();
    in_turns(frozen, |part| encoder.extend(part)).await;
    encoder.finish()
}

/// How many bytes a shard takes when it is encoded.
pub(super) async fn encoded_bytes(frozen: &Frozen) -> u64 {
    let mut bytes = 0;
    in_turns(frozen, |part| bytes += part.len() as u64).await;
    bytes
}

async fn in_turns(frozen: &Frozen, mut take: impl FnMut(&[u8])) {
    for (number, part) in frozen.parts().enumerate() {
        if number > 0 {
            tokio::task::yield_now().await;
        }
        take(&part);
    }
}
