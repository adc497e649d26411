//! The values that several resources share.

use channels::Channel;
use jiff::Timestamp;
use messages::base::limits::Fields;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::collections::BTreeMap;
use web_base::{Problem, Result};

/// Declares the types of queries and bodies. Their doc comments are published in the OpenAPI file.
macro_rules! inputs {
    ($($input:item)*) => {$(
        #[derive(serde::Deserialize, schemars::JsonSchema)]
        #[serde(deny_unknown_fields)]
        $input
    )*};
}

/// Declares the types of responses. Their doc comments are published too.
macro_rules! outputs {
    ($($output:item)*) => {$(
        #[derive(serde::Serialize, schemars::JsonSchema)]
        $output
    )*};
}

/// Declares enums. Describe the values in the enum's comment: one on a variant makes generated clients clumsy.
macro_rules! choices {
    ($($choice:item)*) => {$(
        #[derive(Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize, schemars::JsonSchema)]
        #[serde(rename_all = "snake_case")]
        $choice
    )*};
}

pub(super) use {choices, inputs, outputs};

inputs! {
    pub(crate) struct NoInput {}
}

/// A field that may be left out, but is not `null`. With `Optional<Option<T>>`, `null` clears a value.
pub(crate) struct Optional<T>(pub(super) Option<T>);

impl<T> Default for Optional<T> {
    fn default() -> Self {
        Self(None)
    }
}

impl<T> Optional<T> {
    pub(super) fn or(self, otherwise: T) -> T {
        self.0.unwrap_or(otherwise)
    }

    pub(super) fn or_default(self) -> T
    where
        T: Default,
    {
        self.0.unwrap_or_default()
    }
}

impl Optional<Option<String>> {
    /// The change in the store's terms, where the empty text means none.
    pub(super) fn text(self) -> Option<String> {
        self.0.map(Option::unwrap_or_default)
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Optional<T> {
    fn deserialize<D: Deserializer<'de>>(reader: D) -> std::result::Result<Self, D::Error> {
        T::deserialize(reader).map(|value| Self(Some(value)))
    }
}

impl<T: JsonSchema> JsonSchema for Optional<T> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        format!("Optional_{}", T::schema_name()).into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        generator.subschema_for::<T>()
    }
}

/// The store's empty text is the API's `null`.
pub(super) fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// Unix milliseconds, written as in RFC 3339.
#[derive(Clone, Copy)]
pub(crate) struct Time(pub(super) i64);

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, writer: S) -> std::result::Result<S::Ok, S::Error> {
        let time = Timestamp::from_millisecond(self.0).unwrap_or_default();
        writer.collect_str(&format_args!("{time:.3}"))
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(reader: D) -> std::result::Result<Self, D::Error> {
        // Programs write 9999-12-31 for "never", and timestamps end a day before that.
        let text = String::deserialize(reader)?.replacen("9999-12-3", "9999-12-2", 1);
        let time: Timestamp = text.parse().map_err(|_| {
            serde::de::Error::custom("a time looks like 2026-12-25T09:30:00Z; in a query, write + as %2B")
        })?;
        Ok(Self(time.as_millisecond()))
    }
}

impl JsonSchema for Time {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "Time".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "type": "string", "format": "date-time" })
    }
}

outputs! {
    /// The values of custom fields, by the fields' names. All are texts: `1234.5`, `2026-12-25`, `yes` or `no`.
    pub(crate) struct FieldValues(pub(super) Fields);
}

inputs! {
    /// Custom fields to set, by their names. `null` removes a value, and the fields that are left out stay.
    #[derive(Default)]
    pub(crate) struct FieldChanges(BTreeMap<String, Option<String>>);
}

impl FieldChanges {
    /// The changes in the store's terms, where the empty text removes a value.
    pub(super) fn into_texts(self) -> Fields {
        self.0.into_iter().map(|(name, value)| (name, value.unwrap_or_default())).collect()
    }

    pub(super) fn applied_to(self, mut fields: Fields) -> Fields {
        for (name, value) in self.into_texts() {
            if value.is_empty() {
                fields.remove(&name);
            } else {
                fields.insert(name, value);
            }
        }
        fields
    }
}

/// Channels are texts and no enum, so that a new one does not break a generated client.
pub(super) fn read_channel(name: &str) -> Result<Channel> {
    Channel::from_word(name)
        .ok_or_else(|| Problem::invalid("channel: there is no such channel; try chat, email or voice"))
}
