//! A connection to a node.

use consensus::NodeId;
use tonic::body::Body;
use tower::util::BoxCloneSyncService;

/// Calls to one node: what generated clients are made over (`RoutingClient::new(line)`).
pub type Connection =
    BoxCloneSyncService<http::Request<Body>, http::Response<Body>, Box<dyn std::error::Error + Send + Sync>>;

/// Connects one client location to the nodes.
pub trait Connector: Send + Sync {
    /// A line to a node. It connects when it is first used, and again after it broke; whether
    /// the node can be reached is seen by calling.
    fn line(&self, node: NodeId) -> Connection;
}
