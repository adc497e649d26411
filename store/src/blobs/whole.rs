//! Writes a blob that must not wait for the bucket, such as a part of an incoming e-mail.

use super::{Blob, Writer};
use crate::{Result, Store};
use std::sync::atomic::Ordering;
use std::time::Duration;

/// The time that the bucket gets for each MiB, or part of one.
const TIME_PER_MIB: Duration = Duration::from_secs(5);
/// After a failure the bucket is skipped for this long, so that one that hangs does not delay every message.
const SKIP_MS: i64 = 60_000;

/// Stores bytes in the bucket, or as rows while the bucket fails. Call it outside any transaction.
pub async fn write_whole(store: &Store, bytes: &[u8]) -> Result<Blob> {
    let Some(bucket) = &store.bucket else { return write(store, bytes).await };
    if store.now() >= bucket.skipped_until.load(Ordering::Relaxed) {
        let limit = TIME_PER_MIB * (1 + (bytes.len() >> 20) as u32);
        let cause = match tokio::time::timeout(limit, write(store, bytes)).await {
            Ok(Ok(blob)) => return Ok(blob),
            Ok(Err(error)) => error.to_string(),
            Err(_) => "it did not answer in time".to_owned(),
        };
        bucket.skipped_until.store(store.now() + SKIP_MS, Ordering::Relaxed);
        tracing::warn!(cause, "writing to the bucket failed, so e-mails go to the database for a minute");
    }
    write(&store.clone().with_bucket(None), bytes).await
}

async fn write(store: &Store, bytes: &[u8]) -> Result<Blob> {
    let mut writer = Writer::new(store);
    writer.write(bytes).await?;
    writer.finish().await
}
