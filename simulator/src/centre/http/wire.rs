//! A connection with its two buffers, beneath requests and sockets alike.

use futures::FutureExt;
use std::io::{self, ErrorKind};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};

/// The least room for a reading.
const READ_BYTES_MIN: usize = 4 << 10;
/// A larger buffer is freed once it is empty. Each of thousands of desks gets a directory of up to a megabyte.
const KEPT_BYTES_MAX: usize = 16 << 10;

pub(in crate::centre) trait Stream: AsyncRead + AsyncWrite + Unpin {}
impl<T: AsyncRead + AsyncWrite + Unpin> Stream for T {}

pub(in crate::centre) struct Wire<S = access::tls::Connection> {
    stream: S,
    input: Vec<u8>,
    /// The bytes at the start of `input` that have been used.
    taken: usize,
    /// It is sent by the next [`Wire::receive`], in one write.
    pub(in crate::centre) output: Vec<u8>,
}

impl<S: Stream> Wire<S> {
    pub(in crate::centre) fn new(stream: S) -> Self {
        Self { stream, input: Vec::new(), taken: 0, output: Vec::new() }
    }

    pub(in crate::centre) fn unread(&self) -> &[u8] {
        &self.input[self.taken..]
    }

    pub(in crate::centre) fn take(&mut self, count: usize) -> &[u8] {
        self.taken += count;
        &self.input[self.taken - count..self.taken]
    }

    /// Sends the output, and waits for more input. The end of the stream is an error. Safe to cancel.
    pub(in crate::centre) async fn receive(&mut self) -> io::Result<()> {
        while !self.output.is_empty() {
            match self.stream.write(&self.output).await? {
                0 => return Err(ErrorKind::WriteZero.into()),
                written => drop(self.output.drain(..written)),
            }
        }
        self.stream.flush().await?;

        self.input.drain(..std::mem::take(&mut self.taken));
        if self.input.capacity() > KEPT_BYTES_MAX && self.input.is_empty() {
            self.input = Vec::new();
        }
        self.input.reserve(READ_BYTES_MIN);
        match self.stream.read_buf(&mut self.input).await? {
            0 => Err(io::Error::new(ErrorKind::UnexpectedEof, "closed")),
            _ => Ok(()),
        }
    }

    /// Whether the other side has neither closed it nor sent anything unasked.
    pub(super) fn is_quiet(&mut self) -> bool {
        self.unread().is_empty() && self.receive().now_or_never().is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn the_memory_of_a_large_input_is_given_back() {
        let (near, mut far) = tokio::io::duplex(1 << 20);
        let mut wire = Wire::new(near);
        far.write_all(&vec![0; 1 << 20]).await.unwrap();
        while wire.unread().len() < 1 << 20 {
            wire.receive().await.unwrap();
        }
        wire.take(1 << 20);
        assert!(wire.is_quiet());
        assert!(wire.input.capacity() <= KEPT_BYTES_MAX);
    }
}
