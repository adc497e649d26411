//! Reads the JSON of a request as its type, and names the field that does not fit.
//!
//! `serde_path_to_error` does the same, but compiles a dozen wrappers anew for each of our hundreds of request types.
//! This deserializer is not generic. A test compares the two.

use serde::de::value::MapAccessDeserializer;
use serde::de::{self, DeserializeOwned, DeserializeSeed, Error as _, Expected, Unexpected, Visitor};
use serde_json::{Error, Map, Value};
use std::fmt;

/// JSON that does not fit its type.
#[derive(Debug)]
pub struct Mismatch {
    pub path: Path,
    pub cause: Error,
}

/// A place in a JSON value, such as `rules[2].name`. Its steps are collected from the inside out.
#[derive(Debug, Default)]
pub struct Path(Vec<Step>);

#[derive(Debug)]
enum Step {
    Field(String),
    Item(usize),
}

impl fmt::Display for Mismatch {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        if !self.path.0.is_empty() {
            write!(out, "{:.200}: ", self.path.to_string())?;
        }
        self.cause.fmt(out)
    }
}

impl fmt::Display for Path {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        if self.0.is_empty() {
            return out.write_str(".");
        }
        self.0.iter().rev().enumerate().try_for_each(|(depth, step)| match step {
            Step::Field(name) if depth == 0 => out.write_str(name),
            Step::Field(name) => write!(out, ".{name}"),
            Step::Item(index) => write!(out, "[{index}]"),
        })
    }
}

pub fn read<T: DeserializeOwned>(value: Value) -> Result<T, Mismatch> {
    let mut path = Path::default();
    T::deserialize(Reader::new(value, &mut path)).map_err(|cause| Mismatch { path, cause })
}

struct Reader<'a> {
    value: Value,
    /// The key of an object is a text, even if it stands for a number.
    is_key: bool,
    failed_at: &'a mut Path,
}

impl<'a> Reader<'a> {
    fn new(value: Value, failed_at: &'a mut Path) -> Self {
        Self { value, is_key: false, failed_at }
    }

    fn into_number(self) -> Value {
        let key = self.value.as_str().filter(|_| self.is_key);
        key.and_then(|key| key.parse().ok()).map_or(self.value, Value::Number)
    }

    fn into_items(self, expected: &dyn Expected) -> Result<Items<'a>, Error> {
        match self.value {
            Value::Array(items) => Ok(Items { rest: items.into_iter(), count: 0, failed_at: self.failed_at }),
            other => Err(wrong_type(&other, expected)),
        }
    }

    fn into_fields(self, expected: &dyn Expected) -> Result<Fields<'a>, Error> {
        match self.value {
            Value::Object(fields) => {
                Ok(Fields { rest: fields.into_iter(), current: None, failed_at: self.failed_at })
            }
            other => Err(wrong_type(&other, expected)),
        }
    }
}

fn wrong_type(value: &Value, expected: &dyn Expected) -> Error {
    let found = match value {
        Value::Null => Unexpected::Unit,
        Value::Bool(value) => Unexpected::Bool(*value),
        Value::Number(number) => match (number.as_u64(), number.as_i64()) {
            (Some(number), _) => Unexpected::Unsigned(number),
            (_, Some(number)) => Unexpected::Signed(number),
            _ => Unexpected::Float(number.as_f64().unwrap_or_default()),
        },
        Value::String(text) => Unexpected::Str(text),
        Value::Array(_) => Unexpected::Seq,
        Value::Object(_) => Unexpected::Map,
    };
    Error::invalid_type(found, expected)
}

/// A value without parts needs no path, so `serde_json` reads it.
macro_rules! scalars {
    ($reader:ident => $value:expr; $($method:ident)+) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
            let $reader = self;
            $value.$method(visitor)
        }
    )+};
}

