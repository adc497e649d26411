//! The handle and messages of a desk session, on the node that the desk is connected to.

use crate::desk_sessions::DeskSession;
use crate::{CallError, Engine};
use routing::command::Desk;
use routing::entry::Request;
use routing::view::DeskView;
use routing::{AgentId, Command, Done, Epoch, Event, RequestId, Sequence};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;

/// A desk's request for a session.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionHello {
    /// Which agent.
    pub agent: AgentId,
    /// Made once per session intent: a retry of the same hello gets the same epoch.
    pub request_id: RequestId,
    /// Resume: the last cursor this desk saw.
    pub cursor: Option<Sequence>,
    /// Resume: the epoch this desk had. Kept if it is still live.
    pub epoch: Option<Epoch>,
}

/// A message to a desk.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SessionMessage {
    /// Everything the desk must show, again (after a leader change); what it shows beyond that
    /// is over.
    Welcome(Box<DeskView>),
    /// Something happened that concerns this desk. In order, each once, all after the last
    /// welcome's cursor. Before the offer of a callback the request for it is said again: no offer says whom to call.
    Event(Box<Event>),
    /// The inbox of one of the agent's queues changed, so the desk should list it again if it is shown. Further changes
    /// are merged into this message until the desk has received it.
    InboxChanged,
    /// The session is over; nothing follows.
    Ended(SessionEnd),
}

/// Why a session ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum SessionEnd {
    /// The desk closed it.
    #[error("closed")]
    Closed,
    /// A newer session of the same agent took over.
    #[error("replaced by a newer session")]
    Replaced,
    /// A supervisor logged the agent out.
    #[error("logged out")]
    LoggedOut,
    /// Nothing was heard from the desk for the time of the lease.
    #[error("the desk was silent for longer than its lease")]
    LeaseLost,
    /// The agent was deleted.
    #[error("the agent was deleted")]
    AgentDeleted,
    /// The desk did not take its messages fast enough; connect again to get the present state.
    #[error("the desk reads too slowly: connect again")]
    TooSlow,
    /// The shard's leader cannot be reached for longer than the lease; connect again.
    #[error("the shard has no reachable leader: connect again")]
    Unreachable,
    /// The node stops; connect to another one.
    #[error("this node is stopping: connect to another one")]
    Stopping,
}

/// An open session. Dropping it without [`SessionHandle::close`] leaves the lease to run out, so
/// that the desk may come back with its epoch, at this node or another.
#[derive(Debug)]
pub struct Session {
    /// What the desk must send with everything.
    pub epoch: Epoch,
    /// Everything the desk must show at first.
    pub welcome: DeskView,
    /// What follows; bounded. Ends after `Ended`.
    pub messages: mpsc::Receiver<SessionMessage>,
    /// For what the desk sends.
    pub handle: SessionHandle,
}

/// The sending half of a session; cheap to clone. With the last clone the session leaves this
/// node.
#[derive(Debug, Clone)]
pub struct SessionHandle {
    seated: Arc<SessionGuard>,
}

#[derive(Debug)]
struct SessionGuard {
    session: Arc<DeskSession>,
    epoch: Epoch,
    engine: Engine,
}

impl Drop for SessionGuard {
    fn drop(&mut self) {
        self.engine.leave(&self.session);
    }
}

impl SessionHandle {
    pub(crate) fn new(session: Arc<DeskSession>, epoch: Epoch, engine: Engine) -> Self {
        Self { seated: Arc::new(SessionGuard { session, epoch, engine }) }
    }

    /// Whose session it is.
    #[must_use]
    pub fn agent(&self) -> AgentId {
        self.seated.session.agent
    }

    /// Its epoch.
    #[must_use]
    pub fn epoch(&self) -> Epoch {
        self.seated.epoch
    }

    /// The desk was heard of: renews the lease. Any message of the desk counts. Never waits; beats
    /// of a node's sessions travel together.
    pub fn heartbeat(&self) {
        self.seated.engine.heard(&self.seated.session);
    }

    /// A heartbeat that also reports user activity, which keeps an idle agent available in a domain with an idle
    /// timeout. It may be called at any rate: at most four entries are logged per timeout.
    pub fn note_user_activity(&self) {
        self.seated.session.show();
        self.heartbeat();
    }

    /// Carries out a command of the desk; counts as a heartbeat. Events of it come as messages.
    ///
    /// # Errors
    /// See [`CallError`].
    pub async fn submit(&self, request: Request, deadline: Duration) -> Result<Done, CallError> {
        self.heartbeat();
        self.seated.engine.execute(request, deadline).await
    }

    /// The desk leaves on purpose.
    ///
    /// # Errors
    /// See [`CallError`]; then the lease runs out by itself once the session is dropped.
    pub async fn close(&self, request_id: RequestId, deadline: Duration) -> Result<Done, CallError> {
        let desk = Desk { agent: self.agent(), epoch: self.epoch() };
        let command = Command::CloseSession { desk };
        let domain = desk.agent.domain;
        let request = Request { id: Some(request_id), domain, expected_version: None, command };
        self.seated.engine.execute(request, deadline).await
    }
}
