//! `Event.type` and `Event.json`, derived from the typed event.
//!
//! Keys are field names, enums are their values' names, an absent field is `null`, and a `oneof` shows only the
//! field that is set. `generate/event_json.rs` writes the code for each message; `released` has the exceptions.

mod released;

use crate::v1::event::Kind;
use serde_json::{Map, Value};

impl Kind {
    /// The value of `Event.type`.
    #[must_use]
    pub fn type_name(&self) -> &'static str {
        generated::parts(self).0
    }

    /// The object whose text is `Event.json`.
    #[must_use]
    pub fn json(&self) -> Value {
        generated::parts(self).1.to_json()
    }
}

#[allow(unused_mut, clippy::all, reason = "generated code")]
mod generated {
    use super::{Kind, Object, ToJson, Value};
    include!(concat!(env!("OUT_DIR"), "/event_json.rs"));
}

trait ToJson {
    fn to_json(&self) -> Value;
}

macro_rules! scalars {
    ($($scalar:ty),*) => {
        $(impl ToJson for $scalar {
            fn to_json(&self) -> Value {
                Value::from(*self)
            }
        })*
    };
}
scalars!(bool, i32, i64, u32, u64, f64);

impl ToJson for String {
    fn to_json(&self) -> Value {
        Value::String(self.clone())
    }
}

impl<T: ToJson> ToJson for Option<T> {
    fn to_json(&self) -> Value {
        self.as_ref().map_or(Value::Null, T::to_json)
    }
}

impl<T: ToJson> ToJson for Vec<T> {
    fn to_json(&self) -> Value {
        // A loop compiles to far less code for each `T` than `collect`.
        let mut items = Vec::with_capacity(self.len());
        for item in self {
            items.push(item.to_json());
        }
        Value::Array(items)
    }
}

/// The fields of one message. Not generic, so that it is compiled once.
#[derive(Default)]
struct Object(Map<String, Value>);

impl Object {
    fn put(&mut self, key: &str, value: &dyn ToJson) {
        self.0.insert(key.to_owned(), value.to_json());
    }

    fn put_enum(&mut self, key: &str, codes: &dyn ToJson, name: fn(i32) -> &'static str) {
        let named = |code: Value| Value::from(code.as_i64().and_then(|code| code.try_into().ok()).map(name));
        let value = match codes.to_json() {
            Value::Array(codes) => codes.into_iter().map(named).collect(),
            code => named(code),
        };
        self.0.insert(key.to_owned(), value);
    }

    fn finish(self, message: &str) -> Value {
        released::shape(message, self.0)
    }
}
