//! How long an account's sign-ins last, and from where they may come.

use crate::accounts::domains;
use crate::base::networks::Networks;
use crate::base::signals::Topic;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write};

const IDLE_MINUTES_MIN: i64 = 5;
const IDLE_MINUTES_MAX: i64 = 1_440;
/// It is also the default.
pub(super) const LONGEST_HOURS_MAX: i64 = 168;

record! {
    /// An account's limits.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    pub struct SignInLimits {
        /// The time without activity that ends a session. Without it, none does.
        pub idle_minutes: Option<i64>,
        /// The time after the sign-in at which a session ends.
        pub longest_hours: i64,
        pub networks: Json<Networks>,
    }
}

impl SignInLimits {
    /// Validates them, and gives them the form in which they are stored.
    pub fn checked(self) -> Result<Self> {
        if self.idle_minutes.is_some_and(|minutes| !(IDLE_MINUTES_MIN..=IDLE_MINUTES_MAX).contains(&minutes))
        {
            return Err(Error::invalid(wording!(
                "idle_minutes",
                "the idle time must be from {IDLE_MINUTES_MIN} to {IDLE_MINUTES_MAX} minutes, or empty for no limit",
                IDLE_MINUTES_MIN,
                IDLE_MINUTES_MAX
            )));
        }
        if !(1..=LONGEST_HOURS_MAX).contains(&self.longest_hours) {
            return Err(Error::invalid(wording!(
                "longest_hours",
                "the longest duration must be from 1 to {LONGEST_HOURS_MAX} hours",
                LONGEST_HOURS_MAX
            )));
        }
        Ok(Self { networks: Json(self.networks.0.checked()?), ..self })
    }
}

fn select() -> String {
    format!("SELECT {} FROM account WHERE id = $1", SignInLimits::columns("account"))
}

/// An account's limits.
pub async fn get(db: &Db, account: &str) -> Result<SignInLimits> {
    db.one(&select(), args![account]).await?.ok_or(Error::Unknown("account"))
}

/// An account's networks, from the cache.
pub async fn networks(db: &Db, account: &str) -> Result<Networks> {
    let limits: Option<SignInLimits> = db.cached().one(&select(), args![account]).await?;
    Ok(limits.unwrap_or_default().networks.0)
}

/// An account's limits, which no other transaction can change until this one ends.
pub async fn lock(tx: &Tx, account: &str) -> Result<SignInLimits> {
    tx.exclusively(&format!("sign-in limits of {account}")).await?;
    get(tx, account).await
}

/// Only `sessions::set_limits` calls it, which looks after the present sessions.
pub(super) async fn set(tx: &Tx, account: &str, limits: &SignInLimits) -> Result {
    let SignInLimits { idle_minutes, longest_hours, networks } = limits;
    Write::update("account", values![id = account], values![idle_minutes, longest_hours, networks])
        .run(tx)
        .await?;
    for domain in domains::list(tx, account).await? {
        tx.wake(Topic::Directory(&domain.id));
    }
    Ok(())
}
