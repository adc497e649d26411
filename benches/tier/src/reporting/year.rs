//! A made-up year of facts, written by set-based SQL.
//!
//! Each agent works every day for four hours, has an hour of lunch, and works four more. The hours of work are cut into slots,
//! each with at most one leg. So plain SQL can tell busy time by a sum.

use crate::site::DOMAIN;
use anyhow::{Result, ensure};
use futures::{StreamExt, TryStreamExt, stream};
use jiff::ToSpan;
use jiff::civil::Date;
use reports::{Period, Span};
use store::sql::{Database, Dialect};
use store::{Clock, DAY_MS};

pub const ZONE: &str = "Europe/Madrid";
pub const QUEUES: u64 = 60;
pub const AGENTS: u64 = 500;
/// The last days have four messages for each leg with a reply, and two for the others.
const TRAFFIC_DAYS: u64 = 30;
/// Of each touchpoint.
pub const CHANNELS: [&str; 12] = [
    "chat",
    "chat",
    "chat",
    "email",
    "email",
    "whatsapp",
    "whatsapp",
    "sms",
    "messenger",
    "messenger",
    "digital_connect",
    "digital_connect",
];
/// The site has two touchpoints of its own.
const FIRST_TOUCHPOINT: u64 = 3;
const SLOTS_A_DAY: u64 = 64;
const SLOT_MS: u64 = 450_000;
/// The hour of UTC at which the shift of the agent with the number `desk` starts.
const SHIFT_HOUR: &str = "6 + desk % 3 * 3";
const PER_TRANSACTION: u64 = 250_000;
/// PostgreSQL works on them side by side.
const TRANSACTIONS_AT_ONCE: usize = 2;

#[derive(Clone, Copy)]
pub struct Year {
    pub legs: u64,
    pub days: u64,
    /// Yesterday: the facts that the measures add do not change its figures.
    last_day: Date,
}

/// The queues of the agent with a number from 0, by their numbers from 0.
pub fn queues_of(desk: u64) -> [u64; 3] {
    [0, 7, 14].map(|step| (desk + step) % QUEUES)
}

pub fn queue_id(number: u64) -> String {
    format!("queue_1_{}", number + 1)
}

pub fn agent_id(number: u64) -> String {
    format!("agent_1_{}", number + 1)
}

/// Days since 1970.
pub fn day_number(day: Date) -> i64 {
    (day - Date::constant(1970, 1, 1)).get_days().into()
}

impl Year {
    pub fn until_yesterday(legs: u64, days: u64) -> Result<Self> {
        let legs_max = days * AGENTS * SLOTS_A_DAY;
        ensure!(legs <= legs_max, "{days} days have room for {legs_max} legs: lower --legs");
        Ok(Self { legs, days, last_day: Span::Yesterday.period(Clock::system().now(), ZONE)?.to.into() })
    }

    pub fn last_days(self, days: u64) -> Period {
        let first = self.last_day - (days.cast_signed() - 1).days();
        Period { from: first.into(), to: self.last_day.into(), zone: ZONE.to_owned() }
    }

    /// The beginning of its last days in UTC.
    fn start_of_last(self, days: u64) -> i64 {
        day_number(self.last_days(days).from.into()) * DAY_MS
    }

    pub async fn fill(self, database: &dyn Database) -> Result<()> {
        run(database, self.presence()).await?;
        let batches = (0..self.legs).step_by(PER_TRANSACTION as usize).map(|first| {
            eprintln!("filling: {first} of {} legs", self.legs);
            run(database, self.facts(first, self.legs.min(first + PER_TRANSACTION) - 1))
        });
        stream::iter(batches).buffer_unordered(TRANSACTIONS_AT_ONCE).try_collect().await
    }

    fn facts(self, first: u64, last: u64) -> String {
        let channels =
            CHANNELS.iter().enumerate().map(|(at, channel)| format!("WHEN {at} THEN '{channel}' "));
        format!(
            include_str!("year.sql"),
            first = first,
            last = last,
            legs = self.legs,
            domain = DOMAIN,
            agents = AGENTS,
            queues = QUEUES,
            touchpoints = CHANNELS.len(),
            first_touchpoint = FIRST_TOUCHPOINT,
            channels = channels.collect::<String>(),
            slots = self.days * AGENTS * SLOTS_A_DAY,
            slots_a_day = SLOTS_A_DAY,
            slot_ms = SLOT_MS,
            shift_hour = SHIFT_HOUR,
            start = self.start_of_last(self.days),
            traffic_start = self.start_of_last(TRAFFIC_DAYS),
        )
    }

    /// The spans have numbers below those of the cluster's own events. `column2` and `column3` are hours of the shift.
    fn presence(self) -> String {
        let (days, start) = (self.days, self.start_of_last(self.days));
        format!(
            "WITH RECURSIVE numbers (n) AS (SELECT CAST(0 AS BIGINT) UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < {AGENTS} * {days})
            INSERT INTO presence (agent, number, domain, online, intent, reason, capacity, began_at, ended_at)
            SELECT 'agent_1_' || (desk + 1), (day - {days}) * 3 + column1, '{DOMAIN}', 1, column4, column5, 100,
                {start} + (day * 24 + {SHIFT_HOUR} + column2) * 3600000, {start} + (day * 24 + {SHIFT_HOUR} + column3) * 3600000
            FROM (SELECT n / {days} AS desk, n % {days} AS day FROM numbers) shifts
            CROSS JOIN (VALUES (0, 0, 4, 'available', ''), (1, 4, 5, 'unavailable', 'lunch'), (2, 5, 9, 'available', '')) spans"
        )
    }
}

async fn run(database: &dyn Database, script: String) -> Result<()> {
    let tx = database.begin().await?;
    tx.script(match database.dialect() {
        Dialect::Sqlite => "PRAGMA cache_size = -1000000",
        Dialect::Postgres => "SET LOCAL work_mem = '256MB'; SET LOCAL jit = off",
    })
    .await?;
    tx.script(&script).await?;
    Ok(tx.commit().await?)
}
