//! A dialer that uses a SIP account at a PBX, or at each of two trunks, and controls calls as a back-to-back user agent (RFC 3725).
//!
//! From the bottom up: `message` parses; `sockets` admits only the PBX; `stack` runs rsipstack's transactions on them;
//! `server_transactions`, `outgoing_invite` and `registration` follow one transaction each; and `engine` knows the
//! parties. `docs/contribute/decisions/0057-voice.md` has the reasons.

mod account;
mod ack;
mod connection;
mod dialer;
mod dialog;
mod digest;
mod engine;
mod incoming;
mod input;
mod lookups;
mod message;
mod next_hop;
mod offer_answer;
mod outgoing_invite;
mod random;
mod registration;
mod server_transactions;
mod sockets;
pub mod srv;
mod stack;
mod standby;
mod test_call;
#[cfg(test)]
mod tests;
mod trace;
mod transport;
mod unknown_senders;

use std::net::SocketAddr;
use std::sync::Arc;

pub use account::{
    Account, AudioRules, InvalidPeer, Lookup, Notation, Peer, Reach, Srtp, TraceSink, Transport,
};
use dialer::{Purpose, SipDialer};
pub(crate) use message::status::end_of;
use registration::Registration;
use sockets::Sockets;
pub use standby::{ActivePort, Secret, Standby, StandbyFault};
pub use test_call::test_call;
pub use trace::{CallTrace, RawTrace, TracedMessage, Way};
use tracing::Dispatch;
use tracing::instrument::WithSubscriber;

use crate::{Dialer, Events, Fault, Trunk};

/// Opens our port and starts to register. It fails only for the port, or without servers: errors at the PBX come as
/// events.
pub async fn open(account: Account) -> Result<(Arc<dyn Dialer>, Events), Fault> {
    let (dialer, events) = SipDialer::open(account, Purpose::Line).await?;
    Ok((Arc::new(dialer), events))
}

/// Asks the PBX whether it takes the account, from a port of its own. A registration stays as it is.
pub async fn check(account: &Account) -> Result<(), Fault> {
    let listen = SocketAddr::new(account.listen.ip(), 0);
    let (unread, _) = tokio::sync::mpsc::channel(1);
    let (sockets, _) = Sockets::open(Account { listen, ..account.clone() }, Trunk::First, &unread).await?;
    let _guard = sockets.stack.guard();
    let registration = Registration::new(sockets.stack.clone());
    let mut outcome = Err(Fault::NoAnswer);
    for server in &account.servers {
        let checking = async {
            let closed = sockets.connect(*server).await?;
            closed.run_until_cancelled(registration.check()).await.unwrap_or(Err(Fault::NoAnswer))
        };
        // As in the stack's tasks, rsipstack's log is kept out.
        outcome = checking.with_subscriber(Dispatch::none()).await;
        if outcome != Err(Fault::NoAnswer) {
            break;
        }
    }
    outcome
}
