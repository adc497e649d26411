//! `config export`, `config plan` and `config apply`. The installation does the work, and these carry the files.

use super::contents::{self, Part};
use super::folder::{self, Sections};
use super::last_week;
use super::plan::Plan;
use crate::failure::{Failure, Kind};
use hyper::Method;
use importer::api_client::ApiClient;
use node::terminal;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Only such variables are read, so that a changed file cannot send any other to a server of its choice.
const SECRET_PREFIX: &str = "CENTRALITA_SECRET_";

#[derive(Debug, clap::Args)]
struct Place {
    /// The folder of the files.
    folder: PathBuf,
    /// The address of the staff's pages, such as https://desk.example.com. The variable CENTRALITA_API_KEY has the key,
    /// which decides the workspace.
    #[arg(long)]
    url: String,
    /// Only these sections, such as queues,hours.
    #[arg(long, value_name = "SECTIONS", value_delimiter = ',')]
    only: Vec<String>,
}

#[derive(Debug, clap::Args)]
pub(super) struct Export {
    #[command(flatten)]
    place: Place,
    /// Replace the folder's files, and remove those of flows, bots, articles, prompts and pictures that the workspace does not have.
    #[arg(long)]
    overwrite: bool,
}

#[derive(Debug, clap::Args)]
pub(super) struct Source {
    #[command(flatten)]
    place: Place,
    /// Also delete the items that are not in the files. A section without a file is left alone.
    #[arg(long)]
    delete: bool,
}

#[derive(Debug, clap::Args)]
pub(super) struct Check {
    #[command(flatten)]
    source: Source,
    /// Exit with code 1 if there is anything to change.
    #[arg(long)]
    fail_on_changes: bool,
    /// Also replay the last seven days with the changes to queues, routing and hours, and show their effect.
    #[arg(long)]
    try_last_week: bool,
}

#[derive(Deserialize)]
struct Exported {
    configuration: Sections,
    left_out: Vec<String>,
    #[serde(default)]
    too_large: Vec<String>,
    next_item: Option<usize>,
}

#[derive(Deserialize)]
struct Key {
    workspace: Workspace,
}

#[derive(Deserialize)]
struct Workspace {
    name: String,
}

impl Place {
    /// Says which workspace the key opens, because nothing on the command line does.
    async fn connect(&self) -> Result<ApiClient, Failure> {
        let api = ApiClient::new(&self.url)?;
        let Key { workspace } = api.get("/me").await?;
        println!("Workspace: {}", terminal::line(&workspace.name));
        Ok(api)
    }

    fn chosen(&self, mut sections: Sections) -> Result<Sections, Failure> {
        let only: Vec<&str> = self.only.iter().map(|key| key.trim()).collect();
        if let Some(unknown) = only.iter().find(|key| !sections.contains_key(**key)) {
            let known = sections.keys().map(String::as_str).collect::<Vec<_>>().join(", ");
            return Err(Failure::new(
                Kind::Config,
                format!("--only: '{unknown}' is not one of these: {known}"),
            ));
        }
        sections.retain(|key, _| only.is_empty() || only.contains(&key.as_str()));
        Ok(sections)
    }
}

/// A folder's configuration, as requests.
struct Requests {
    /// It has every item, but not the contents of their files.
    whole: Value,
    parts: Vec<Part>,
}

impl Source {
    fn read(&self) -> Result<Requests, Failure> {
        let sections = self.place.chosen(folder::read(&self.place.folder)?)?;
        let parts = contents::parts(&self.place.folder, &sections)?;
        let whole =
            json!({ "secrets": secrets(&sections), "configuration": sections, "delete_others": self.delete });
        Ok(Requests { whole, parts })
    }
}

fn request_of(part: &Part) -> Result<Value, Failure> {
    Ok(json!({ "configuration": { part.section: part.read()? } }))
}

/// The values of the variables that the items name for their secrets, as far as they are set.
fn secrets(sections: &Sections) -> BTreeMap<String, String> {
    let items = sections.values().filter_map(Value::as_array).flatten().chain(sections.values());
    let references =
        items.filter_map(|item| item["secrets"].as_object()).flat_map(|secrets| secrets.values());
    let variables = references.filter_map(Value::as_str).filter(|name| name.starts_with(SECRET_PREFIX));
    variables.filter_map(|name| Some((name.to_owned(), std::env::var(name).ok()?))).collect()
}

