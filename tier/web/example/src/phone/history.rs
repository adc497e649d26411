//! The last messages on the simulated phone, in memory.

use channels::Channel;
use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};
use web_base::api::answers;

const KEPT_MAX: usize = 150;

static MESSAGES: Mutex<VecDeque<SimulatedText>> = Mutex::new(VecDeque::new());
/// The files are fetched at once, so few are kept.
const FILES_MAX: usize = 4;
static FILES: Mutex<VecDeque<(String, Vec<u8>)>> = Mutex::new(VecDeque::new());

answers! {
    #[derive(Clone)]
    pub(crate) struct SimulatedText {
        id: String,
        channel: Channel,
        text: String,
        /// Whether the customer wrote it.
        is_own: bool,
        /// Whether the company has sent a receipt for it.
        is_read: bool,
    }
}

fn messages() -> MutexGuard<'static, VecDeque<SimulatedText>> {
    MESSAGES.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns its id.
pub(super) fn add(channel: Channel, text: &str, is_own: bool) -> String {
    let (id, mut messages) = (messages::new_id(), messages());
    if messages.len() == KEPT_MAX {
        messages.pop_front();
    }
    messages.push_back(SimulatedText {
        id: id.clone(),
        channel,
        text: text.to_owned(),
        is_own,
        is_read: false,
    });
    id
}

pub(super) fn mark_read(channel: Channel) {
    for message in messages().iter_mut().filter(|message| message.channel == channel) {
        message.is_read = message.is_own;
    }
}

pub(super) fn of(channel: Channel) -> Vec<SimulatedText> {
    messages().iter().filter(|message| message.channel == channel).cloned().collect()
}

/// Keeps the customer's file under the id of its message.
pub(super) fn keep_file(id: &str, bytes: Vec<u8>) {
    let mut files = FILES.lock().unwrap_or_else(PoisonError::into_inner);
    files.push_front((id.to_owned(), bytes));
    files.truncate(FILES_MAX);
}

pub(super) fn file(id: &str) -> Option<Vec<u8>> {
    let files = FILES.lock().unwrap_or_else(PoisonError::into_inner);
    files.iter().find(|(kept, _)| kept == id).map(|(_, bytes)| bytes.clone())
}
