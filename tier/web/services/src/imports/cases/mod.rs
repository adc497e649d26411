//! Imports cases from another system. Each row is one message, and repeats its case's id and customer.

mod cells;
mod names;

use self::names::Names;
use super::report::Changes;
use super::sheet::{Column, Record};
use super::{Job, Part, Row, Step};
use messages::accounts::domains;
use messages::content::message::Author;
use messages::imports::Outcome;
use messages::imports::cases::{self as imports, ImportedCase, ImportedMessage};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use messages::wording;
use tokio::time::{Instant, sleep};
use web_base::{Problem, Result};

/// A case with the messages of its rows, and the places in the part of those that change something.
struct Write<'a> {
    mailbox: &'a TouchpointConfig,
    case: ImportedCase,
    is_new: bool,
    places: Vec<usize>,
}

pub(super) async fn run(job: &Job<'_>, records: &[Record], step: Step, part: &mut Part) -> Result {
    let names = Names::load(job).await?;
    let mut writes: Vec<Write<'_>> = Vec::new();
    for record in records {
        let mut row = Row::of(record);
        match add_row(job, &names, record, &mut writes, &mut row).await {
            Ok(write) if row.has_effect() => write.places.push(part.rows.len()),
            Ok(_) => {}
            Err(problem) => row.refuse(problem)?,
        }
        part.rows.push(row);
    }
    for write in writes.iter().filter(|write| step == Step::Apply && !write.places.is_empty()) {
        if let Err(problem) = store(job, write).await {
            write.places.iter().try_for_each(|place| part.rows[*place].refuse(problem.clone()))?;
        }
    }
    Ok(())
}

async fn store(job: &Job<'_>, write: &Write<'_>) -> Result {
    let begun = Instant::now();
    imports::import(job.store, write.mailbox, &write.case).await?;
    // Another process only polls for SQLite's lock, so it needs gaps in which to get it.
    sleep(begun.elapsed() / 2).await;
    Ok(())
}

/// The first row of a case gives its values, and later ones add their messages.
async fn add_row<'a, 'w>(
    job: &Job<'_>,
    names: &'a Names,
    record: &Record,
    writes: &'w mut Vec<Write<'a>>,
    row: &mut Row,
) -> Result<&'w mut Write<'a>> {
    record.check()?;
    let mailbox = names.mailbox(record.get(Column::Mailbox))?;
    let mut case = read(job, names, record, &mut row.notes)?;
    row.name = super::shown::shown(format!("{} {}", case.external_id, case.subject).trim());
    let earlier = writes.iter().position(|other| other.case.external_id == case.external_id);
    let mut changes = Changes::default();
    let (is_new, has_new_message) = match earlier.map(|place| &writes[place]) {
        Some(first) if !first.case.customer_email.eq_ignore_ascii_case(&case.customer_email) => {
            return Err(imports::other_customer().into());
        }
        Some(first) => {
            (first.is_new, !imports::missing_messages(job.store, mailbox, &case).await?.is_empty())
        }
        None => {
            let preview = imports::preview(job.store, mailbox, &case).await?;
            row.notes.extend(preview.warnings.into_iter().map(Problem::wrong));
            if preview.outcome == Outcome::Created {
                changes.compare("email", "", &case.customer_email);
            }
            if preview.has_new_values {
                changes.compare("state", "", case.state.word());
            }
            (preview.outcome == Outcome::Created, !preview.new_message_ids.is_empty())
        }
    };
    if (earlier.is_some() || !is_new) && has_new_message && record.get(Column::Author).is_empty() {
        return Err(imports::missing_author().into());
    }
    case.messages.retain(|_| has_new_message);
    case.messages.iter().for_each(|message| changes.compare("text", "", &message.text));
    row.outcome = changes.outcome(is_new);
    match earlier {
        Some(place) => writes[place].case.messages.extend(case.messages),
        None => writes.push(Write { mailbox, case, is_new, places: Vec::new() }),
    }
    let place = earlier.unwrap_or(writes.len() - 1);
    Ok(&mut writes[place])
}

fn read(job: &Job<'_>, names: &Names, record: &Record, notes: &mut Vec<Problem>) -> Result<ImportedCase> {
    let zone = match job.domain.settings.time_zone.as_str() {
        "" => jiff::tz::TimeZone::UTC,
        name => domains::time_zone(name)?,
    };
    let time = |column| cells::time(record.get(column), &zone);
    let (created_at, sent_at) = (time(Column::Created)?, time(Column::Sent)?);
    let Some(created_at) = created_at.or(sent_at) else {
        return Err(Problem::wrong(wording!(
            "import_no_date",
            "the row has no date: fill the column created or sent"
        )));
    };
    let message = read_message(record, created_at, sent_at.unwrap_or(created_at))?;
    Ok(ImportedCase {
        external_id: cells::id(record.get(Column::Id)),
        subject: record.get(Column::Subject).to_owned(),
        state: cells::state(record.get(Column::State))?,
        customer_name: record.name(),
        customer_email: record.get(Column::Email).to_owned(),
        customer_phone: record.get(Column::Phone).to_owned(),
        created_at,
        updated_at: time(Column::Updated)?,
        queue: names.queue(record.get(Column::Queues))?,
        owner: names.owner(record.get(Column::Owner), notes),
        priority: cells::priority(record.get(Column::Priority))?,
        fields: record.fields().map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
        messages: Vec::from_iter(message),
        ..ImportedCase::default()
    })
}

/// A row without a text has only its case.
fn read_message(record: &Record, created_at: i64, sent_at: i64) -> Result<Option<ImportedMessage>> {
    // An export with one row for each case has the request, and no author. Any later message must name its own.
    let is_request = sent_at == created_at && !record.get(Column::Created).is_empty();
    let unnamed = if is_request { Author::Customer } else { Author::System };
    let (author, is_note) = cells::author(record.get(Column::Author))?.unwrap_or((unnamed, false));
    let message = ImportedMessage {
        sent_at,
        author,
        name: record.get(Column::AuthorName).to_owned(),
        text: record.get(Column::Text).to_owned(),
        is_note,
        message_id: record.get(Column::MessageId).to_owned(),
        ..ImportedMessage::default()
    };
    Ok(Some(message).filter(|message| !message.text.is_empty()))
}
