//! Reads a response of HTTP/1.1.
//!
//! A general client hands each request to its connection's own task and back. Here the caller's task does it all.

use super::wire::{Stream, Wire};
use hyper::StatusCode;
use std::io::{self, ErrorKind};
use std::time::Duration;

const HEADERS_MAX: usize = 64;
const HEAD_BYTES_MAX: usize = 64 << 10;
const BODY_BYTES_MAX: usize = 32 << 20;

/// The parts of a response that the generator reads.
#[derive(Debug, Default)]
pub(in crate::centre) struct Response {
    pub(in crate::centre) status: StatusCode,
    /// The name and value of the first cookie that it sets.
    pub(in crate::centre) cookie: Option<String>,
    /// The server's proof that it speaks WebSocket.
    pub(in crate::centre) socket_accept: Option<String>,
    pub(super) retry_after: Duration,
    /// Whether its connection takes no further request.
    pub(super) is_last: bool,
    pub(super) body: Vec<u8>,
}

/// How a response marks the end of its body.
enum Framing {
    Length(usize),
    Chunks,
    Close,
}

fn malformed(what: &str) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, format!("{what} in the response"))
}

impl Response {
    /// Sends the request in the wire's output, and reads the response to it.
    pub(in crate::centre) async fn read(wire: &mut Wire<impl Stream>) -> io::Result<Self> {
        let (mut response, framing) = loop {
            wire.receive().await?;
            if let Some(head) = Self::take_head(wire)? {
                break head;
            }
        };
        match framing {
            Framing::Length(length) => response.append(wire, length).await?,
            Framing::Chunks => response.append_chunks(wire).await?,
            Framing::Close => response.append_rest(wire).await?,
        }
        Ok(response)
    }

    /// `None` until the head is complete.
    fn take_head(wire: &mut Wire<impl Stream>) -> io::Result<Option<(Self, Framing)>> {
        let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
        let mut head = httparse::Response::new(&mut headers);
        let length = match head.parse(wire.unread()) {
            Ok(httparse::Status::Complete(length)) => length,
            Ok(httparse::Status::Partial) if wire.unread().len() < HEAD_BYTES_MAX => return Ok(None),
            _ => return Err(malformed("no head of HTTP")),
        };
        let status = head.code.and_then(|code| StatusCode::from_u16(code).ok());
        let status = status.ok_or_else(|| malformed("no status"))?;
        let header = |name: &str| {
            let header = head.headers.iter().find(|header| header.name.eq_ignore_ascii_case(name))?;
            str::from_utf8(header.value).ok()
        };
        let framing = if status.is_informational() || status == StatusCode::NO_CONTENT {
            Framing::Length(0)
        } else if header("transfer-encoding").is_some() {
            Framing::Chunks
        } else if let Some(length) = header("content-length") {
            Framing::Length(length.parse().map_err(|_| malformed("a wrong length"))?)
        } else {
            Framing::Close
        };
        let wait_s: Option<u16> = header("retry-after").and_then(|wait| wait.parse().ok());
        let response = Self {
            status,
            cookie: header("set-cookie").and_then(|cookie| cookie.split(';').next()).map(str::to_owned),
            socket_accept: header("sec-websocket-accept").map(str::to_owned),
            retry_after: Duration::from_secs(wait_s.unwrap_or(0).into()),
            is_last: head.version == Some(0)
                || matches!(framing, Framing::Close)
                || header("connection").is_some_and(|wish| wish.eq_ignore_ascii_case("close")),
            body: Vec::new(),
        };
        wire.take(length);
        Ok(Some((response, framing)))
    }

    async fn append(&mut self, wire: &mut Wire<impl Stream>, length: usize) -> io::Result<()> {
        if length > BODY_BYTES_MAX - self.body.len() {
            return Err(malformed("too large a body"));
        }
        while wire.unread().len() < length {
            wire.receive().await?;
        }
        self.body.extend_from_slice(wire.take(length));
        Ok(())
    }

    async fn append_chunks(&mut self, wire: &mut Wire<impl Stream>) -> io::Result<()> {
        loop {
            let length = match httparse::parse_chunk_size(take_line(wire).await?) {
                Ok(httparse::Status::Complete((_, length))) => usize::try_from(length).unwrap_or(usize::MAX),
                _ => return Err(malformed("a wrong chunk")),
            };
            self.append(wire, length).await?;
            // The empty line follows a chunk at once, and the last one after its trailers.
            while take_line(wire).await? != b"\r\n" {}
            if length == 0 {
                return Ok(());
            }
        }
    }

    async fn append_rest(&mut self, wire: &mut Wire<impl Stream>) -> io::Result<()> {
        loop {
            self.append(wire, wire.unread().len()).await?;
            match wire.receive().await {
                Err(error) if error.kind() == ErrorKind::UnexpectedEof => return Ok(()),
                outcome => outcome?,
            }
        }
    }
}

/// The next line, with its end.
async fn take_line(wire: &mut Wire<impl Stream>) -> io::Result<&[u8]> {
    loop {
        match wire.unread().iter().position(|byte| *byte == b'\n') {
            Some(end) => return Ok(wire.take(end + 1)),
            None if wire.unread().len() < HEAD_BYTES_MAX => wire.receive().await?,
            None => return Err(malformed("too long a line")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::io::AsyncWriteExt;

    /// The server writes a text in pieces of this size, and closes. Also gives the bytes that were left unread.
    async fn read(text: &'static str, piece_bytes: usize) -> io::Result<(Response, usize)> {
        let (near, mut far) = tokio::io::duplex(piece_bytes);
        tokio::spawn(async move { far.write_all(text.as_bytes()).await });
        let mut wire = Wire::new(near);
        let response = Response::read(&mut wire).await?;
        while wire.receive().await.is_ok() {}
        Ok((response, wire.unread().len()))
    }

    #[tokio::test]
    async fn a_body_is_read_to_its_end_however_that_is_marked() {
        let chunked = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n\
            1;a=b\r\nh\r\n4\r\nello\r\n0\r\nTrailer: 1\r\n\r\n";
        for (text, body, is_last) in [
            ("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello", "hello", false),
            ("HTTP/1.1 200 OK\r\nconnection: Close\r\ncontent-length: 5\r\n\r\nhello", "hello", true),
            ("HTTP/1.1 200 OK\r\n\r\nhello", "hello", true),
            ("HTTP/1.1 204 No Content\r\n\r\n", "", false),
            (chunked, "hello", false),
        ] {
            for piece_bytes in [1, 1_000] {
                let (response, left) = read(text, piece_bytes).await.expect(text);
                assert_eq!(
                    (&response.body[..], response.is_last, left),
                    (body.as_bytes(), is_last, 0),
                    "{text}"
                );
            }
        }
    }

    #[tokio::test]
    async fn a_response_that_is_cut_short_or_too_large_is_an_error() {
        for (text, words) in [
            ("HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nhello", "closed"),
            ("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n", "closed"),
            ("HTTP/1.1 200 OK\r\nContent-Length: 99999999\r\n\r\n", "too large"),
            ("220 a mail server\r\n", "no head of HTTP"),
        ] {
            assert!(read(text, 1_000).await.expect_err(text).to_string().contains(words), "{text}");
        }
    }
}
