//! Measures message sending, with and without concurrent large uploads.

use crate::figures::{Figures, Times};
use crate::http::Credential;
use crate::sends::{Schedule, Thread};
use crate::site::{QUEUE, Site, text};
use anyhow::{Context, Result};
use axum::body::Bytes;
use futures::future::try_join_all;
use serde_json::{Value, json};
use std::cell::Cell;
use std::time::Duration;
use store::{encryption, new_id};
use tokio::time::{Instant, sleep, sleep_until, timeout};

const FILES: usize = 10;
const FILE_BYTES: usize = 25_000_000;
/// An address may upload 30 files a minute.
const BATCHES_MAX: usize = 3;
/// Sends during uploads that are enough for a p99.
const SENDS_MIN: usize = 2_000;
const BATCH_MAX: Duration = Duration::from_secs(120);
const MEMORY_PAUSE: Duration = Duration::from_millis(20);

struct Chat<'a> {
    site: &'a Site,
    path: String,
}

impl<'a> Chat<'a> {
    async fn add(site: &'a Site) -> Result<Self> {
        let mut admin = site.staff(0).await?;
        let settings =
            json!({ "address": "Chat", "channel": "CHANNEL_CHAT", "to_queue": { "queues": [QUEUE] } });
        let created = admin.post("/api/Admin/CreateTouchpoint", json!({ "settings": settings })).await?;
        let touchpoint_config =
            json!({ "touchpoint": created["id"], "channel": "chat", "settings": { "file_mib": 25 } });
        let saved = admin.post("/api/entrances/save", touchpoint_config).await?;
        // All visitors come from one address.
        let limit = json!({ "id": created["id"], "kind": "uploads", "limit": { "per_customer": 10_000 } });
        admin.post("/api/daily-limits/save", limit).await?;
        Ok(Self { site, path: format!("/chat/{}", text(&saved["public_key"])?) })
    }

    async fn upload(&self, file: Bytes, start: Instant) -> Result<()> {
        let mut stranger = self.site.open(Credential::None).await?;
        let session =
            stranger.post(&format!("{}/session", self.path), json!({ "visitor": new_id() })).await?;
        let mut visitor = self.site.open(Credential::Bearer(text(&session["ticket"])?)).await?;
        sleep_until(start).await;
        let answer: Value = visitor.send(&format!("{}/uploads?name=a.bin", self.path), file.into()).await?;
        text(&answer["upload"]).map(drop)
    }

    /// Returns the time until the last file was stored.
    async fn upload_batch(&self, file: &Bytes, start: Instant) -> Result<Duration> {
        let uploads = try_join_all((0..FILES).map(|_| self.upload(file.clone(), start)));
        timeout(BATCH_MAX, uploads).await.context("the uploads do not end")??;
        Ok(start.elapsed())
    }
}

struct Batch {
    time: Duration,
    sends: Vec<Duration>,
    peak_mib: f64,
}

async fn batch_among_sends(chat: &Chat<'_>, threads: &[Thread], file: &Bytes) -> Result<Batch> {
    let (schedule, end) = (Schedule::soon(), Cell::new(None));
    let uploading = async {
        let time = chat.upload_batch(file, schedule.start).await?;
        end.set(Some(schedule.start + time));
        Ok(time)
    };
    let watching = async {
        let mut peak_mib = 0.0;
        while end.get().is_none() {
            peak_mib = chat.site.processes.memory_mib()?.max(peak_mib);
            sleep(MEMORY_PAUSE).await;
        }
        Ok(peak_mib)
    };
    let sending = schedule.send(chat.site, threads, || end.get());
    let (time, sends, peak_mib) = tokio::try_join!(uploading, sending, watching)?;
    Ok(Batch { time, sends, peak_mib })
}

async fn sends_alone(site: &Site, threads: &[Thread], span: Duration) -> Result<Times> {
    let schedule = Schedule::soon();
    schedule.send(site, threads, || Some(schedule.start + span)).await.map(Times::new)
}

fn megabytes_a_second(batches: usize, time: Duration) -> f64 {
    (batches * FILES * FILE_BYTES) as f64 / 1e6 / time.as_secs_f64()
}

pub async fn measure(site: &Site, threads: &[Thread], span: Duration, figures: &mut Figures) -> Result<()> {
    let chat = Chat::add(site).await?;
    let file = Bytes::from(encryption::random::<1_000>().repeat(FILE_BYTES / 1_000));
    // A cold instance is slow, which would flatter the ratio.
    sends_alone(site, threads, Duration::from_secs(2)).await?;
    let alone = sends_alone(site, threads, span).await?;

    let before_mib = site.processes.memory_mib()?;
    let (mut batches, mut sends, mut time, mut peak_mib) = (0, Vec::new(), Duration::ZERO, before_mib);
    while batches < BATCHES_MAX && sends.len() < SENDS_MIN {
        let batch = batch_among_sends(&chat, threads, &file).await?;
        batches += 1;
        sends.extend(batch.sends);
        time += batch.time;
        peak_mib = peak_mib.max(batch.peak_mib);
    }
    let count = sends.len();
    let during = Times::new(sends);
    figures.add_times("send without uploads", &alone);
    figures.add_times("send during uploads", &during);
    figures
        .add("uploads: p99 as a multiple of the usual", during.percentile_ms(99) / alone.percentile_ms(99));
    figures.add("uploads: sends timed", count as f64);
    figures.add("uploads: MB a second", megabytes_a_second(batches, time));
    figures.add("uploads: growth of memory, MiB", peak_mib - before_mib);
    Ok(())
}
