//! Phone numbers and ids that two people have: a switchboard, a household, or an id that is only a row number.
//!
//! Such an address stays with the person who had it first. The other person is imported without it, with a note.

use super::sheet::{Column, Record};
use super::{Key, Row, Seen};
use messages::customers::address::{Address, Kind};
use messages::customers::contacts::bulk::{self, Values};
use messages::staff::people::fold;
use messages::{ContactId, Store, wording};
use std::collections::BTreeSet;
use web_base::{Problem, Result};

/// A stored contact that a row leads to.
pub(super) struct Holder {
    pub(super) root: ContactId,
    /// Whether the row has our id of it.
    pub(super) is_named: bool,
    /// The addresses of the row that it has.
    pub(super) addresses: Vec<Address>,
}

impl Holder {
    pub(super) fn found_by(&self) -> String {
        self.addresses.first().map_or_else(|| self.root.to_string(), |address| address.typed.clone())
    }

    fn has(&self, kind: Kind) -> bool {
        self.addresses.iter().any(|address| address.kind == kind)
    }
}

/// The words of a name, in any order.
#[derive(PartialEq)]
struct Name(BTreeSet<String>);

impl Name {
    /// `None` if there is none. A contact without a name may be called after its address.
    fn of(values: &Values) -> Option<Self> {
        let folded = fold(&values.name);
        let words = folded.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
        let is_name = folded.contains(char::is_alphabetic) && !folded.contains('@');
        is_name.then(|| Self(words.map(str::to_owned).collect()))
    }

    /// Whether neither is a shorter form of the other, as `Ana` is of `Ana Ruiz`.
    fn contradicts(&self, other: &Self) -> bool {
        !self.0.is_subset(&other.0) && !other.0.is_subset(&self.0)
    }
}

fn may_be_shared(address: &Address) -> bool {
    address.kind != Kind::Email
}

/// The key of an address, or of the address under one name.
fn key(address: &Address, name: Option<&Name>) -> Key {
    let other_form = address.other_form();
    let mut parts = vec![address.kind.word(), address.normal.as_str().min(other_form.as_str())];
    parts.extend(name.into_iter().flat_map(|name| &name.0).map(String::as_str));
    Key::of(&parts)
}

/// Notes the row's addresses and its contact for later rows. Refuses a row that repeats an earlier one.
pub(super) fn claim(given: &Values, contact: Option<&ContactId>, row: &mut Row, seen: &mut Seen) -> Result {
    let name = Name::of(given);
    let mut keys = Vec::from_iter(contact.map(|id| Key::of(&[id])));
    for address in &given.addresses {
        keys.push(key(address, None));
        if name.is_some() && may_be_shared(address) {
            keys.push(key(address, name.as_ref()));
            row.shared_keys.push(key(address, None));
        }
    }
    row.claim(keys, seen)
}

/// Takes from a row the addresses that an earlier row has under another name.
pub(super) fn leave_to_earlier_rows(
    given: &mut Values,
    record: &Record,
    row: &mut Row,
    seen: &Seen,
) -> Result {
    let Some(name) = Name::of(given) else { return Ok(()) };
    for address in given.addresses.clone().into_iter().filter(may_be_shared) {
        let Some(line) = seen.0.get(&key(&address, None)) else { continue };
        if seen.0.contains_key(&key(&address, Some(&name))) {
            continue;
        }
        given.addresses.retain(|other| *other != address);
        let value = &address.typed;
        if given.addresses.is_empty() && record.get(Column::Contact).is_empty() {
            return Err(Problem::wrong(wording!(
                "import_only_shared_with_row",
                "line {line} has '{value}' under another name: add an e-mail address or an id of this person",
                line,
                value
            )));
        }
        row.notes.push(Problem::wrong(wording!(
            "import_shared_with_row",
            "'{value}' is left out, since line {line} has it under another name",
            value,
            line
        )));
    }
    Ok(())
}

/// Takes from a row the addresses of other people, and those people from its holders.
pub(super) async fn leave_to_other_contacts(
    store: &Store,
    given: &mut Values,
    holders: &mut Vec<Holder>,
    row: &mut Row,
) -> Result {
    let has_name = Name::of(given).is_some();
    if !has_name && holders.len() > 1 {
        // Nothing tells which of them the row means.
        return Ok(());
    }
    let has_our_id = holders.iter().any(|holder| holder.is_named);
    let whole_row = given.clone();
    for holder in std::mem::take(holders) {
        if holder.is_named || holder.has(Kind::Email) {
            holders.push(holder);
            continue;
        }
        let present = bulk::values(store, &holder.root).await?;
        if !is_another_person(&whole_row, &present, &holder) {
            holders.push(holder);
            continue;
        }
        given.addresses.retain(|address| !holder.addresses.contains(address));
        let emails = present.normals(Kind::Email);
        let owner = emails.first().copied().filter(|_| present.name.is_empty()).unwrap_or(&present.name);
        if !has_name || given.addresses.is_empty() && !has_our_id {
            return Err(unclear(&holder.found_by(), owner));
        }
        row.notes.extend(holder.addresses.iter().map(|address| left_out(&address.typed, owner)));
    }
    Ok(())
}

/// Judges a contact that has only phone numbers or ids in common with a row.
fn is_another_person(given: &Values, present: &Values, holder: &Holder) -> bool {
    let has = |values: &Values, kind| !values.normals(kind).is_empty();
    let names = Name::of(given).zip(Name::of(present));
    let has_same_name = names.as_ref().is_some_and(|(one, other)| one == other);
    let has_other_name = names.as_ref().is_some_and(|(one, other)| one.contradicts(other));
    let has_other_email = has(given, Kind::Email) && has(present, Kind::Email);
    if holder.has(Kind::Id) {
        // A customer keeps an id through a change of name or of address, but hardly through both at once.
        let is_reachable = |values| has(values, Kind::Email) || has(values, Kind::Phone);
        let is_elsewhere = is_reachable(given) && is_reachable(present) && !holder.has(Kind::Phone);
        return has_other_name && (has_other_email || is_elsewhere);
    }
    if has_other_email {
        return !has_same_name;
    }
    // Where the number is all that is known of both, the row corrects the name.
    let is_more_known =
        given.addresses.len() > holder.addresses.len() || has(present, Kind::Email) || has(present, Kind::Id);
    has_other_name && is_more_known
}

fn left_out(value: &str, owner: &str) -> Problem {
    Problem::wrong(wording!(
        "import_shared_with_contact",
        "'{value}' is left out, since it belongs to the contact '{owner}'",
        value,
        owner
    ))
}

fn unclear(value: &str, owner: &str) -> Problem {
    Problem::wrong(wording!(
        "import_unclear_person",
        "'{value}' belongs to the contact '{owner}', who may be another person: give the row a name, and an e-mail address or an id",
        value,
        owner
    ))
}
