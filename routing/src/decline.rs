//! For how long an agent who declines a conversation is not offered it again, by the reason that it gives. A value of
//! the domain. docs/contribute/rules.md is exact.

use crate::Span;
use serde::{Deserialize, Serialize};

/// What a domain says of one reason. A decline for a reason that it says nothing of excludes for
/// [`exclude_rejected`](crate::settings::DomainSettings::exclude_rejected).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeclineReason {
    /// As desks give it, to the letter: 1 to 64 bytes.
    pub reason: String,
    /// For how long it excludes from that conversation, at most 30 days. Zero: not at all.
    pub excluded: Span,
}
