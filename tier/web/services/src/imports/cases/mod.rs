//! Imports cases from another system. Each row is one message, and repeats its case's id and customer.

mod cells;
mod names;

use self::names::Names;
use super::report::Changes;
use super::sheet::{Column, Record};
use super::{Job, Part, Row, Step};
use messages::accounts::domains;
use messages::cases::import::{self, ImportedCase, ImportedMessage};
use messages::content::message::Author;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use messages::wording;
use tokio::time::{Instant, sleep};
use web_base::{Problem, Result};

/// A case with the messages of some rows, and those rows' places in the part.
struct Write<'a> {
    mailbox: &'a TouchpointConfig,
    case: ImportedCase,
    places: Vec<usize>,
}

pub(super) async fn run(job: &Job<'_>, records: &[Record], step: Step, part: &mut Part) -> Result {
    let names = Names::load(job).await?;
    let mut writes: Vec<Write<'_>> = Vec::new();
    for record in records {
        let mut row = Row::of(record);
        match check_row(job, &names, record, &writes, &mut row).await {
            Ok((mailbox, case)) if row.has_effect() => {
                let write = Write { mailbox, case, places: vec![part.rows.len()] };
                gather(&mut writes, write).or_else(|problem| row.refuse(problem))?;
            }
            Ok(_) => {}
            Err(problem) => row.refuse(problem)?,
        }
        part.rows.push(row);
    }
    for write in writes.iter().filter(|_| step == Step::Apply) {
        if let Err(problem) = store(job, write).await {
            write.places.iter().try_for_each(|place| part.rows[*place].refuse(problem.clone()))?;
        }
    }
    Ok(())
}

/// The first row of a case gives its values, and later ones add their messages.
fn gather<'a>(writes: &mut Vec<Write<'a>>, write: Write<'a>) -> Result {
    let Some(first) = writes.iter_mut().find(|other| other.case.external_id == write.case.external_id) else {
        writes.push(write);
        return Ok(());
    };
    if !first.case.customer_email.eq_ignore_ascii_case(&write.case.customer_email) {
        return Err(import::other_customer().into());
    }
    first.case.messages.extend(write.case.messages);
    first.places.extend(write.places);
    Ok(())
}

async fn store(job: &Job<'_>, write: &Write<'_>) -> Result {
    let mut tx = job.store.begin().await?;
    let begun = Instant::now();
    import::add(&mut tx, write.mailbox, &write.case).await?;
    tx.commit().await?;
    // Another process only polls for SQLite's lock, so it needs gaps in which to get it.
    sleep(begun.elapsed() / 2).await;
    Ok(())
}

async fn check_row<'a>(
    job: &Job<'_>,
    names: &'a Names,
    record: &Record,
    earlier: &[Write<'_>],
    row: &mut Row,
) -> Result<(&'a TouchpointConfig, ImportedCase)> {
    record.check()?;
    let mailbox = names.mailbox(record.get(Column::Mailbox))?;
    let case = read(job, names, record, &mut row.notes)?;
    row.name = super::shown::shown(format!("{} {}", case.external_id, case.subject).trim());
    let missing = import::preview(job.store, mailbox, &case).await?;
    let is_first_row =
        missing.is_new && earlier.iter().all(|other| other.case.external_id != case.external_id);
    if !is_first_row && missing.has_new_messages && record.get(Column::Author).is_empty() {
        return Err(import::missing_author().into());
    }

    let mut changes = Changes::default();
    if missing.is_new {
        changes.compare("email", "", &case.customer_email);
        changes.compare("state", "", case.state.word());
    }
    for message in case.messages.iter().filter(|_| missing.has_new_messages) {
        changes.compare("text", "", &message.text);
    }
    row.outcome = changes.outcome(missing.is_new);
    Ok((mailbox, case))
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
        created_at,
        updated_at: time(Column::Updated)?,
        queue: names.queue(record.get(Column::Queues))?,
        owner: names.owner(record.get(Column::Owner), notes),
        priority: cells::priority(record.get(Column::Priority))?,
        fields: record.fields().map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
        messages: Vec::from_iter(message),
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
    };
    Ok(Some(message).filter(|message| !message.text.is_empty()))
}
