//! A thread's state on its way to the other instances.
//!
//! It has everything but the messages that the previous version had already. So an instance that has missed a version
//! still gets a correct state, with fewer messages in it.

use super::state::{ConversationState, StoredMessage, ThreadState};
use crate::content::head::Head;
use crate::conversations::thread_row::Thread;
use crate::{Result, ThreadId};
use std::collections::BTreeMap;
use std::sync::Arc;
use store::cache::{Decoder, Encoder};

/// What a commit has done to a thread.
pub(super) enum Change {
    /// `state` has only the messages that differ from those of the version `base`.
    Changed {
        base: Option<i64>,
        state: Box<ThreadState>,
    },
    Deleted(ThreadId),
}

pub(super) fn encode_deletion(encoder: &mut Encoder, id: &ThreadId) {
    encoder.row(args![id]);
}

pub(super) fn encode(encoder: &mut Encoder, base: Option<&ThreadState>, state: &ThreadState) {
    // The place of a deleted thread's id.
    encoder.row(args![""]);
    encoder.row(args![base.map(|base| base.thread.version), state.recent_from, state.older_change]);
    encoder.record(&state.thread);
    encoder.record(&state.stored_activity);
    encoder.list(&state.conversations, |encoder, conversation| {
        encoder.record(&conversation.row);
        encoder.record(&conversation.totals);
        encoder.list(&conversation.legs, |encoder, leg| encoder.record(leg));
        encoder.list(&conversation.seen, |encoder, seen| encoder.record(seen));
        encoder.list(&conversation.tags, |encoder, tag| encoder.row(args![tag]));
        encoder.list(conversation.run.as_slice(), |encoder, run| encoder.record(run));
        encoder.list(conversation.call.as_slice(), |encoder, call| encoder.record(call));
    });
    encoder.list(&state.cases, |encoder, case| encoder.record(case));
    let is_known = |message: &&Arc<StoredMessage>| {
        base.is_some_and(|base| base.recent.iter().any(|known| Arc::ptr_eq(known, message)))
    };
    let messages: Vec<_> = state.recent.iter().filter(|message| !is_known(message)).collect();
    encoder.list(&messages, |encoder, message| {
        encoder.record(&message.head);
        encoder.row(args![message.body]);
        encoder.list(message.delivery.as_slice(), |encoder, delivery| encoder.record(delivery));
    });
}

pub(super) fn decode(decoder: &mut Decoder<'_>) -> Result<Change> {
    let deleted: ThreadId = decoder.row()?;
    if !deleted.is_empty() {
        return Ok(Change::Deleted(deleted));
    }
    let (base, (recent_from, older_change)) = decoder.row()?;
    let thread: Thread = decoder.row()?;
    let stored_activity = decoder.row()?;
    let conversations = decoder.list(|decoder| {
        Ok(ConversationState {
            row: decoder.row()?,
            totals: decoder.row()?,
            legs: decoder.list(Decoder::row)?,
            seen: decoder.list(Decoder::row)?,
            tags: decoder.list(Decoder::row)?,
            run: decoder.list(Decoder::row)?.pop(),
            call: decoder.list(Decoder::row)?.pop(),
            ..ConversationState::default()
        })
    })?;
    let cases = decoder.list(Decoder::row)?;
    let recent = decoder.list(|decoder| {
        let head: Head = decoder.row()?;
        Ok(Arc::new(StoredMessage {
            head,
            body: decoder.row()?,
            delivery: decoder.list(Decoder::row)?.pop(),
        }))
    })?;
    Ok(Change::Changed {
        base,
        state: Box::new(ThreadState {
            thread,
            stored_activity,
            conversations,
            cases,
            recent,
            recent_from,
            older_change,
        }),
    })
}

/// Completes a published state with the messages of the one that this instance has.
pub(super) fn complete(mut state: ThreadState, base: Option<i64>, own: Option<&ThreadState>) -> ThreadState {
    let Some(base) = base else { return state };
    if let Some(own) = own.filter(|own| own.thread.version == base) {
        // This instance may lack messages that the publishing one has kept.
        if own.recent_from > state.recent_from {
            state.recent_from = own.recent_from;
            state.older_change = state.thread.last_change;
        }
        let all =
            own.recent.iter().chain(&state.recent).map(|message| (message.head.number, Arc::clone(message)));
        state.recent = BTreeMap::from_iter(all).split_off(&state.recent_from).into_values().collect();
        return state;
    }
    let expected = (1..=state.thread.last_number).rev();
    let unbroken = state
        .recent
        .iter()
        .rev()
        .zip(expected)
        .take_while(|(one, number)| one.head.number == *number)
        .count();
    state.recent.drain(..state.recent.len() - unbroken);
    state.recent_from = state.thread.last_number + 1 - unbroken as i64;
    state.older_change = state.thread.last_change;
    state
}
