//! Exports, in the form that an import reads back without a change.

use super::contacts::ADDRESS_COLUMNS;
use super::people::skills;
use super::people::teams::Teams;
use super::queue_names::Queues;
use super::queues::{self, QueueValues};
use super::sheet::{COLUMNS_MAX, FIELD_PREFIX};
use super::{Kind, cells};
use crate::people::{Member, PeopleEditor};
use futures::stream::{self, BoxStream, StreamExt};
use messages::Store;
use messages::accounts::domains::Domain;
use messages::base::limits;
use messages::customers::companies;
use messages::customers::contacts::bulk::{self, Listed};
use messages::staff::reply_templates;
use reports::file_formats::formula_injection;
use std::collections::BTreeSet;
use web_base::cluster::Cluster;
use web_base::{Problem, Result};

/// A file's bytes, part by part.
pub type Parts = BoxStream<'static, Result<Vec<u8>>>;

const CONTACT_TITLES: [&str; 6] = ["name", "email", "phone", "id", "link", "centralita_id"];

/// Rows as CSV, in which no cell is a formula.
pub fn csv<Cells: IntoIterator<Item: AsRef<str>>>(rows: impl IntoIterator<Item = Cells>) -> Vec<u8> {
    let mut writer = csv::WriterBuilder::new().terminator(csv::Terminator::CRLF).from_writer(Vec::new());
    for row in rows {
        let cells = row.into_iter().map(|cell| formula_injection::guard(cell.as_ref()));
        writer.write_record(cells).expect("memory does not fail");
    }
    writer.into_inner().expect("memory does not fail")
}

/// A file to start from.
pub fn sample(kind: Kind) -> Parts {
    let text = match kind {
        Kind::People => include_str!("samples/people.csv"),
        Kind::Contacts => include_str!("samples/contacts.csv"),
        Kind::Templates => include_str!("samples/templates.csv"),
        Kind::Cases => include_str!("samples/cases.csv"),
        Kind::Queues => include_str!("samples/queues.csv"),
    };
    whole(text.as_bytes().to_vec())
}

fn whole(bytes: Vec<u8>) -> Parts {
    stream::iter([Ok(bytes)]).boxed()
}

/// The people, queues or templates of a domain, or the contacts of its account.
pub async fn all(kind: Kind, store: &Store, cluster: &Cluster, domain: &Domain) -> Result<Parts> {
    match kind {
        Kind::People => {
            people(&PeopleEditor::new(store, cluster, domain), &Teams::of(store, domain).await?).await
        }
        Kind::Queues => queues(&PeopleEditor::new(store, cluster, domain)).await,
        Kind::Contacts => contacts(store.clone(), domain.account.clone()).await,
        Kind::Templates => texts(store, &domain.id).await,
        Kind::Cases => Err(Problem::unknown("download")),
    }
}

/// The columns after `phone` are there only if the domain uses them.
async fn people(editor: &PeopleEditor<'_>, teams: &Teams) -> Result<Parts> {
    let queues = Queues::new(editor.queues().await?);
    let members = editor.members().await?;
    let mut rows = vec![Vec::new(); members.len() + 1];
    let mut add_column = |title: &str, cell: &dyn Fn(&Member) -> String| {
        let column = std::iter::once(title.to_owned()).chain(members.iter().map(cell));
        rows.iter_mut().zip(column).for_each(|(row, text)| row.push(text));
    };
    add_column("name", &|member| member.user.name.clone());
    add_column("email", &|member| member.user.email.clone());
    add_column("role", &|member| member.user.role.word().to_owned());
    add_column("queues", &|member| cells::joined(&queues.names(&member.queues)));
    add_column("phone", &|member| member.phone.normal.clone());
    if !teams.is_empty() {
        add_column("team", &|member| teams.name(&member.user.team).to_owned());
        add_column("lead_of", &|member| cells::joined(&teams.names(&member.led_teams)));
    }
    if members.iter().any(|member| !member.skills.is_empty()) {
        add_column("skills", &|member| cells::joined(&skills::written(&member.skills)));
    }
    if members.iter().any(|member| member.capacity != Member::FULL_CAPACITY) {
        add_column("capacity", &|member| {
            if member.has_desk { member.capacity.to_string() } else { String::new() }
        });
    }
    Ok(whole(csv(rows)))
}

async fn queues(editor: &PeopleEditor<'_>) -> Result<Parts> {
    let all = editor.queues_with_settings().await?;
    let rows = all.iter().map(|queue| QueueValues::of(queue).cells());
    Ok(whole(csv(std::iter::once(queues::TITLES.map(str::to_owned)).chain(rows))))
}

async fn texts(store: &Store, domain: &str) -> Result<Parts> {
    let rows = stream::iter(reply_templates::list(store, domain).await?).map(|template| {
        let texts = template.texts.iter();
        Ok(csv(texts
            .map(|text| [&template.name, &template.collection, &text.channel, &text.language, &text.text])))
    });
    Ok(whole(csv([["name", "collection", "channel", "language", "text"]])).chain(rows).boxed())
}

/// The contacts are read twice: their fields are encrypted, and the header must name them all.
async fn contacts(store: Store, account: String) -> Result<Parts> {
    let mut fields = BTreeSet::new();
    let mut after = Some(String::new());
    while let Some(last) = after {
        after = bulk::gather_fields(&store, &account, &last, &mut fields).await?;
        limits::count("columns", CONTACT_TITLES.len() + fields.len(), COLUMNS_MAX)?;
    }
    let has_companies = companies::exist(&store, &account).await?;
    let titles = CONTACT_TITLES.into_iter().chain(has_companies.then_some("company_name")).map(str::to_owned);
    let header = csv([titles.chain(fields.iter().map(|name| format!("{FIELD_PREFIX}{name}")))]);
    let first = (store, account, fields, Some(String::new()));
    let pages = stream::try_unfold(first, move |(store, account, fields, after)| async move {
        let Some(after) = after else { return Ok(None) };
        let page = bulk::page(&store, &account, &after).await?;
        let rows = csv(page.contacts.into_iter().map(|contact| cells(contact, has_companies, &fields)));
        Result::Ok(Some((rows, (store, account, fields, page.next))))
    });
    Ok(whole(header).chain(pages).boxed())
}

/// Several addresses have a line each: an id may have any other separator.
fn cells(Listed { id, mut values }: Listed, has_companies: bool, fields: &BTreeSet<String>) -> Vec<String> {
    let addresses = ADDRESS_COLUMNS.map(|(kind, _)| values.normals(kind).join("\n"));
    let mut cells = vec![values.name];
    cells.extend(addresses);
    cells.extend([values.link, id.to_string()]);
    cells.extend(has_companies.then_some(values.company));
    cells.extend(fields.iter().map(|name| values.properties.remove(name).unwrap_or_default()));
    cells
}
