//! The generator's own mailboxes, in memory.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Mutex, PoisonError};
use std::time::SystemTime;
use tokio::sync::watch;

/// Mails that a mailbox keeps after the tier has passed them, for an instance that has lost its last steps.
const READ_MAILS_MAX: u32 = 100;

pub(super) struct StoredMail {
    pub(super) uid: u32,
    pub(super) arrived_at: jiff::Timestamp,
    pub(super) text: String,
}

/// Each unread mail has an open conversation, and the count of those is limited.
#[derive(Default)]
pub(super) struct Mails {
    pub(super) kept: VecDeque<StoredMail>,
    pub(super) last_uid: u32,
}

#[derive(Clone, Default)]
pub(super) struct Mailbox(watch::Sender<Mails>);

impl Mailbox {
    pub(super) fn deliver(&self, text: String) {
        let arrived_at = SystemTime::now().try_into().unwrap_or_default();
        self.0.send_modify(|mails| {
            mails.last_uid += 1;
            mails.kept.push_back(StoredMail { uid: mails.last_uid, arrived_at, text });
        });
    }

    /// Its mails. The receiver learns of each new one.
    pub(super) fn watch(&self) -> watch::Receiver<Mails> {
        self.0.subscribe()
    }

    /// The tier asks for the mails from this one on, so it has the earlier ones.
    pub(super) fn note_read_before(&self, uid: u32) {
        self.0.send_if_modified(|mails| {
            mails.kept.retain(|mail| mail.uid >= uid.saturating_sub(READ_MAILS_MAX));
            false
        });
    }
}

/// All mailboxes, by address. They have one password.
pub(in crate::centre) struct Mailboxes {
    pub(super) password: String,
    by_address: Mutex<BTreeMap<String, Mailbox>>,
}

impl Mailboxes {
    pub(in crate::centre) fn new() -> Self {
        Self { password: uuid::Uuid::now_v7().simple().to_string(), by_address: Mutex::default() }
    }

    pub(super) fn add(&self, address: &str) -> Mailbox {
        let mut all = self.by_address.lock().unwrap_or_else(PoisonError::into_inner);
        all.entry(address.to_owned()).or_default().clone()
    }

    pub(super) fn sign_in(&self, address: &str, password: &str) -> Option<Mailbox> {
        let all = self.by_address.lock().unwrap_or_else(PoisonError::into_inner);
        all.get(address).filter(|_| password == self.password).cloned()
    }
}
