//! Writes a blob that must not wait for the bucket, such as a part of an incoming e-mail.

use super::write::{OBJECT_BYTES, OBJECT_TIME_MAX, within};
use super::{Blob, Writer};
use crate::{Result, Store};

/// Stores bytes in the bucket, or as rows if the bucket fails at any chunk. Call it outside any transaction.
pub async fn write_whole(store: &Store, bytes: &[u8]) -> Result<Blob> {
    if let Some(bucket) = store.bucket().filter(|bucket| !bucket.is_skipped()) {
        let objects = 1 + (bytes.len() / OBJECT_BYTES) as u32;
        match within(OBJECT_TIME_MAX * objects, write(store, bytes)).await {
            Ok(blob) => return Ok(blob),
            Err(error) => bucket.skip(&error),
        }
    }
    write(&store.clone().with_bucket(None), bytes).await
}

async fn write(store: &Store, bytes: &[u8]) -> Result<Blob> {
    let mut writer = Writer::new(store);
    writer.write(bytes).await?;
    writer.finish().await
}
