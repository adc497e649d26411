//! Generates and checks the tables of `docs/reference/rest-api.md`.

use super::errors::KINDS;
use super::method::{Audit, Method};
use super::operation::Operation;
use super::operations::OPERATIONS;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/reference/rest-api.md");

fn row(operation: &Operation) -> String {
    let Operation { id, summary, method, path, rights, audit, .. } = operation;
    let audited = match audit {
        Audit::Never => "–",
        Audit::Always(..) | Audit::EachReading(_) => "yes",
        Audit::IfEnded(_) => "if it has ended",
    };
    format!("| `{} {path}` | `{id}` | {summary} | {} | {audited} |\n", method.name(), rights.text())
}

fn tables() -> String {
    let mut text = String::new();
    for group in OPERATIONS.chunk_by(|one, next| one.group == next.group) {
        text += &format!("## {}\n\n", group[0].group);
        text += "| request | operation | purpose | rights | audit log |\n| --- | --- | --- | --- | --- |\n";
        text.extend(group.iter().map(row));
        text += "\n";
    }
    text += "## Error codes\n\n| status | code | meaning |\n| --- | --- | --- |\n";
    text.extend(
        KINDS
            .iter()
            .map(|kind| format!("| {} | `{}` | {} |\n", kind.status.as_u16(), kind.code, kind.meaning)),
    );
    text
}

#[test]
fn the_documented_tables_are_those_of_the_code() {
    let page = std::fs::read_to_string(PAGE).unwrap();
    let (before, rest) = page.split_once("<!-- api -->\n").unwrap();
    let (documented, after) = rest.split_once("<!-- /api -->").unwrap();
    if std::env::var_os("CENTRALITA_WRITE_DOCS").is_some() {
        return std::fs::write(PAGE, format!("{before}<!-- api -->\n{}<!-- /api -->{after}", tables()))
            .unwrap();
    }
    assert_eq!(documented, tables(), "run this test with CENTRALITA_WRITE_DOCS=1");
}

#[test]
fn every_change_is_audited_and_every_post_can_be_replayed() {
    for operation in OPERATIONS {
        let is_audited = matches!(operation.audit, Audit::Always(..));
        // A plan changes nothing. It is a POST only because it has a body.
        // Neither does an upload, until a message takes it.
        let is_change =
            !matches!(operation.method, Method::Get | Method::Upload) && operation.id != "plan_configuration";
        let is_export = ["export_configuration", "export_contact"].contains(&operation.id);
        assert_eq!(is_audited, is_change || is_export, "{}", operation.id);
        // An import knows each record by its id, so it can be repeated as it is.
        assert_eq!(
            operation.replay.is_some(),
            is_change && operation.method == Method::Post && operation.group != "Imports",
            "{}",
            operation.id
        );
    }
}
