//! The actions that tag a conversation or add a note. Each is a part of its action run's transaction, and so happens once.

use crate::accounts::domains;
use crate::automations::rule_runs::RuleFailure;
use crate::base::jobs::JobError;
use crate::base::limits::{TAGS_MAX, TEXT_MAX};
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation::{self, Author};
use crate::conversations::tags;
use crate::{ConversationId, Result, Tx};
use flows::action::{Note, Tag};
use flows::limits::NAME_MAX;
use flows::rule::Context;
use outside::Cause;
use std::collections::BTreeSet;

/// The error of an action that has changed nothing.
pub(super) type Refusal = Option<JobError>;

pub(super) fn job_error(rule_failure: RuleFailure, detail: &str) -> JobError {
    JobError { cause: rule_failure.word().to_owned(), detail: detail.to_owned() }
}

pub(super) async fn tag(tx: &mut Tx, id: &ConversationId, tag: &Tag, context: &Context) -> Result<Refusal> {
    let filled = |names: &[String]| -> Vec<String> {
        let names = names.iter().map(|name| context.text(name).trim().to_owned());
        names.filter(|name| !name.is_empty()).collect()
    };
    let (add, remove) = (filled(&tag.add), filled(&tag.remove));
    let domain = conversation::get(tx, id).await?.domain;
    let listed = domains::get(tx, &domain).await?.settings.0.tags;
    if let Some(unknown) = add.iter().find(|name| !listed.contains(name)) {
        return Ok(Some(job_error(RuleFailure::UnknownTag, &format!("{unknown:.NAME_MAX$}"))));
    }
    let kept = context.conversation.tags.iter().filter(|name| !remove.contains(name));
    if kept.chain(&add).collect::<BTreeSet<_>>().len().max(add.len()).max(remove.len()) > TAGS_MAX {
        return Ok(Some(job_error(RuleFailure::TooManyTags, "")));
    }
    tags::change(tx, id, &add, &remove).await.map(|()| None)
}

/// Adds a note in the name of a rule or flow.
pub(super) async fn note(
    tx: &mut Tx,
    id: &ConversationId,
    name: &str,
    note: &Note,
    context: &Context,
) -> Result<Refusal> {
    let text = format!("{:.TEXT_MAX$}", context.text(&note.text).trim());
    if text.is_empty() {
        return Ok(Some(Cause::Unsendable.with("the note is empty").job_error()));
    }
    let (thread, conversation) = conversation::lock(tx, id).await?;
    conversation.wake(tx);
    tx.run_uncached("UPDATE conversation SET is_indexed = 0 WHERE id = $1", args![id]).await?;
    let draft = Draft::event(Kind::Note, "", "", &text).by(Author::System, name);
    message::append(tx, &thread, &conversation, draft).await.map(|_| None)
}
