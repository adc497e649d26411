//! Imports rows of contacts. A row adds addresses and sets values; it removes nothing.

use super::report::Changes;
use super::shared_addresses::{self, Holder};
use super::sheet::{Column, FIELD_PREFIX, Record, tidy};
use super::{Job, Part, Row, Seen, Step};
use messages::base::limits::{self, ADDRESSES_MAX};
use messages::customers::address::{Address, Kind, spreadsheet_cell};
use messages::customers::contacts::bulk::{self, Values};
use messages::customers::custom_fields::{self, Entity};
use messages::staff::people::fold;
use messages::{ContactId, wording};
use tokio::time::{Instant, sleep};
use web_base::{Problem, Result};

/// Contacts of one transaction. With SQLite every chat waits for it.
const BATCH: usize = 50;

pub(super) const ADDRESS_COLUMNS: [(Kind, Column); 3] =
    [(Kind::Email, Column::Email), (Kind::Phone, Column::Phone), (Kind::Id, Column::Id)];

/// The values that a row adds to a contact, or to a new one.
struct Write {
    contact: Option<ContactId>,
    values: Values,
}

pub(super) async fn run(
    job: &Job<'_>,
    records: &[Record],
    seen: &mut Seen,
    step: Step,
    part: &mut Part,
) -> Result {
    for batch in records.chunks(BATCH) {
        let mut writes = Vec::new();
        for record in batch {
            let mut row = Row::of(record);
            match check_row(job, record, &mut row, seen, &mut part.notes).await {
                Ok(write) if row.has_effect() && step == Step::Apply => writes.push((part.rows.len(), write)),
                Ok(_) => {}
                Err(problem) => row.refuse(problem)?,
            }
            part.rows.push(row);
        }
        if !writes.is_empty() && store(job, &writes).await.is_err() {
            // A contact was changed meanwhile. Storing the rows one by one gives each its own error.
            for write in writes.chunks(1) {
                store(job, write).await.or_else(|problem| part.rows[write[0].0].refuse(problem))?;
            }
        }
    }
    Ok(())
}

/// Stores rows, each with its place in the part.
async fn store(job: &Job<'_>, writes: &[(usize, Write)]) -> Result {
    let mut tx = job.store.begin().await?;
    let begun = Instant::now();
    let mut new = Vec::new();
    for (_, Write { contact, values }) in writes {
        match contact {
            Some(contact) => bulk::amend(&mut tx, contact, values).await?,
            None => new.push(values),
        }
    }
    bulk::add(&tx, &job.domain.account, &new).await?;
    tx.commit().await?;
    // Another process only polls for SQLite's lock, so it needs gaps in which to get it.
    sleep(begun.elapsed() / 2).await;
    Ok(())
}

async fn check_row(
    job: &Job<'_>,
    record: &Record,
    row: &mut Row,
    seen: &mut Seen,
    notes: &mut Vec<Problem>,
) -> Result<Write> {
    record.check()?;
    let mut given = read(record, &job.domain.settings.country, notes)?;
    let account = &job.domain.account;
    given.properties =
        custom_fields::read_values(job.store, account, Entity::Contact, &given.properties).await?;
    restore_ids(job, &mut given).await?;
    shared_addresses::leave_to_earlier_rows(&mut given, record, row, seen)?;
    let mut holders = holders(job, record, &given).await?;
    shared_addresses::leave_to_other_contacts(job.store, &mut given, &mut holders, row).await?;
    let contact = only_contact(holders, &given)?;
    shared_addresses::claim(&given, contact.as_ref(), row, seen)?;
    let present = match &contact {
        Some(contact) => bulk::values(job.store, contact).await?,
        None => Values::default(),
    };
    check_id(&present, &given)?;
    let values = new_values(&present, given);
    let mut fields = present.properties.clone();
    fields.extend(values.properties.clone());
    limits::fields(&fields)?;
    if !values.addresses.is_empty() {
        limits::count("addresses", present.addresses.len() + values.addresses.len(), ADDRESSES_MAX)?;
    }
    row.outcome = changes(&present, &values).outcome(contact.is_none());
    Ok(Write { contact, values })
}

fn read(record: &Record, country: &str, notes: &mut Vec<Problem>) -> Result<Values> {
    let mut addresses: Vec<Address> = Vec::new();
    for (kind, column) in ADDRESS_COLUMNS {
        for text in record.all(column) {
            for spreadsheet_cell::Reading { address, has_lost_plus } in
                spreadsheet_cell::read(kind, text, country)?
            {
                if has_lost_plus {
                    note_lost_plus(notes, record.line, &address.normal);
                }
                if !has(&addresses, &address) {
                    addresses.push(address);
                }
            }
            limits::count("addresses", addresses.len(), ADDRESSES_MAX)?;
        }
    }
    Ok(Values {
        name: limits::name("name", &record.name())?,
        link: limits::link("link", record.get(Column::Link))?,
        company: limits::name("company", record.get(Column::Company))?,
        properties: record.fields().map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
        addresses,
    })
}