pub(super) async fn export(Export { place, overwrite }: Export) -> Result<(), Failure> {
    if !overwrite && folder::has_files(&place.folder)? {
        let message = format!("{} has configuration files already", place.folder.display());
        return Err(Failure::new(Kind::Config, message).remedy("give --overwrite to replace them"));
    }
    let wants_articles = place.only.iter().any(|key| key.trim() == "articles");
    let path = if wants_articles { "/configuration?large_section=articles" } else { "/configuration" };
    let api = place.connect().await?;
    let Exported { mut configuration, left_out, mut too_large, .. } = api.get(path).await?;
    let in_parts: Vec<String> =
        too_large.extract_if(.., |key| contents::SECTIONS.contains(&key.as_str())).collect();
    configuration.extend(in_parts.iter().map(|key| (key.clone(), json!([]))));
    let mut sections = place.chosen(configuration)?;
    for key in contents::SECTIONS {
        let Some(Value::Array(items)) = sections.get_mut(key) else { continue };
        let folder = place.folder.join(key);
        contents::remove_all(&folder)?;
        if in_parts.iter().any(|large| large == key) {
            *items = export_in_parts(&api, key, &folder).await?;
        } else {
            contents::write(&folder, items, &mut BTreeSet::new())?;
        }
    }
    folder::write(&place.folder, &sections)?;
    println!("Sections written to {}: {}.", place.folder.display(), sections.len());
    if place.only.is_empty() && !too_large.is_empty() {
        let keys = terminal::line(&too_large.join(",")).to_string();
        println!("Not written, because they are too large to apply with the rest: {keys}.");
        println!("Remove their older files from this folder, and export them to another with --only {keys}.");
    }
    if place.only.is_empty() && !left_out.is_empty() {
        println!("The key lacks the rights for these: {}.", terminal::line(&left_out.join(", ")));
        println!("Fields and roles need a key that holds its role for the whole account.");
    }
    Ok(())
}

/// Writes the files of a large section as they arrive, and returns its items.
async fn export_in_parts(api: &ApiClient, key: &str, folder: &Path) -> Result<Vec<Value>, Failure> {
    let (mut all, mut written, mut next) = (Vec::new(), BTreeSet::new(), Some(0));
    while let Some(from) = next {
        let mut part: Exported =
            api.get(&format!("/configuration?large_section={key}&from_item={from}")).await?;
        if let Some(Value::Array(mut items)) = part.configuration.remove(key) {
            contents::write(folder, &mut items, &mut written)?;
            all.extend(items);
        }
        next = part.next_item.filter(|next| *next > from);
    }
    Ok(all)
}

/// Prints the plan, and fails if it has problems.
async fn checked_plan(api: &ApiClient, Requests { whole, parts }: &Requests) -> Result<Plan, Failure> {
    let mut plan: Plan = api.send(Method::POST, "/configuration/plan", whole).await?;
    for part in parts {
        let mut request = request_of(part)?;
        // The articles of new pictures may not be stored yet.
        if let Some(articles) =
            whole["configuration"].get("articles").filter(|_| part.section == contents::OF_ARTICLES)
        {
            request["configuration"]["articles"] = articles.clone();
        }
        plan.add_part(part.section, api.send(Method::POST, "/configuration/plan", &request).await?);
    }
    plan.print();
    if plan.has_problems() {
        return Err(Failure::new(Kind::Other, "nothing was changed, because of the problems above"));
    }
    Ok(plan)
}

pub(super) async fn plan(Check { source, fail_on_changes, try_last_week }: Check) -> Result<(), Failure> {
    let requests = source.read()?;
    let api = source.place.connect().await?;
    let plan = checked_plan(&api, &requests).await?;
    if try_last_week && plan.has_changes() {
        last_week::try_changes(&api, &requests.whole).await?;
    }
    if fail_on_changes && plan.has_changes() {
        return Err(Failure::new(Kind::Other, "the workspace differs from the files"));
    }
    Ok(())
}

pub(super) async fn apply(source: Source) -> Result<(), Failure> {
    let requests = source.read()?;
    let api = source.place.connect().await?;
    if !checked_plan(&api, &requests).await?.has_changes() {
        return Ok(());
    }
    let interrupted = |failure: Failure| match failure.kind() {
        Kind::Unreachable => {
            failure.remedy("some changes may have been made: run this again to make the rest")
        }
        _ => failure,
    };
    let send = async |request: Value| {
        api.send::<Plan>(Method::PATCH, "/configuration", &request)
            .await
            .map_err(Failure::from)
            .map_err(interrupted)
    };
    let Requests { mut whole, parts } = requests;
    let (later, earlier): (Vec<Part>, _) =
        parts.into_iter().partition(|part| part.section == contents::OF_ARTICLES);
    for part in &earlier {
        send(request_of(part)?).await?;
    }
    if !later.is_empty() {
        whole["configuration"][contents::OF_ARTICLES] = json!([]);
    }
    send(whole).await?;
    for part in &later {
        send(request_of(part)?).await?;
    }
    println!("Applied.");
    Ok(())
}
