//! Accepts a port's HTTP connections, and enforces their timeouts.

use super::routes;
use access::tls::{self, Acceptor, Connection};
use axum::Router;
use futures::StreamExt;
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use hyper_util::service::TowerToHyperService;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use web_base::Tier;
use web_base::http::Port;

const FIRST_HEAD_MAX: Duration = Duration::from_secs(15);
/// Includes the idle time before a request, so it is above the 60 s for which proxies keep connections.
const HEAD_MAX: Duration = Duration::from_secs(75);
const HEAD_BYTES_MAX: u32 = 64 << 10;
/// The part of a response that a stream keeps for a stalled reader.
const SEND_BUFFER_BYTES_MAX: usize = 64 << 10;
const STREAMS_MAX: u32 = 256;

pub(crate) async fn serve(tier: Arc<Tier>, listener: TcpListener, port: Port) {
    let (config, router) = (&tier.config, routes::router(&tier, port));
    let acceptor = Acceptor {
        mode: config.tls,
        identity: config.identity.clone(),
        protocols: tls::HTTP,
        per_address: Some(config.limits.address_connections),
        proxies: config.proxies.clone(),
        ..Acceptor::default()
    };
    let mut incoming = acceptor.incoming(listener);
    while let Some(Some(connection)) = tier.stop.run_until_cancelled(incoming.next()).await {
        tier.tasks.spawn(serve_connection(connection, router.clone(), port, tier.stop.clone()));
    }
}

async fn serve_connection(connection: Connection, router: Router, port: Port, stop: CancellationToken) {
    let (peer, router, asked) = (connection.peer.clone(), TowerToHyperService::new(router), Notify::new());
    let service = service_fn(|mut request: hyper::Request<hyper::body::Incoming>| {
        asked.notify_one();
        request.extensions_mut().insert((peer.clone(), port));
        routes::trim_slashes(request.uri_mut());
        router.call(request)
    });
    let mut http = Builder::new(TokioExecutor::new());
    http.http1().timer(TokioTimer::new()).header_read_timeout(HEAD_MAX).max_buf_size(HEAD_BYTES_MAX as usize);
    http.http2()
        .timer(TokioTimer::new())
        .enable_connect_protocol()
        .max_send_buf_size(SEND_BUFFER_BYTES_MAX)
        .keep_alive_interval(HEAD_MAX)
        .max_header_list_size(HEAD_BYTES_MAX)
        .max_concurrent_streams(STREAMS_MAX);
    let mut served = std::pin::pin!(http.serve_connection_with_upgrades(TokioIo::new(connection), service));
    tokio::select! {
        _ = &mut served => return,
        Err(_) = tokio::time::timeout(FIRST_HEAD_MAX, asked.notified()) => return,
        () = stop.cancelled() => served.as_mut().graceful_shutdown(),
    }
    let _ = served.await;
}
