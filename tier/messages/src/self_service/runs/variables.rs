//! Collects the conversation and contact data that a flow can read.

use crate::accounts::cluster_config;
use crate::cases::{content, locking};
use crate::conversations::conversation::Conversation;
use crate::conversations::threads::{Details, Thread};
use crate::customers::address::Kind;
use crate::customers::contacts::{self, trusted_identity};
use crate::self_service::flows::carries_audio;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Result, encryption};
use flows::facts::{CALLER, Contact, Facts};

/// The data at the start of a run. It always includes the contact, since a replayed draft may read it.
pub(super) async fn first(db: &Db, touchpoint_config: &TouchpointConfig, thread: &Thread) -> Result<Facts> {
    let fixed = Facts {
        channel: touchpoint_config.channel.word().to_owned(),
        has_audio: carries_audio(touchpoint_config),
        touchpoint: cluster_config::name(db, &touchpoint_config.touchpoint).await?,
        country: trusted_identity::country(db, touchpoint_config).await?,
        seed: u32::from_le_bytes(encryption::random()),
        ..Facts::default()
    };
    refreshed(db, thread, fixed, true).await
}

/// Refreshes the data from the thread, and optionally from its contact.
pub(super) async fn refreshed(
    db: &Db,
    thread: &Thread,
    mut facts: Facts,
    reads_contact: bool,
) -> Result<Facts> {
    if reads_contact {
        facts.contact = contact(db, thread).await?;
    }
    let Details { subject, page, form, mut data, reply_to, language, .. } = thread.details(db)?;
    if facts.is_call() {
        data.insert(CALLER.to_owned(), reply_to);
    }
    Ok(Facts { subject, page, form, data, language, ..facts })
}

/// Adds a conversation's case, and that case's company.
pub async fn add_case(db: &Db, thread: &Thread, conversation: &Conversation, facts: &mut Facts) -> Result {
    let Some(case) = locking::find(db, &conversation.case_id).await? else { return Ok(()) };
    content::add_to_facts(db, &case, !thread.details(db)?.is_sender_unverified(), facts).await
}

/// A thread's customer. An unverified sender may be a forger, and so learns nothing about the contact.
pub async fn contact(db: &Db, thread: &Thread) -> Result<Contact> {
    let details = thread.details(db)?;
    if details.is_sender_unverified() {
        return Ok(Contact { properties: details.properties, ..Contact::default() });
    }
    let root = contacts::get(db, &thread.contact).await?.root;
    let family = contacts::family(db, &root).await?;
    let addresses = contacts::addresses(db, &root).await?;
    let first = |kind| {
        addresses.iter().find(|one| one.kind == kind).map(|one| one.normal.clone()).unwrap_or_default()
    };
    let name = contacts::Contact::default().filled_from(&family).name;
    // A contact without a name is listed under its address.
    let is_address = addresses.iter().any(|address| [&address.typed, &address.normal].contains(&&name));
    Ok(Contact {
        name: if is_address { String::new() } else { name },
        id: first(Kind::Id),
        email: first(Kind::Email),
        phone: first(Kind::Phone),
        properties: details.properties.into_iter().chain(contacts::properties(db, &family)?).collect(),
    })
}
