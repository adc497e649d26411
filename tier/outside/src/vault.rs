//! The interface through which a renewed credential, such as a refresh token, is saved.

use crate::Fault;
use async_trait::async_trait;

/// Keeps a touchpoint's credentials.
#[async_trait]
pub trait Vault: Send + Sync {
    /// The id of the touchpoint or connection that the credentials belong to, if they are stored.
    fn owner(&self) -> Option<&str> {
        None
    }

    /// Replaces one, unless it has changed meanwhile.
    async fn replace(&self, name: &str, previous: &str, new: &str) -> Result<(), Fault>;
}
