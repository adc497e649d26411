//! A section of a configuration, without the type of its items.

use super::comparison::{self, Comparison, Given};
use super::content;
use super::item::{Item, to_object};
use super::names::Names;
use super::secrets;
use futures::future::BoxFuture;
use messages::organisation::rights::Right;
use serde_json::Value;
use web_base::Caller;
use web_base::Result;
use web_catalogue::Kind;

/// After this many bytes of files, an export continues in the next request.
const FILE_BYTES_MAX: usize = 4 << 20;

/// The items of a section that fit one response.
pub(super) struct Part {
    pub(super) items: Vec<Value>,
    pub(super) next_item: Option<usize>,
}

type Export = for<'a> fn(&'a Caller, &'a Names, usize) -> BoxFuture<'a, Result<Part>>;
type Compare = for<'a> fn(&'a Caller, &'a Names, Given<'a>) -> BoxFuture<'a, Result<Box<dyn Comparison>>>;

pub(super) struct Section {
    /// Its field in the API, and the name of its file.
    pub(super) key: &'static str,
    pub(super) about: &'static str,
    pub(super) right: Right,
    pub(super) kinds: &'static [Kind],
    /// Otherwise it is one object.
    pub(super) is_list: bool,
    pub(super) is_large: for<'a> fn(&'a Caller) -> BoxFuture<'a, Result<bool>>,
    pub(super) export: Export,
    pub(super) compare: Compare,
}

impl Section {
    pub(super) const fn of<T: Item>(right: Right, about: &'static str) -> Self {
        Self {
            key: T::SECTION,
            about,
            right,
            kinds: T::KINDS,
            is_list: !T::KEY_FIELDS.is_empty(),
            is_large: |caller| Box::pin(T::is_large(caller)),
            export: |caller, names, from_item| Box::pin(export::<T>(caller, names, from_item)),
            compare: |caller, names, given| Box::pin(comparison::compare::<T>(caller, names, given)),
        }
    }
}

async fn export<T: Item>(caller: &Caller, names: &Names, from_item: usize) -> Result<Part> {
    let (mut items, mut file_bytes) = (Vec::new(), 0);
    let all =
        comparison::current::<T>(caller, names).await?.into_iter().filter(|(_, stored)| stored.is_exported);
    for (index, (name, stored)) in all.enumerate().skip(from_item) {
        if file_bytes > FILE_BYTES_MAX {
            return Ok(Part { items, next_item: Some(index) });
        }
        let mut fields = to_object(&stored.item);
        secrets::add_references(&mut fields, T::SECTION, &name, &stored.credentials);
        if T::HAS_FILE {
            let file = T::file(caller, &stored).await?;
            file_bytes += file.content.len();
            content::attach(&mut fields, file);
        }
        items.push(Value::Object(fields));
    }
    Ok(Part { items, next_item: None })
}
