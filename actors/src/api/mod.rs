//! The engine's interface for the node's gRPC services.

mod access;
mod cluster;
mod error;
mod query;
mod session;
mod too_old;
mod watch;

pub use access::{Act, Tokens};
pub use cluster::{
    Account, AlarmNote, ClusterState, Figures, Joined, MoveProgress, MoveState, NodeStage, NodeState,
    PlacedDomain, Replica, ShardState,
};
pub use error::{CallError, StartError, WatchError};
pub use query::{Answer, Found, Query};
pub use session::{Session, SessionEnd, SessionHandle, SessionHello, SessionMessage};
pub use too_old::TooOld;
pub use watch::Watch;
