//! Permanently removes a message's content, or a passage in it.

use crate::automations::rule_runs;
use crate::cases::{changes, content, drafts, locking};
use crate::content::attachments::{self, Part};
use crate::content::message::{self, Author, Body, Kind, Message, View, place};
use crate::content::redacted_passages::{BAR, Passages};
use crate::content::translations;
use crate::conversations::conversation;
use crate::conversations::conversation::Conversation;
use crate::conversations::threads::{self, Thread};
use crate::customers::contacts;
use crate::delivery::delivery_status;
use crate::lists::word_index;
use crate::quality::texts as review_texts;
use crate::self_service::runs;
use crate::{CaseId, ConversationId, Error, Result, ThreadId, Tx};
use std::collections::{BTreeMap, BTreeSet};

/// Removes a passage of a message; with an empty one, the whole content with its files. Copies in the rest of the
/// conversation go too, and those of a distinct passage in the whole case.
pub async fn redact(tx: &mut Tx, id: &ConversationId, number: i64, passage: &str, by: &str) -> Result {
    let passage = passage.trim();
    // People may write the same greeting or short word by chance, so those go only from automatic messages.
    let is_everywhere = !passage.is_empty() && Passages::of(passage).is_distinct();
    let others = if is_everywhere { lock_rest_of_case(tx, id).await? } else { Vec::new() };
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let Message { head, body, .. } = message::get(tx, &thread, View::Staff(id), number).await?;
    if matches!(head.kind, Kind::Notice | Kind::Event) && body.text.is_empty() {
        return Err(Error::Unknown("message"));
    }
    let (copies, body) = match passage {
        "" => (Passages::of(&body.text), emptied(body)),
        passage => (Passages::of(passage), without(body, passage)?),
    };
    store_redacted(tx, &thread, number, body, by).await?;

    let mut by_thread: BTreeMap<ThreadId, Vec<Conversation>> = BTreeMap::new();
    for one in others.into_iter().chain([conversation.clone()]) {
        by_thread.entry(one.thread.clone()).or_default().push(one);
    }
    let redaction = Redaction { copies, is_everywhere, by };
    for (thread_id, conversations) in by_thread {
        let redacted = BTreeSet::from_iter((thread_id == thread.id).then_some(number));
        let thread = threads::get(tx, &thread_id).await?;
        let redacted = redaction.remove_from_messages(tx, &thread, &conversations, redacted).await?;
        for conversation in &conversations {
            redaction.remove_from_rest(tx, conversation, &redacted).await?;
        }
    }
    if is_everywhere {
        remove_from_case(tx, &conversation, &redaction.copies).await?;
    }
    tx.purges = true;
    Ok(())
}

/// Locks all threads of a conversation's case in a fixed order, and returns its other conversations.
async fn lock_rest_of_case(tx: &Tx, id: &ConversationId) -> Result<Vec<Conversation>> {
    let case = conversation::get(tx, id).await?.case_id;
    if case.is_empty() {
        return Ok(Vec::new());
    }
    let before = locking::conversations(tx, &case).await?;
    for thread in before.iter().map(|one| &one.thread).collect::<BTreeSet<_>>() {
        threads::lock(tx, thread).await?;
    }
    locking::lock(tx, &case).await?;
    // No further one can join the case now.
    let mut others = Vec::new();
    for one in locking::conversations(tx, &case).await?.iter().filter(|one| one.id != *id) {
        others.push(conversation::lock(tx, &one.id).await?.1);
    }
    Ok(others)
}

/// The search for the copies of a removed text.
struct Redaction<'a> {
    copies: Passages,
    is_everywhere: bool,
    /// The user's name.
    by: &'a str,
}

