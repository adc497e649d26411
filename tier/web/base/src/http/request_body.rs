//! The body of a request, read within the cap and its deadlines.

use super::{BodyBudget, Client};
use crate::{Problem, Result};
use access::budget::Room;
use access::protobuf::{PREFIX_BYTES, Prefix};
use axum::body::{Body, Bytes, HttpBody};
use axum::http::request::Parts;
use axum::http::{Version, header};
use http_body_util::BodyExt;
use messages::base::limits::FILE_BYTES_MAX;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use tonic::Code;

/// A body has stalled when the next [`STEP_BYTES`] take longer than this.
const STEP_MAX: Duration = Duration::from_secs(10);
const STEP_BYTES: usize = 32 << 10;
/// The part of a refused body that is still read and thrown away.
const DISCARD_BYTES_MAX: usize = 128 << 20;

/// The place where a body announces its length.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Framing {
    Http,
    Grpc,
}

/// A whole body, with its room under the cap.
pub struct BufferedBody {
    pub bytes: Vec<u8>,
    pub room: Option<Room>,
}

pub struct RequestBody {
    chunks: Option<Chunks>,
    room: Option<Room>,
    /// Whether the client sends all before it reads, and so would meet a broken pipe instead of a refusal.
    sends_blindly: bool,
}

impl RequestBody {
    pub fn new(head: &Parts, body: Body) -> Self {
        let sends_blindly = head.version <= Version::HTTP_11 && !head.headers.contains_key(header::EXPECT);
        Self { chunks: Some(Chunks::new(body)), room: None, sends_blindly }
    }

    /// Takes room for the length in the head, so that a refusal comes before the first byte.
    pub fn reserve(&mut self, bodies: &BodyBudget, client: &Client, bytes_max: usize) -> Result {
        self.fit(bodies, client, self.announced_bytes(), bytes_max)
    }

    /// The length in the head; 0 without one.
    pub(super) fn announced_bytes(&self) -> usize {
        let announced = self.chunks.as_ref().map_or(0, |chunks| chunks.body.size_hint().lower());
        announced.try_into().unwrap_or(usize::MAX)
    }

    fn room_bytes(&self) -> usize {
        self.room.as_ref().map_or(0, Room::bytes)
    }

    /// Makes the room hold so many bytes. It doubles for a body that has announced no length.
    fn fit(&mut self, bodies: &BodyBudget, client: &Client, bytes: usize, bytes_max: usize) -> Result {
        if bytes > bytes_max {
            let file_mib = FILE_BYTES_MAX >> 20;
            let message = format!("the request is above {bytes_max} bytes; a file may have {file_mib} MiB");
            return Err(Problem::new(Code::OutOfRange, "INVALID", message));
        }
        if bytes > self.room_bytes() {
            let wanted = (2 * self.room_bytes()).clamp(bytes, bytes_max);
            self.room = None;
            self.room = Some(bodies.take(client, wanted)?);
        }
        Ok(())
    }

    pub async fn read(
        &mut self,
        bodies: &BodyBudget,
        client: &Client,
        framing: Framing,
        bytes_max: usize,
    ) -> Result<BufferedBody> {
        self.reserve(bodies, client, bytes_max)?;
        let mut bytes = Vec::new();
        while let Some(chunk) = self.next().await? {
            let mut needed = bytes.len() + chunk.len();
            if framing == Framing::Grpc
                && bytes.is_empty()
                && let Some(prefix) = Prefix::read(&chunk)
            {
                needed = needed.max(PREFIX_BYTES + prefix.length);
            }
            self.fit(bodies, client, needed, bytes_max)?;
            bytes.reserve_exact(self.room_bytes() - bytes.len());
            bytes.extend_from_slice(&chunk);
        }
        Ok(BufferedBody { bytes, room: self.room.take() })
    }

    pub(super) async fn next(&mut self) -> Result<Option<Bytes>> {
        let Some(chunks) = &mut self.chunks else { return Ok(None) };
        let chunk = chunks.next().await;
        if !matches!(chunk, Ok(Some(_))) {
            self.chunks = None;
        }
        chunk
    }
}

impl Drop for RequestBody {
    fn drop(&mut self) {
        if let Some(chunks) = self.chunks.take()
            && self.sends_blindly
            && !chunks.body.is_end_stream()
            && let Ok(runtime) = tokio::runtime::Handle::try_current()
        {
            runtime.spawn(timeout(super::REQUEST_MAX, chunks.discard()));
        }
    }
}

/// A body's bytes as they come, for as long as they keep coming.
struct Chunks {
    body: Body,
    /// The wait for the sender in the current step. The time in which the store writes does not count.
    waited: Duration,
    step_bytes: usize,
}

impl Chunks {
    fn new(body: Body) -> Self {
        Self { body, waited: Duration::ZERO, step_bytes: 0 }
    }

    async fn next(&mut self) -> Result<Option<Bytes>> {
        let began = Instant::now();
        let frame =
            timeout(STEP_MAX.saturating_sub(self.waited), self.body.frame()).await.map_err(|_| too_slow())?;
        self.waited += began.elapsed();
        let frame = frame.transpose().map_err(|_| Problem::invalid("the request is incomplete"))?;
        let chunk = frame.and_then(|frame| frame.into_data().ok());
        self.step_bytes += chunk.as_ref().map_or(0, Bytes::len);
        if self.step_bytes >= STEP_BYTES {
            self.waited = Duration::ZERO;
            self.step_bytes = 0;
        }
        Ok(chunk)
    }

    async fn discard(mut self) {
        let mut discarded = 0;
        while discarded < DISCARD_BYTES_MAX
            && let Ok(Some(chunk)) = self.next().await
        {
            discarded += chunk.len();
        }
    }
}

pub fn too_slow() -> Problem {
    Problem::new(Code::DeadlineExceeded, "TOO_SLOW", "the request's body came too slowly: send it again")
}
