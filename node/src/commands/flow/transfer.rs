//! `flow export` and `flow import`.

use super::files::{self, File};
use super::session::{Session, Target};
use crate::failure::{Failure, Kind};
use flows::{Flow, check};
use serde::Deserialize;
use serde_json::json;
use std::path::PathBuf;

#[derive(Debug, clap::Args)]
pub(super) struct Export {
    /// The flow's name.
    name: String,
    /// Export the draft instead of the published version.
    #[arg(long)]
    draft: bool,
    #[command(flatten)]
    target: Target,
}

#[derive(Debug, clap::Args)]
pub(super) struct Import {
    /// The flows, in any order.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Publish each flow that passes its checks and cases. The first failure stops the rest.
    #[arg(long)]
    publish: bool,
    #[command(flatten)]
    target: Target,
}

#[derive(Deserialize)]
struct Listed {
    id: String,
    name: String,
    published: Option<i64>,
}

#[derive(Default, Deserialize)]
struct Draft {
    id: String,
    revision: i64,
}

#[derive(Deserialize)]
struct Review {
    sentences: Vec<String>,
}

#[derive(Deserialize)]
struct Publication {
    review: Review,
    number: Option<i64>,
}

pub(super) async fn export(Export { name, draft, target }: Export) -> Result<(), Failure> {
    Session::during(&target, async |session| {
        let all: Vec<Listed> = session.call("flows", json!({})).await?;
        let Some(Listed { id, published, .. }) = all.iter().find(|flow| flow.name == name.trim()) else {
            let names: Vec<&str> = all.iter().map(|flow| flow.name.as_str()).collect();
            return Err(Failure::new(
                Kind::Refused,
                format!("this domain has no flow '{name}'; it has {names:?}"),
            ));
        };
        let unpublished =
            || Failure::new(Kind::Refused, format!("'{name}' is not published")).remedy("give --draft");
        let number = if draft { 0 } else { published.ok_or_else(unpublished)? };
        let flow: Flow = session.call("flows/version", json!({ "id": id, "number": number })).await?;
        println!("{}", serde_json::to_string_pretty(&flow).expect("a flow's keys are texts"));
        Ok(())
    })
    .await
}

pub(super) async fn import(Import { files, publish, target }: Import) -> Result<(), Failure> {
    let files = callees_first(files::read(&files)?);
    Session::during(&target, async |session| {
        let all: Vec<Listed> = session.call("flows", json!({})).await?;
        for file in &files {
            let Draft { id, revision } = match all.iter().find(|flow| flow.name == file.flow.name.trim()) {
                Some(known) => session.call("flows/get", json!({ "id": known.id })).await?,
                None => Draft::default(),
            };
            let saved = if id.is_empty() { "saved as a new draft" } else { "saved in place of its draft" };
            let Draft { id, revision } = session
                .call("flows/save", json!({ "id": id, "revision": revision, "flow": file.flow }))
                .await?;
            let Publication { review, number } = match publish {
                true => session.call("flows/publish", json!({ "id": id, "revision": revision })).await?,
                false => Publication {
                    review: session.call("flows/check", json!({ "flow": file.flow })).await?,
                    number: None,
                },
            };
            flows::check::opt_out_labels(&file.flow)
                .iter()
                .for_each(|label| file.print(&format!("note: {label}")));
            review.sentences.iter().for_each(|sentence| file.print(sentence));
            file.print(&number.map_or(saved.to_owned(), |number| format!("published as version {number}")));
            super::verdict(review.sentences.len())?;
        }
        Ok(())
    })
    .await
}

/// A flow can be published only after its sub-flows. Those in a circle keep their order.
fn callees_first(mut files: Vec<File>) -> Vec<File> {
    let mut ordered = Vec::new();
    while !files.is_empty() {
        let is_ready = |file: &File| {
            let callees = check::sub_flows(&file.flow);
            files.iter().all(|other| !callees.contains(&other.flow.name))
        };
        ordered.push(files.remove(files.iter().position(is_ready).unwrap_or(0)));
    }
    ordered
}
