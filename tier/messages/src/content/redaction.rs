//! Permanently removes a message's content, or a passage in it.

use crate::automations::rule_runs;
use crate::content::attachments::{self, Part};
use crate::content::message::{self, Author, Body, Kind, Message, View, place};
use crate::content::redacted_passages::{BAR, Passages};
use crate::content::translations;
use crate::conversations::conversation;
use crate::conversations::conversation::Conversation;
use crate::conversations::threads::Thread;
use crate::customers::contacts;
use crate::delivery::delivery_status;
use crate::lists::word_index;
use crate::quality::texts as review_texts;
use crate::self_service::runs;
use crate::{ConversationId, Error, Result, Tx};
use std::collections::BTreeSet;

/// Removes a passage of a message; with an empty one, the whole content with its files. Copies in the rest of the
/// conversation go too.
pub async fn redact(tx: &mut Tx, id: &ConversationId, number: i64, passage: &str, by: &str) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let Message { head, body, .. } = message::get(tx, &thread, View::Staff(id), number).await?;
    if matches!(head.kind, Kind::Notice | Kind::Event) && body.text.is_empty() {
        return Err(Error::Unknown("message"));
    }
    let passage = passage.trim();
    let (copies, body) = match passage {
        "" => (Passages::of(&body.text), emptied(body)),
        passage => (Passages::of(passage), without(body, passage)?),
    };
    store_redacted(tx, &thread, number, body, by).await?;

    // People may write the same greeting or short word by chance, so those go only from automatic messages.
    let is_everywhere = !passage.is_empty() && copies.is_distinct();
    let mut redacted = BTreeSet::from([number]);
    let mut after = if is_everywhere { 0 } else { number };
    loop {
        let page = message::after(tx, &thread, View::All, after).await?;
        let Some(last) = page.last() else { break };
        after = last.head.number;
        for Message { head, mut body, .. } in page {
            // Later messages show the start of one that they quote.
            let has_excerpt =
                !body.excerpt.is_empty() && body.about.is_some_and(|about| redacted.contains(&about));
            if has_excerpt {
                BAR.clone_into(&mut body.excerpt);
            }
            let is_automatic = matches!(head.author, Author::System | Author::Bot);
            let is_searched = head.conversation == *id && (is_everywhere || is_automatic);
            // A summary may repeat the passage in other words, so all of it goes.
            let is_later_summary = body.is_summary
                && head.conversation == *id
                && redacted.first().is_some_and(|first| *first < head.number);
            if is_later_summary {
                store_redacted(tx, &thread, head.number, emptied(body), by).await?;
            } else if is_searched && copies.remove_from(texts(&mut body)) {
                redacted.insert(head.number);
                store_redacted(tx, &thread, head.number, body, by).await?;
            } else if has_excerpt {
                replace(tx, &thread, head.number, &body).await?;
            }
        }
    }
    if is_everywhere {
        remove_from_details(tx, &thread, &conversation, &copies).await?;
    }
    if conversation.has_run {
        runs::redact(tx, &thread, id, &copies).await?;
    }
    if conversation.has_run && copies.is_distinct() {
        remove_from_properties(tx, &thread, &copies).await?;
    }
    review_texts::redact(tx, &thread, id, &copies).await?;
    translations::redact(tx, &thread, id, &redacted, &copies).await?;
    rule_runs::forget_texts(tx, id).await?;
    word_index::renew(tx, id).await?;
    conversation.wake(tx);
    tx.purges = true;
    Ok(())
}

/// Removes the transcript of a conversation's call or voicemail, and the summaries that were made after it.
pub async fn redact_transcript(tx: &mut Tx, id: &ConversationId, is_voicemail: bool, by: &str) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let mut redacted = BTreeSet::new();
    let mut after = 0;
    loop {
        let page = message::after(tx, &thread, View::Staff(id), after).await?;
        let Some(last) = page.last() else { break };
        after = last.head.number;
        for Message { head, body, .. } in page {
            let is_line = body.transcript.is_some_and(|line| line.is_voicemail == is_voicemail);
            if is_line || body.is_summary && !redacted.is_empty() {
                redacted.insert(head.number);
                store_redacted(tx, &thread, head.number, emptied(body), by).await?;
            }
        }
    }
    translations::redact(tx, &thread, id, &redacted, &Passages::of("")).await?;
    word_index::renew(tx, id).await?;
    conversation.wake(tx);
    tx.purges = true;
    Ok(())
}

