//! Revocations and audit trails: written through the meta group, read from this node's replica of it.

use super::{Engine, FOUNDING_LOOK};
use crate::meta::MetaCommand;
use crate::{Act, CallError, Tokens};
use futures::future::BoxFuture;
use routing::{AccountId, feature_level};
use std::time::Duration;
use tokio::time::Instant;

impl Engine {
    /// Revokes tokens of an account, or of any.
    ///
    /// # Errors
    /// See [`CallError`]; `Rejected` for an unknown account, a full list, or too low a feature level.
    pub fn revoke(
        &self,
        account: Option<AccountId>,
        tokens: Tokens,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<(), CallError>> {
        Box::pin(self.decide_after_bootstrap(MetaCommand::Revoke { account, tokens }, deadline))
    }

    /// Whether a token is revoked.
    #[must_use]
    pub fn is_revoked(&self, account: Option<AccountId>, id: &str, name: &str, issued_s: u64) -> bool {
        self.inner.meta_state().access.is_revoked(account, id, name, issued_s)
    }

    /// An account's revocations, with their wall times.
    #[must_use]
    pub fn revocations(&self, account: Option<AccountId>) -> Vec<(Tokens, u64)> {
        self.inner.meta_state().access.revoked.get(&account).cloned().into_iter().flatten().collect()
    }

    /// Adds to the audit trail of an account, or of the cluster.
    ///
    /// # Errors
    /// See [`CallError`]; `Rejected` for an unknown account, or too low a feature level.
    pub fn record(
        &self,
        account: Option<AccountId>,
        act: Act,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<(), CallError>> {
        Box::pin(self.decide_after_bootstrap(MetaCommand::Record { account, act }, deadline))
    }

    /// An audit trail with its wall times, oldest first.
    #[must_use]
    pub fn audit_trail(&self, account: Option<AccountId>) -> Vec<(u64, Act)> {
        self.inner.meta_state().access.acts.get(&account).cloned().unwrap_or_default().into()
    }

    /// A new cluster spends its first moments at the first level.
    async fn decide_after_bootstrap(
        &self,
        command: MetaCommand,
        deadline: Duration,
    ) -> Result<(), CallError> {
        let until = Instant::now() + deadline / 2;
        while self.level() == feature_level::FIRST && Instant::now() < until {
            tokio::time::sleep(FOUNDING_LOOK).await;
        }
        self.decide(self.new_request_id(), command, deadline / 2).await
    }
}
