//! The files in the export of a person: a folder for each contact, and in it one for each conversation.

use super::archive::Archive;
use crate::calls::recordings::wav_file::WavFile;
use crate::history::export::transcript;
use flows::facts::Variables;
use futures::TryStreamExt;
use messages::automations::rules;
use messages::base::limits::Fields;
use messages::content::attachments::Content;
use messages::content::message::{self, Message, View};
use messages::content::translations::{self, Translation};
use messages::conversations::threads::{self, Details, Thread};
use messages::customers::address::Address;
use messages::customers::blocks::{self, Block};
use messages::customers::contacts::{self, Contact, related, trusted_identity};
use messages::customers::opt_outs;
use messages::delivery::set_aside;
use messages::lists::conversation_lists::{self, Summary};
use messages::quality::texts::{self, Texts};
use messages::self_service::runs;
use messages::voice::recordings;
use messages::{CaseId, ContactId, ConversationId, Store, cases};
use serde::Serialize;
use web_base::{Problem, Result};

#[derive(Serialize)]
struct ContactFile {
    /// The contact, followed by those that were merged into it.
    records: Vec<ContactRecord>,
    addresses: Vec<Address>,
    block: Option<Block>,
}

#[derive(Serialize)]
struct ContactRecord {
    #[serde(flatten)]
    contact: Contact,
    properties: Fields,
}

#[derive(Serialize)]
struct ConversationFile<'a> {
    #[serde(flatten)]
    summary: &'a Summary,
    details: &'a Details,
    flow_variables: Variables,
    /// The subject and the fields of the case that it has started.
    case_content: Option<cases::content::Content>,
    /// The replies that agents have begun in that case.
    case_drafts: Vec<cases::drafts::CaseDraft>,
    /// The tickets, cases and posts that rules created in other systems.
    external_links: Vec<String>,
    has_opted_out: bool,
    /// What staff have written in quality reviews, without the scores, which are about the agent.
    review_texts: Vec<Texts>,
    translations: Vec<Translation>,
}

pub(super) async fn write(mut archive: Archive, store: Store, roots: Vec<ContactId>) -> Result {
    for (number, root) in (1..).zip(&roots) {
        let folder = format!("contact-{number}");
        archive.add_json(&format!("{folder}/contact.json"), &contact_file(&store, root).await?).await?;
        let mut page = related::conversations(&store, root, &ConversationId::default()).await?;
        while let Some(last) = page.last() {
            for id in &page {
                add_conversation(&mut archive, &store, &format!("{folder}/{id}"), id).await?;
            }
            page = related::conversations(&store, root, last).await?;
        }
        for entry in set_aside::of_contact(&store, root).await? {
            add_set_aside(&mut archive, &store, &folder, &entry).await?;
        }
    }
    archive.finish().await
}

async fn contact_file(store: &Store, id: &ContactId) -> Result<ContactFile> {
    let root = contacts::get(store, id).await?;
    let mut records = Vec::new();
    for contact in contacts::family(store, id).await? {
        let properties = contacts::properties(store, std::slice::from_ref(&contact))?;
        records.push(ContactRecord { contact, properties });
    }
    let mut addresses = contacts::addresses(store, id).await?;
    addresses.extend(trusted_identity::unattached(store, &root).await?.into_iter().map(|one| one.address));
    let mut unverified = related::all_addresses(store, &root).await?;
    unverified.retain(|address| !addresses.contains(address));
    addresses.extend(unverified);
    Ok(ContactFile { records, addresses, block: blocks::of(store, id).await? })
}

