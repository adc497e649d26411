//! A store with a past, written in bulk. Contacts and their index are real; old messages are filler of a sealed text's size.

use crate::site::{ACCOUNT, DOMAIN};
use anyhow::Result;
use messages::address::{Address, Kind};
use messages::contacts::search;
use messages::limits::Fields;
use messages::sql::Value;
use messages::threads::Details;
use messages::{Location, Store, Tx, args, new_id};

pub const MESSAGES_EACH: u64 = 10;
/// A text of 80 characters, sealed.
pub const BODY_BYTES: usize = 119;
const PER_STATEMENT: usize = 250;
const PER_TRANSACTION: u64 = 100_000;

pub struct Person {
    pub name: String,
    pub email: String,
    pub phone: String,
}

/// Made-up names, as uneven as real ones: the commonest given name has 4 % of all, the commonest family name 3 %.
pub fn person(number: u64) -> Person {
    const SYLLABLES: [&str; 16] =
        ["ma", "ri", "lo", "gar", "ne", "su", "ta", "ber", "ki", "do", "van", "el", "pe", "zu", "ho", "fi"];
    let word = |spread: f64, names: f64, skew: i32, syllables| -> String {
        let rank = ((number as f64 * spread).fract().powi(skew) * names) as usize;
        (0..syllables).map(|place| SYLLABLES[((rank >> (4 * place)) + place + syllables) % 16]).collect()
    };
    let (given, family) =
        (word(std::f64::consts::SQRT_2, 600.0, 2, 3), word(std::f64::consts::E, 40_000.0, 3, 4));
    Person {
        email: format!("{given}.{family}{number}@example.com"),
        name: format!("{given} {family}"),
        phone: format!("+346{:08}", number * 61_803_399 % 100_000_000),
    }
}

async fn insert(tx: &Tx, into: &str, rows: &[Vec<Value>]) -> Result<()> {
    for rows in rows.chunks(PER_STATEMENT) {
        let mut marks = (1..).map(|number| format!("${number}"));
        let tuples: Vec<String> =
            rows.iter().map(|row| marks.by_ref().take(row.len()).collect::<Vec<_>>().join(",")).collect();
        tx.run(&format!("INSERT INTO {into} VALUES ({})", tuples.join("),(")), rows.concat()).await?;
    }
    Ok(())
}

async fn add_contacts(tx: &Tx, numbers: std::ops::Range<u64>) -> Result<()> {
    let [mut contacts, mut addresses, mut terms, mut threads] = [const { Vec::new() }; 4];
    let master = messages::master::sealing(tx).await?;
    for number in numbers {
        let (id, Person { name, email, phone }) = (new_id(), person(number));
        let own = [(Kind::Email, email), (Kind::Phone, phone)].map(|(kind, text)| Address {
            kind,
            normal: text.clone(),
            typed: text,
        });
        let wrapped = master.wrap_new(&id);
        let (key, (found_by, words)) = (tx.keys.unwrap_key(&id, &wrapped)?, search::terms(&name, &own));
        contacts.push(args![
            id,
            id,
            ACCOUNT,
            number.cast_signed(),
            name,
            key.seal_json("properties", &Fields::new()),
            wrapped
        ]);
        addresses.extend(
            own.iter().map(|address| args![ACCOUNT, address.kind, address.normal, address.typed, id]),
        );
        terms.extend(found_by.iter().map(|term| args![ACCOUNT, term, id, words]));
        threads.push(args![id, id, id, "touch_1_1", key.seal_json(&id, &Details::default())]);
    }
    insert(tx, "contact (id, root, account, visitor, name, properties, wrapped_key)", &contacts).await?;
    insert(tx, "address (account, kind, normal, typed, contact)", &addresses).await?;
    insert(tx, "term", &terms).await?;
    insert(tx, "thread (id, handle, contact, touchpoint, details)", &threads).await
}

pub async fn fill(store: &Store, location: &Location, contacts: u64) -> Result<()> {
    let is_sqlite = matches!(location, Location::File(_));
    if is_sqlite {
        store.write("PRAGMA cache_size = -3000000", args![]).await?;
    }
    let numbers = (1..=MESSAGES_EACH).map(|number| format!("({number})")).collect::<Vec<_>>().join(",");
    for first in (0..contacts).step_by(PER_TRANSACTION as usize) {
        eprintln!("filling: {first} of {contacts} contacts");
        let (tx, after) = (store.begin().await?, new_id());
        add_contacts(&tx, first..contacts.min(first + PER_TRANSACTION)).await?;
        let sql = "INSERT INTO conversation
            (id, thread, contact, domain, touchpoint, channel, origin, continues, stage, started_at, ended_at, details)
            SELECT id, id, id, $2, 'touch_1_1', 'chat', 'inbound', '', 'ended', visitor, visitor, details
            FROM contact JOIN thread USING (id) WHERE id > $1";
        tx.run(sql, args![after, DOMAIN]).await?;
        let sql = format!(
            "INSERT INTO message SELECT id, column1, id, 0, 'customer', 'text', id || column1, $2
            FROM thread CROSS JOIN (VALUES {numbers}) numbers WHERE id > $1"
        );
        tx.run(&sql, args![after, vec![0_u8; BODY_BYTES]]).await?;
        tx.commit().await?;
    }
    if is_sqlite {
        return Ok(store.write("PRAGMA cache_size = -2000", args![]).await?);
    }
    // A database that has grown over time has had both.
    for sql in ["VACUUM ANALYZE", "CHECKPOINT"] {
        store.any(sql, args![]).await?;
    }
    Ok(())
}
