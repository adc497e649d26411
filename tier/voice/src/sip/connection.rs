//! Carries SIP messages on one TCP or TLS connection.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use rsipstack::transport::TransportEvent;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::sync::mpsc;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use super::message::parser;
use super::stack::Stack;
use super::trace::{Tracer, Way};
use super::transport::Link;

/// The messages that may wait to be written to a connection.
const OUTGOING_MAX: usize = 256;
const WRITE_TIME: Duration = Duration::from_secs(10);
/// A connection on which nothing comes is closed. A call's probes and the registration come sooner.
const IDLE_TIME: Duration = Duration::from_secs(600);

/// Reads and writes a connection in a task of its own, until either fails or `closed` is cancelled.
pub async fn carry(
    stack: &Arc<Stack>,
    stream: impl AsyncRead + AsyncWrite + Send + 'static,
    peer: SocketAddr,
    closed: CancellationToken,
) -> Option<Link> {
    let guard = closed.clone().drop_guard();
    let (sender, outgoing) = mpsc::channel(OUTGOING_MAX);
    let link = Link::of_stream(sender, peer, closed.clone()).await.ok()?;
    let (reader, writer) = tokio::io::split(stream);
    let reading = read_stream(stack.clone(), reader, link.clone(), peer);
    let writing = write_stream(stack.tracer.clone(), writer, outgoing, peer);
    stack.spawn(async move {
        let _guard = guard;
        tokio::select! {
            _ = reading => {}
            _ = writing => {}
            () = closed.cancelled() => {}
        }
    });
    Some(link)
}

async fn read_stream(
    stack: Arc<Stack>,
    mut reader: impl AsyncRead + Unpin,
    link: Link,
    peer: SocketAddr,
) -> Option<()> {
    let mut buffer = Vec::new();
    let mut chunk = vec![0; 4_096];
    loop {
        let len = timeout(IDLE_TIME, reader.read(&mut chunk)).await.ok()?.ok().filter(|len| *len > 0)?;
        buffer.extend_from_slice(&chunk[..len]);
        while let Some(frame) = parser::take_frame(&mut buffer).ok()? {
            stack.receive(&frame, link.clone(), peer).await;
        }
    }
}

async fn write_stream(
    tracer: Arc<Tracer>,
    mut writer: impl AsyncWrite + Unpin,
    mut outgoing: mpsc::Receiver<TransportEvent>,
    peer: SocketAddr,
) -> Option<()> {
    while let TransportEvent::Incoming(message, ..) = outgoing.recv().await? {
        let bytes = message.to_bytes();
        tracer.note(Way::Sent, peer, &bytes);
        let writing = async {
            writer.write_all(&bytes).await?;
            writer.flush().await
        };
        timeout(WRITE_TIME, writing).await.ok()?.ok()?;
    }
    None
}
