//! The files that come with items, such as a prompt's audio. An item has its file's name as `file`, and its bytes in
//! base64 as `content`. The command sends large contents in requests of their own.

use super::differences::Difference;
use super::item::{File, Item, Object, Stored};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::Value;
use web_base::{Caller, Problem, Result};

const NAME_FIELD: &str = "file";
const CONTENT_FIELD: &str = "content";

/// What a request says about an item's file.
#[derive(Default)]
pub(super) struct Content {
    /// In the form of an export.
    pub(super) bytes: Option<Vec<u8>>,
    /// Whether it names a file, whose bytes may come in another request.
    pub(super) is_named: bool,
}

/// Adds a file to an exported item.
pub(super) fn attach(fields: &mut Object, File { name, content }: File) {
    fields.insert(NAME_FIELD.to_owned(), name.into());
    fields.insert(CONTENT_FIELD.to_owned(), BASE64_STANDARD.encode(content).into());
}

/// Takes the file out of a given item, and checks it.
pub(super) async fn take<T: Item>(caller: &Caller, given: &mut Object) -> Result<Content> {
    if !T::HAS_FILE {
        return Ok(Content::default());
    }
    let is_named = given.remove(NAME_FIELD).is_some_and(|name| name.is_string());
    let bytes = match given.remove(CONTENT_FIELD) {
        None | Some(Value::Null) => return Ok(Content { bytes: None, is_named }),
        Some(content) => content.as_str().and_then(|text| BASE64_STANDARD.decode(text).ok()),
    };
    let bytes = bytes.ok_or_else(|| Problem::invalid("content: give the file's bytes in base64"))?;
    Ok(Content { bytes: Some(T::checked_file(caller, given, bytes).await?), is_named })
}

impl Content {
    /// How it differs from an item's stored file.
    pub(super) async fn difference<T: Item>(
        &self,
        caller: &Caller,
        former: &Stored<T>,
    ) -> Result<Option<Difference>> {
        let Some(bytes) = &self.bytes else { return Ok(None) };
        let stored = T::file(caller, former).await?.content;
        let [before, after] = [&stored, bytes].map(|bytes| format!("({} bytes)", bytes.len()));
        Ok((stored != *bytes).then(|| Difference { field: NAME_FIELD.to_owned(), before, after }))
    }
}
