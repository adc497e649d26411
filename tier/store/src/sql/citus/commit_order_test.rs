//! The statements that a server with Citus gets. `./test citus` shows their effect on a real one.

use super::{DistributedTable, in_commit_order};
use crate::sql::{Connection, Database, Dialect, Statement, Transaction, Value};
use crate::{Error, Result};
use async_trait::async_trait;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

const TABLES: &[DistributedTable] = &[DistributedTable { name: "message", key: "thread" }];
const READ: &str = "SELECT body FROM message";
/// A part of each statement that matters, and its name in the tests.
const STEPS: [(&str, &str); 7] = [
    ("pg_advisory_xact_lock_shared", "lock"),
    ("pg_advisory_unlock", "wait"),
    ("thread < ''", "reach"),
    ("recover_prepared_transactions", "recover"),
    (READ, "read"),
    ("INSERT", "insert"),
    ("COMMIT", "commit"),
];

#[derive(Clone, Default)]
struct Server {
    has_citus: bool,
    is_worker_down: Arc<AtomicBool>,
    steps: Arc<Mutex<Vec<&'static str>>>,
}

impl Server {
    fn take_steps(&self) -> String {
        std::mem::take(&mut *self.steps.lock().unwrap()).join(" ")
    }
}

#[async_trait]
impl Connection for Server {
    async fn query(&self, sql: &str, _: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.steps
            .lock()
            .unwrap()
            .extend(STEPS.iter().find(|(part, _)| sql.contains(part)).map(|(_, name)| name));
        if sql.contains("message") && self.is_worker_down.load(Ordering::Relaxed) {
            return Err(Error::Database("connection refused".to_owned()));
        }
        // This also answers the questions about Citus's catalog.
        Ok(vec![args!["message"]])
    }
}

#[async_trait]
impl Transaction for Server {
    async fn script(&self, sql: &str) -> Result {
        self.write(sql, args![]).await
    }

    async fn commit(&self) -> Result {
        self.script("COMMIT").await
    }
}

#[async_trait]
impl Database for Server {
    fn dialect(&self) -> Dialect {
        Dialect::Postgres
    }

    async fn begin(&self) -> Result<Arc<dyn Transaction>> {
        Ok(Arc::new(self.clone()))
    }

    async fn query_for_list(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        self.steps.lock().unwrap().push("limit");
        self.query_many(queries).await
    }

    async fn snapshot(&self) -> Result<Arc<dyn Connection>> {
        Ok(Arc::new(self.clone()))
    }

    fn announce(&self, _: Vec<String>) {}

    fn has_listeners(&self) -> bool {
        false
    }

    fn has_citus(&self) -> bool {
        self.has_citus
    }
}

#[tokio::test]
async fn only_with_citus_do_readers_wait_for_the_commits_that_concern_workers() {
    for (has_citus, expected) in [
        (true, "reach recover insert commit insert lock commit wait read"),
        (false, "insert commit insert commit read"),
    ] {
        let server = Server { has_citus, ..Server::default() };
        let database = in_commit_order(Arc::new(server.clone()), TABLES);
        for table in ["thread", "message"] {
            let tx = database.begin().await.unwrap();
            tx.write(&format!("INSERT INTO {table} VALUES (1)"), args![]).await.unwrap();
            tx.commit().await.unwrap();
        }
        database.query(READ, args![]).await.unwrap();
        assert_eq!(server.take_steps(), expected);
    }
}

#[tokio::test]
async fn after_a_failure_nothing_is_read_until_the_workers_have_finished_their_commits() {
    let server = Server { has_citus: true, ..Server::default() };
    let database = in_commit_order(Arc::new(server.clone()), TABLES);
    for (is_worker_down, expected) in [
        (false, "reach recover wait read"),
        (true, "wait read"),
        (true, "reach"),
        (false, "reach recover wait read"),
        (false, "wait read"),
    ] {
        server.is_worker_down.store(is_worker_down, Ordering::Relaxed);
        let has_failed = database.query(READ, args![]).await.is_err();
        assert_eq!((has_failed, server.take_steps().as_str()), (is_worker_down, expected));
    }
}

#[tokio::test]
async fn a_list_gets_its_time_limit_after_the_wait_for_commits() {
    for (has_citus, expected) in [(true, "reach recover wait limit read"), (false, "limit read")] {
        let server = Server { has_citus, ..Server::default() };
        let database = in_commit_order(Arc::new(server.clone()), TABLES);
        database.query_for_list(vec![Statement::new(READ, args![])]).await.unwrap();
        assert_eq!(server.take_steps(), expected);
    }
}
