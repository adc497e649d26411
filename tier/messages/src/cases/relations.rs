//! Merges and splits cases. Conversations stay in their threads, so no customer ever sees another's messages.

use crate::base::ids::CaseId;
use crate::base::limits;
use crate::cases::row::{CONVERSATIONS_MAX, Case, Failure, Reservation};
use crate::cases::state::State;
use crate::cases::{
    actions, changes, content, detaching, drafts, history, links, locking, notices, ownership, participants,
    tracking, undelivered,
};
use crate::conversations::conversation::{self, Conversation, Stage};
use crate::conversations::threads;
use crate::customers::contacts;
use crate::delivery::outbox::{self, Destination, Task};
use crate::reporting::facts::legs;
use crate::{ConversationId, Db, Error, Result, Tx};

async fn move_conversation(tx: &Tx, id: &ConversationId, case: &CaseId) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    thread.wake(tx);
    conversation.wake(tx);
    conversation::change(tx, id, |row| row.case_id = case.clone()).await
}

/// Moves all conversations of a case into another. The first one closes, and its number then leads to the other.
pub async fn merge(tx: &mut Tx, id: &CaseId, into: &CaseId, by: &str) -> Result {
    let (mut source, mut target) = links::lock_two(tx, id, into).await?;
    actions::check_not_closed(tx, &source)?;
    actions::check_not_closed(tx, &target)?;
    target.conversation_count += source.conversation_count;
    limits::count("conversations", target.conversation_count as usize, CONVERSATIONS_MAX as usize)?;

    let mut fields = content::read(tx, &target).await?;
    let is_same_customer =
        contacts::get(tx, &source.contact).await?.root == contacts::get(tx, &target.contact).await?.root;
    // Another customer's texts would escape that customer's erasure.
    let inherited =
        if is_same_customer { content::read(tx, &source).await?.fields } else { source.choices.0.clone() };
    fields.fields = inherited.into_iter().chain(fields.fields).collect();
    content::write(tx, &mut target, fields).await?;

    let theirs = locking::open_conversations(tx, &source).await?;
    let own = locking::open_conversations(tx, &target).await?;
    for conversation in locking::conversations(tx, id).await? {
        move_conversation(tx, &conversation.id, into).await?;
    }
    target.has_several_threads |= source.has_several_threads || source.thread != target.thread;
    target.priority = target.priority.max(source.priority);
    // The work continues in the conversation that an agent has, and otherwise in the target's own.
    let kept = theirs.iter().chain(&own).max_by_key(|live| !live.owner.is_empty());
    let is_theirs = kept.is_some_and(|kept| theirs.contains(kept));
    let needs_agent =
        source.state == State::Open && (source.sla.awaits_since.is_some() || source.failure == Failure::New);
    let needs_more = needs_agent || target.state.is_finished() && !source.state.is_finished();
    if !theirs.is_empty() || own.is_empty() && needs_more {
        take_over_work(tx, &mut target, &source, kept.filter(|_| is_theirs)).await?;
    }
    if source.failure == Failure::New || target.failure == Failure::None {
        target.failure = source.failure;
    }
    if let Some(kept) = kept {
        for other in theirs.iter().chain(&own).filter(|live| live.id != kept.id) {
            set_back(tx, &mut target, kept, other).await?;
        }
    }
    let added = source.followers.iter().filter(|user| !target.followers.contains(user));
    target.followers.0.extend(Vec::from_iter(added.cloned()));
    target.followers.0.truncate(notices::FOLLOWERS_MAX);
    drafts::move_to(tx, &source, &target).await?;
    changes::refresh(tx, &mut target).await?;
    history::add(tx, &target, "case_merged", by, &source.number.to_string()).await?;

    (source.merged_into, source.has_several_threads) = (into.clone(), true);
    changes::enter(tx, &mut source, State::Closed).await?;
    changes::save(tx, &mut source).await?;
    for earlier in merged_into(tx, id).await? {
        let mut earlier = locking::lock(tx, &earlier.id).await?;
        earlier.merged_into = into.clone();
        changes::save(tx, &mut earlier).await?;
    }
    undelivered::review(tx, into).await
}

/// Keeps a second live conversation of a merged case from reaching a second agent. One with the same customer at the same
/// touchpoint ends. Any other waits in the cluster's inbox until the case's owner takes it too.
async fn set_back(tx: &mut Tx, case: &mut Case, kept: &Conversation, other: &Conversation) -> Result {
    if !other.can_wait() || other.stage == Stage::Flow {
        return Ok(());
    }
    let (kept_thread, other_thread) =
        (threads::get(tx, &kept.thread).await?, threads::get(tx, &other.thread).await?);
    let (kept_details, other_details) = (kept_thread.details(tx)?, other_thread.details(tx)?);
    let is_same_mailbox = kept.touchpoint == other.touchpoint && kept.channel.has_letters();
    if is_same_mailbox && kept_details.reply_to == other_details.reply_to {
        participants::replace(tx, &kept.id, [kept_details.copies, other_details.copies].concat()).await?;
        if let Some(since) = other.waits_since {
            conversation::await_answer(tx, &kept.id, since).await?;
        }
        return detaching::detach(tx, case, &other.id).await;
    }
    let is_with_same_agent = !other.owner.is_empty() && other.owner == kept.owner;
    if other.stage == Stage::Inbox || is_with_same_agent || case.queue.is_empty() {
        return Ok(());
    }
    outbox::push(tx, other, Task::MoveQuietly(Destination::Inbox(case.queue.clone()))).await
}

