//! The WebSocket protocol. Unlike axum's sockets, these send a large message in small frames: a socket keeps a buffer of
//! its largest frame for as long as it lives, and a large centre's directory has over a megabyte.

use crate::{Problem, Result};
use axum::body::Bytes;
use axum::extract::FromRequestParts;
use axum::extract::ws::WebSocketUpgrade;
use axum::http::request::Parts;
use axum::http::{StatusCode, Version, header};
use axum::response::{IntoResponse, Response};
use futures::SinkExt;
use hyper::upgrade::{OnUpgrade, Upgraded};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;
use tokio_tungstenite::tungstenite::protocol::frame::Frame;
use tokio_tungstenite::tungstenite::protocol::frame::coding::{Data, OpCode};
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};
use tokio_tungstenite::tungstenite::{self, Message};

const READ_BUFFER_BYTES: usize = 1 << 10;
const FRAME_BYTES_MAX: usize = 16 << 10;

pub(super) type WebSocket = WebSocketStream<TokioIo<Upgraded>>;

/// Checks a request for a socket. Returns its response, and the socket once that was sent, unless the browser is gone.
pub(super) async fn accept(
    head: &mut Parts,
    message_bytes_max: usize,
) -> Result<(Response, impl Future<Output = Option<WebSocket>> + use<>)> {
    let connection = head.extensions.get::<OnUpgrade>().cloned();
    drop(WebSocketUpgrade::from_request_parts(head, &()).await.map_err(Problem::invalid)?);
    let config = WebSocketConfig::default()
        .read_buffer_size(READ_BUFFER_BYTES)
        .max_frame_size(Some(message_bytes_max))
        .max_message_size(Some(message_bytes_max));
    let socket = async move {
        let connection = TokioIo::new(connection?.await.ok()?);
        Some(WebSocket::from_raw_socket(connection, Role::Server, Some(config)).await)
    };
    Ok((response(head), socket))
}

fn response(head: &Parts) -> Response {
    match head.headers.get(header::SEC_WEBSOCKET_KEY).filter(|_| head.version <= Version::HTTP_11) {
        Some(key) => {
            let headers = [
                (header::CONNECTION, "upgrade".to_owned()),
                (header::UPGRADE, "websocket".to_owned()),
                (header::SEC_WEBSOCKET_ACCEPT, derive_accept_key(key.as_bytes())),
            ];
            (StatusCode::SWITCHING_PROTOCOLS, headers).into_response()
        }
        // HTTP/2 has no handshake beyond its CONNECT.
        None => StatusCode::OK.into_response(),
    }
}

/// Sends a text that is not empty. The socket is unusable if this is cancelled.
pub(super) async fn send_text<S: AsyncRead + AsyncWrite + Unpin>(
    socket: &mut WebSocketStream<S>,
    text: String,
) -> tungstenite::Result<()> {
    let (mut rest, mut kind) = (Bytes::from(text), Data::Text);
    while !rest.is_empty() {
        let part = rest.split_to(rest.len().min(FRAME_BYTES_MAX));
        socket.send(Message::Frame(Frame::message(part, OpCode::Data(kind), rest.is_empty()))).await?;
        kind = Data::Continue;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::StreamExt;

    #[tokio::test]
    async fn a_long_text_arrives_whole_in_small_frames() {
        let (server, client) = tokio::io::duplex(1 << 20);
        let small_frames = WebSocketConfig::default().max_frame_size(Some(FRAME_BYTES_MAX));
        let mut server = WebSocketStream::from_raw_socket(server, Role::Server, None).await;
        let mut client = WebSocketStream::from_raw_socket(client, Role::Client, Some(small_frames)).await;
        // A frame ends within one of these characters.
        for text in ["€".repeat(FRAME_BYTES_MAX), "{}".to_owned()] {
            send_text(&mut server, text.clone()).await.unwrap();
            assert_eq!(client.next().await.unwrap().unwrap(), Message::text(text));
        }
    }
}
