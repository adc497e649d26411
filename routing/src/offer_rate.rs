//! The offer rate limit: the most offers that an agent may get per period (docs/integrate/who-is-next.md).

use crate::Span;
use serde::{Deserialize, Serialize};

/// Bounds of an offer rate limit.
pub mod limits {
    use crate::Span;

    /// The largest number of offers in a limit.
    pub const OFFERS_MAX: u8 = 20;
    /// The shortest period of a limit.
    pub const PER_MIN: Span = Span::seconds(1);
    /// The longest period of a limit.
    pub const PER_MAX: Span = Span::seconds(3_600);
}

/// No agent is offered more than so many conversations within so long, in a window that slides. Every offer counts;
/// transfers to an agent are made all the same.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pace {
    /// How many, 1 to 20.
    pub offers: u8,
    /// Within how long, 1 s to 1 h.
    pub per: Span,
}