/// Locks a conversation, and refuses if one of its messages was redacted after this change of its thread. A text that a
/// model made from the earlier state must then be neither stored nor shown.
pub async fn check_none_since(tx: &Tx, id: &ConversationId, mut change: i64) -> Result {
    let (thread, _) = conversation::lock(tx, id).await?;
    while change != thread.last_change {
        let changed = message::changed(tx, &thread, View::Staff(id), thread.last_number, change).await?;
        if changed.messages.iter().any(|message| !message.body.redacted_by.is_empty()) {
            return Err(Error::conflict(wording!(
                "redacted_meanwhile",
                "a message was redacted in the meantime, so the model's text was discarded: ask for a new one"
            )));
        }
        change = changed.change;
    }
    Ok(())
}

/// Stores a message's new body, and deletes the parts that still have the previous one.
async fn store_redacted(tx: &mut Tx, thread: &Thread, number: i64, mut body: Body, by: &str) -> Result {
    by.clone_into(&mut body.redacted_by);
    // These repeat the text.
    (body.html, body.original, body.template) = (None, None, None);
    body.rich_cards.clear();
    let own = "thread = $1 AND number = $2";
    let last_removed = if body.files.is_empty() { i64::MAX } else { Part::HTML };
    attachments::delete(tx, &format!("{own} AND position <= $3"), args![thread.id, number, last_removed])
        .await?;
    if body.files.is_empty() {
        tx.run(&format!("DELETE FROM file WHERE {own}"), args![thread.id, number]).await?;
    }
    tx.run(&format!("DELETE FROM unanswered WHERE {own}"), args![thread.id, number]).await?;
    replace(tx, thread, number, &body).await
}

/// It keeps who wrote to whom, and when.
fn emptied(
    Body { name, event, about, envelope, written_at, marks, receipt_id, transcript, .. }: Body,
) -> Body {
    Body {
        text: BAR.to_owned(),
        name,
        event,
        about,
        envelope,
        written_at,
        marks,
        receipt_id,
        transcript,
        ..Body::default()
    }
}

fn texts(body: &mut Body) -> Vec<&mut String> {
    let cards = body.cards.iter_mut().flat_map(|card| card.lines.iter_mut().chain([&mut card.title]));
    let subject = body.envelope.iter_mut().map(|envelope| &mut envelope.subject);
    let own = [&mut body.text, &mut body.quote, &mut body.excerpt];
    own.into_iter().chain(cards).chain(subject).chain(&mut body.buttons).collect()
}

fn without(mut body: Body, passage: &str) -> Result<Body> {
    let mut is_found = false;
    for text in texts(&mut body) {
        is_found |= text.contains(passage);
        *text = text.replace(passage, BAR);
    }
    if is_found {
        return Ok(body);
    }
    Err(Error::invalid(wording!(
        "passage_not_found",
        "the message does not have this passage: select it again, or remove the whole message"
    )))
}

async fn replace(tx: &mut Tx, thread: &Thread, number: i64, body: &Body) -> Result {
    let stored = Body { file: None, ..body.clone() };
    let encrypted = thread.key(tx)?.encrypt_json(&place(&thread.id, number), &stored);
    tx.run(
        "UPDATE message SET body = $3 WHERE thread = $1 AND number = $2",
        args![thread.id, number, encrypted],
    )
    .await?;
    delivery_status::note_change(tx, thread, number).await
}

/// The conversation and its thread each keep the subject and the answers of a form.
async fn remove_from_details(
    tx: &Tx,
    thread: &Thread,
    conversation: &Conversation,
    copies: &Passages,
) -> Result {
    for (table, id, mut details) in [
        ("conversation", conversation.id.to_string(), conversation.details(tx, thread)?),
        ("thread", thread.id.to_string(), thread.details(tx)?),
    ] {
        if copies.remove_from(details.form.values_mut().chain([&mut details.subject])) {
            let encrypted = thread.key(tx)?.encrypt_json(&thread.id, &details);
            tx.run(&format!("UPDATE {table} SET details = $2 WHERE id = $1"), args![id, encrypted]).await?;
        }
    }
    Ok(())
}

/// A flow may have stored an answer as a property of the contact.
async fn remove_from_properties(tx: &mut Tx, thread: &Thread, copies: &Passages) -> Result {
    let root = contacts::lock_root(tx, &thread.contact).await?;
    let properties = contacts::properties(tx, &[root])?;
    for (name, mut value) in properties {
        if copies.remove_from([&mut value]) {
            contacts::set_property(tx, &thread.contact, &name, &value).await?;
        }
    }
    Ok(())
}
