//! Keeps a form from undoing a change that was made while it was open.
//!
//! A page sends the values that its form started with as `original`. A request without them is not checked.

use super::caller::Caller;
use crate::Result;
use messages::{Error, Tx, wording};
use serde::Serialize;
use serde_json::Value;

impl Caller {
    /// Refuses a save if the stored item is no longer what its form showed. Call it first in the transaction that saves.
    ///
    /// `stored` reads the item in the form in which pages get it. It gives `None` if the item is gone.
    pub async fn require_unchanged<T: Serialize>(
        &self,
        tx: &Tx,
        stored: impl Future<Output = messages::Result<T>>,
    ) -> Result {
        if self.original.is_empty() {
            return Ok(());
        }
        tx.exclusively(&format!("forms of {}", self.user.account)).await?;
        self.require_original(&serde_json::json!(stored.await?))
    }

    /// The same for an item outside the store. Only the fields that both have are compared.
    pub fn require_original(&self, stored: &Value) -> Result {
        let differs = |(field, shown): (&String, &Value)| {
            stored.is_null() || stored.get(field).is_some_and(|stored| stored != shown)
        };
        if !self.original.iter().any(differs) {
            return Ok(());
        }
        let refusal = wording!(
            "changed_meanwhile",
            "someone else has changed this since you opened it: reload the page, and make your change again"
        );
        Err(Error::conflict(refusal).into())
    }
}
