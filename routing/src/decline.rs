//! Decline reasons, a domain setting. Each sets how long a declined conversation is not offered to that agent again.
//! docs/contribute/rules.md has the specification.

use crate::Span;
use serde::{Deserialize, Serialize};

/// The setting for one decline reason. An unlisted reason excludes for
/// [`exclude_rejected`](crate::settings::DomainSettings::exclude_rejected).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeclineReason {
    /// As desks give it, to the letter: 1 to 64 bytes.
    pub reason: String,
    /// For how long it excludes from that conversation, at most 30 days. Zero: not at all.
    pub excluded: Span,
}
