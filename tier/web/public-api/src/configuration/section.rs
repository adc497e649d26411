//! A section of a configuration, without the type of its items.

use super::comparison::{self, Comparison, Given};
use super::item::{Item, to_object};
use super::names::Names;
use super::secrets;
use futures::future::BoxFuture;
use messages::organisation::rights::Right;
use serde_json::Value;
use web_base::Caller;
use web_base::Result;

type Export = for<'a> fn(&'a Caller, &'a Names) -> BoxFuture<'a, Result<Vec<Value>>>;
type Compare = for<'a> fn(&'a Caller, &'a Names, Given<'a>) -> BoxFuture<'a, Result<Box<dyn Comparison>>>;

pub(super) struct Section {
    /// Its field in the API, and the name of its file.
    pub(super) key: &'static str,
    pub(super) about: &'static str,
    pub(super) right: Right,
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
            is_list: !T::KEY_FIELDS.is_empty(),
            is_large: |caller| Box::pin(T::is_large(caller)),
            export: |caller, names| Box::pin(export::<T>(caller, names)),
            compare: |caller, names, given| Box::pin(comparison::compare::<T>(caller, names, given)),
        }
    }
}

async fn export<T: Item>(caller: &Caller, names: &Names) -> Result<Vec<Value>> {
    let mut items = Vec::new();
    for (name, stored) in comparison::current::<T>(caller, names).await? {
        let mut fields = to_object(&stored.item);
        secrets::add_references(&mut fields, T::SECTION, &name, &stored.credentials);
        items.push(Value::Object(fields));
    }
    Ok(items)
}