/// Unsolved work stays unsolved, and a customer who awaits a reply keeps waiting from the same time.
async fn take_over_work(
    tx: &mut Tx,
    target: &mut Case,
    source: &Case,
    latest: Option<&Conversation>,
) -> Result {
    let is_taken_whole = latest.is_some() || target.state.is_finished();
    changes::enter(tx, target, source.state).await?;
    target.sla.0.awaits_since = target.sla.awaits_since.into_iter().chain(source.sla.awaits_since).min();
    if is_taken_whole {
        latest.into_iter().for_each(|latest| target.point_at(latest));
        (target.is_waiting, target.uses_inbox) = (source.is_waiting, source.uses_inbox);
        (target.reservation, target.inbox_at) = (source.reservation, source.inbox_at);
        target.reminder_at = source.reminder_at;
        target.is_owner_outside |= source.is_owner_outside;
        for (own, theirs) in [(&mut target.owner, &source.owner), (&mut target.queue, &source.queue)] {
            if !theirs.is_empty() {
                own.clone_from(theirs);
            }
        }
    }
    Ok(())
}

/// The cases that were merged into one.
pub async fn merged_into(db: &Db, id: &CaseId) -> Result<Vec<Case>> {
    let columns = Case::columns("k");
    let sql = format!(
        "SELECT {columns} FROM support_case k WHERE merged_into = $1 AND merged_into <> '' ORDER BY number"
    );
    db.all(&sql, args![id]).await
}

/// Moves a conversation and the later ones of its thread into a case of their own, and returns that. If the conversation
/// came with a merged case, that case comes back with its number.
pub async fn split(tx: &mut Tx, id: &ConversationId, by: &str) -> Result<CaseId> {
    tx.require_locks("a split")?;
    let mut former = locking::lock(tx, &conversation::get(tx, id).await?.case_id).await?;
    actions::check_not_closed(tx, &former)?;
    let all = locking::conversations(tx, &former.id).await?;
    let position = all.iter().position(|one| one.id == *id).ok_or(Error::Unknown("conversation"))?;
    let is_moved = |(at, one): &(usize, &Conversation)| *at >= position && one.thread == all[position].thread;
    let (moved, kept): (Vec<_>, Vec<_>) = all.iter().enumerate().partition(is_moved);
    let has_first = moved.iter().any(|(_, one)| *one.id == *former.id);
    let last_kept =
        kept.iter().rfind(|(_, one)| !one.is_side).filter(|_| !has_first && !all[position].is_side);
    let (Some((_, last_kept)), Some((_, last_moved))) = (last_kept, moved.last()) else {
        return Err(Error::conflict(wording!(
            "case_cannot_split",
            "a case keeps its first conversation and its side conversations: choose a later one"
        )));
    };

    let (thread, first) = conversation::lock(tx, id).await?;
    let own_id = CaseId::from(id.to_string());
    let is_restored = locking::find(tx, &own_id).await?.is_some();
    let mut own = if is_restored {
        locking::lock(tx, &own_id).await?
    } else {
        tracking::new_case(tx, &thread, &first).await?
    };
    for (_, conversation) in &moved {
        move_conversation(tx, &conversation.id, &own_id).await?;
    }
    own.point_at(last_moved);
    own.conversation_count = moved.len() as i64;
    (own.merged_into, own.has_several_threads) = (CaseId::default(), true);
    (own.queue, own.owner) = (former.queue.clone(), former.owner.clone());
    (own.priority, own.uses_inbox) = (former.priority, former.uses_inbox);
    own.sla.0.has_reply |= moved.iter().any(|(_, one)| one.stage == Stage::Ended && !one.agent.is_empty());
    changes::enter(tx, &mut own, State::Open).await?;
    own.is_waiting = last_moved.owner.is_empty();
    own.is_owner_outside = former.is_owner_outside;
    if former.conversation == last_moved.id && former.is_reserved() {
        (own.reservation, own.inbox_at) = (former.reservation, former.inbox_at);
    } else {
        reserve_if_idle(tx, &mut own).await?;
    }
    if is_restored {
        changes::refresh(tx, &mut own).await?;
    } else {
        tracking::add(tx, &mut own).await?;
        tracking::announce(tx, &own).await?;
        legs::note_new_case(tx, id).await?;
    }
    history::add(tx, &own, "case_split_from", by, &former.number.to_string()).await?;

    // Nobody has said that the earlier matter is solved, so it stays as it is.
    if former.conversation == last_moved.id {
        former.sla.0.stop_reply_clock();
        former.end_reservation();
    }
    former.point_at(last_kept);
    former.conversation_count = kept.len() as i64;
    former.is_waiting = former.state == State::Open && last_kept.owner.is_empty();
    reserve_if_idle(tx, &mut former).await?;
    changes::refresh(tx, &mut former).await?;
    history::add(tx, &former, "case_split_into", by, &own.number.to_string()).await?;
    for half in [&former.id, &own_id] {
        undelivered::review(tx, half).await?;
    }
    Ok(own_id)
}

/// A half of a split that has no live conversation waits for its owner.
async fn reserve_if_idle(tx: &Tx, case: &mut Case) -> Result {
    if case.is_waiting && !case.owner.is_empty() && changes::live_conversation(tx, case).await?.is_none() {
        ownership::reserve(tx, case, Reservation::Assigned).await?;
    }
    Ok(())
}
