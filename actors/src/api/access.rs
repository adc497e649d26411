//! Revocations and audit entries.

use serde::{Deserialize, Serialize};

/// The tokens that a revocation ends.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Tokens {
    /// The one with this id.
    Id(String),
    /// All issued to this name before the revocation.
    Name(String),
}

impl Tokens {
    /// How long a revocation is kept: longer than any token lives.
    pub const REVOKED_FOR_MS: u64 = 401 * 86_400_000;
}

/// An authorised request that concerns the cluster or an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Act {
    /// The caller's name.
    pub by: String,
    /// The method.
    pub call: String,
    /// The start of the request.
    pub request: String,
}
