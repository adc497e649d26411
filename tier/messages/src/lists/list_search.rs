//! A list's search: for the contact, or for words of the subject and the messages.

use crate::customers::contacts::search::Reading;
use crate::lists::word_index::{self, Query};
use crate::sql::Statement;
use crate::{Result, Store};

/// With fewer contacts and conversations than this, a search of the past starts at them. With more, walking the past by
/// its time finds a page sooner.
const FEW: i64 = 3_000;

pub(crate) struct Search {
    account: String,
    readings: Vec<Reading>,
    words: Query,
    /// Whether it has few candidates.
    pub(crate) is_narrow: bool,
}

impl Search {
    /// `None` for an empty text.
    pub(crate) async fn read(
        store: &Store,
        account: String,
        text: &str,
        subjects_only: bool,
    ) -> Result<Option<Self>> {
        let readings = Reading::all(text)?;
        if readings.is_empty() {
            return Ok(None);
        }
        let in_messages = !subjects_only && word_index::setting(store, &account).await?.is_enabled;
        let words = Query::read(store, &account, text, in_messages, FEW).await?;
        let mut search = Self { account, readings, words, is_narrow: false };
        let mut count = Statement::default();
        count.push("SELECT COUNT(*) FROM (", args![]);
        search.push_contacts(&mut count);
        count.push("LIMIT ?) found", args![FEW]);
        let contacts: i64 = store.one(&count.sql, count.parameters).await?.unwrap_or(0);
        search.is_narrow = contacts < FEW && search.words.candidates() < FEW;
        Ok(Some(search))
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
        select.push("AND c.id IN (", args![]);
        self.words.push_candidates(select);
        select.push(
            "UNION SELECT id FROM conversation WHERE contact IN (SELECT id FROM contact WHERE root IN (",
            args![],
        );
        self.push_contacts(select);
        select.push(")))", args![]);
    }

    /// Appends its condition on the conversation `c` and the contact `root`.
    pub(crate) fn push_condition(&self, select: &mut Statement) {
        select.push("AND (", args![]);
        self.words.push_condition(select);
        select.push("OR EXISTS (SELECT 1 FROM term WHERE term.contact = root.id AND (FALSE", args![]);
        for reading in &self.readings {
            select.push("OR", args![]);
            reading.push_to(select);
        }
        select.push(")))", args![]);
    }
}
