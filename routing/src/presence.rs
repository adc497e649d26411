//! The idle timeout, and statuses forced by a supervisor (docs/integrate/agents.md).

use crate::command::{By, Intent};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The reason of an agent who is unavailable since nobody was at its desk.
pub const IDLE: &str = "idle";

/// Bounds of an idle timeout.
pub mod limits {
    use crate::Span;

    /// Shortest: several heartbeats of a desk.
    pub const IDLE_MIN: Span = Span::seconds(10);
    /// Longest.
    pub const IDLE_MAX: Span = Span::seconds(86_400);
}

/// A status that an agent must keep until a supervisor sets another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Forced {
    /// The only intent that its desk may set.
    pub intent: Intent,
    /// Who said so.
    pub by: By,
}

/// Why a desk may not set another presence, and what to do.
impl fmt::Display for Forced {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.by {
            By::Supervisor(name) => write!(f, "supervisor {name}")?,
            _ => f.write_str("the system")?,
        }
        f.write_str(" holds the agent to ")?;
        match &self.intent {
            Intent::Available => f.write_str("available")?,
            Intent::Unavailable { reason } => write!(f, "unavailable ({reason})")?,
            Intent::Draining { next } => write!(f, "draining (then {next})")?,
        }
        f.write_str(": ask a supervisor to set another presence")
    }
}
