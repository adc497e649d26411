//! A call that only shows whether the PBX puts it through.

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use audio::{LocalEndpoint, SrtpKey};
use tokio::time::timeout;

use super::dialer::{Purpose, SipDialer};
use super::message::sdp::DISCARD_PORT;
use super::{Account, random};
use crate::{Attempt, Caller, Dialer, Event, Fault, Number, Reason, Ring};

/// Rings a number from a port of its own, and hangs up at the answer or after `ring_time`. The attempt has no status if
/// that time ran out. The caller checks that the number is allowed.
pub async fn test_call(account: Account, to: Number, ring_time: Duration) -> Result<Attempt, Fault> {
    let server = *account.servers.first().ok_or(Fault::NoAnswer)?;
    let listen = SocketAddr::new(account.listen.ip(), 0);
    let carries_audio = account.audio.is_some();
    let (dialer, mut events) =
        SipDialer::open(Account { listen, second: None, ..account }, Purpose::TestCall(server)).await?;
    let ring = Ring { to, shown: Caller::default(), from: None, with: None };
    let party = if carries_audio {
        // The trunk must see the codecs and the encryption of a real call.
        let address = (Ipv4Addr::UNSPECIFIED, DISCARD_PORT).into();
        dialer.ring_with_media(ring, LocalEndpoint { address, key: SrtpKey(random::bytes()) }).await
    } else {
        dialer.ring(ring).await
    };
    let party = party.map_err(|_| Fault::NoAnswer)?;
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
    dialer.hang_up(party, Reason::Unavailable).await;
    dialer.stop().await;
    Ok(attempt.unwrap_or(Attempt { has_rung, duration: ring_time, ..Attempt::default() }))
}
