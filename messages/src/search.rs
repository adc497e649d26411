//! Search for contacts by the beginning of any word of a name or address, or by either end of a phone number.

use crate::address::{self, Address, Kind};
use crate::contacts::{self, Contact};
use crate::sql::Statement;
use crate::{Db, Result, Tx, limits};
use std::collections::BTreeSet;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

const FOUND_MAX: usize = 20;
const QUERY_WORDS_MAX: usize = 5;
/// Characters of a term, and of the words stored with it: an index entry of PostgreSQL has some 2,700 bytes.
const TERM_MAX: usize = 200;

/// Lower case, without accents and apostrophes.
fn fold(text: &str) -> String {
    let plain = text.nfkd().filter(|c| !is_combining_mark(*c) && !"'’".contains(*c));
    plain.flat_map(char::to_lowercase).take(TERM_MAX).collect()
}

fn words(text: &str) -> Vec<String> {
    fold(text)
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

fn from_the_end(digits: &str) -> String {
    std::iter::once('~').chain(digits.chars().rev()).collect()
}

/// The terms that find a contact, and the words of its name.
#[must_use]
pub fn terms(name: &str, addresses: &[Address]) -> (BTreeSet<String>, String) {
    let words = words(name);
    let mut terms: BTreeSet<String> = words.iter().cloned().collect();
    for address in addresses {
        if address.kind == Kind::Phone {
            let digits = address.normal.trim_start_matches('+');
            // Country codes have one to three digits.
            terms.extend((0..=3).filter_map(|code| digits.get(code..)).map(str::to_owned));
            terms.insert(from_the_end(digits));
        } else {
            terms.insert(fold(&address.normal));
        }
    }
    (terms, format!(" {}", words.join(" ")))
}

/// Writes a root contact's terms anew.
pub(crate) async fn index(tx: &Tx, root: &str) -> Result {
    let contact = contacts::get(tx, root).await?;
    let name =
        if contact.name.is_empty() { format!("visitor visitante {}", contact.visitor) } else { contact.name };
    let (terms, words) = terms(&name, &contacts::addresses(tx, root).await?);
    tx.run("DELETE FROM term WHERE contact IN (SELECT id FROM contact WHERE root = $1)", args![root]).await?;
    for term in terms {
        tx.run("INSERT INTO term VALUES ($1, $2, $3, $4)", args![contact.account, term, root, words]).await?;
    }
    Ok(())
}

/// One reading of a query: a term's beginning, and further words of the name.
#[derive(PartialEq, Eq)]
pub(crate) struct Reading(String, Vec<String>);

impl Reading {
    pub(crate) fn all(query: &str) -> Result<Vec<Self>> {
        let query = limits::name("search", query)?;
        let whole =
            Address::read(Kind::Email, &query, "").map_or_else(|_| query.clone(), |address| address.normal);
        let mut readings = vec![Self(fold(&whole), Vec::new())];
        if let Some(dialled) = address::dialled(&query) {
            let digits = dialled.trim_start_matches('+');
            readings.extend(
                [digits.trim_start_matches('0').to_owned(), from_the_end(digits)]
                    .map(|term| Self(term, Vec::new())),
            );
        } else if !query.contains('@') {
            let mut words: Vec<String> = words(&query).into_iter().take(QUERY_WORDS_MAX).collect();
            // A number, or else the longest word, probably has the fewest rows.
            words.sort_by_key(|word| (word.parse::<u64>().is_ok(), word.len()));
            readings.extend(words.pop().map(|rarest| Self(rarest, words)));
        }
        readings.retain(|reading| !reading.0.is_empty());
        readings.dedup();
        Ok(readings)
    }

    /// Appends its condition on the table `term`.
    pub(crate) fn push_to(&self, statement: &mut Statement) {
        statement.push("term.term >= ? AND term.term < ?", args![self.0, format!("{}{}", self.0, char::MAX)]);
        for word in &self.1 {
            statement.push("AND term.words LIKE ?", args![format!("% {word}%")]);
        }
    }
}

/// The first contacts of an account that match, with their addresses.
pub async fn find(db: &Db, account: &str, query: &str) -> Result<Vec<(Contact, Vec<Address>)>> {
    let mut found: Vec<(Contact, _)> = Vec::new();
    for reading in Reading::all(query)? {
        let mut select = Statement::default();
        select.push("SELECT contact FROM term WHERE account = ? AND", args![account]);
        reading.push_to(&mut select);
        let sql = format!("{} ORDER BY term LIMIT {FOUND_MAX}", select.sql);
        for id in db.all::<String>(&sql, select.parameters).await? {
            if found.len() < FOUND_MAX && found.iter().all(|(contact, _)| contact.id != id) {
                found.push((contacts::get(db, &id).await?, contacts::addresses(db, &id).await?));
            }
        }
    }
    Ok(found)
}
