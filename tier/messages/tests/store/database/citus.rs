//! What keeps the store fit for Citus, as far as that shows without one. `./test citus` uses a real one.

use crate::harness::Shop;
use messages::SCHEMA;
use messages::sql::{Dialect, citus};
use store::schema::Script;

/// The last version without `store distribute`. No store had distributed tables during an earlier migration.
const UNDISTRIBUTED_UNTIL: usize = 30;

/// So every other test, of the store or from end to end, checks the rule for each statement that it causes.
#[tokio::test]
#[should_panic(expected = "message and conversation may be on different servers")]
async fn a_statement_that_mixes_local_and_distributed_tables_fails_its_test() {
    let shop = Shop::on_sqlite().await;
    shop.lines("SELECT 1 FROM message JOIN conversation ON id = conversation").await;
}

fn violations(script: &Script) -> Vec<String> {
    let (Script::Both(sql) | Script::Only(Dialect::Postgres, sql)) = script else { return Vec::new() };
    let code: Vec<&str> = sql.lines().filter_map(|line| line.split("--").next()).collect();
    code.join(" ").split(';').filter_map(|sql| citus::reach(SCHEMA.distributed, sql).err()).collect()
}

#[test]
fn no_later_migration_mixes_local_and_distributed_tables() {
    let of_all = |migrations: &[store::schema::Migration]| -> Vec<String> {
        migrations.iter().flat_map(|migration| migration.scripts).flat_map(violations).collect()
    };
    let (earlier, later) = SCHEMA.migrations.split_at(UNDISTRIBUTED_UNTIL);
    assert!(!of_all(earlier).is_empty(), "some of these do, which shows that the check finds them");
    assert_eq!(of_all(later), [""; 0]);
}

/// Citus can enforce no other unique index.
#[tokio::test]
async fn each_unique_index_of_a_distributed_table_has_its_key() {
    let Some(shop) = Shop::on_postgres().await else { return };
    for citus::DistributedTable { name, key } in SCHEMA.distributed {
        let sql = format!(
            "SELECT indexdef FROM pg_indexes WHERE tablename = '{name}' AND indexdef LIKE '%UNIQUE%'"
        );
        let indexes = shop.lines(&sql).await;
        let has_key = |index: &String| index.split(['(', ')', ',', ' ']).any(|word| word == *key);
        assert!(!indexes.is_empty() && indexes.iter().all(has_key), "{name}: {indexes:?}");
    }
}
