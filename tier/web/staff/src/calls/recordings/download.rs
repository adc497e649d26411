//! Serves a recording's audio, whole or by ranges.

use super::access;
use super::wav_file::WavFile;
use axum::extract::Path;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use messages::ConversationId;
use messages::accounts::audit;
use messages::voice::recordings::{Kind, Recording};
use std::ops::Range;
use web_base::Caller;
use web_base::audit::note_reading;
use web_base::auth::access::READING_RIGHTS;
use web_base::http::{Client, Request, download, in_pieces};
use web_base::{Problem, Result};

/// The memory for one decoded part.
const PART_BYTES: usize = 1 << 20;
/// A player asks for many ranges. They share an audit entry for this long.
const SAME_PLAYING_MS: i64 = 600_000;

pub async fn serve(Path((id, kind)): Path<(String, String)>, request: Request) -> Result<Response> {
    let caller = Caller::of(&request).await?;
    caller.require_any(&READING_RIGHTS)?;
    let id = ConversationId::from(id);
    let kind = Kind::from_word(&kind).ok_or_else(|| Problem::unknown("recording"))?;
    let recording = access::playable(&caller, &id, kind).await?;
    let size = WavFile::of(&recording).size();
    let range = requested_range(request.header("range"), size);
    if range.as_ref().is_some_and(Range::is_empty) {
        let headers = [(header::CONTENT_RANGE, format!("bytes */{size}"))];
        return Ok((StatusCode::RANGE_NOT_SATISFIABLE, headers).into_response());
    }
    note_access(&caller, &id, range.is_some()).await?;

    let Range { start, end } = range.clone().unwrap_or(0..size);
    let response = bytes(&caller, &Client::user(&caller.user), &recording, start..end).await?;
    let headers = [(header::ACCEPT_RANGES, "bytes")];
    if range.is_none() {
        return Ok((headers, response).into_response());
    }
    let content_range = [(header::CONTENT_RANGE, format!("bytes {start}-{}/{size}", end - 1))];
    Ok((StatusCode::PARTIAL_CONTENT, headers, content_range, response).into_response())
}

/// A response that streams a part of a recording's WAV file. Access must have been checked and audited.
pub async fn bytes(
    caller: &Caller,
    reader: &Client,
    recording: &Recording,
    range: Range<u64>,
) -> Result<Response> {
    let room = caller.tier.bodies.wait(reader, PART_BYTES).await?;
    let length = [(header::CONTENT_LENGTH, (range.end - range.start).to_string())];
    let body = in_pieces(WavFile::of(recording).read(caller.store(), range).await?, None, room);
    let name = format!("{}-{}.wav", recording.kind.word(), recording.conversation);
    Ok((length, download::attachment(&name, "audio/wav", body)).into_response())
}

/// Without an audit entry no audio is served.
async fn note_access(caller: &Caller, id: &ConversationId, is_playing: bool) -> Result {
    let action = if is_playing { "recordings/play" } else { "download/recording" };
    let subject = format!("{}, {id}", caller.domain.id);
    let since = caller.store().now() - SAME_PLAYING_MS;
    if is_playing && audit::has_since(caller.store(), &caller.user, action, &subject, since).await? {
        return Ok(());
    }
    note_reading(caller, action, id).await
}

/// `None` unless the header names exactly one valid range. The range is empty if it lies outside the file.
fn requested_range(header: &str, size: u64) -> Option<Range<u64>> {
    match header.trim().strip_prefix("bytes=")?.split_once('-')? {
        ("", length) => Some(size.saturating_sub(length.parse().ok()?)..size),
        (first, "") => Some(first.parse().ok()?..size),
        (first, last) => {
            let first: u64 = first.parse().ok()?;
            let last: u64 = last.parse().ok()?;
            (first <= last).then(|| first..size.min(last.saturating_add(1)))
        }
    }
}
