//! Indexes that are built while the store is in use.

use crate::harness::{Shop, draft};
use messages::{SCHEMA, args};

#[tokio::test]
async fn missing_and_interrupted_indexes_are_built_while_cases_are_written() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let (store, names) = (&shop.store, Vec::from_iter(SCHEMA.indexes.iter().map(|index| index.name)));
    let valid = format!(
        "SELECT COUNT(*) FROM pg_index WHERE indisvalid AND indexrelid::regclass::text IN ('{}')",
        names.join("', '")
    );
    assert_eq!(shop.lines(&valid).await, [names.len().to_string()], "a new store has them at once");
    store.write(&format!("DROP INDEX {}", names[0]), args![]).await.unwrap();
    let interrupt = "UPDATE pg_index SET indisvalid = false WHERE indexrelid = to_regclass($1)";
    store.write(interrupt, args![names[1]]).await.unwrap();

    // The build has to wait for this writer, and no other writer may then wait for the build.
    let writer = store.begin().await.unwrap();
    writer
        .all_uncached::<String>("UPDATE support_case SET priority = 1 RETURNING id", args![])
        .await
        .unwrap();
    let write_meanwhile = async {
        let is_building = "SELECT 1 FROM pg_stat_progress_create_index WHERE datname = current_database()";
        while !store.any(is_building, args![]).await.unwrap() {}
        assert_eq!(store.build_indexes().await, Ok(false), "another instance leaves it to the first");
        shop.write("customer", draft("Hello")).await;
        writer.commit().await.unwrap();
    };
    assert_eq!(tokio::join!(store.build_indexes(), write_meanwhile).0, Ok(true));
    assert_eq!(shop.lines(&valid).await, [names.len().to_string()]);
    assert_eq!(shop.rows("support_case").await, 1);
}
