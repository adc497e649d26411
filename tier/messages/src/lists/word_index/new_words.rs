//! Reads and hashes the words that the index lacks of a conversation. It takes no lock.

use super::progress::Progress;
use super::spellings;
use super::words::{self, Part};
use crate::base::limits::PAGE;
use crate::cases::content::{self, Content};
use crate::cases::locking;
use crate::content::message::{self, Kind, Message, View};
use crate::conversations::thread_details::Details;
use crate::conversations::threads::{self, Thread};
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{Error, Result, Store};
use std::collections::BTreeSet;

/// The most characters of a message that are indexed.
const TEXT_MAX: usize = 20_000;
/// Once it has this many words, further messages wait for the next round.
const WORDS_MAX: usize = 5_000;

/// The next words of a conversation.
pub(super) struct NewWords {
    /// The state in which they were read.
    pub(super) basis: Progress,
    /// Sorted by hash, so that the order of the rows does not reveal the alphabetical order of the words.
    pub(super) hashes: BTreeSet<i64>,
    /// The number of the last message that they cover.
    pub(super) last_number: i64,
    /// Whether no later message remains.
    pub(super) is_complete: bool,
}

/// `None` if the conversation has been erased meanwhile.
pub(super) async fn read(store: &Store, progress: &Progress) -> Result<Option<NewWords>> {
    let (source, thread) = match find_thread(store, progress).await {
        Err(Error::Unknown(_)) => return Ok(None),
        found => found?,
    };
    let mut words = NewWords {
        basis: Progress { thread_version: thread.version, ..progress.clone() },
        hashes: BTreeSet::new(),
        last_number: thread.last_number,
        is_complete: true,
    };
    match words.add_all(&source, &thread).await {
        // It must not hold up all others.
        Err(error @ Error::Unusable(_)) => {
            tracing::warn!(conversation = %progress.conversation, %error, "a conversation cannot be indexed");
            words.last_number = progress.indexed_number;
        }
        outcome => outcome?,
    }
    Ok(Some(words))
}

/// A thread, and the handle that reads its messages. One in use needs no query, and an old one stays out of the cache.
async fn find_thread(store: &Store, progress: &Progress) -> Result<(Store, Thread)> {
    let cached = store.with_cached_rows();
    let state = thread_cache::at_hand(&cached, Key::Id(&progress.thread)).await?;
    match state.filter(|state| state.thread.version == progress.thread_version) {
        Some(state) => Ok((cached, state.thread.clone())),
        None => Ok((store.clone(), threads::get(store, &progress.thread).await?)),
    }
}

impl NewWords {
    async fn add_all(&mut self, store: &Store, thread: &Thread) -> Result {
        let details: Details = thread.key(store)?.decrypt_json(&thread.id, self.basis.details.clone())?;
        self.add(store, Part::Subject, spellings::of_text(&details.subject));
        if let Some(case) = locking::find(store, &self.basis.described_case).await? {
            let Content { subject, fields } = content::read(store, &case).await?;
            let texts = fields.values().chain([&subject]);
            self.add(store, Part::Subject, texts.flat_map(|text| spellings::of_text(text)).collect());
        }
        if self.basis.searches_messages {
            let view = View::Staff(&self.basis.conversation);
            let messages = message::after(store, thread, view, self.basis.indexed_number).await?;
            self.add_messages(store, thread, &messages);
        }
        Ok(())
    }

    fn add_messages(&mut self, store: &Store, thread: &Thread, messages: &[Message]) {
        let mut found = BTreeSet::new();
        for (count, message) in (1..).zip(messages) {
            found.extend(texts(message).flat_map(|text| spellings::of_text(&format!("{text:.TEXT_MAX$}"))));
            if count == PAGE || found.len() >= WORDS_MAX {
                self.last_number = message.head.number;
                self.is_complete = message.head.number == thread.last_number;
                break;
            }
        }
        self.add(store, Part::Messages, found);
    }

    fn add(&mut self, store: &Store, part: Part, found: BTreeSet<String>) {
        for word in found {
            let name = words::name(&self.basis.account, part, &word);
            self.hashes.insert(words::hash(&store.fingerprint(&name)));
        }
    }
}

/// A message's text, and the names of its files. The folded part counts too, since people answer within a quote.
fn texts(Message { head, body, .. }: &Message) -> impl Iterator<Item = &String> {
    let is_written = !matches!(head.kind, Kind::Notice | Kind::Event);
    [&body.text, &body.quote]
        .into_iter()
        .chain(body.files.iter().map(|file| &file.name))
        .filter(move |_| is_written)
}
