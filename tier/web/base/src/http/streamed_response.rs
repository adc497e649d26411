//! Large responses. They go out in small pieces, so that their memory is freed when the reader stalls.

use access::budget::{Room, SMALL_BYTES_MAX};
use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, header};
use axum::response::Response;
use futures::TryStreamExt;
use futures::stream::{self, BoxStream};
use http_body_util::{BodyExt, StreamBody};
use hyper::body::Frame;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::timeout;

use super::{BodyBudget, Client};
use crate::{Problem, Result};

const PIECE_BYTES: usize = 32 << 10;
/// Longer than for requests: the system's buffers make room in large steps.
const PIECE_MAX: Duration = Duration::from_secs(30);
const ANSWER_MAX: Duration = Duration::from_secs(900);

/// Puts a response that is in memory under the cap: in `room`, if it was taken ahead.
pub async fn stream_within_budget(
    answer: Response,
    bodies: &BodyBudget,
    client: &Client,
    room: Option<Room>,
) -> Result<Response> {
    let (mut head, body) = answer.into_parts();
    let whole = body.collect().await.map_err(Problem::unavailable)?;
    let trailers = whole.trailers().cloned();
    let bytes = whole.to_bytes();
    if bytes.len() <= SMALL_BYTES_MAX {
        let body = match trailers {
            Some(trailers) => Body::new(Body::from(bytes).with_trailers(async { Some(Ok(trailers)) })),
            None => bytes.into(),
        };
        return Ok(Response::from_parts(head, body));
    }
    let mut room = room.map_or_else(|| bodies.take(client, bytes.len()), Ok)?;
    room.shrink(bytes.len());
    if trailers.is_none() {
        head.headers.insert(header::CONTENT_LENGTH, bytes.len().into());
    }
    Ok(Response::from_parts(head, in_pieces(Box::pin(stream::iter([Ok(bytes)])), trailers, room)))
}

/// A task feeds the body, because the server does not poll one whose reader has stalled.
pub fn in_pieces(
    mut parts: BoxStream<'static, Result<Bytes>>,
    trailers: Option<HeaderMap>,
    room: Room,
) -> Body {
    // `None` marks the end; without the mark the response was given up.
    let (feed, fed) = mpsc::channel(1);
    tokio::spawn(timeout(ANSWER_MAX, async move {
        let _room = room;
        let send = |frame| feed.send_timeout(frame, PIECE_MAX);
        while let Some(part) = parts.try_next().await.ok()? {
            // Copies: a slice would keep all bytes alive.
            for piece in part.chunks(PIECE_BYTES) {
                send(Some(Frame::data(Bytes::copy_from_slice(piece)))).await.ok()?;
            }
        }
        if let Some(trailers) = trailers {
            send(Some(Frame::trailers(trailers))).await.ok()?;
        }
        send(None).await.ok()
    }));
    Body::new(StreamBody::new(stream::try_unfold(fed, |mut fed| async move {
        let frame = fed.recv().await.ok_or_else(|| Problem::unavailable("the response was aborted"))?;
        Ok::<_, Problem>(frame.map(|frame| (frame, fed)))
    })))
}
