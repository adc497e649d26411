//! Remembers which record here an id of another system has become, and what it was last given.

use super::outcome::{Imported, Outcome};
use crate::base::limits::{self, Fields};
use crate::customers::custom_fields::{self, Entity};
use crate::encryption::Key;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Wording, Write};
use std::collections::{BTreeMap, BTreeSet};

/// The values of a contact or a company, by names that people can read. None of them is empty.
pub(super) type Values = BTreeMap<String, String>;

record! {
    pub struct Record {
        pub(super) id: String,
        /// Fingerprints. Those of a customer's data depend on the contact's key, so its erasure leaves nothing to compare.
        pub(super) last_values: Json<Values>,
    }
}

/// An id of another system. `scope` is the domain of a case, and otherwise the account.
pub(super) struct Source<'a> {
    pub(super) scope: &'a str,
    pub(super) kind: Entity,
    pub(super) id: &'a str,
}

impl Source<'_> {
    pub(super) async fn find(&self, tx: &Tx) -> Result<Option<Record>> {
        let sql =
            "SELECT id, last_values FROM imported_record WHERE scope = $1 AND kind = $2 AND source_id = $3";
        tx.one(sql, args![self.scope, self.kind, self.fingerprint(tx)?]).await
    }

    pub(super) async fn save(&self, tx: &Tx, id: &str, last_values: Values) -> Result {
        let (source_id, last_values) = (self.fingerprint(tx)?, Json(last_values));
        let row = values![scope = self.scope, kind = self.kind, source_id, id, last_values];
        let insert = Write::insert("imported_record", row);
        insert.on_conflict_update("scope, kind, source_id", &["id", "last_values"]).run(tx).await
    }

    fn fingerprint(&self, tx: &Tx) -> Result<String> {
        Ok(tx.fingerprint(&format!("imported record {}", limits::required("source_id", self.id)?)))
    }
}

/// The result of comparing a record's values here with those that are given now, and those that were given last time.
pub(super) struct Comparison {
    /// The values that the record is to have.
    pub(super) values: Values,
    /// The fingerprints of the given ones.
    pub(super) last_values: Values,
    /// The names of the values that have changed on both sides.
    kept: Vec<String>,
    pub(super) has_changed: bool,
}

impl Comparison {
    pub(super) fn new(key: &Key, last: &Values, here: &Values, given: &Values) -> Self {
        let fingerprint = |text: &String| key.fingerprint(text);
        let (mut values, mut kept) = (here.clone(), Vec::new());
        for name in BTreeSet::from_iter(here.keys().chain(given.keys())) {
            let is_as_last =
                |side: &Values| side.get(name).map(fingerprint).as_ref() == last.get(&fingerprint(name));
            if is_as_last(given) || here.get(name) == given.get(name) {
                continue;
            }
            match given.get(name) {
                _ if !is_as_last(here) => kept.push(name.clone()),
                Some(value) => drop(values.insert(name.clone(), value.clone())),
                None => drop(values.remove(name)),
            }
        }
        let last_values = given.iter().map(|(name, value)| (fingerprint(name), fingerprint(value))).collect();
        Self { has_changed: values != *here, values, last_values, kept }
    }

    /// The values whose names begin with a prefix, by the rest of their names.
    pub(super) fn with_prefix(&self, prefix: &str) -> Values {
        let rest =
            |(name, value): (&String, &String)| Some((name.strip_prefix(prefix)?.to_owned(), value.clone()));
        self.values.iter().filter_map(rest).collect()
    }

    pub(super) fn into_result(self, id: String, is_new: bool, mut warnings: Vec<Wording>) -> Imported {
        let outcome = match self.has_changed {
            _ if is_new => Outcome::Created,
            true => Outcome::Updated,
            false if self.kept.is_empty() => Outcome::Unchanged,
            false => Outcome::Kept,
        };
        warnings.extend(
            self.kept.iter().map(|name| format!("the {name} has another value here, which stays").into()),
        );
        Imported { id, outcome, warnings, ..Imported::default() }
    }
}

/// Reads the values of fields one by one. It returns those that fit, and the others with the cause.
pub(super) async fn read_fields(
    db: &Db,
    account: &str,
    entity: Entity,
    typed: &Fields,
) -> Result<(Fields, Vec<(String, String, Error)>)> {
    let (mut fitting, mut others) = (Fields::new(), Vec::new());
    let defined = if typed.is_empty() { Vec::new() } else { custom_fields::of(db, account, entity).await? };
    for (name, value) in typed.iter().filter(|(_, value)| !value.trim().is_empty()) {
        let one = Fields::from([(name.clone(), value.clone())]);
        let has_room =
            limits::count("fields", fitting.len() + 1, limits::FIELDS_MAX).and(limits::fields(&one));
        match has_room.and_then(|()| custom_fields::read_with(&defined, entity, &one)) {
            Ok(read) => fitting.extend(read),
            Err(cause) => {
                let label = custom_fields::named(&defined, name).map_or(name, |field| &field.label);
                others.push((label.clone(), value.clone(), cause));
            }
        }
    }
    Ok((fitting, others))
}

/// The warning about a value of a contact or a company.
pub(super) fn left_out(value: &str, cause: impl std::fmt::Display) -> Wording {
    format!("the value '{value:.80}' is left out: {cause}").into()
}

record! {
    /// What imports have brought, and is still there.
    pub struct Counts { pub companies: i64, pub contacts: i64, pub cases: i64, pub last_case_number: i64 }
}

/// The counts of an account's companies and contacts, and of a domain's cases.
pub async fn counts(db: &Db, account: &str, domain: &str) -> Result<Counts> {
    let sql = "SELECT
        (SELECT COUNT(*) FROM imported_record JOIN company USING (id) WHERE scope = $1 AND kind = 'company'),
        (SELECT COUNT(*) FROM imported_record JOIN contact USING (id) WHERE scope = $1 AND kind = 'contact'),
        (SELECT COUNT(*) FROM support_case WHERE domain = $2 AND external_id <> ''),
        last_case FROM account WHERE id = $1";
    db.one(sql, args![account, domain]).await?.ok_or(Error::Unknown("account"))
}

/// Lets an account's new cases have higher numbers than this.
pub async fn reserve_case_numbers(tx: &Tx, account: &str, last: i64) -> Result {
    tx.run_uncached(
        "UPDATE account SET last_case = $2 WHERE id = $1 AND last_case < $2",
        args![account, last],
    )
    .await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_follows_the_other_system_unless_it_was_changed_here() {
        let key = Key::of(&[7; 32]).unwrap();
        let values =
            |text: &str| Values::from_iter((!text.is_empty()).then(|| ("name".to_owned(), text.to_owned())));
        for (last, here, given, expected, is_reported) in [
            ("", "", "Ana", "Ana", false),
            ("", "Anna", "Ana", "Anna", true),
            ("", "Anna", "", "Anna", false),
            ("Ana", "Ana", "Ana Ruiz", "Ana Ruiz", false),
            ("Ana", "Ana", "", "", false),
            ("Ana", "Anna", "Ana", "Anna", false),
            ("Ana", "", "Ana", "", false),
            ("Ana", "Anna", "Ana Ruiz", "Anna", true),
            ("Ana", "Anna", "Anna", "Anna", false),
        ] {
            let last_values =
                Comparison::new(&key, &Values::new(), &Values::new(), &values(last)).last_values;
            let comparison = Comparison::new(&key, &last_values, &values(here), &values(given));
            let found = (comparison.values, !comparison.kept.is_empty());
            assert_eq!(found, (values(expected), is_reported), "{last:?}, {here:?}, {given:?}");
        }
    }
}
