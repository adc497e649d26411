//! Fills a store of release 126654f with history, in bulk. Contacts, their index and waiting messages are real. Old
//! messages are filler of the size of an encrypted text, unless the search benchmark needs their words.

use crate::message_search;
use crate::people::{Person, person};
use crate::site::{ACCOUNT, DOMAIN, INBOX_TOUCHPOINT, QUEUE, TOUCHPOINT};
use anyhow::Result;
use messages::customers::address::{Address, Kind};
use messages::customers::contacts::search;
use serde_json::json;
use std::fmt;
use std::path::Path;
use store::encryption::Key;
use store::sql::{Connection, Dialect, Purpose, Value};
use store::{Keys, Location, args, new_id};

/// The only schema that every measured program can open.
const SCHEMA: usize = 1;
const MESSAGES_EACH: i64 = 10;
/// An encrypted text of 80 characters.
pub const BODY_BYTES: usize = 119;
const PER_STATEMENT: usize = 250;
const PER_TRANSACTION: u64 = 100_000;

#[derive(Clone, Copy)]
pub struct Past {
    /// Each has an ended conversation.
    pub contacts: u64,
    /// The first contacts have also one in the inbox.
    pub waiting: u64,
    /// Whether old messages have texts.
    pub has_texts: bool,
}

impl fmt::Display for Past {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { contacts, waiting, .. } = self;
        let messages = contacts * MESSAGES_EACH.cast_unsigned() + waiting;
        write!(f, "{contacts} contacts, {messages} messages, {waiting} conversations waiting")
    }
}

#[derive(Default)]
struct Rows {
    contacts: Vec<Vec<Value>>,
    addresses: Vec<Vec<Value>>,
    terms: Vec<Vec<Value>>,
    threads: Vec<Vec<Value>>,
    messages: Vec<Vec<Value>>,
}

impl Rows {
    /// A contact, its thread and its ended conversation share their id.
    fn add(&mut self, master: &Key, number: u64, past: Past) -> Result<()> {
        let (id, Person { name, email, phone }) = (new_id(), person(number));
        let wrapped = master.wrap_new(&id);
        let key = master.unwrap_key(&id, wrapped.clone())?;
        let properties = key.encrypt_json("properties", &json!({}));
        self.contacts.push(args![id, id, ACCOUNT, number.cast_signed(), name, properties, wrapped]);

        let address = |kind, text: String| Address { kind, normal: text.clone(), typed: text };
        let own = [address(Kind::Email, email), address(Kind::Phone, phone)];
        self.addresses.extend(own.iter().map(|one| args![ACCOUNT, one.kind, one.normal, one.typed, id]));
        let (terms, words) = search::terms(&name, &own);
        self.terms.extend(terms.iter().map(|term| args![ACCOUNT, term, id, words]));

        for place in (1..=MESSAGES_EACH).filter(|_| past.has_texts) {
            let body = key.encrypt_json(
                &format!("{id}/{place}"),
                &json!({ "text": message_search::text(number, place) }),
            );
            self.messages.push(args![id, place, id, 0, "customer", "text", format!("{id}{place}"), body]);
        }

        let details = key.encrypt_json(&id, &json!({}));
        if number >= past.waiting {
            self.threads.push(args![id, id, id, TOUCHPOINT, details, MESSAGES_EACH, id, false]);
            return Ok(());
        }
        let (conversation, last) = (new_id(), MESSAGES_EACH + 1);
        self.threads.push(args![id, id, id, INBOX_TOUCHPOINT, details, last, conversation, true]);
        let body = key.encrypt_json(&format!("{id}/{last}"), &json!({ "text": format!("{number:080}") }));
        self.messages.push(args![id, last, conversation, number.cast_signed(), "customer", "text", id, body]);
        Ok(())
    }

    async fn insert(&self, tx: &dyn Connection) -> Result<()> {
        let contact = "contact (id, root, account, visitor, name, properties, wrapped_key)";
        insert(tx, contact, &self.contacts).await?;
        insert(tx, "address", &self.addresses).await?;
        insert(tx, "term", &self.terms).await?;
        let thread = "thread (id, handle, contact, touchpoint, details, last_number, conversation, open)";
        insert(tx, thread, &self.threads).await?;
        insert(tx, "message", &self.messages).await
    }
}

pub async fn insert(tx: &dyn Connection, into: &str, rows: &[Vec<Value>]) -> Result<()> {
    for rows in rows.chunks(PER_STATEMENT) {
        let mut marks = (1..).map(|number| format!("${number}"));
        let tuples: Vec<String> =
            rows.iter().map(|row| marks.by_ref().take(row.len()).collect::<Vec<_>>().join(",")).collect();
        tx.query(&format!("INSERT INTO {into} VALUES ({})", tuples.join("),(")), rows.concat()).await?;
    }
    Ok(())
}

/// The conversations and legs of the contacts with an id above `after`.
async fn add_conversations(tx: &dyn Connection, after: &str) -> Result<()> {
    let into =
        "INSERT INTO conversation (id, thread, contact, domain, touchpoint, channel, origin, continues,
        details, queue, queues, started_at, stage, ended_at, last_text)";
    let shared = "id, id, $2, touchpoint, 'digital_connect', 'inbound', '', details, $3, $4, visitor";
    let from = "FROM contact JOIN thread USING (id) WHERE id > $1";
    let sql = format!(
        "{into} SELECT id, {shared}, 'ended', visitor, 0 {from}
        UNION ALL SELECT conversation, {shared}, 'inbox', NULL, last_number {from} AND open = 1"
    );
    tx.query(&sql, args![after, DOMAIN, QUEUE, json!([QUEUE]).to_string()]).await?;

    let sql = "INSERT INTO leg (conversation, part, domain, queue, waiting_at, ended_at)
        SELECT id, 1, domain, queue, started_at, ended_at FROM conversation WHERE id > $1";
    tx.query(sql, args![after]).await?;
    Ok(())
}

async fn add_filler(tx: &dyn Connection, after: &str) -> Result<()> {
    let numbers = (1..=MESSAGES_EACH).map(|number| format!("({number})")).collect::<Vec<_>>().join(",");
    let sql = format!(
        "INSERT INTO message SELECT id, column1, id, 0, 'customer', 'text', id || column1, $2
        FROM thread CROSS JOIN (VALUES {numbers}) numbers WHERE id > $1"
    );
    tx.query(&sql, args![after, vec![0_u8; BODY_BYTES]]).await?;
    Ok(())
}

pub async fn fill(location: &Location, key_file: &Path, past: Past) -> Result<()> {
    let master = Keys::load(key_file, true)?.with_any(|key| Ok(key.clone()))?;
    let database = location.connect(Purpose::Maintain).await?;
    messages::SCHEMA.migrate(database.as_ref(), SCHEMA).await?;
    for first in (0..past.contacts).step_by(PER_TRANSACTION as usize) {
        eprintln!("filling: {first} of {} contacts", past.contacts);
        let (after, mut rows) = (new_id(), Rows::default());
        for number in first..past.contacts.min(first + PER_TRANSACTION) {
            rows.add(&master, number, past)?;
        }
        let tx = database.begin().await?;
        if database.dialect() == Dialect::Sqlite {
            tx.script("PRAGMA cache_size = -3000000").await?;
        }
        rows.insert(tx.as_ref()).await?;
        add_conversations(tx.as_ref(), &after).await?;
        if !past.has_texts {
            add_filler(tx.as_ref(), &after).await?;
        }
        tx.commit().await?;
    }
    Ok(())
}
