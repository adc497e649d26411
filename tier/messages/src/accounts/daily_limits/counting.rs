//! Counts usage against the daily limits. All instances share the counters.

use super::{Kind, Limit};
use crate::accounts::domains;
use crate::automations::connections::Connection;
use crate::base::jobs::{self, Place};
use crate::base::signals::Topic;
use crate::delivery::outbox::{Lane, Task};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{DAY_MS, Db, Result, Store, Tx, Write};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::collections::{BTreeMap, HashMap};
use std::sync::LazyLock;
use store::{Deferred, Replay};

/// With fewer units left, transactions take turns, so that concurrent ones do not pass the limit together.
const NEARLY_REACHED: i64 = 1_000;
const TOTAL: &str = "total";
const CUSTOMER: &str = "customer";
/// Anyone can become a new visitor, so one network address may use only as much as this many customers.
const CUSTOMERS_PER_NETWORK: i64 = 10;

static REFUSALS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Messages, calls, uploads and requests that a daily limit stopped, by kind and scope.";
    meter.u64_counter("centralita.daily_limit.refusals").with_description(about).build()
});

fn count_refusals(kind: Kind, scope: &'static str, count: u64) {
    REFUSALS.add(count, &[KeyValue::new("kind", kind.word()), KeyValue::new("scope", scope)]);
}

/// Creates each series at zero, so that dashboards show 0 instead of no data.
pub(crate) fn start_counting() {
    count_refusals(Kind::default(), TOTAL, 0);
}

record! {
    /// A stored limit with its counter.
    pub struct Row {
        pub subject: String,
        pub kind: Kind,
        pub total: Option<i64>,
        pub per_customer: Option<i64>,
        pub day: i64,
        pub used: i64,
    }
}

impl Row {
    async fn get(db: &Db, subject: &str, kind: Kind) -> Result<Self> {
        let sql =
            format!("SELECT {} FROM daily_limit d WHERE subject = $1 AND kind = $2", Self::columns("d"));
        Ok(db.one(&sql, args![subject, kind]).await?.unwrap_or(Self { kind, ..Self::default() }))
    }

    fn limit(&self) -> Limit {
        let default = self.kind.default_limit();
        Limit {
            total: self.total.or(default.total),
            per_customer: self.per_customer.or(default.per_customer),
        }
    }

    /// An instance whose clock is a little behind at midnight counts for the new day too.
    pub(super) fn used_on(&self, day: i64) -> i64 {
        if self.day >= day { self.used } else { 0 }
    }

    pub(super) fn left_on(&self, day: i64) -> i64 {
        self.limit().total.map_or(i64::MAX, |total| total * self.kind.unit() - self.used_on(day))
    }
}

pub(super) fn today(db: &Db) -> i64 {
    db.now() / DAY_MS
}

/// Something that is about to be sent, stored or asked for.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)]
pub struct Spending<'a> {
    /// The id of the touchpoint, bot, connection or domain.
    pub subject: &'a str,
    /// The subject's domain.
    pub domain: &'a str,
    /// What is counted.
    pub kind: Kind,
    /// The addresses or ids of the customers for whom it also counts, sorted. An empty one is left out.
    pub customers: &'a [&'a str],
    pub amount: i64,
}

impl<'a> Spending<'a> {
    /// One action, look-up or search at a connection.
    #[must_use]
    pub fn request(Connection { id, domain, .. }: &'a Connection) -> Self {
        Self { subject: id, domain, kind: Kind::Requests, customers: &[], amount: 1 }
    }

    /// One look-up that uses no connection.
    #[must_use]
    pub fn look_up(domain: &'a str) -> Self {
        Self { subject: domain, domain, kind: Kind::LookUps, customers: &[], amount: 1 }
    }

    pub(crate) fn at(
        config: &'a TouchpointConfig,
        kind: Kind,
        customers: &'a [&'a str],
        amount: usize,
    ) -> Self {
        Self { subject: &config.touchpoint, domain: &config.domain, kind, customers, amount: amount as i64 }
    }

    fn counter_name(&self) -> String {
        format!("daily limit {} {}", self.subject, self.kind.word())
    }
}

/// Counts a use, or returns false if a limit is reached. The use that reaches a limit is allowed in full.
pub async fn spend(tx: &mut Tx, spending: Spending<'_>) -> Result<bool> {
    spend_from(tx, spending, "").await
}

async fn spend_from(tx: &mut Tx, spending: Spending<'_>, network: &str) -> Result<bool> {
    let Spending { subject, kind, customers, amount, .. } = spending;
    let day = today(tx);
    let name = spending.counter_name();
    let mut row = Row::get(tx, subject, kind).await?;
    if (1..NEARLY_REACHED * kind.unit()).contains(&row.left_on(day)) {
        tx.exclusively(&name).await?;
        row = Row::get(tx, subject, kind).await?;
    }
    if row.left_on(day) <= 0 {
        count_refusals(kind, TOTAL, 1);
        return Ok(false);
    }
    if let Some(most) = row.limit().per_customer {
        let limits = customers
            .iter()
            .map(|customer| (*customer, most))
            .chain([(network, most * CUSTOMERS_PER_NETWORK)]);
        for (customer, most) in limits.filter(|(customer, _)| !customer.is_empty()) {
            let key = tx.fingerprint(&format!("{name} {customer}"));
            if !spend_for_customer(tx, &key, amount, most * kind.unit()).await? {
                count_refusals(kind, CUSTOMER, 1);
                return Ok(false);
            }
        }
    }
    add_to_total(tx, spending);
    Ok(true)
}

