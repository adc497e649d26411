//! The shares for compiling, evaluating and rendering what an account has written.

use crate::Result;
use crate::fair_pool::{Pool, Shares};

/// An account has one thread for each kind of work, so that its checks hold up neither its customers nor other accounts.
static THREADS: Pool = Pool::new(Shares { total: 12, per_account: 3, per_destination: 1 });

words! {
    /// What a calculation is for.
    pub enum Work {
        /// Checking and testing flows and rules for their authors.
        Checks = "checks",
        /// Running them for customers.
        Runs = "runs",
        /// Turning articles into pages.
        Articles = "articles",
    }
}

/// Runs a calculation at a low priority, within its account's share.
pub async fn compute<T: Send + 'static>(
    account: &str,
    kind: Work,
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T> {
    THREADS.compute(account, kind.word(), work).await
}