impl<'de> de::Deserializer<'de> for Reader<'_> {
    type Error = Error;

    scalars! { reader => reader.value;
        deserialize_bool deserialize_char deserialize_str deserialize_string deserialize_bytes deserialize_byte_buf
        deserialize_unit deserialize_identifier deserialize_ignored_any
    }

    scalars! { reader => reader.into_number();
        deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_i128 deserialize_f32
        deserialize_u8 deserialize_u16 deserialize_u32 deserialize_u64 deserialize_u128 deserialize_f64
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.value {
            Value::Null => visitor.visit_unit(),
            Value::Bool(value) => visitor.visit_bool(value),
            Value::Number(number) => number.deserialize_any(visitor),
            Value::String(text) => visitor.visit_string(text),
            Value::Array(_) => self.deserialize_seq(visitor),
            Value::Object(_) => self.deserialize_map(visitor),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.value.is_null() { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &str, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_unit(visitor)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &str, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let mut items = self.into_items(&visitor)?;
        let list = visitor.visit_seq(&mut items)?;
        match items.rest.len() {
            0 => Ok(list),
            unread => Err(Error::invalid_length(items.count + unread, &"fewer elements in array")),
        }
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_seq(visitor)
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &str,
        _: usize,
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.deserialize_seq(visitor)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let mut fields = self.into_fields(&visitor)?;
        visitor.visit_map(&mut fields)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        mut self,
        _: &str,
        _: &[&str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        // PHP and Lua write an empty object as an empty list.
        if self.value.as_array().is_some_and(Vec::is_empty) {
            self.value = Value::Object(Map::new());
        }
        self.deserialize_map(visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Result<V::Value, Error> {
        match &self.value {
            Value::String(variant) => visitor.visit_enum(de::value::StrDeserializer::new(variant)),
            Value::Object(fields) if fields.len() != 1 => {
                Err(Error::invalid_value(Unexpected::Map, &"map with a single key"))
            }
            _ => visitor.visit_enum(MapAccessDeserializer::new(&mut self.into_fields(&"string or map")?)),
        }
    }
}

struct Items<'a> {
    rest: std::vec::IntoIter<Value>,
    count: usize,
    failed_at: &'a mut Path,
}

impl<'de> de::SeqAccess<'de> for Items<'_> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        let Some(value) = self.rest.next() else { return Ok(None) };
        let index = self.count;
        self.count += 1;
        let item = seed.deserialize(Reader::new(value, self.failed_at));
        item.map(Some).inspect_err(|_| self.failed_at.0.push(Step::Item(index)))
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.rest.len())
    }
}

struct Fields<'a> {
    rest: serde_json::map::IntoIter,
    current: Option<(String, Value)>,
    failed_at: &'a mut Path,
}

/// These steps are the same for all types, and so are compiled once.
impl Fields<'_> {
    fn next_key_reader(&mut self) -> Option<Reader<'_>> {
        self.current = self.rest.next();
        let (key, _) = self.current.as_ref()?;
        Some(Reader { value: key.as_str().into(), is_key: true, failed_at: self.failed_at })
    }

    fn value_reader(&mut self) -> Reader<'_> {
        let value = self.current.as_mut().map(|(_, value)| value.take());
        Reader::new(value.unwrap_or_default(), self.failed_at)
    }

    fn note_failure(&mut self) {
        self.failed_at.0.extend(self.current.take().map(|(key, _)| Step::Field(key)));
    }
}