async fn add_conversation(archive: &mut Archive, store: &Store, folder: &str, id: &ConversationId) -> Result {
    let summary = conversation_lists::summary(store, id).await?;
    let thread = threads::get(store, &summary.conversation.thread).await?;
    let links = rules::links(store, id).await?;
    let external_links = links.into_iter().map(|link| link.url).collect();
    let case_id = CaseId::from(id.to_string());
    let mut case_drafts = Vec::new();
    for author in cases::drafts::authors(store, &case_id).await? {
        case_drafts.extend(cases::drafts::get(store, &case_id, &author).await?);
    }
    let case_content = match cases::locking::find(store, &case_id).await? {
        Some(case) => Some(cases::content::read(store, &case).await?),
        None => None,
    };
    let reviews = texts::of_conversation(store, &thread, id).await?;
    let file = ConversationFile {
        review_texts: reviews.into_iter().map(|(_, texts)| texts).collect(),
        translations: translations::list(store, &thread, id).await?,
        case_content,
        case_drafts,
        summary: &summary,
        details: &summary.details,
        flow_variables: runs::variables(store, &thread, id).await?,
        external_links,
        has_opted_out: opt_outs::is_withheld(store, &thread).await?,
    };
    archive.add_json(&format!("{folder}/conversation.json"), &file).await?;

    archive.start_file(&format!("{folder}/transcript.txt"))?;
    let mut text = transcript(store.clone(), thread.clone(), true, summary).into_data_stream();
    while let Some(part) = text.try_next().await.map_err(Problem::unavailable)? {
        archive.write(&part).await?;
    }

    let mut page = message::after(store, &thread, View::Staff(id), 0).await?;
    while let Some(last) = page.last() {
        for message in &page {
            add_message(archive, store, folder, &thread, message).await?;
        }
        page = message::after(store, &thread, View::Staff(id), last.head.number).await?;
    }
    add_recordings(archive, store, folder, id).await
}

async fn add_recordings(archive: &mut Archive, store: &Store, folder: &str, id: &ConversationId) -> Result {
    let mut recordings = recordings::list(store, id).await?;
    recordings.retain(|recording| recording.state == recordings::State::Finished);
    for recording in &recordings {
        archive.start_file(&format!("{folder}/{}.wav", recording.kind.word()))?;
        let file = WavFile::of(recording);
        let mut parts = file.read(store, 0..file.size()).await?;
        while let Some(part) = parts.try_next().await? {
            archive.write(&part).await?;
        }
    }
    Ok(())
}

async fn add_message(
    archive: &mut Archive,
    store: &Store,
    folder: &str,
    thread: &Thread,
    message: &Message,
) -> Result {
    let (number, body) = (message.head.number, &message.body);
    let path = format!("{folder}/messages/{number}");
    archive.add_json(&format!("{path}.json"), message).await?;
    for (position, file) in (0..=u8::MAX).zip(&body.files) {
        if file.missing.is_none() {
            let content = message::file(store, thread, View::All, number, position).await?;
            add_file(archive, &format!("{path}-{position}"), content).await?;
        }
    }
    if body.html.is_some() {
        add_file(
            archive,
            &format!("{path}-formatted"),
            message::html(store, thread, View::All, number).await?,
        )
        .await?;
    }
    if body.original.is_some() {
        add_file(
            archive,
            &format!("{path}-original"),
            message::original(store, thread, View::All, number).await?,
        )
        .await?;
    }
    Ok(())
}

async fn add_set_aside(
    archive: &mut Archive,
    store: &Store,
    folder: &str,
    entry: &set_aside::Opened,
) -> Result {
    let path = format!("{folder}/set-aside/{}", entry.row.id);
    archive.add_json(&format!("{path}.json"), entry).await?;
    let read = |position| set_aside::file(store, &entry.domain, &entry.row.id, position);
    for (position, file) in (0..=u16::MAX).zip(&entry.body.files) {
        if file.missing.is_none() {
            add_file(archive, &format!("{path}-{position}"), read(Some(position)).await?).await?;
        }
    }
    if entry.body.original.is_some() {
        add_file(archive, &format!("{path}-original"), read(None).await?).await?;
    }
    Ok(())
}

async fn add_file(archive: &mut Archive, prefix: &str, mut content: Content) -> Result {
    let name = content.file.name.replace(['/', '\\', ':'], "_");
    archive.start_file(&format!("{prefix}-{name}"))?;
    while let Some(part) = content.next().await? {
        archive.write(&part).await?;
    }
    Ok(())
}
