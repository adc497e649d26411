//! What each section says about its items.

use super::names::{Names, Touchpoints};
use outside::form::Credentials;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::future::ready;
use web_base::Caller;
use web_base::Result;
use web_catalogue::{Kind, References};
use workforce::what_if::SettingsChange;

pub(super) type Object = serde_json::Map<String, Value>;

/// An item as the workspace has it.
#[derive(Clone)]
pub(super) struct Stored<T> {
    pub(super) id: String,
    pub(super) item: T,
    /// The secrets that an administrator has entered for it.
    pub(super) credentials: Credentials,
    /// False for a picture that nothing uses. Exports and plans do not list it.
    pub(super) is_exported: bool,
}

/// The file of an item.
pub(super) struct File {
    /// A proposal, with its ending.
    pub(super) name: String,
    pub(super) content: Vec<u8>,
}

impl<T> Stored<T> {
    pub(super) fn new(id: impl Into<String>, item: T) -> Self {
        Self { id: id.into(), item, credentials: Credentials::new(), is_exported: true }
    }
}

/// The meaning of the order in a section's list.
#[derive(PartialEq, Eq)]
pub(super) enum Order {
    /// It has none, so an export sorts by name.
    ByName,
    /// New items are added in this order, and the others stay where they are.
    OfCreation,
    /// It is a setting, which [`Item::reorder`] changes.
    Significant,
}

/// The results of an item's own checks.
#[derive(Default)]
pub(super) struct Review {
    pub(super) problems: Vec<String>,
    /// What a person should know before the item is saved.
    pub(super) notes: Vec<String>,
    /// What it names in vain, and can be saved without. A plan says so also if the item does not change.
    pub(super) missing: Vec<String>,
    /// The number of its test cases that were run.
    pub(super) test_cases: usize,
}

/// The circumstances in which an item is saved.
pub(super) struct Saving<'a, T> {
    pub(super) caller: &'a Caller,
    pub(super) former: Option<&'a Stored<T>>,
    /// The item's own fields that differ from those of the former one.
    pub(super) changed_fields: &'a [String],
    /// The secrets that the request gives it.
    pub(super) credentials: Credentials,
    /// The file that the request gives it.
    pub(super) content: Option<&'a [u8]>,
    /// For a request to the cluster that must not take effect after this apply has lost its lock.
    pub(super) request_id: String,
}

impl<T> Saving<'_, T> {
    /// Empty for a new item, as the pages' handlers expect.
    pub(super) fn id(&self) -> String {
        self.former.map(|former| former.id.clone()).unwrap_or_default()
    }
}

/// An item of a section, in the form of its file. Its default is the base of a new one.
pub(super) trait Item: Clone + Default + Serialize + DeserializeOwned + Send + Sync + 'static {
    /// The key of its section.
    const SECTION: &'static str;
    /// The fields that identify it. A section that is one object has none.
    const KEY_FIELDS: &'static [&'static str] = &["name"];
    /// Fields of which only one can be set, so that giving one clears the others.
    const ALTERNATIVES: &'static [&'static str] = &[];
    /// Its kind in the catalogue, and then the kinds that travel within it.
    const KINDS: &'static [Kind];
    /// Whether one item has no key, and is the workspace's default.
    const HAS_DEFAULT: bool = false;
    /// Whether it has a [file](Self::file).
    const HAS_FILE: bool = false;
    /// Whether it is not saved while a name that it stores as a name leads nowhere.
    const NEEDS_ALL_NAMES: bool = false;
    const TOUCHPOINTS: Touchpoints = Touchpoints::OfAccount;
    const ORDER: Order = Order::ByName;
    /// Whether it belongs to the account. The files of one workspace then never delete it.
    const IS_SHARED: bool = false;
    /// Whether its file replaces it whole, and must pass its tests even if it has not changed.
    const IS_PROGRAM: bool = false;

    /// The workspace's items, with ids in their references.
    fn list(caller: &Caller) -> impl Future<Output = Result<Vec<Stored<Self>>>> + Send;

    /// Whether the workspace has so many that they are exported only on their own.
    fn is_large(_caller: &Caller) -> impl Future<Output = Result<bool>> + Send {
        ready(Ok(false))
    }

    /// Saves it. Its references are ids by now.
    fn save(self, saving: Saving<'_, Self>) -> impl Future<Output = Result> + Send;

    /// Not called for a shared item, nor in a section that is one object.
    fn delete(_caller: &Caller, _id: String) -> impl Future<Output = Result> + Send {
        ready(Ok(()))
    }

    /// Puts all items into the order of these ids.
    fn reorder(_caller: &Caller, _ids: Vec<String>) -> impl Future<Output = Result> + Send {
        ready(Ok(()))
    }

    /// What it refers to. A file has names in place of the ids.
    fn references(&mut self) -> References<'_> {
        References::default()
    }

    /// Reads its file.
    fn file(_caller: &Caller, _stored: &Stored<Self>) -> impl Future<Output = Result<File>> + Send {
        ready(Ok(File { name: String::new(), content: Vec::new() }))
    }

    /// Validates the file of a given item, and gives it the form in which it would be exported.
    fn checked_file(
        _caller: &Caller,
        _given: &Object,
        content: Vec<u8>,
    ) -> impl Future<Output = Result<Vec<u8>>> + Send {
        ready(Ok(content))
    }

    /// Adds the defaults that depend on its other fields, where its file leaves them out.
    fn with_defaults(self, _given: &Object) -> Self {
        self
    }

    /// Validates it by itself, and gives it the form in which it would be stored.
    fn normalised(self) -> Result<Self> {
        Ok(self)
    }

    /// The secrets that it would have after a save.
    fn credentials(&self, _former: Option<&Stored<Self>>, _given: &Credentials) -> Result<Credentials> {
        Ok(Credentials::new())
    }

    /// Makes it known to the checks of other items.
    fn declare(&self, _id: &str, _names: &mut Names) {}

    /// Checks it against the workspace as the files would leave it.
    fn review(
        &self,
        _former: Option<&Stored<Self>>,
        _caller: &Caller,
        _names: &Names,
    ) -> impl Future<Output = Result<Review>> + Send {
        ready(Ok(Review::default()))
    }

    /// The version that is saved first if it refers to something that is created after it.
    fn without_forward_references(self, _former: Option<&Self>) -> Self {
        self
    }

    /// The change with which a replay tries it, if a replay can. A new item has no id.
    fn replay_change(self, _id: Option<&str>, _changed_fields: &[String]) -> Option<SettingsChange> {
        None
    }

    /// The order in which some items must be saved, as their indexes.
    fn saving_order(items: &[&Self]) -> Vec<usize> {
        (0..items.len()).collect()
    }
}

/// Its JSON, which is always an object.
pub(super) fn to_object(item: &impl Serialize) -> Object {
    outside::form::write(item)
}

/// The values of an item's key fields, such as `Billing / Refund`.
pub(super) fn name_of<T: Item>(fields: &Object) -> String {
    let values = T::KEY_FIELDS.iter().filter_map(|field| fields.get(*field)?.as_str());
    let values: Vec<&str> = values.map(str::trim).filter(|value| !value.is_empty()).collect();
    values.join(" / ")
}
