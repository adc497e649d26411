//! Serves one control connection. Its rooms go on when it ends.

use super::outbox::Outbox;
use super::worker::Workers;
use crate::protocol::frames::{self, FRAME_BYTES_MAX, Stream};
use crate::protocol::{CLIP_BYTES_MAX, ToClient, ToServer};
use crate::state::Error;
use audio::Clip;
use serde::Deserialize;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, BufReader};
use tokio::sync::mpsc;

/// The part of a newer release's request that is needed to refuse it.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Unknown {
    Request { id: Option<u64> },
}

pub(super) async fn serve(stream: Box<dyn Stream>, workers: Arc<Workers>, silence_max: Duration) {
    let close = workers.resources.stop.child_token();
    let (outbox, queued) = Outbox::new(close.clone());
    let (reader, writer) = tokio::io::split(stream);
    let outcome = tokio::select! {
        outcome = read(BufReader::new(reader), &workers, &outbox, silence_max) => outcome,
        outcome = write(writer, queued) => outcome,
        () = close.cancelled() => Ok(()),
    };
    tracing::debug!(?outcome, "a control connection has ended");
}

async fn read(
    mut reader: impl AsyncRead + Unpin,
    workers: &Workers,
    outbox: &Outbox,
    silence_max: Duration,
) -> io::Result<()> {
    let mut upload = Vec::new();
    loop {
        let json = tokio::time::timeout(silence_max, frames::read(&mut reader, FRAME_BYTES_MAX)).await??;
        match frames::decode(&json) {
            Some(ToServer::Heartbeat {}) => outbox.send(ToClient::Status(*workers.resources.status.borrow())),
            Some(ToServer::Request(request)) => workers.submit(request, outbox.clone()).await?,
            Some(ToServer::ClipPart { name, audio, is_last }) => {
                upload.extend_from_slice(&audio.0);
                if upload.len() > CLIP_BYTES_MAX {
                    return Err(io::Error::other("a clip is too long"));
                }
                if is_last {
                    let clip = Clip::new(name.id.clone(), std::mem::take(&mut upload));
                    crate::lock(&workers.resources.clips).insert(name, clip);
                }
            }
            None => {
                if let Some(Unknown::Request { id }) = frames::decode(&json) {
                    outbox.reply(id, Err(Error::Unsupported));
                }
            }
        }
    }
}

async fn write(mut writer: impl AsyncWrite + Unpin, mut queued: mpsc::Receiver<ToClient>) -> io::Result<()> {
    while let Some(message) = queued.recv().await {
        frames::write(&mut writer, &frames::encode(&message)).await?;
    }
    Ok(())
}
