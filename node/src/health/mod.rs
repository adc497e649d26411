//! The health port: `/livez`, `/readyz` and `/metrics` over HTTP.

use crate::config::Settings;
use crate::failure::{Failure, Kind};
use axum::Router;
use axum::http::StatusCode;
use axum::routing::get;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use tokio::net::TcpListener;

/// Whether the process should be given work. Clones share the answer.
#[derive(Debug, Clone, Default)]
pub(crate) struct Readiness(Arc<AtomicBool>);

impl Readiness {
    pub(crate) fn set(&self, ready: bool) {
        self.0.store(ready, Ordering::Relaxed);
    }

    pub(crate) fn get(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }
}

/// Serves the port until the process ends, if it is enabled.
pub(crate) async fn start(settings: &Settings) -> Result<Readiness, Failure> {
    let readiness = Readiness::default();
    let Some(address) = &settings.health else { return Ok(readiness) };
    let listener = TcpListener::bind(address).await.map_err(|error| {
        Failure::new(Kind::Listen, format!("cannot listen at {address}: {error}"))
            .remedy("choose another address with --health HOST:PORT")
    })?;
    let ready = readiness.clone();
    let ready = move || {
        std::future::ready(if ready.get() { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE })
    };
    let routes = Router::new().route("/livez", get(async || "ok\n")).route("/readyz", get(ready));
    tokio::spawn(axum::serve(listener, routes).into_future());
    Ok(readiness)
}
