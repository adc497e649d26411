//! A call that only shows whether the PBX puts it through.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::time::timeout;

use super::Account;
use super::dialer::{Purpose, SipDialer};
use crate::{Attempt, Caller, Dialer, Event, Fault, Number, Ring};

/// Rings a number from a port of its own, and hangs up at the answer or after `ring_time`. The attempt has no status if
/// that time ran out. The caller checks that the number is allowed.
pub async fn test_call(account: Account, to: Number, ring_time: Duration) -> Result<Attempt, Fault> {
    let server = *account.servers.first().ok_or(Fault::NoAnswer)?;
    let listen = SocketAddr::new(account.listen.ip(), 0);
    let (dialer, mut events) =
        SipDialer::open(Account { listen, ..account }, Purpose::TestCall(server)).await?;
    dialer.ring(Ring { to, shown: Caller::default(), with: None }).await.map_err(|_| Fault::NoAnswer)?;
    let mut has_rung = false;
    let outcome = async {
        loop {
            match events.recv().await? {
                Event::Ringing(_) => has_rung = true,
                Event::Attempted(_, attempt) => return Some(*attempt),
                _ => {}
            }
        }
    };
    let attempt = timeout(ring_time, outcome).await.ok().flatten();
    dialer.stop().await;
    Ok(attempt.unwrap_or(Attempt { has_rung, duration: ring_time, ..Attempt::default() }))
}
