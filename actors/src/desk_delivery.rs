//! Sends messages for desks to the nodes that those desks are connected to.

use crate::desk_sessions::DeskSessions;
use crate::wire::{Parcel, PeerCast};
use consensus::{NodeId, Peers};
use std::sync::Arc;

/// The parcel was not sent; nothing is queued for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unsent {
    /// Too much waits for that node.
    Full,
    /// There is no stream with that node; it attaches its sessions again when there is.
    Gone,
}

#[derive(Clone)]
pub(crate) struct DeskDelivery {
    pub(crate) this: NodeId,
    pub(crate) peers: Peers,
    pub(crate) desk_sessions: Arc<DeskSessions>,
}

impl DeskDelivery {
    pub(crate) fn send(&self, to: NodeId, parcel: Parcel) -> Result<(), Unsent> {
        if to == self.this {
            // A session that is gone here was detached from its shard when it went.
            self.desk_sessions.deliver(parcel);
            return Ok(());
        }
        let cast = codec::encode(&PeerCast::Deliver(parcel));
        self.peers.cast(to, cast.into()).map_err(|_| match self.peers.connected(to) {
            true => Unsent::Full,
            false => Unsent::Gone,
        })
    }
}
