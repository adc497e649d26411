//! The threads that one transaction has locked, and the writes that store its changes to their rows.
//!
//! Messages and deliveries are not compared: the functions that change them add their own writes.

use super::index::Key;
use super::locks::Lock;
use super::state::ThreadState;
use crate::cases::row::Case;
use crate::conversations::conversation_row::Conversation;
use crate::conversations::thread_row::Thread;
use crate::reporting::leg_row::Leg;
use crate::self_service::run_row::Row as Run;
use crate::sql::Record;
use crate::voice::call_row::Call;
use crate::{CaseId, ThreadId, Write};
use std::sync::Arc;
use store::cache::WorkingSet;

/// Whether the account of the domain `$domain` searches in messages. It is not taken from a cache: the row's lock orders
/// a write and a change of that setting.
const SEARCHES_MESSAGES: &str = "EXISTS (SELECT 1 FROM domain JOIN account ON account.id = domain.account
    WHERE domain.id = $domain AND searches_messages = 1)";

pub(super) struct Locked {
    /// The state when it was locked; `None` if it is new, or was read again.
    pub(super) base: Option<Arc<ThreadState>>,
    /// The state that the writes so far have stored; `None` until a new thread is inserted.
    pub(super) saved: Option<Arc<ThreadState>>,
    pub(super) present: Arc<ThreadState>,
    /// Whether a statement may have changed its rows.
    pub(super) is_outdated: bool,
}

/// A case that the transaction has locked by its row, or has changed.
pub(super) struct LockedCase {
    pub(super) case: Case,
    pub(super) unsaved: Option<Unsaved>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Unsaved {
    Insert,
    Update,
}

#[derive(Default)]
pub(super) struct LockedThreads {
    pub(super) threads: Vec<Locked>,
    pub(super) cases: Vec<LockedCase>,
    /// Those that a statement has deleted.
    pub(super) deleted: Vec<ThreadId>,
    /// A planned transaction's turns. They end once its states are in the cache.
    pub(super) locks: Vec<Lock>,
}

impl LockedThreads {
    pub(super) fn find(&mut self, key: Key<'_>) -> Option<&mut Locked> {
        self.threads.iter_mut().find(|locked| key.fits(&locked.present))
    }

    /// A case that this transaction has locked, by its row or by its only thread.
    pub(super) fn case(&self, id: &CaseId) -> Option<&Case> {
        let own = self.cases.iter().map(|locked| &locked.case).find(|case| case.id == *id);
        own.or_else(|| self.threads.iter().find_map(|locked| locked.present.exact_case(id)))
    }

    pub(super) fn set_case(&mut self, case: &Case, unsaved: Option<Unsaved>) {
        match self.cases.iter_mut().find(|locked| locked.case.id == case.id) {
            Some(locked) => *locked = LockedCase { case: case.clone(), unsaved: locked.unsaved.or(unsaved) },
            None => self.cases.push(LockedCase { case: case.clone(), unsaved }),
        }
    }

    /// Adds a thread at its next version. `stored` is `None` for a new one.
    pub(super) fn add(
        &mut self,
        stored: Option<Arc<ThreadState>>,
        mut present: ThreadState,
    ) -> Arc<ThreadState> {
        present.raise_version();
        let present = Arc::new(present);
        self.threads.push(Locked {
            base: stored.clone(),
            saved: stored,
            present: Arc::clone(&present),
            is_outdated: false,
        });
        present
    }
}

impl WorkingSet for LockedThreads {
    fn take_writes(&mut self) -> Vec<Write> {
        let mut writes = Vec::new();
        for Locked { saved, present, .. } in &mut self.threads {
            if !saved.as_ref().is_some_and(|saved| Arc::ptr_eq(saved, present)) {
                let activity = present.activity();
                if present.stored_activity != activity {
                    Arc::make_mut(present).stored_activity = activity;
                }
                add_writes(&mut writes, saved.replace(Arc::clone(present)).as_deref(), present);
            }
        }
        for LockedCase { case, unsaved } in &mut self.cases {
            writes.extend(unsaved.take().map(|unsaved| match unsaved {
                Unsaved::Insert => Write::insert_record(case).within("id"),
                Unsaved::Update => Write::update_record(case, &["id"], &Case::CHANGING),
            }));
        }
        writes
    }

