//! The last messages on the simulated phone, in memory.

use crate::api::answers;
use channels::Channel;
use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};

const KEPT_MAX: usize = 150;

static MESSAGES: Mutex<VecDeque<SimulatedText>> = Mutex::new(VecDeque::new());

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
