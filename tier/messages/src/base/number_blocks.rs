//! The numbers of contacts and of cases. A busy instance takes them in blocks, so that new ones do not take
//! turns at their account's row. They ascend without gaps only as long as one instance gives them.

use crate::{Error, Result, Tx};
use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use store::cache::{Doubt, Memory};
use tokio::time::{Instant, timeout};

const BLOCK_MAX: i64 = 128;
/// A block that is used up within this time is followed by one twice as large.
const BUSY: Duration = Duration::from_secs(10);
/// The longest wait for the block that another transaction is taking.
const BLOCK_WAIT_MAX: Duration = Duration::from_secs(1);

/// What is numbered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Counter {
    /// As in "Visitor 17".
    Contacts,
    Cases,
}

/// A counter of an account.
type Source = (Counter, String);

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
    by_source: Mutex<HashMap<Source, Supply>>,
}

impl Memory for Supplies {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::UnknownCommit);
}

impl Supplies {
    fn lock(&self) -> MutexGuard<'_, HashMap<Source, Supply>> {
        self.by_source.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn take_free(&self, source: &Source) -> Option<i64> {
        self.lock().get_mut(source)?.free.pop_first()
    }
}

/// A number that goes back to its supply unless its transaction commits. If the outcome is unknown, that supply has been
/// forgotten by then.
struct Loan {
    supplies: Arc<Supplies>,
    source: Source,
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
            self.supplies.lock().entry(self.source.clone()).or_default().free.insert(number);
        }
    }
}

/// The number for a new contact or case.
pub(crate) async fn next(tx: &Tx, counter: Counter, account: &str) -> Result<i64> {
    let (supplies, source) = (tx.memory::<Supplies>(), (counter, account.to_owned()));
    let number = match supplies.take_free(&source) {
        Some(number) if counter == Counter::Cases && is_used(tx, account, number).await? => {
            supplies.lock().remove(&source);
            return reserve(tx, counter, account, 1).await;
        }
        Some(number) => number,
        None if tx.is_planned() => take_block(tx, &supplies, &source).await?,
        None => return reserve(tx, counter, account, 1).await,
    };
    let loan = Loan { supplies, source, number: Some(number) };
    tx.after_commit(move || loan.keep());
    Ok(number)
}

/// A planned transaction finds that out at its commit, and is then repeated with locks.
async fn is_used(tx: &Tx, account: &str, case_number: i64) -> Result<bool> {
    let sql = "SELECT id FROM support_case WHERE account = $1 AND number = $2";
    Ok(!tx.is_planned() && tx.committed().any(sql, args![account, case_number]).await?)
}

/// Returns a number of a new block, and leaves the others in the supply.
async fn take_block(planned: &Tx, supplies: &Supplies, source: &Source) -> Result<i64> {
    let taking_block = Arc::clone(&supplies.lock().entry(source.clone()).or_default().taking_block);
    let _turn = timeout(BLOCK_WAIT_MAX, taking_block.lock()).await;
    if let Some(number) = supplies.take_free(source) {
        return Ok(number);
    }
    let last_block = supplies.lock().get(source).and_then(|supply| supply.last_block);
    let size =
        last_block.filter(|(_, at)| at.elapsed() < BUSY).map_or(1, |(size, _)| (size * 2).min(BLOCK_MAX));
    let tx = planned.begin_beside().await?;
    let last = reserve(&tx, source.0, &source.1, size).await?;
    tx.commit().await?;
    let first = last + 1 - size;
    let mut supplies = supplies.lock();
    let supply = supplies.entry(source.clone()).or_default();
    supply.free.extend(first + 1..=last);
    supply.last_block = Some((size, Instant::now()));
    Ok(first)
}

/// Takes the account's next numbers, and returns the last.
pub(crate) async fn reserve(tx: &Tx, counter: Counter, account: &str, count: i64) -> Result<i64> {
    let column = match counter {
        Counter::Contacts => "last_visitor",
        Counter::Cases => "last_case",
    };
    let sql = format!("UPDATE account SET {column} = {column} + $2 WHERE id = $1 RETURNING {column}");
    tx.all_uncached(&sql, args![account, count]).await?.pop().ok_or(Error::Unknown("account"))
}
