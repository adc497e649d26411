//! The messages that wait to be written to one control connection.

use crate::protocol::{Snapshot, ToClient};
use crate::state::Error;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

const MESSAGES_MAX: usize = 16_384;
/// Beyond this many, events stay in their rooms, so that replies still get through.
const BUSY_FROM: usize = 256;

#[derive(Clone)]
pub(super) struct Outbox {
    messages: mpsc::Sender<ToClient>,
    close: CancellationToken,
}

impl Outbox {
    /// The token is cancelled if the outbox overflows.
    pub(super) fn new(close: CancellationToken) -> (Self, mpsc::Receiver<ToClient>) {
        let (messages, queued) = mpsc::channel(MESSAGES_MAX);
        (Self { messages, close }, queued)
    }

    pub(super) fn send(&self, message: ToClient) {
        if self.messages.try_send(message).is_err() {
            self.close.cancel();
        }
    }

    pub(super) fn reply(&self, id: Option<u64>, result: Result<Box<Snapshot>, Error>) {
        if let Some(id) = id {
            self.send(ToClient::Reply { id, result });
        }
    }

    pub(super) fn is_busy(&self) -> bool {
        MESSAGES_MAX - self.messages.capacity() >= BUSY_FROM
    }

    pub(super) fn is_closed(&self) -> bool {
        self.messages.is_closed()
    }
}
