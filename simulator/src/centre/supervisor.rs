//! A supervisor who watches Live, with its list of conversations.

use super::figures::Measure;
use super::http::{Caller, Fault, PAUSE};
use super::responses::Kind;
use super::socket::Socket;
use serde_json::json;
use std::convert::Infallible;
use tokio::time::Instant;

pub(super) async fn run(caller: Caller) {
    let mut updated_at = Instant::now();
    loop {
        let Err(fault) = watch(&caller, &mut updated_at).await;
        caller.meter.note_retry(fault);
        tokio::time::sleep(PAUSE).await;
    }
}

async fn watch(caller: &Caller, updated_at: &mut Instant) -> Result<Infallible, Fault> {
    let mut socket = Socket::open(caller, "/api/live/socket").await?;
    socket.send(&json!({ "type": "wish", "zone": "UTC", "period": "today", "list": {} }));
    loop {
        if socket.next().await?.kind == Kind::Changes {
            caller.meter.record(Measure::LiveGap, std::mem::replace(updated_at, Instant::now()));
        }
    }
}