impl Redaction<'_> {
    /// Takes the numbers of a thread's messages that are redacted so far, and adds to them.
    async fn remove_from_messages(
        &self,
        tx: &mut Tx,
        thread: &Thread,
        conversations: &[Conversation],
        mut redacted: BTreeSet<i64>,
    ) -> Result<BTreeSet<i64>> {
        let mut after = redacted.first().copied().filter(|_| !self.is_everywhere).unwrap_or(0);
        loop {
            let page = message::after(tx, thread, View::All, after).await?;
            let Some(last) = page.last() else { return Ok(redacted) };
            after = last.head.number;
            for Message { head, mut body, .. } in page {
                // Later messages show the start of one that they quote.
                let has_excerpt =
                    !body.excerpt.is_empty() && body.about.is_some_and(|about| redacted.contains(&about));
                if has_excerpt {
                    BAR.clone_into(&mut body.excerpt);
                }
                let is_concerned = conversations.iter().any(|one| one.id == head.conversation);
                let is_automatic = matches!(head.author, Author::System | Author::Bot);
                let is_searched = is_concerned && (self.is_everywhere || is_automatic);
                // A summary may repeat the passage in other words, so all of it goes.
                let is_later_summary = body.is_summary
                    && is_concerned
                    && redacted.first().is_some_and(|first| *first < head.number);
                if is_later_summary {
                    store_redacted(tx, thread, head.number, emptied(body), self.by).await?;
                } else if is_searched && self.copies.remove_from(texts(&mut body)) {
                    redacted.insert(head.number);
                    store_redacted(tx, thread, head.number, body, self.by).await?;
                } else if has_excerpt {
                    replace(tx, thread, head.number, &body).await?;
                }
            }
        }
    }

    /// Removes the copies from all that a conversation has besides its messages.
    async fn remove_from_rest(
        &self,
        tx: &mut Tx,
        conversation: &Conversation,
        redacted: &BTreeSet<i64>,
    ) -> Result {
        let (id, copies) = (&conversation.id, &self.copies);
        let thread = threads::get(tx, &conversation.thread).await?;
        if self.is_everywhere {
            remove_from_details(tx, &thread, conversation, copies).await?;
        }
        if conversation.has_run {
            runs::redact(tx, &thread, id, copies).await?;
        }
        if conversation.has_run && copies.is_distinct() {
            remove_from_properties(tx, &thread, copies).await?;
        }
        review_texts::redact(tx, &thread, id, copies).await?;
        translations::redact(tx, &thread, id, redacted, copies).await?;
        rule_runs::forget_texts(tx, id).await?;
        word_index::renew(tx, id).await?;
        conversation.wake(tx);
        Ok(())
    }
}

/// A case has a subject, fields and drafts of its own, and so has each one that was merged into it.
async fn remove_from_case(tx: &Tx, conversation: &Conversation, copies: &Passages) -> Result {
    if conversation.case_id.is_empty() {
        return Ok(());
    }
    // A case has the id of its first conversation.
    let sql = format!("SELECT id FROM support_case WHERE id = $1 OR id IN ({})", locking::CONVERSATION_IDS);
    for id in tx.all::<CaseId>(&sql, args![conversation.case_id]).await? {
        let mut case = locking::lock(tx, &id).await?;
        drafts::redact(tx, &case, copies).await?;
        let mut content = content::read(tx, &case).await?;
        let typed = content.fields.iter_mut().filter(|(name, _)| !case.choices.contains_key(*name));
        if copies.remove_from(typed.map(|(_, value)| value).chain([&mut content.subject])) {
            content::write(tx, &mut case, content).await?;
            changes::refresh(tx, &mut case).await?;
        }
    }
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
    Body { name, author_id, event, about, envelope, written_at, marks, receipt_id, transcript, .. }: Body,
) -> Body {
    Body {
        text: BAR.to_owned(),
        name,
        author_id,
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
    let sql = "UPDATE message SET body = $3 WHERE thread = $1 AND number = $2 RETURNING conversation";
    for conversation in tx.all(sql, args![thread.id, number, encrypted]).await? {
        crate::change_feed::touch(tx, &conversation).await?;
    }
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