/// What a planned transaction has counted for each customer, which it cannot read from the database.
#[derive(Default)]
struct PlannedUses(HashMap<String, i64>);

/// Counts a use for one customer, unless the day's uses have reached `most`.
pub(super) async fn spend_for_customer(tx: &Tx, customer: &str, used: i64, most: i64) -> Result<bool> {
    let day = today(tx);
    let note = |uses: &mut PlannedUses| {
        let planned = uses.0.entry(customer.to_owned()).or_default();
        std::mem::replace(planned, *planned + used)
    };
    let planned = if tx.is_planned() { tx.with_notes(note).unwrap_or(0) } else { 0 };
    if planned > 0 && planned >= most {
        return Ok(false);
    }
    tx.lock_by_commit(customer).await?;
    let has_reached = values![day, customer].computed("used", &format!(">= {}", most - planned));
    if !tx.is_absent("daily_customer_use", has_reached).await? {
        return Ok(false);
    }
    let upsert = Write::insert("daily_customer_use", values![day, customer, used])
        .on_conflict_update("day, customer", &[])
        .set("used = daily_customer_use.used + $used");
    upsert.within("customer").run(tx).await.map(|()| true)
}

/// Counts a use towards its total, even beyond the limit.
pub(super) fn add_to_total(tx: &Tx, spending: Spending<'_>) {
    let Spending { subject, domain, kind, amount, .. } = spending;
    let day = today(tx);
    let (subject, domain) = (subject.to_owned(), domain.to_owned());
    tx.defer(Increase { subject, domain, kind, day, amount, replay: tx.replay() });
}

/// Whether something whose amount is known only afterwards may start.
pub(super) async fn has_room(db: &Db, subject: &str, kind: Kind) -> Result<bool> {
    let has_room = Row::get(db, subject, kind).await?.left_on(today(db)) > 0;
    if !has_room {
        count_refusals(kind, TOTAL, 1);
    }
    Ok(has_room)
}

/// As [`spend`], in a transaction of its own.
pub async fn spend_now(store: &Store, spending: Spending<'_>) -> Result<bool> {
    spend_now_from(store, spending, "").await
}

/// As [`spend_now`], and it also counts for the hash of a visitor's network address, unless that is empty.
pub async fn spend_now_from(store: &Store, spending: Spending<'_>, network: &str) -> Result<bool> {
    let mut tx = store.begin().await?;
    let is_admitted = spend_from(&mut tx, spending, network).await?;
    tx.commit().await?;
    Ok(is_admitted)
}

struct Increase {
    subject: String,
    domain: String,
    kind: Kind,
    day: i64,
    amount: i64,
    replay: Option<Replay>,
}

impl Deferred for Increase {
    async fn write_all(increases: Vec<Self>, tx: &mut Tx) -> Result {
        let mut sums: BTreeMap<(String, Kind, i64), Self> = BTreeMap::new();
        for increase in increases {
            let (key, amount) = ((increase.subject.clone(), increase.kind, increase.day), increase.amount);
            sums.entry(key).or_insert(Self { amount: 0, ..increase }).amount += amount;
        }
        for sum in sums.into_values() {
            tx.set_replay(sum.replay);
            sum.write(tx).await?;
        }
        tx.set_replay(None);
        Ok(())
    }
}

impl Increase {
    async fn write(self, tx: &mut Tx) -> Result {
        let values = values![
            subject = self.subject,
            kind = self.kind,
            domain = self.domain,
            day = self.day,
            used = self.amount
        ];
        let upsert = Write::insert("daily_limit", values)
            .on_conflict_update("subject, kind", &[])
            .set("used = CASE WHEN daily_limit.day >= $day THEN daily_limit.used + $used ELSE $used END")
            .set("day = CASE WHEN daily_limit.day >= $day THEN daily_limit.day ELSE $day END")
            .returning(&Row::columns("daily_limit"));
        let row: Row = upsert.one(tx).await?.unwrap_or_default();
        let left = row.left_on(self.day);
        if left <= 0 && left + self.amount > 0 {
            self.notify_administrators(tx).await?;
        }
        Ok(())
    }

    async fn notify_administrators(self, tx: &mut Tx) -> Result {
        tx.wake(Topic::Directory(&self.domain));
        let place = Place {
            lane: Lane::Notice.word().to_owned(),
            account: domains::get(tx, &self.domain).await?.account,
            domain: self.domain,
            destination: self.subject,
            subject: self.kind.word().to_owned(),
            ..Place::default()
        };
        jobs::push(tx, &place, &Task::Warn, None).await
    }
}

/// Deletes the counters of past days.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM daily_customer_use WHERE day < $1", args![today(store)]).await?;
    let sql = "DELETE FROM daily_limit WHERE day < $1 AND total IS NULL AND per_customer IS NULL";
    store.write(sql, args![today(store)]).await
}
