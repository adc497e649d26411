//! The interface through which a renewed credential, such as a refresh token, is saved.

use crate::Fault;
use async_trait::async_trait;

/// Stores the credentials of a touchpoint or connection.
#[async_trait]
pub trait Vault: Send + Sync {
    /// The id of the touchpoint or connection that the credentials belong to, if they are stored.
    fn owner(&self) -> Option<&str> {
        None
    }

    /// Replaces a credential, unless it no longer has the expected value.
    async fn replace(&self, name: &str, previous: &str, new: &str) -> Result<(), Fault>;
}
