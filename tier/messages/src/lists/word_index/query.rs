//! The conversations that have all words of a query.

use super::spellings;
use super::words::{self, Part};
use crate::base::limits;
use crate::sql::{Statement, Value};
use crate::{ConversationId, Result, Store};
use std::collections::{BTreeMap, BTreeSet};

const WORDS_MAX: usize = 16;

/// A word's hashes. Where messages are not searched, both are that of the subject.
#[derive(Clone, Copy)]
struct Word {
    in_subject: i64,
    in_messages: i64,
    /// Its conversations, up to the query's bound.
    count: i64,
}

/// The spellings of a query that may match. Each has at least one word, the rarest first.
pub(crate) struct Query(Vec<Vec<Word>>);

impl Query {
    /// Reads a query, and counts each word's conversations up to a bound.
    pub(crate) async fn read(
        store: &Store,
        account: &str,
        text: &str,
        in_messages: bool,
        bound: i64,
    ) -> Result<Self> {
        limits::count("words", words::of(text).len(), WORDS_MAX)?;
        let mut spellings = spellings::of_query(text);
        spellings.retain(|spelling| spelling.len() <= WORDS_MAX);
        let distinct: BTreeSet<&String> = spellings.iter().flatten().collect();
        let mut counted = BTreeMap::new();
        for word in distinct {
            let hash = |part| words::hash(&store.fingerprint(&words::name(account, part, word)));
            let in_subject = hash(Part::Subject);
            let in_messages = if in_messages { hash(Part::Messages) } else { in_subject };
            let sql = "SELECT COUNT(*) FROM (SELECT 1 FROM word WHERE hash IN ($1, $2) LIMIT $3) found";
            let count = store.one(sql, args![in_subject, in_messages, bound]).await?.unwrap_or(0);
            counted.insert(word, Word { in_subject, in_messages, count });
        }
        let mut possible = Vec::new();
        for spelling in &spellings {
            let mut words: Vec<Word> = spelling.iter().map(|word| counted[word]).collect();
            words.sort_by_key(|word| word.count);
            if words.first().is_some_and(|rarest| rarest.count > 0) {
                possible.push(words);
            }
        }
        Ok(Self(possible))
    }

    /// The conversations of each spelling's rarest word, each up to the bound.
    pub(crate) fn candidates(&self) -> i64 {
        self.0.iter().map(|words| words[0].count).sum()
    }

    /// Up to `max` conversations that have all words of a spelling, in no order. `among` confines them.
    pub(crate) async fn conversations(
        &self,
        store: &Store,
        among: Option<&[ConversationId]>,
        max: i64,
    ) -> Result<BTreeSet<ConversationId>> {
        let mut found = BTreeSet::new();
        for words in &self.0 {
            let mut select = Statement::default();
            let hashes = |word: &Word| args![word.in_subject, word.in_messages];
            select.push("SELECT conversation FROM word rarest WHERE hash IN (?, ?)", hashes(&words[0]));
            if let Some(ids) = among {
                select
                    .push(&format!("AND conversation {}", store.dialect.is_in("?")), vec![Value::array(ids)]);
            }
            for word in &words[1..] {
                let sql = "AND EXISTS (SELECT 1 FROM word WHERE hash IN (?, ?) AND conversation = rarest.conversation)";
                select.push(sql, hashes(word));
            }
            // A conversation may have the word in its subject and in its messages.
            select.push("LIMIT ?", args![2 * max]);
            found.extend(store.all::<ConversationId>(&select.sql, select.parameters).await?);
        }
        Ok(found.into_iter().take(max as usize).collect())
    }
}
