//! Limits the memory used by messages in transit to or from providers.

use store::fair_pool::Shares;

/// In MiB. A touchpoint's share holds the largest e-mail. An account's holds two e-mails with files of full size, and
/// leaves room beside them.
pub const SHARES: Shares = Shares { total: 130, per_account: 80, per_destination: 50 };

/// Messages up to this size are not counted. The number of mailboxes and jobs already bounds their memory.
const SMALL_BYTES: usize = 128 << 10;

/// The MiB that a transfer takes from its pool. A small one takes none, so it passes even when the pool is full.
#[must_use]
pub fn mib(bytes: usize) -> usize {
    if bytes <= SMALL_BYTES { 0 } else { bytes.div_ceil(1 << 20) }
}
