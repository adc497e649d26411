//! The client's side of a WebSocket's frames (RFC 6455).
//!
//! The library's own socket keeps a buffer as large as its largest message, and writes each frame by itself.

use crate::centre::http::{Stream, Wire};
use serde::Serialize;
use std::io::{self, Cursor};
use tokio_tungstenite::tungstenite::protocol::frame::FrameHeader;
use tokio_tungstenite::tungstenite::protocol::frame::coding::{Control, Data, OpCode};

const MESSAGE_BYTES_MAX: usize = 64 << 20;
/// A mask keeps a page's script from choosing the bytes on the wire. The generator runs no script, so one will do.
const MASK: [u8; 4] = [0x37, 0xfa, 0x21, 0x3d];

pub(super) struct Frames<S = access::tls::Connection> {
    pub(super) wire: Wire<S>,
    /// The beginning of a message that comes in several frames.
    fragments: Vec<u8>,
}

impl<S: Stream> Frames<S> {
    pub(super) fn new(wire: Wire<S>) -> Self {
        Self { wire, fragments: Vec::new() }
    }

    /// Adds a message to the wire's output.
    pub(super) fn push(&mut self, message: &impl Serialize) {
        let text = serde_json::to_vec(message).expect("its keys are texts");
        self.push_frame(OpCode::Data(Data::Text), &text);
    }

    fn push_frame(&mut self, opcode: OpCode, payload: &[u8]) {
        let output = &mut self.wire.output;
        let header = FrameHeader { opcode, mask: Some(MASK), ..FrameHeader::default() };
        header.format(payload.len() as u64, output).expect("a vector takes every byte");
        output.extend(payload.iter().zip(MASK.iter().cycle()).map(|(byte, mask)| byte ^ mask));
    }

    /// Reads the next message, if the wire has received all of it. It answers the pings before it.
    pub(super) fn take<T>(&mut self, read: impl FnOnce(&[u8]) -> T) -> io::Result<Option<T>> {
        while let Some((header, length)) = self.take_header()? {
            let payload = self.wire.take(length);
            match header.opcode {
                OpCode::Control(Control::Ping) => {
                    let payload = payload.to_vec();
                    self.push_frame(OpCode::Control(Control::Pong), &payload);
                }
                OpCode::Control(Control::Pong) => {}
                OpCode::Control(_) => return Err(io::Error::other("closed")),
                OpCode::Data(_) if !header.is_final => self.fragments.extend_from_slice(payload),
                OpCode::Data(_) if self.fragments.is_empty() => return Ok(Some(read(payload))),
                OpCode::Data(_) => {
                    self.fragments.extend_from_slice(payload);
                    return Ok(Some(read(&std::mem::take(&mut self.fragments))));
                }
            }
        }
        Ok(None)
    }

    /// A header and the length of its payload, once that has come too.
    fn take_header(&mut self) -> io::Result<Option<(FrameHeader, usize)>> {
        let mut input = Cursor::new(self.wire.unread());
        let Some((header, length)) = FrameHeader::parse(&mut input).map_err(io::Error::other)? else {
            return Ok(None);
        };
        if header.mask.is_some() || header.rsv1 || header.rsv2 || header.rsv3 {
            return Err(io::Error::other("a frame that a browser would refuse"));
        }
        if length > MESSAGE_BYTES_MAX.saturating_sub(self.fragments.len()) as u64 {
            return Err(io::Error::other("too large a message"));
        }
        let (header_bytes, length) = (input.position() as usize, length as usize);
        if self.wire.unread().len() < header_bytes + length {
            return Ok(None);
        }
        self.wire.take(header_bytes);
        Ok(Some((header, length)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::{SinkExt, StreamExt};
    use tokio::io::DuplexStream;
    use tokio_tungstenite::WebSocketStream;
    use tokio_tungstenite::tungstenite::Message;
    use tokio_tungstenite::tungstenite::protocol::Role;
    use tokio_tungstenite::tungstenite::protocol::frame::Frame;

    /// The library is the server. Bytes pass in pieces of three.
    async fn pair() -> (Frames<DuplexStream>, WebSocketStream<DuplexStream>) {
        let (near, far) = tokio::io::duplex(3);
        (Frames::new(Wire::new(near)), WebSocketStream::from_raw_socket(far, Role::Server, None).await)
    }

    async fn next(frames: &mut Frames<DuplexStream>) -> io::Result<Vec<u8>> {
        loop {
            match frames.take(<[u8]>::to_vec)? {
                Some(message) => return Ok(message),
                None => frames.wire.receive().await?,
            }
        }
    }

    #[tokio::test]
    async fn messages_are_read_whole_until_the_close() {
        let (mut frames, mut server) = pair().await;
        let long = "x".repeat(70_000);
        let fragment =
            |text, data, is_final| Message::Frame(Frame::message(text, OpCode::Data(data), is_final));
        let sent = [
            Message::text(long.clone()),
            fragment("he", Data::Text, false),
            Message::Pong(Default::default()),
            fragment("llo", Data::Continue, true),
            Message::text("{}"),
            Message::Close(None),
        ];
        tokio::spawn(async move { server.send_all(&mut futures::stream::iter(sent).map(Ok)).await });
        for text in [long.as_str(), "hello", "{}"] {
            assert!(next(&mut frames).await.unwrap() == text.as_bytes());
        }
        assert_eq!(next(&mut frames).await.unwrap_err().to_string(), "closed");
    }

    #[tokio::test]
    async fn the_server_gets_messages_and_the_answer_to_its_ping() {
        let (mut frames, mut server) = pair().await;
        frames.push(&"x".repeat(200));
        tokio::spawn(async move { next(&mut frames).await });
        assert_eq!(server.next().await.unwrap().unwrap(), Message::text(format!("\"{}\"", "x".repeat(200))));
        server.send(Message::Ping("42".into())).await.unwrap();
        assert_eq!(server.next().await.unwrap().unwrap(), Message::Pong("42".into()));
    }
}
