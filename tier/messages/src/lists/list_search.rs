//! A list's search: for a case's number, for the contact, or for words of the subject and the messages.
//!
//! The index of words may be on other servers than the conversations. So its matches are looked up first, and enter
//! the list's statement as ids.

use crate::cases::locking;
use crate::customers::contacts::search::Reading;
use crate::lists::word_index::{self, Query};
use crate::sql::{Dialect, Statement, Value};
use crate::{ConversationId, Result, Store};
use std::collections::BTreeSet;

/// With fewer contacts or matches than this, a search starts at them. With more, walking the list by its time finds a page
/// sooner.
const FEW: i64 = 3_000;
/// The conversations of a list that are looked up in the index at once.
pub(super) const WALKED_AT_ONCE: usize = 1_000;

/// The number in a search such as `1042` or `#1042`.
#[must_use]
pub fn case_number(text: &str) -> Option<i64> {
    let digits = text.trim().trim_matches(['[', ']']).trim_start_matches('#').trim();
    digits.parse().ok().filter(|_| digits.bytes().all(|byte| byte.is_ascii_digit()))
}

pub(crate) struct Search {
    dialect: Dialect,
    account: String,
    readings: Vec<Reading>,
    words: Query,
    /// Otherwise a call with a transcript is not found by words, since the index does not know which were spoken.
    searches_transcripts: bool,
    /// The conversations that are known to have the words.
    matches: BTreeSet<ConversationId>,
    /// Those of the case whose number it is.
    numbered: Vec<ConversationId>,
    /// Whether it finds few contacts.
    pub(crate) is_narrow: bool,
}

impl Search {
    /// `None` for an empty text.
    pub(crate) async fn read(
        store: &Store,
        account: String,
        text: &str,
        subjects_only: bool,
        searches_transcripts: bool,
    ) -> Result<Option<Self>> {
        let readings = Reading::all(text)?;
        if readings.is_empty() {
            return Ok(None);
        }
        let in_messages = !subjects_only && word_index::setting(store, &account).await?.is_enabled;
        let words = Query::read(store, &account, text, in_messages, FEW).await?;
        let (dialect, matches) = (store.dialect, BTreeSet::new());
        let mut numbered = Vec::new();
        if let Some(number) = case_number(text)
            && let Some(case) = locking::numbered(store, &account, number).await?
        {
            numbered = store.all(locking::CONVERSATION_IDS, args![case.id]).await?;
        }
        let mut search = Self {
            dialect,
            account,
            readings,
            words,
            searches_transcripts,
            matches,
            numbered,
            is_narrow: false,
        };
        let mut count = Statement::default();
        count.push("SELECT COUNT(*) FROM (", args![]);
        search.push_contacts(&mut count);
        count.push("LIMIT ?) found", args![FEW]);
        search.is_narrow = store.one::<i64>(&count.sql, count.parameters).await?.unwrap_or(0) < FEW;
        Ok(Some(search))
    }

    /// Takes all matches of the words if they are few, and says whether it did. Frequent words may still have few
    /// matches together, which is worth finding out only for a long list.
    pub(crate) async fn match_all(&mut self, store: &Store, is_list_long: bool) -> Result<bool> {
        if self.words.candidates() >= FEW && !is_list_long {
            return Ok(false);
        }
        let matches = self.words.conversations(store, None, FEW).await?;
        let are_few = matches.len() < FEW as usize;
        if are_few {
            self.matches = self.readable(store, matches).await?;
        }
        Ok(are_few)
    }

    /// Takes the matches among some conversations, and returns the count of all that it has taken.
    pub(crate) async fn match_among(&mut self, store: &Store, ids: &[ConversationId]) -> Result<usize> {
        if !ids.is_empty() {
            let matches = self.words.conversations(store, Some(ids), ids.len() as i64).await?;
            self.matches.extend(self.readable(store, matches).await?);
        }
        Ok(self.matches.len())
    }

    async fn readable(
        &self,
        store: &Store,
        mut matches: BTreeSet<ConversationId>,
    ) -> Result<BTreeSet<ConversationId>> {
        if self.searches_transcripts || matches.is_empty() {
            return Ok(matches);
        }
        let sql = format!(
            "SELECT conversation FROM recording WHERE conversation {} AND kind = 'call' AND transcribed_samples > 0",
            store.dialect.is_in("$1")
        );
        let ids: Vec<_> = matches.iter().cloned().collect();
        for transcribed in store.all::<ConversationId>(&sql, vec![Value::array(&ids)]).await? {
            matches.remove(&transcribed);
        }
        Ok(matches)
    }

    fn push_contacts(&self, select: &mut Statement) {
        for (position, reading) in self.readings.iter().enumerate() {
            select.push(if position == 0 { "" } else { "UNION ALL" }, args![]);
            select.push("SELECT contact FROM term WHERE account = ? AND", args![self.account]);
            reading.push_to(select);
        }
    }

    /// Appends a condition that leads from the indexes to the conversations `c` that may match.
    pub(crate) fn push_candidates(&self, select: &mut Statement) {
        let matches = format!("AND c.id IN (SELECT item.value FROM {}", self.dialect.items("?"));
        select.push(&matches, vec![Value::array(self.matches.iter().chain(&self.numbered))]);
        select.push(
            "UNION SELECT id FROM conversation WHERE contact IN (SELECT id FROM contact WHERE root IN (",
            args![],
        );
        self.push_contacts(select);
        select.push(")))", args![]);
    }

    /// Appends its condition on the conversation `c` and the contact `root`.
    pub(crate) fn push_condition(&self, select: &mut Statement) {
        let matches = format!("AND (c.id IN (SELECT item.value FROM {})", self.dialect.items("?"));
        select.push(&matches, vec![Value::array(self.matches.iter().chain(&self.numbered))]);
        select.push("OR EXISTS (SELECT 1 FROM term WHERE term.contact = root.id AND (FALSE", args![]);
        for reading in &self.readings {
            select.push("OR", args![]);
            reading.push_to(select);
        }
        select.push(")))", args![]);
    }
}