impl<'de> de::MapAccess<'de> for Fields<'_> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        let Some(key) = self.next_key_reader() else { return Ok(None) };
        seed.deserialize(key).map(Some).inspect_err(|_| self.note_failure())
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self.value_reader()).inspect_err(|_| self.note_failure())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::Deserialize;
    use serde_json::json;
    use std::collections::BTreeMap;

    #[derive(Debug, Deserialize, PartialEq)]
    #[serde(deny_unknown_fields)]
    struct Request {
        id: Id,
        options: Options,
        pair: (u8, bool),
        weights: BTreeMap<i16, f64>,
        limits: BTreeMap<Colour, Option<u32>>,
        actions: Vec<Action>,
        tagged: Tagged,
        anything: Value,
    }

    #[derive(Debug, Deserialize, PartialEq)]
    struct Id(String);

    #[derive(Debug, Default, Deserialize, PartialEq)]
    #[serde(default)]
    struct Options {
        note: Option<String>,
    }

    #[derive(Debug, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
    enum Colour {
        Red,
    }

    #[derive(Debug, Deserialize, PartialEq)]
    enum Action {
        Close,
        Paint(Colour),
        Move { to: Id },
    }

    #[derive(Debug, Deserialize, PartialEq)]
    #[serde(tag = "kind")]
    enum Tagged {
        Wait { ms: u64 },
    }

    fn example() -> Value {
        json!({
            "id": "7",
            "options": { "note": "x", "unknown": [1] },
            "pair": [1, true],
            "weights": { "-3": 0.5 },
            "limits": { "Red": null },
            "actions": ["Close", { "Paint": "Red" }, { "Move": { "to": "8" } }],
            "tagged": { "kind": "Wait", "ms": 5 },
            "anything": [{ "a": [-1, 1.5, "b", null, false] }],
        })
    }

    /// The JSON pointers of a value and of all its parts.
    fn places(value: &Value, place: String) -> Vec<String> {
        let items =
            value.as_array().into_iter().flatten().enumerate().map(|(at, item)| (at.to_string(), item));
        let fields = value.as_object().into_iter().flatten().map(|(key, field)| (key.clone(), field));
        let mut all: Vec<String> =
            items.chain(fields).flat_map(|(step, part)| places(part, format!("{place}/{step}"))).collect();
        all.push(place);
        all
    }

    fn changed(place: &str, replacement: &Value) -> Value {
        let mut value = example();
        *value.pointer_mut(place).unwrap() = replacement.clone();
        value
    }

    #[test]
    fn any_value_in_any_place_gives_the_result_of_serde_path_to_error() {
        let replacements =
            json!([null, true, 7, 300, -1, 1.5, u64::MAX, "7", "Red", "Close", {}, { "a": 1, "b": 2 }]);
        for place in places(&example(), String::new()) {
            for replacement in replacements.as_array().unwrap() {
                let value = changed(&place, replacement);
                match (read::<Request>(value.clone()), serde_path_to_error::deserialize(value)) {
                    (Ok(ours), Ok(theirs)) => assert_eq!(ours, theirs),
                    (Err(ours), Err(theirs)) => {
                        let (ours, theirs) = (ours.path.to_string(), theirs.path().to_string());
                        // The library writes `?` for a key that is not read as a text.
                        let is_within =
                            theirs.strip_suffix('?').is_some_and(|object| ours.starts_with(object));
                        assert!(ours == theirs || is_within, "{place} = {replacement}: {ours}, not {theirs}");
                    }
                    (ours, theirs) => panic!("{place} = {replacement}: {ours:?}, not {theirs:?}"),
                }
            }
        }
    }

    #[test]
    fn a_refusal_names_the_field_and_the_cause() {
        let cases = [
            (
                "/actions/2/Move/to",
                json!(8),
                "actions[2].Move.to: invalid type: integer `8`, expected a string",
            ),
            ("/actions/1/Paint", json!("Blue"), "actions[1].Paint: unknown variant `Blue`, expected `Red`"),
            ("/actions", json!(null), "actions: invalid type: null, expected a sequence"),
            ("/options", json!(["x"]), "options: invalid type: sequence, expected struct Options"),
            ("/pair", json!([1, true, 2]), "pair: invalid length 3, expected fewer elements in array"),
            ("/weights", json!({ "x": 1 }), "weights.x: invalid type: string \"x\", expected i16"),
            ("", json!({}), "missing field `id`"),
        ];
        for (place, replacement, refusal) in cases {
            assert_eq!(read::<Request>(changed(place, &replacement)).unwrap_err().to_string(), refusal);
        }
    }

    #[test]
    fn an_empty_list_stands_for_an_empty_object() {
        assert_eq!(read::<Request>(changed("/options", &json!([]))).unwrap().options, Options::default());
    }
}