    fn mark_outdated(&mut self) -> bool {
        self.cases.retain(|locked| locked.unsaved.is_some());
        self.threads.iter_mut().for_each(|locked| locked.is_outdated = true);
        !self.threads.is_empty() || !self.deleted.is_empty()
    }
}

fn add_writes(writes: &mut Vec<Write>, saved_thread: Option<&ThreadState>, present: &ThreadState) {
    writes.extend(thread_write(saved_thread, present));
    for conversation in &present.conversations {
        let saved = saved_thread.and_then(|thread| thread.conversation(&conversation.row.id));
        let row = present.stored_row(conversation);
        let mut marks = present.stored_marks(conversation);
        match saved_thread.zip(saved) {
            Some((thread, saved)) => {
                let has_new_words = saved.word_changes != conversation.word_changes;
                writes.extend(conversation_update(&thread.stored_row(saved), &row, has_new_words));
                let saved_marks = thread.stored_marks(saved);
                marks.retain(|mark| !saved_marks.contains(mark));
            }
            None => writes.push(conversation_insert(&row, conversation.has_subject)),
        }
        for (agent, number) in marks {
            let insert = Write::insert("seen", values![conversation = row.id, agent, number]);
            writes.push(insert.on_conflict_update("conversation, agent", &["number"]));
        }
        for leg in &conversation.legs {
            let saved = saved.and_then(|saved| saved.legs.iter().find(|saved| saved.part == leg.part));
            writes.extend(leg_write(saved, leg));
        }
        writes.extend(
            conversation.run.as_ref().and_then(|run| run_write(saved.and_then(|own| own.run.as_ref()), run)),
        );
        writes.extend(
            conversation
                .call
                .as_ref()
                .and_then(|call| call_write(saved.and_then(|own| own.call.as_ref()), call)),
        );
    }
}

/// Updates write the same columns whatever has changed, so that a batch has one statement for them.
fn update(record: &dyn Record, key: &[&str], mut columns: Vec<&str>, further: Option<&'static str>) -> Write {
    columns.extend(further);
    Write::update_record(record, key, &columns)
}

fn thread_write(saved: Option<&ThreadState>, present: &ThreadState) -> Option<Write> {
    let ThreadState { thread, stored_activity, .. } = present;
    let Some(saved) = saved else {
        let row = thread.values().without(&["wrapped_key"]).and(stored_activity.values());
        return Some(Write::insert("thread", row).within("id"));
    };
    if saved.thread == *thread && saved.stored_activity == *stored_activity {
        return None;
    }
    let details = (saved.thread.details != thread.details).then_some("details");
    Some(update(thread, &["id"], Thread::CHANGING.to_vec(), details).set_all(stored_activity.values()))
}

fn conversation_insert(row: &Conversation, has_subject: bool) -> Write {
    let is_indexed = format!("CASE WHEN $has_subject = 1 OR {SEARCHES_MESSAGES} THEN 0 ELSE 1 END");
    let insert = Write::insert("conversation", row.values().computed("is_indexed", &is_indexed));
    insert.bind(values![has_subject]).within("id")
}

fn conversation_update(saved: &Conversation, row: &Conversation, has_new_words: bool) -> Option<Write> {
    if saved == row && !has_new_words {
        return None;
    }
    let has_new_details = saved.details != row.details;
    let is_indexed = match has_new_details {
        true => "is_indexed = 0".to_owned(),
        false => format!(
            "is_indexed = CASE WHEN $has_new_words = 1 AND {SEARCHES_MESSAGES} THEN 0 ELSE is_indexed END"
        ),
    };
    let write = update(row, &["id"], Conversation::CHANGING.to_vec(), has_new_details.then_some("details"));
    Some(if has_new_details { write } else { write.bind(values![has_new_words]) }.set(&is_indexed))
}

/// An agent's time is shared among its segments from each answer on. Statements alone keep those two columns.
fn leg_write(saved: Option<&Leg>, leg: &Leg) -> Option<Write> {
    let Some(saved) = saved else {
        let shared = values![shared_ms = leg.answered_at.map(|_| 0_i64), shared_until = leg.answered_at];
        return Some(Write::insert("leg", leg.values().and(shared)).within("conversation"));
    };
    let write = || {
        update(leg, &["conversation", "part"], Leg::CHANGING.to_vec(), None)
            .set("shared_ms = CASE WHEN $is_answer = 1 THEN 0 ELSE shared_ms END")
            .set("shared_until = CASE WHEN $is_answer = 1 THEN $answered_at ELSE shared_until END")
            .bind(values![is_answer = saved.answered_at != leg.answered_at])
    };
    (saved != leg).then(write)
}

fn run_write(saved: Option<&Run>, run: &Run) -> Option<Write> {
    match saved {
        None => Some(Write::insert_record(run).within("conversation")),
        Some(saved) => (saved != run).then(|| update(run, &["conversation"], Run::CHANGING.to_vec(), None)),
    }
}

fn call_write(saved: Option<&Call>, call: &Call) -> Option<Write> {
    match saved {
        None => Some(Write::insert_record(call).within("conversation")),
        Some(saved) => {
            (saved != call).then(|| update(call, &["conversation"], Call::CHANGING.to_vec(), None))
        }
    }
}
