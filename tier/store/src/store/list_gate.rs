//! The gate for lists, counts and searches. A user's filter can make them slow, so they get few of the connections, and
//! little time.

use super::Store;
use crate::fair_pool::{Pool, Shares};
use crate::sql::{Connection, Database, LIST_TIME_MAX, Statement, Value};
use crate::{Error, Result, wording};
use async_trait::async_trait;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::{Arc, LazyLock};
use tokio::time::timeout;

/// A user's queries take turns.
static CONNECTIONS: Pool = Pool::new(Shares { total: 4, per_account: 3, per_destination: 1 });
/// More queries take further turns, so that none of them is long.
const QUERIES_PER_TURN: usize = 12;

const TOO_SLOW: &str = "too_slow";
const NO_TURN: &str = "no_turn";

pub(super) static REFUSALS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let counter = opentelemetry::global::meter("centralita")
        .u64_counter("centralita.store.refused.lists")
        .with_description("Lists, counts and searches that were given up, by reason.")
        .build();
    for reason in [TOO_SLOW, NO_TURN] {
        counter.add(0, &[KeyValue::new("reason", reason)]);
    }
    counter
});

struct Gate {
    database: Arc<dyn Database>,
    account: String,
    user: String,
}

impl Store {
    /// A handle for a user's lists, counts and searches. Its queries wait for their turn, and have a time limit.
    #[must_use]
    pub fn for_lists(&self, account: &str, user: &str) -> Self {
        let database = Arc::clone(&self.shared.database);
        let gate = Gate { database, account: account.to_owned(), user: user.to_owned() };
        Self { db: self.db.through(Arc::new(gate)), ..self.clone() }
    }
}

impl Gate {
    async fn take_turn(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        let Ok(turn) = timeout(LIST_TIME_MAX, CONNECTIONS.take(&self.account, &self.user, 1)).await else {
            REFUSALS.add(1, &[KeyValue::new("reason", NO_TURN)]);
            return Err(Error::Busy(wording!(
                "lists_busy",
                "too many lists are being read: try again in a moment"
            )));
        };
        let database = Arc::clone(&self.database);
        // The turn lasts as long as the database works, even if the user has gone.
        let reading = tokio::spawn(async move {
            let _turn = turn;
            database.query_for_list(queries).await
        });
        match reading.await.map_err(Error::database)? {
            Err(Error::Interrupted) => {
                REFUSALS.add(1, &[KeyValue::new("reason", TOO_SLOW)]);
                Err(Error::invalid(wording!(
                    "list_too_slow",
                    "this list takes too long: narrow it down, such as by a queue or a period"
                )))
            }
            outcome => outcome,
        }
    }
}

#[async_trait]
impl Connection for Gate {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        Ok(self.take_turn(vec![Statement::new(sql, parameters)]).await?.concat())
    }

    async fn query_many(&self, mut queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        let mut results = Vec::new();
        while !queries.is_empty() {
            let turn = queries.drain(..queries.len().min(QUERIES_PER_TURN)).collect();
            results.extend(self.take_turn(turn).await?);
        }
        Ok(results)
    }
}
