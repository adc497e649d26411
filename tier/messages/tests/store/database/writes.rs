//! Inserts and updates that bind their values by column name.

use messages::sql::Statement;
use messages::{Write, args, values};

store::record! {
    pub struct Marker in "mark" { name: String, created_at as "made_at": i64, detail: String }
}

fn marker() -> Marker {
    Marker { name: "$detail".to_owned(), created_at: 7, detail: "'; --".to_owned() }
}

#[test]
fn an_upsert_binds_each_value_once_and_keeps_its_conditions_apart() {
    let upsert = Write::insert_record(&marker())
        .on_conflict_update("name", &["detail"])
        .only_if("mark.made_at < $made_at OR mark.made_at > $made_at_max")
        .only_if("mark.detail <> ''")
        .bind(values![made_at_max = 9])
        .returning("name");
    let Statement { sql, parameters } = upsert.into_statement().unwrap();
    assert_eq!(
        sql,
        "INSERT INTO mark (name, made_at, detail) VALUES ($1, $2, $3) ON CONFLICT (name) DO UPDATE SET detail = $3 \
        WHERE (mark.made_at < $2 OR mark.made_at > $4) AND (mark.detail <> '') RETURNING name"
    );
    assert_eq!(parameters, args!["$detail", 7, "'; --", 9]);
}

#[test]
fn an_update_of_a_record_writes_only_the_named_columns() {
    let update = Write::update_record(&marker(), &["name"], &["detail"]).into_statement().unwrap();
    assert_eq!(update.sql, "UPDATE mark SET detail = $2 WHERE name = $1");
    assert_eq!(update.parameters, args!["$detail", "'; --"]);
}

#[test]
fn a_name_with_no_value_or_with_two_is_an_error() {
    let unknown = Write::update_record(&marker(), &["name"], &["created_at"]);
    let ambiguous = Write::update("mark", values![name = "old"], values![name = "new"]);
    for (write, name) in [(unknown, "$created_at"), (ambiguous, "$name")] {
        let error = write.into_statement().map(|statement| statement.sql).unwrap_err();
        assert!(error.to_string().contains(&format!("{name} needs exactly one value")), "{error}");
    }
}

#[test]
fn the_rows_of_one_insert_share_their_common_values() {
    let rows = vec![values![name = "a", made_at = 1], values![name = "b", made_at = 2]];
    let insert = Statement::insert_rows("mark", values![detail = "both"], rows);
    assert_eq!(insert.sql, "INSERT INTO mark (detail, name, made_at) VALUES ($1, $2, $3), ($1, $4, $5)");
    assert_eq!(insert.parameters, args!["both", "a", 1, "b", 2]);
}
