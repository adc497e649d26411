//! Reads and decrypts the internal notes for a page of a list.

use super::customers::Customer;
use super::select_in;
use messages::content::message::{self, View};
use messages::conversations::threads;
use messages::{Db, Error, Result};
use std::collections::HashMap;

/// Only this many notes of a conversation are decrypted.
const NOTES_MAX: usize = 20;

record! {
    pub struct NoteKey { conversation: String, number: i64 }
}

/// A note of staff.
#[derive(Debug, Clone)]
pub(super) struct Note {
    pub(super) written_at: i64,
    pub(super) text: String,
}

/// Returns the notes by conversation ID, oldest first.
pub(super) async fn read(
    db: &Db,
    customers: &HashMap<String, Customer>,
) -> Result<HashMap<String, Vec<Note>>> {
    let sql = "SELECT conversation, number FROM message WHERE kind = 'note' AND thread";
    let threads: Vec<String> =
        customers.values().map(|customer| customer.conversation.thread.to_string()).collect();
    let mut places: Vec<NoteKey> = select_in(db, sql, &threads).await?;
    places.retain(|place| customers.contains_key(&place.conversation));
    places.sort_by(|one, other| (&one.conversation, one.number).cmp(&(&other.conversation, other.number)));
    let mut notes = HashMap::new();
    for own in places.chunk_by(|one, next| one.conversation == next.conversation) {
        let id = &own[0].conversation;
        match open(db, &customers[id], own).await {
            Ok(opened) => drop(notes.insert(id.clone(), opened)),
            // It was erased meanwhile.
            Err(Error::Unknown(_)) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(notes)
}

async fn open(db: &Db, customer: &Customer, places: &[NoteKey]) -> Result<Vec<Note>> {
    let thread = threads::get(db, &customer.conversation.thread).await?;
    let mut notes = Vec::new();
    for place in &places[..places.len().min(NOTES_MAX)] {
        let note = message::get(db, &thread, View::All, place.number).await?;
        notes.push(Note { written_at: note.head.sent_at, text: note.body.text });
    }
    Ok(notes)
}
