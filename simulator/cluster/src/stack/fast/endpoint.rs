//! A running node's endpoint on the simulated network.

use consensus::PeerService;
use tonic::service::Routes;

/// The entry point for connections to a running node.
#[derive(Clone)]
pub(super) struct Endpoint {
    /// For clients.
    pub(super) routes: Routes,
    /// For peers.
    pub(super) peers: PeerService,
}
