//! The memory for messages on their way from or to a provider.

use store::fair_pool::Shares;

/// In MiB. A touchpoint's share holds the largest mail. An account's holds two mails with files of full size, and
/// leaves room beside them.
pub const SHARES: Shares = Shares { total: 130, per_account: 80, per_destination: 50 };

/// The number of mailboxes and of jobs bounds the memory of such messages.
const SMALL_BYTES: usize = 128 << 10;

/// The MiB that a transfer takes from its pool. A small one takes none, so it passes even when the pool is full.
#[must_use]
pub fn mib(bytes: usize) -> usize {
    if bytes <= SMALL_BYTES { 0 } else { bytes.div_ceil(1 << 20) }
}
