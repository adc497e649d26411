//! ICE over TCP, for browsers whose network blocks UDP. Each datagram follows its length (RFC 4571).

use super::routes::Routes;
use crate::lock;
use crate::server::udp::{self, DATAGRAM_BYTES_MAX};
use access::tls::{Acceptor, Connection};
use futures::StreamExt;
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use str0m::net::Protocol;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};
use tokio::net::TcpListener;
use tokio::sync::mpsc;
use tokio::time::timeout;

const CONNECTIONS_MAX: usize = 4_096;
/// A whole office can be behind one address.
const CONNECTIONS_PER_ADDRESS_MAX: u32 = 1_024;
const FIRST_CHECK_MAX: Duration = Duration::from_secs(5);
const SILENCE_MAX: Duration = Duration::from_secs(60);
/// About a second of audio.
const QUEUED_FRAMES_MAX: usize = 64;

pub(super) fn frame(bytes: &[u8]) -> Vec<u8> {
    let length = bytes.len() as u16;
    [&length.to_be_bytes(), bytes].concat()
}

pub(super) async fn serve(listener: TcpListener, routes: Arc<Mutex<Routes>>) {
    let acceptor = Acceptor { per_address: Some(CONNECTIONS_PER_ADDRESS_MAX), ..Acceptor::default() };
    acceptor
        .incoming(listener)
        .for_each_concurrent(CONNECTIONS_MAX, |connection| carry(connection, &routes))
        .await;
}

async fn carry(connection: Connection, routes: &Mutex<Routes>) {
    let address = connection.peer.address;
    let (frames, queued) = mpsc::channel(QUEUED_FRAMES_MAX);
    lock(routes).streams.insert(address, frames);
    let (reader, writer) = tokio::io::split(connection);
    tokio::select! {
        _ = read(BufReader::new(reader), address, routes) => {}
        _ = write(writer, queued) => {}
    }
    lock(routes).streams.remove(&address);
}

/// Ends at the first datagram that belongs to no browser.
async fn read(
    mut reader: impl AsyncRead + Unpin,
    address: SocketAddr,
    routes: &Mutex<Routes>,
) -> io::Result<()> {
    let mut buffer = [0; DATAGRAM_BYTES_MAX];
    let mut time_max = FIRST_CHECK_MAX;
    loop {
        let length = timeout(time_max, reader.read_u16()).await??;
        let datagram = buffer.get_mut(..length.into()).ok_or(io::ErrorKind::InvalidData)?;
        timeout(time_max, reader.read_exact(datagram)).await??;
        if !lock(routes).deliver((Protocol::Tcp, address), datagram, udp::since_1970()) {
            return Ok(());
        }
        time_max = SILENCE_MAX;
    }
}

async fn write(mut writer: impl AsyncWrite + Unpin, mut queued: mpsc::Receiver<Vec<u8>>) -> io::Result<()> {
    while let Some(frame) = queued.recv().await {
        writer.write_all(&frame).await?;
    }
    Ok(())
}
