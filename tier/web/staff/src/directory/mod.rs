//! The facts that all screens use. A page gets them when it loads, and again after each change.
//!
//! In a large centre, nearly all of it is the [`shared`] part, which a page fetches by its hash. Only the [`personal`]
//! part travels with the page and in its socket.

mod personal;
pub mod shared;

pub(crate) use personal::Personal;
pub(crate) use shared::changes_directory;

use messages::encryption::hash;
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Map, Value};
use shared::{Common, Shared};
use std::sync::Arc;
use web_base::api::answers;
use web_base::{Caller, Result};

answers! {
    /// The facts that all screens use, as a page puts them together. The pages of released versions get this whole.
    pub(super) struct Directory<'a> {
        #[serde(flatten)]
        personal: &'a Personal,
        #[serde(flatten)]
        common: &'a Common,
        /// By touchpoint, where it has a connector.
        #[ts(as = "std::collections::BTreeMap<String, shared::TouchpointCapabilities>")]
        carriage: &'a RawValue,
        /// The hash of the shared part.
        shared: &'a str,
        now: i64,
    }
}

/// Both parts, as of one moment.
pub(crate) struct Parts {
    personal: Personal,
    shared: Arc<Shared>,
    now: i64,
}

impl Parts {
    pub(crate) async fn read(caller: &Caller) -> Result<Self> {
        let shared = Shared::for_caller(caller).await?;
        let personal = Personal::read(caller, &shared).await?;
        Ok(Self { personal, shared, now: caller.store().now() })
    }

    pub(crate) fn whole(&self) -> Box<RawValue> {
        let Self { personal, shared, now } = self;
        let directory = Directory {
            personal,
            common: shared.common(),
            carriage: shared.carriage(),
            shared: &shared.hash,
            now: *now,
        };
        to_raw_value(&directory).expect("settings are plain data")
    }

    /// A hash of each part, to tell later whether it has changed.
    pub(crate) fn hashes(&self) -> Hashes {
        Hashes { personal: hash(web_base::http::json(&self.personal)), shared: self.shared.hash.clone() }
    }

    /// The time and the hash of the shared part, and the personal part if it is wanted.
    pub(crate) fn brief(&self, with_personal: bool) -> Value {
        let mut fields = match with_personal.then(|| serde_json::json!(self.personal)) {
            Some(Value::Object(fields)) => fields,
            _ => Map::new(),
        };
        fields.insert("shared".to_owned(), self.shared.hash.clone().into());
        fields.insert("now".to_owned(), self.now.into());
        Value::Object(fields)
    }
}

#[derive(Default, PartialEq, Eq)]
pub(crate) struct Hashes {
    pub(crate) personal: String,
    shared: String,
}
