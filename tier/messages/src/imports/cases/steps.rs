//! The steps of a case's import: its checks, its files, its transaction and its links.

use super::given::{ImportedCase, ImportedMessage};
use super::storing::{Import, first_conversation, result};
use super::{links, messages};
use crate::base::limits;
use crate::cases::locking;
use crate::cases::row::Case;
use crate::content::message::Author;
use crate::conversations::conversation;
use crate::imports::outcome::{Imported, Outcome};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{DAY_MS, Db, Error, Result, Store};

/// The most messages of a case in one import.
const MESSAGES_MAX: usize = 500;

/// The refusal of a message that could be the customer's, a reply or a note.
#[must_use]
pub fn missing_author() -> Error {
    Error::invalid(wording!(
        "import_missing_author",
        "a message has no author: write customer, agent or note"
    ))
}

/// Refuses a case that cannot be imported.
fn check(db: &Db, case: &ImportedCase) -> Result {
    limits::required("id", &case.external_id)?;
    limits::count("messages", case.messages.len(), MESSAGES_MAX)?;
    limits::count("linked cases", case.linked_external_ids.len(), limits::PAGE)?;
    limits::count("message ids", case.message_ids.len(), limits::PAGE)?;
    if case.messages.iter().any(|message| message.author == Author::System && !message.is_note) {
        return Err(missing_author());
    }
    let times = case.messages.iter().map(|message| message.sent_at).chain(case.updated_at);
    if times.chain([case.created_at]).any(|at| !(1..=db.now() + DAY_MS).contains(&at)) {
        return Err(Error::invalid(wording!("import_bad_time", "a date is missing or in the future")));
    }
    Ok(())
}

/// The messages that the store lacks.
pub async fn missing_messages<'a>(
    store: &Store,
    mailbox: &TouchpointConfig,
    case: &'a ImportedCase,
) -> Result<Vec<&'a ImportedMessage>> {
    check(store, case)?;
    let known = locking::imported(store, &mailbox.domain, &case.external_id).await?;
    let thread = match known {
        Some(known) => {
            conversation::find(store, &first_conversation(&known.id)).await?.map(|first| first.thread)
        }
        None => None,
    };
    messages::missing(store, thread.as_ref(), case).await
}

/// Tells what an import would do, and stores nothing.
pub async fn preview(store: &Store, mailbox: &TouchpointConfig, case: &ImportedCase) -> Result<Imported> {
    let missing = missing_messages(store, mailbox, case).await?;
    let tx = store.begin().await?;
    let Some(mut import) = Import::begin(&tx, mailbox, case).await? else {
        return Ok(Imported::erased("customer"));
    };
    let decision = import.find(&tx).await?.map_or(Outcome::Created, |known| known.decision);
    Ok(Imported { warnings: import.leftovers.warnings, ..result(&Case::default(), decision, &missing) })
}

/// Stores a case at a mailbox, through which its customer can be answered.
#[store::boxed_future]
pub async fn import(store: &Store, mailbox: &TouchpointConfig, case: &ImportedCase) -> Result<Imported> {
    let mut prepared = Vec::new();
    for message in missing_messages(store, mailbox, case).await? {
        prepared.push(messages::prepare(store, message).await?);
    }
    let mut tx = store.begin().await?;
    tx.exclusively(&format!("import {} {}", mailbox.domain, limits::name("id", &case.external_id)?)).await?;
    let Some(mut import) = Import::begin(&tx, mailbox, case).await? else {
        return Ok(Imported::erased("customer"));
    };
    let mut imported = match import.find(&tx).await? {
        Some(known) => import.update(&mut tx, known, prepared).await?,
        None => import.create(&mut tx, prepared).await?,
    };
    tx.commit().await?;
    imported.warnings = import.leftovers.warnings;
    imported.warnings.extend(links::add(store, mailbox, case, &imported.id.clone().into()).await?);
    Ok(imported)
}