fn note_lost_plus(notes: &mut Vec<Problem>, line: u32, number: &str) {
    let note = Problem::wrong(wording!(
        "import_lost_plus",
        "numbers that start with a country's code get their + back, as {number} in line {line}",
        number,
        line
    ));
    if !notes.iter().any(|other| other.sentence() == note.sentence()) {
        notes.push(note);
    }
}

fn has(addresses: &[Address], wanted: &Address) -> bool {
    addresses.iter().any(|address| address.is_same(wanted))
}

/// Takes the decimals off an id such as `1001.0`, unless a contact has the id in that very form.
async fn restore_ids(job: &Job<'_>, given: &mut Values) -> Result {
    for address in std::mem::take(&mut given.addresses) {
        let whole = spreadsheet_cell::without_decimals(&address.normal);
        let has_gained_decimals = address.kind == Kind::Id
            && whole != address.normal
            && bulk::holder(job.store, &job.domain.account, &address).await?.is_none();
        let address = if has_gained_decimals { Address::read(Kind::Id, whole, "")? } else { address };
        if !has(&given.addresses, &address) {
            given.addresses.push(address);
        }
    }
    Ok(())
}

/// The contacts that have any of a row's addresses. Our id may be of another installation.
async fn holders(job: &Job<'_>, record: &Record, given: &Values) -> Result<Vec<Holder>> {
    let named = bulk::root(job.store, &job.domain.account, record.get(Column::Contact)).await?;
    let mut holders =
        Vec::from_iter(named.map(|root| Holder { root, is_named: true, addresses: Vec::new() }));
    for address in &given.addresses {
        let Some(root) = bulk::holder(job.store, &job.domain.account, address).await? else { continue };
        match holders.iter_mut().find(|holder| holder.root == root) {
            Some(holder) => holder.addresses.push(address.clone()),
            None => holders.push(Holder { root, is_named: false, addresses: vec![address.clone()] }),
        }
    }
    Ok(holders)
}

/// The root of the one contact that a row names; `None` for a new one.
fn only_contact(mut holders: Vec<Holder>, given: &Values) -> Result<Option<ContactId>> {
    if let [first, second, ..] = &holders[..] {
        let (first, second) = (first.found_by(), second.found_by());
        return Err(Problem::wrong(wording!(
            "import_two_contacts",
            "'{first}' and '{second}' belong to two contacts: merge those, or fix the row",
            first,
            second
        )));
    }
    let found = holders.pop();
    if found.is_none() && given.addresses.is_empty() {
        return Err(Problem::wrong(wording!(
            "import_no_address",
            "a contact needs an e-mail address, a phone number or an id"
        )));
    }
    Ok(found.map(|holder| holder.root))
}

/// Two customers may share a phone, and an id may have lost its zeros. A second id would show one's history to the other.
fn check_id(present: &Values, given: &Values) -> Result {
    let is_id = |address: &&Address| address.kind == Kind::Id;
    let Some(own) = present.addresses.iter().find(is_id) else { return Ok(()) };
    let Some(other) = given.addresses.iter().filter(is_id).find(|id| !has(&present.addresses, id)) else {
        return Ok(());
    };
    let (own, other) = (&own.normal, &other.normal);
    Err(Problem::wrong(wording!(
        "import_other_id",
        "its address belongs to the contact with the id '{own}', not '{other}': fix the id or the address",
        own,
        other
    )))
}

/// The given values that the contact lacks.
fn new_values(present: &Values, mut given: Values) -> Values {
    for (given, present) in [(&mut given.name, &present.name), (&mut given.link, &present.link)] {
        if *given == tidy(present) {
            given.clear();
        }
    }
    if fold(&given.company) == fold(&present.company) {
        given.company.clear();
    }
    given.addresses.retain(|address| !has(&present.addresses, address));
    for (name, value) in std::mem::take(&mut given.properties) {
        // A title in another letter case is no second field.
        let is_same = |(own, _): &(&String, &String)| tidy(own).to_lowercase() == name.to_lowercase();
        match present.properties.get_key_value(&name).or_else(|| present.properties.iter().find(is_same)) {
            Some((_, own_value)) if tidy(own_value) == value => None,
            Some((own_name, _)) => given.properties.insert(own_name.clone(), value),
            None => given.properties.insert(name, value),
        };
    }
    given
}

fn changes(present: &Values, new_values: &Values) -> Changes {
    let mut changes = Changes::default();
    for (column, before, after) in [
        ("name", &present.name, &new_values.name),
        ("link", &present.link, &new_values.link),
        ("company", &present.company, &new_values.company),
    ] {
        if !after.is_empty() {
            changes.compare(column, before, after);
        }
    }
    for (kind, _) in ADDRESS_COLUMNS {
        let before = present.normals(kind);
        let after = [before.clone(), new_values.normals(kind)].concat();
        changes.compare(kind.word(), &before.join(", "), &after.join(", "));
    }
    for (name, after) in &new_values.properties {
        let before = present.properties.get(name).map_or("", String::as_str);
        changes.compare(&format!("{FIELD_PREFIX}{name}"), before, after);
    }
    changes
}
