//! The one client for addresses that administrators configure. It connects to the very addresses that it has checked,
//! follows no redirect, and reads no body.

use crate::{Network, Problem, Result};
use axum::http::{Request, StatusCode, Uri, header};
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use tokio::net::{TcpStream, lookup_host};
use tokio_util::either::Either;
use tokio_util::task::AbortOnDropHandle;

pub(super) const REQUEST_MAX: Duration = Duration::from_secs(10);

/// Ranges that are not the public internet, or that lead into IPv4 unseen.
static PRIVATE: LazyLock<Vec<Network>> = LazyLock::new(|| {
    let ranges = "0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.168.0.0/16 \
        198.18.0.0/15 224.0.0.0/3 ::/3 2001::/32 2002::/16 4000::/2 8000::/1";
    ranges.split(' ').map(|range| range.parse().expect("a range")).collect()
});

fn check(address: IpAddr, secure: bool, allowed: &[Network]) -> Result {
    if Network::any_has(allowed, address) {
        Ok(())
    } else if Network::any_has(&PRIVATE, address) {
        Err(Problem::invalid(
            "the webhook has a private address: an operator can allow it with --webhook-networks",
        ))
    } else if secure {
        Ok(())
    } else {
        Err(Problem::invalid("a webhook on the internet needs https://"))
    }
}

fn unreachable(error: impl std::fmt::Display) -> Problem {
    Problem::unavailable(format!("the app cannot be reached: {error}"))
}

/// Posts JSON, and returns the answer's status.
pub(super) async fn post(
    url: &str,
    headers: &[(&str, String)],
    body: String,
    allowed: &[Network],
) -> Result<StatusCode> {
    let uri = access::http::target(url).map_err(|fault| Problem::invalid(format!("the webhook {fault}")))?;
    let target = uri.query().map_or_else(|| uri.path().to_owned(), |query| format!("{}?{query}", uri.path()));
    let request = Request::post(target)
        .header(header::HOST, uri.authority().map_or("", |authority| authority.as_str()))
        .header(header::USER_AGENT, "centralita");
    let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, value));
    let request =
        request.header(header::CONTENT_TYPE, "application/json").body(body).map_err(Problem::invalid)?;
    tokio::time::timeout(REQUEST_MAX, exchange(&uri, request, allowed)).await.map_err(unreachable)?
}

async fn exchange(uri: &Uri, request: Request<String>, allowed: &[Network]) -> Result<StatusCode> {
    let (secure, host) =
        (uri.scheme_str() != Some("http"), uri.host().unwrap_or_default().trim_matches(['[', ']']));
    let port = uri.port_u16().unwrap_or(if secure { 443 } else { 80 });
    let addresses: Vec<SocketAddr> = lookup_host((host, port)).await.map_err(unreachable)?.collect();
    addresses.iter().try_for_each(|address| check(address.ip(), secure, allowed))?;
    let plain = TcpStream::connect(addresses.as_slice()).await.map_err(unreachable)?;
    let stream = if secure {
        let name = host.to_owned().try_into().map_err(Problem::invalid)?;
        let connector = tokio_rustls::TlsConnector::from(Arc::clone(&messages::tls::CLIENT));
        Either::Left(connector.connect(name, plain).await.map_err(unreachable)?)
    } else {
        Either::Right(plain)
    };
    let (mut sender, connection) =
        hyper::client::conn::http1::handshake(hyper_util::rt::TokioIo::new(stream))
            .await
            .map_err(unreachable)?;
    let _connection = AbortOnDropHandle::new(tokio::spawn(connection));
    Ok(sender.send_request(request).await.map_err(unreachable)?.status())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn private_addresses_need_a_listing_and_public_ones_tls() {
        let passes = |address: &str, secure| {
            check(address.parse().unwrap(), secure, &["10.1.0.0/16".parse().unwrap()]).is_ok()
        };
        for private in [
            "127.0.0.1",
            "0.0.0.0",
            "10.2.0.1",
            "169.254.0.1",
            "100.64.0.1",
            "::1",
            "::ffff:192.168.0.1",
            "fd00::1",
            "64:ff9b::a00:1",
        ] {
            assert!(!passes(private, true), "{private}");
        }
        assert!(passes("10.1.0.1", false) && passes("203.0.113.1", true) && passes("2001:db8::1", true));
        assert!(!passes("203.0.113.1", false));
    }
}
