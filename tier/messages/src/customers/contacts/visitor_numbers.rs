//! The numbers of contacts, as in "Visitor 17". A busy instance takes them in blocks, so that new contacts do not take
//! turns at their account's row. They ascend without gaps only as long as one instance gives them.

use crate::{Error, Result, Tx};
use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::{Instant, timeout};

const BLOCK_MAX: i64 = 128;
/// A block that is used up within this time is followed by one twice as large.
const BUSY: Duration = Duration::from_secs(10);
/// The longest wait for the block that another transaction is taking.
const BLOCK_WAIT_MAX: Duration = Duration::from_secs(1);

#[derive(Default)]
struct Supply {
    free: BTreeSet<i64>,
    /// The size of the last block, and the time at which it was taken.
    last_block: Option<(i64, Instant)>,
    /// Held while a block is taken. Otherwise each of a burst of new contacts would take one, with a connection.
    taking_block: Arc<tokio::sync::Mutex<()>>,
}

#[derive(Default)]
struct Supplies {
    by_account: Mutex<HashMap<String, Supply>>,
}

impl Supplies {
    fn lock(&self) -> MutexGuard<'_, HashMap<String, Supply>> {
        self.by_account.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn take_free(&self, account: &str) -> Option<i64> {
        self.lock().get_mut(account)?.free.pop_first()
    }
}

/// A number that goes back to its supply unless its transaction commits.
struct Loan {
    supplies: Arc<Supplies>,
    account: String,
    number: Option<i64>,
}

impl Loan {
    fn keep(mut self) {
        self.number = None;
    }
}

impl Drop for Loan {
    fn drop(&mut self) {
        if let Some(number) = self.number {
            self.supplies.lock().entry(self.account.clone()).or_default().free.insert(number);
        }
    }
}

/// The number for a new contact.
pub(super) async fn next(tx: &Tx, account: &str) -> Result<i64> {
    let supplies = tx.extension::<Supplies>();
    let number = match supplies.take_free(account) {
        Some(number) => number,
        None if tx.is_planned() => take_block(tx, &supplies, account).await?,
        None => return reserve(tx, account, 1).await,
    };
    let loan = Loan { supplies, account: account.to_owned(), number: Some(number) };
    tx.after_commit(move || loan.keep());
    Ok(number)
}

/// Returns a number of a new block, and leaves the others in the supply.
async fn take_block(planned: &Tx, supplies: &Supplies, account: &str) -> Result<i64> {
    let taking_block = Arc::clone(&supplies.lock().entry(account.to_owned()).or_default().taking_block);
    let _turn = timeout(BLOCK_WAIT_MAX, taking_block.lock()).await;
    if let Some(number) = supplies.take_free(account) {
        return Ok(number);
    }
    let last_block = supplies.lock().get(account).and_then(|supply| supply.last_block);
    let size =
        last_block.filter(|(_, at)| at.elapsed() < BUSY).map_or(1, |(size, _)| (size * 2).min(BLOCK_MAX));
    let tx = planned.begin_beside().await?;
    let last = reserve(&tx, account, size).await?;
    tx.commit().await?;
    let first = last + 1 - size;
    let mut supplies = supplies.lock();
    let supply = supplies.entry(account.to_owned()).or_default();
    supply.free.extend(first + 1..=last);
    supply.last_block = Some((size, Instant::now()));
    Ok(first)
}

/// Takes the account's next numbers, and returns the last.
pub(super) async fn reserve(tx: &Tx, account: &str, count: i64) -> Result<i64> {
    let sql = "UPDATE account SET last_visitor = last_visitor + $2 WHERE id = $1 RETURNING last_visitor";
    tx.all_uncached(sql, args![account, count]).await?.pop().ok_or(Error::Unknown("account"))
}
