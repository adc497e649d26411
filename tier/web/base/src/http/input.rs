//! The JSON of a request or of a socket's message.

use super::{BODY_MAX, VALUES_MAX, typed};
use crate::{Problem, Result};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use std::fmt::Display;

/// The fields in which a request may have its one file, in base64. Every large request must read them as texts.
const FILE_FIELDS: [&str; 3] = ["/file/data", "/content", "/picture"];
/// The lists whose items each have a file in their field `content`.
const FILE_LISTS: [&str; 3] =
    ["/configuration/prompts", "/configuration/pictures", "/configuration/article_pictures"];

/// JSON within the limits of size and memory.
pub struct Input(pub Value);

impl Input {
    pub fn parse(bytes: &[u8]) -> Result<Self> {
        Ok(Self::weighed(bytes, VALUES_MAX)?.0)
    }

    /// The input, and the memory of its tree.
    pub(super) fn weighed(bytes: &[u8], values_max: usize) -> Result<(Self, usize)> {
        let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
        let parsed = access::json::parse(if bytes.is_empty() { b"{}" } else { bytes }, values_max)
            .map_err(|refusal| Problem::invalid(format!("the request {refusal}")))?;
        if bytes.len() > BODY_MAX {
            let file = FILE_FIELDS.into_iter().find_map(|field| parsed.value.pointer(field));
            let lists = FILE_LISTS.into_iter().filter_map(|list| parsed.value.pointer(list)?.as_array());
            let files = lists.flatten().filter_map(|item| item.get("content")).chain(file);
            // Only long texts are looked up, and a request has room for few of them.
            let is_long = |file: &&Value| file.as_str().is_some_and(|text| text.len() > BODY_MAX);
            check_texts(&parsed.value, &files.filter(is_long).collect::<Vec<_>>(), "request")?;
        }
        Ok((Self(parsed.value), parsed.tree_bytes))
    }

    /// Reads it as a request. A field that is `null` counts as missing, and unknown fields are left alone.
    pub fn read<T: DeserializeOwned>(self) -> Result<T> {
        typed::read(self.without_nulls()).map_err(|mismatch| mistyped(mismatch.path, mismatch.cause))
    }

    fn without_nulls(self) -> Value {
        let mut fields = if let Value::Object(fields) = self.0 { fields } else { Map::new() };
        fields.retain(|_, value| !value.is_null());
        Value::Object(fields)
    }
}

/// A field of the wrong type or name. Both parts may quote the input, so they are cut.
pub fn mistyped(field: impl Display, error: impl Display) -> Problem {
    Problem::invalid(format!("{:.200}: {:.300}", field.to_string(), error.to_string()))
}

/// Only a file may be long: type errors quote a text, at up to six times its size.
fn check_texts(value: &Value, files: &[&Value], name: &str) -> Result {
    let check = |text: &str| match text.len() {
        ..=BODY_MAX => Ok(()),
        length => Err(mistyped(name, format_args!("a text of {length} bytes is too long"))),
    };
    match value {
        Value::String(text) if !files.iter().any(|file| std::ptr::eq(value, *file)) => check(text),
        Value::Array(items) => items.iter().try_for_each(|item| check_texts(item, files, name)),
        Value::Object(fields) => fields
            .iter()
            .try_for_each(|(key, field)| check(key).and_then(|()| check_texts(field, files, key))),
        _ => Ok(()),
    }
}
