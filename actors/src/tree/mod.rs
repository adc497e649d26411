//! The supervision tree. The node supervises the shards that it leads and the conversations that are watched here. A
//! shard supervises its agents and queues. Agents, queues and conversations start on demand and stop when idle.
//!
//! Mailboxes have no bound of their own, so none is filled by the outside: what wakes an actor is
//! a flag that is set once until the actor has looked ([`crate::shard::Desks`]). No actor has a
//! registered name, since names are process-wide.

mod agent;
mod conversation;
mod node;
mod queue;
mod restarts;
mod shard;
mod transfer_sender;

pub(crate) use agent::AgentMessage;
pub(crate) use conversation::{ConversationMessage, Watcher};
pub(crate) use node::{NodeActor, NodeArguments, NodeMessage};
pub(crate) use queue::QueueMessage;
pub(crate) use shard::ShardMessage;
