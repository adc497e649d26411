//! One address of the tier, and its connections.

use super::{Fault, Response, Wire};
use crate::centre::open_files;
use access::tls::{self, Trust};
use anyhow::Context;
use hyper::Uri;
use rustix::io::Errno;
use std::sync::{Arc, Mutex, PoisonError};
use tokio::sync::Semaphore;

const CONNECTIONS_MAX: usize = 2_000;

pub(in crate::centre) struct Endpoint {
    /// Scheme, host and port, as a browser writes them.
    pub(in crate::centre) origin: String,
    pub(super) host: String,
    /// With the port.
    address: String,
    trust: Option<Trust>,
    idle: Mutex<Vec<Wire>>,
    places: Semaphore,
}

impl Endpoint {
    pub(in crate::centre) fn new(url: &str, trust: &Trust) -> anyhow::Result<Arc<Self>> {
        let wrong = || format!("'{url}' is no address of the pages: it looks like https://desk.example.com");
        let uri: Uri = url.trim().to_lowercase().parse().with_context(wrong)?;
        let (scheme, usual_port) = match uri.scheme_str() {
            Some("http") => ("http", 80),
            Some("https") => ("https", 443),
            _ => anyhow::bail!(wrong()),
        };
        let name = uri.host().with_context(wrong)?;
        let port = uri.port_u16().unwrap_or(usual_port);
        let address = format!("{name}:{port}");
        let host = if port == usual_port { name.to_owned() } else { address.clone() };
        Ok(Arc::new(Self {
            origin: format!("{scheme}://{host}"),
            host,
            address,
            trust: (scheme == "https").then(|| trust.clone()),
            idle: Mutex::default(),
            places: Semaphore::new(CONNECTIONS_MAX),
        }))
    }

    pub(in crate::centre) async fn connect(&self) -> Result<Wire, Fault> {
        // Boxed, since the handshake of TLS would make the future of every request large.
        match Box::pin(tls::connect(&self.address, self.trust.as_ref(), tls::HTTP_1)).await {
            Ok(connection) => Ok(Wire::new(connection)),
            Err(error) if Errno::from_io_error(&error) == Some(Errno::MFILE) => {
                Err(Fault::unreached("the generator has too many open files", open_files::REMEDY))
            }
            Err(error) => Err(Fault::unreached(&self.origin, error)),
        }
    }

    fn take_idle(&self) -> Option<Wire> {
        let mut idle = self.idle.lock().unwrap_or_else(PoisonError::into_inner);
        std::iter::from_fn(|| idle.pop()).find_map(|mut wire| wire.is_quiet().then_some(wire))
    }

    /// Sends the request that `write` adds to a connection's output.
    pub(super) async fn exchange(&self, write: impl FnOnce(&mut Vec<u8>)) -> Result<Response, Fault> {
        let _place = self.places.acquire().await;
        let mut wire = match self.take_idle() {
            Some(wire) => wire,
            None => self.connect().await?,
        };
        write(&mut wire.output);
        let response =
            Response::read(&mut wire).await.map_err(|error| Fault::unreached(&self.origin, error))?;
        if !response.is_last {
            self.idle.lock().unwrap_or_else(PoisonError::into_inner).push(wire);
        }
        Ok(response)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    #[test]
    fn an_origin_is_written_as_browsers_do() {
        for (typed, origin) in [
            (" HTTPS://Desk.Example.com:443/sign-in ", "https://desk.example.com"),
            ("http://127.0.0.1:7480", "http://127.0.0.1:7480"),
            ("http://[::1]:7480/", "http://[::1]:7480"),
        ] {
            assert_eq!(Endpoint::new(typed, &Trust::System).expect(typed).origin, origin);
        }
        for typed in ["", "desk.example.com", "127.0.0.1:7480", "ftp://example.com"] {
            assert!(Endpoint::new(typed, &Trust::System).is_err(), "{typed}");
        }
    }

    #[tokio::test]
    async fn a_connection_serves_again_unless_the_server_has_closed_it() {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let endpoint =
            Endpoint::new(&format!("http://{}", listener.local_addr().unwrap()), &Trust::System).unwrap();
        // Each connection answers two requests with its number.
        tokio::spawn(async move {
            for number in 1..=4 {
                let (mut stream, _) = listener.accept().await.unwrap();
                for _ in 0..2 {
                    if stream.read_u8().await.is_ok() {
                        let answer = format!("HTTP/1.1 200 OK\r\ncontent-length: 1\r\n\r\n{number}");
                        stream.write_all(answer.as_bytes()).await.unwrap();
                    }
                }
            }
        });
        for number in [b"1", b"1", b"2"] {
            assert_eq!(endpoint.exchange(|output| output.push(b'?')).await.unwrap().body, number);
        }
    }
}
