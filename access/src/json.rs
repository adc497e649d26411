//! Parses untrusted JSON. A parsed tree can be a hundred times larger than its text, so values are counted during
//! parsing.

use serde::de::{DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};
use std::fmt;

/// A value's place in a list or map that has just doubled, with its key.
const VALUE_BYTES: usize = 128;
/// The first node of a map.
const OBJECT_BYTES: usize = 640;

/// The most memory that a tree of so many values takes, without its texts.
#[must_use]
pub const fn tree_bytes_max(values: usize) -> usize {
    values * (VALUE_BYTES + OBJECT_BYTES)
}

/// The reason why a text was not read.
#[derive(Debug, thiserror::Error)]
pub enum Refusal {
    /// It has more values than this.
    #[error("has more than {0} JSON values")]
    TooMany(usize),
    /// It is no JSON.
    #[error("is not JSON in UTF-8: {0}")]
    Malformed(serde_json::Error),
}

/// A document, with its cost.
#[derive(Debug)]
pub struct Parsed {
    /// The document.
    pub value: Value,
    /// An estimate of its memory, without its texts.
    pub tree_bytes: usize,
}

/// Reads a document of at most `values_max` values, lists and objects included.
///
/// # Errors
/// See [`Refusal`].
pub fn parse(bytes: &[u8], values_max: usize) -> Result<Parsed, Refusal> {
    let mut count = Count { values: 0, objects: 0, values_max };
    let mut reader = serde_json::Deserializer::from_slice(bytes);
    let value = (&mut count).deserialize(&mut reader).and_then(|value| reader.end().map(|()| value));
    match value {
        Ok(value) => {
            Ok(Parsed { value, tree_bytes: count.values * VALUE_BYTES + count.objects * OBJECT_BYTES })
        }
        Err(_) if count.values > values_max => Err(Refusal::TooMany(values_max)),
        Err(error) => Err(Refusal::Malformed(error)),
    }
}

struct Count {
    values: usize,
    objects: usize,
    values_max: usize,
}

impl<'de> DeserializeSeed<'de> for &mut Count {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, reader: D) -> Result<Value, D::Error> {
        self.values += 1;
        if self.values > self.values_max {
            return Err(D::Error::custom("too many values"));
        }
        reader.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &mut Count {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let mut list = Vec::new();
        while let Some(item) = items.next_element_seed(&mut *self)? {
            list.push(item);
        }
        Ok(Value::Array(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Value, A::Error> {
        self.objects += 1;
        let mut map = Map::new();
        while let Some(key) = entries.next_key()? {
            map.insert(key, entries.next_value_seed(&mut *self)?);
        }
        Ok(Value::Object(map))
    }
}
