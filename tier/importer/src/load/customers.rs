//! Companies and contacts. The server knows them by their source's ids, and keeps what was changed here.

use super::Mapping;
use super::batches::{self, Imported, Operation, RECORDS_MAX};
use crate::Result;
use crate::progress::Progress;
use crate::records::{Company, Contact, Entity, Thing, Totals};
use crate::report::Outcome;
use crate::run::Run;
use crate::source::{Page, Source};
use serde::Serialize;
use std::collections::BTreeMap;

#[derive(Serialize)]
struct CompanyRequest<'a> {
    source_id: String,
    name: &'a str,
    email_domains: &'a [String],
    fields: BTreeMap<String, Option<String>>,
}

#[derive(Serialize)]
struct ContactRequest<'a> {
    source_id: String,
    name: &'a str,
    emails: &'a [String],
    phones: &'a [String],
    #[serde(skip_serializing_if = "Option::is_none")]
    external_id: Option<&'a String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    company_source_id: Option<String>,
    fields: BTreeMap<String, Option<String>>,
}

pub(crate) async fn load(run: &Run<'_>, source: &impl Source, mapping: &Mapping, totals: &Totals) -> Result {
    let read = async |cursor: Option<&str>| source.companies(cursor).await;
    let store = async |companies: &[Company]| store_companies(run, mapping, companies).await;
    follow(run, Thing::Company, totals.companies, read, store).await?;

    let read = async |cursor: Option<&str>| source.contacts(cursor).await;
    let store = async |contacts: &[Contact]| store_contacts(run, mapping, contacts).await;
    follow(run, Thing::Contact, totals.contacts, read, store).await
}

/// Stores the pages from the remembered position to the end.
async fn follow<T>(
    run: &Run<'_>,
    thing: Thing,
    total: u64,
    read: impl AsyncFn(Option<&str>) -> Result<Page<T>>,
    store: impl AsyncFn(&[T]) -> Result,
) -> Result {
    let mut progress = Progress::new(thing, total, &run.position(thing));
    loop {
        let page = read(run.position(thing).cursor.as_deref()).await?;
        page.left_out.iter().try_for_each(|one| run.leave_out(one))?;
        for records in page.records.chunks(RECORDS_MAX) {
            store(records).await?;
            progress.add(records.len());
        }
        run.advance(thing, page.cursor, page.records.len(), page.is_last)?;
        if page.is_last {
            return Ok(());
        }
    }
}

async fn store_companies(run: &Run<'_>, mapping: &Mapping, companies: &[Company]) -> Result {
    let mut requests = Vec::new();
    for Company { id, name, email_domains, values } in companies {
        let fields = mapping.fields.values(Entity::Company, values);
        requests.push(CompanyRequest { source_id: run.source_id(id), name, email_domains, fields });
    }
    let results = batches::send(run, Operation::Companies, &requests).await?;
    companies
        .iter()
        .zip(&results)
        .try_for_each(|(one, result)| run.record(Thing::Company, &one.id, &one.name, result))
}

async fn store_contacts(run: &Run<'_>, mapping: &Mapping, contacts: &[Contact]) -> Result {
    for Contact { id, name, remarks, .. } in contacts {
        remarks.iter().try_for_each(|remark| run.remark(Thing::Contact, id, name, remark))?;
    }
    let results = send_contacts(run, mapping, contacts.iter()).await?;
    contacts
        .iter()
        .zip(&results)
        .try_for_each(|(one, result)| run.record(Thing::Contact, &one.id, &one.name, result))
}

/// Makes sure that tickets' requesters are there. The source's list lacks the deleted and the newest ones, and staff.
pub(super) async fn store_requesters<'a>(
    run: &Run<'_>,
    mapping: &Mapping,
    requesters: impl Iterator<Item = &'a Contact>,
) -> Result {
    let by_id: BTreeMap<&String, &Contact> = requesters.map(|contact| (&contact.id, contact)).collect();
    let results = send_contacts(run, mapping, by_id.values().copied()).await?;
    for (contact, result) in by_id.values().zip(&results) {
        if !matches!(result.outcome, Outcome::Unchanged | Outcome::Kept) {
            run.record(Thing::Contact, &contact.id, &contact.name, result)?;
        }
    }
    Ok(())
}

async fn send_contacts<'a>(
    run: &Run<'_>,
    mapping: &Mapping,
    contacts: impl Iterator<Item = &'a Contact>,
) -> Result<Vec<Imported>> {
    let request = |contact: &'a Contact| ContactRequest {
        source_id: run.source_id(&contact.id),
        name: &contact.name,
        emails: &contact.emails,
        phones: &contact.phones,
        external_id: contact.external_id.as_ref(),
        company_source_id: contact.company_id.as_ref().map(|id| run.source_id(id)),
        fields: mapping.fields.values(Entity::Contact, &contact.values),
    };
    batches::send(run, Operation::Contacts, &contacts.map(request).collect::<Vec<_>>()).await
}
