//! Reads a webhook without building a tree, which takes up to a hundred times the memory of its text.
//!
//! The recipients have to be found before the signature can be verified, so anyone can make us run this code.

use super::json::unreadable;
use outside::{Cause, Fault};
use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use std::collections::BTreeSet;

/// Meta sends up to 1,000 updates at once, each with a few dozen values.
const VALUES_MAX: usize = 150_000;
/// The most numbers or Pages in one webhook.
const IDS_MAX: usize = 1_000;
/// A longer text is not the id of a number or a Page.
const ID_BYTES_MAX: usize = 256;

/// One step of a path into a document.
#[derive(Clone, Copy)]
pub(crate) enum Step {
    Field(&'static str),
    EachItem,
}

/// Rejects a body with more values than Meta sends. Every value but the outermost follows a bracket or a comma.
pub(super) fn check_size(body: &[u8]) -> Result<(), Fault> {
    let (mut values, mut is_in_string, mut is_escaped) = (0, false, false);
    for byte in body {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => is_in_string = !is_in_string,
            b'{' | b'[' | b',' if !is_in_string => values += 1,
            _ => {}
        }
        if values > VALUES_MAX {
            return Err(Cause::Unreadable.with(format!("the body has more than {VALUES_MAX} JSON values")));
        }
    }
    Ok(())
}

/// The distinct ids at a path. A value of an unexpected type is skipped.
pub(crate) fn ids_at(body: &[u8], path: &[Step]) -> Result<Vec<String>, Fault> {
    check_size(body)?;
    let body = body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body);
    let mut reader = serde_json::Deserializer::from_slice(body);
    let mut ids = BTreeSet::new();
    let outcome = Search { path, ids: &mut ids }.deserialize(&mut reader);
    if ids.len() > IDS_MAX {
        return Err(Cause::Unreadable.with(format!("the body has more than {IDS_MAX} recipients")));
    }
    outcome.and_then(|()| reader.end()).map_err(|error| unreadable(&error))?;
    Ok(ids.into_iter().collect())
}

/// The rest of the path, and the ids that were found so far.
struct Search<'a> {
    path: &'a [Step],
    ids: &'a mut BTreeSet<String>,
}

impl<'de> DeserializeSeed<'de> for Search<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, reader: D) -> Result<(), D::Error> {
        reader.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Search<'_> {
    type Value = ();

    fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_bool<E>(self, _: bool) -> Result<(), E> {
        Ok(())
    }

    fn visit_i64<E>(self, _: i64) -> Result<(), E> {
        Ok(())
    }

    fn visit_f64<E>(self, _: f64) -> Result<(), E> {
        Ok(())
    }

    fn visit_u64<E: Error>(self, id: u64) -> Result<(), E> {
        self.visit_str(&id.to_string())
    }

    fn visit_str<E: Error>(self, id: &str) -> Result<(), E> {
        if self.path.is_empty() && id.len() <= ID_BYTES_MAX {
            self.ids.insert(id.replace('\0', ""));
        }
        if self.ids.len() > IDS_MAX { Err(E::custom("too many ids")) } else { Ok(()) }
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        let [Step::EachItem, path @ ..] = self.path else { return IgnoredAny.visit_seq(items).map(drop) };
        while items.next_element_seed(Search { path, ids: self.ids })?.is_some() {}
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<(), A::Error> {
        let [Step::Field(wanted), path @ ..] = self.path else {
            return IgnoredAny.visit_map(fields).map(drop);
        };
        while let Some(name) = fields.next_key::<String>()? {
            if name == *wanted {
                fields.next_value_seed(Search { path, ids: self.ids })?;
            } else {
                fields.next_value::<IgnoredAny>()?;
            }
        }
        Ok(())
    }
}
