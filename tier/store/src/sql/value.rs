//! Values on their way to and from a database.

use crate::{Error, Result};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The parameters of a statement.
#[macro_export]
macro_rules! args {
    ($($value:expr),* $(,)?) => { vec![$($crate::sql::Parameter::value(&$value)),*] };
}

/// A structure whose fields are columns of the same names.
/// `field as "column": Type` declares a field whose column and JSON key have another name.
/// `pub struct Name in "table"` also lets [`Write`](crate::Write) insert and update it.
#[macro_export]
macro_rules! record {
    ($(#[$meta:meta])* pub struct $name:ident in $table:literal $fields:tt) => {
        $crate::record! { $(#[$meta])* pub struct $name $fields }
        $crate::record! { @stored $name $table $fields }
    };
    (@stored $name:ident $table:literal { $($(#[$about:meta])* $vis:vis $field:ident $(as $column:literal)?: $type:ty),* $(,)? }) => {
        impl $crate::sql::Record for $name {
            fn table(&self) -> &'static str {
                $table
            }

            fn values(&self) -> $crate::sql::NamedValues {
                $crate::sql::NamedValues::new(vec![
                    $(([$($column,)? stringify!($field)][0], $crate::sql::Parameter::value(&self.$field))),*
                ])
            }
        }
    };
    ($(#[$meta:meta])* pub struct $name:ident { $($(#[$about:meta])* $vis:vis $field:ident $(as $column:literal)?: $type:ty),* $(,)? }) => {
        #[derive(Debug, Clone, Default, PartialEq, serde::Serialize)]
        #[allow(missing_docs, reason = "the migrations describe the columns")]
        $(#[$meta])*
        pub struct $name { $($(#[$about])* $(#[serde(rename = $column)])? $vis $field: $type),* }

        impl $name {
            #[allow(dead_code, reason = "records of computed columns have no table")]
            pub(crate) fn columns(table: &str) -> String {
                $crate::sql::qualified(table, &[$([$($column,)? stringify!($field)][0]),*])
            }
        }

        impl $crate::sql::FromRow for $name {
            fn from_row(row: &mut $crate::sql::Row) -> $crate::Result<Self> {
                Ok(Self { $($field: $crate::sql::FromRow::from_row(row)?),* })
            }
        }
    };
}

/// An enumeration that is stored and sent as a word. The first variant is the default.
#[macro_export]
macro_rules! words {
    ($(#[$meta:meta])* pub enum $name:ident { $($(#[$about:meta])* $variant:ident = $word:literal),* $(,)? }) => {
        #[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
        $(#[$meta])*
        pub enum $name { #[default] $($(#[$about])* #[doc = concat!("`", $word, "`")] #[serde(rename = $word)] $variant),* }

        impl $name {
            /// The stored word.
            #[must_use]
            pub fn word(self) -> &'static str {
                match self { $(Self::$variant => $word),* }
            }

            /// The variant of a stored word.
            #[must_use]
            pub fn from_word(word: &str) -> Option<Self> {
                match word { $($word => Some(Self::$variant),)* _ => None }
            }
        }

        impl $crate::sql::Parameter for $name {
            fn value(&self) -> $crate::sql::Value {
                $crate::sql::Value::Text(self.word().to_owned())
            }
        }

        impl $crate::sql::Column for $name {
            fn read(value: $crate::sql::Value) -> Option<Self> {
                Self::from_word(&<String as $crate::sql::Column>::read(value)?)
            }
        }
    };
}

/// A value of a column or parameter.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Value {
    /// An absent number.
    Null,
    /// A number or a flag.
    Int(i64),
    /// A text.
    Text(String),
    /// Bytes.
    Blob(Vec<u8>),
    /// Values of one type, as a parameter; an empty one counts as texts. See [`Dialect::is_in`](super::Dialect::is_in).
    Array(Vec<Value>),
}

impl Value {
    /// An array of parameters.
    pub fn array<T: Parameter>(items: impl IntoIterator<Item = T>) -> Self {
        Self::Array(items.into_iter().map(|item| item.value()).collect())
    }

    /// About the memory that its content takes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        match self {
            Self::Null | Self::Int(_) => 0,
            Self::Text(text) => text.len(),
            Self::Blob(bytes) => bytes.len(),
            Self::Array(values) => values.iter().map(Self::bytes).sum(),
        }
    }

    pub(crate) fn has_type_of(&self, other: &Self) -> bool {
        let is_number = |value: &Self| matches!(value, Self::Null | Self::Int(_));
        is_number(self) && is_number(other) || std::mem::discriminant(self) == std::mem::discriminant(other)
    }
}

/// A value that is stored as JSON text.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Json<T>(pub T);

impl<T> std::ops::Deref for Json<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}

/// Pages see the value alone.
#[cfg(debug_assertions)]
impl<T: ts_rs::TS + 'static> ts_rs::TS for Json<T> {
    type WithoutGenerics = Self;
    type OptionInnerType = Self;

    fn name(config: &ts_rs::Config) -> String {
        T::name(config)
    }

    fn inline(config: &ts_rs::Config) -> String {
        T::inline(config)
    }

    fn visit_generics(visitor: &mut impl ts_rs::TypeVisitor) {
        visitor.visit::<T>();
    }
}

/// A type that a statement takes.
pub trait Parameter {
    /// The value to bind.
    fn value(&self) -> Value;
}

macro_rules! parameters {
    ($($type:ty => |$it:ident| $value:expr),* $(,)?) => {$(
        impl Parameter for $type {
            fn value(&self) -> Value {
                let $it = self;
                $value
            }
        }
    )*};
}

parameters! {
    // PostgreSQL refuses NUL in a text.
    str => |text| Value::Text(text.replace('\0', "\u{fffd}")),
    String => |text| text.as_str().value(),
    i64 => |number| Value::Int(*number),
    bool => |flag| Value::Int(i64::from(*flag)),
    Option<i64> => |number| number.map_or(Value::Null, Value::Int),
    Vec<u8> => |bytes| Value::Blob(bytes.clone()),
    Value => |value| value.clone(),
}

impl<T: Parameter + ?Sized> Parameter for &T {
    fn value(&self) -> Value {
        T::value(self)
    }
}

impl<T: Serialize> Parameter for Json<T> {
    fn value(&self) -> Value {
        Value::Text(serde_json::to_string(&self.0).expect("stored types have text keys"))
    }
}

/// A type that a column gives. NULL, as from an outer join, reads as the default.
pub trait Column: Default {
    /// `None` if the value has another type.
    fn read(value: Value) -> Option<Self>;
}

macro_rules! columns {
    ($($type:ty: $variant:ident($it:ident) => $value:expr),* $(,)?) => {$(
        impl Column for $type {
            fn read(value: Value) -> Option<Self> {
                if let Value::$variant($it) = value { Some($value) } else { None }
            }
        }
    )*};
}

columns! {
    String: Text(text) => text,
    i64: Int(number) => number,
    bool: Int(number) => number != 0,
    Option<i64>: Int(number) => Some(number),
    Vec<u8>: Blob(bytes) => bytes,
}

impl<T: DeserializeOwned + Default> Column for Json<T> {
    fn read(value: Value) -> Option<Self> {
        serde_json::from_str(&String::read(value)?).ok()
    }
}

/// The columns of a row that are still to be read.
pub type Row = std::vec::IntoIter<Value>;

/// A type that is made of the next columns of a row.
pub trait FromRow: Sized {
    /// Takes its columns.
    fn from_row(row: &mut Row) -> Result<Self>;
}

impl<T: Column> FromRow for T {
    fn from_row(row: &mut Row) -> Result<Self> {
        let read = row
            .next()
            .and_then(|value| if value == Value::Null { Some(T::default()) } else { T::read(value) });
        read.ok_or_else(|| Error::damaged(format_args!("it is no {}", std::any::type_name::<T>())))
    }
}

impl<A: FromRow, B: FromRow> FromRow for (A, B) {
    fn from_row(row: &mut Row) -> Result<Self> {
        Ok((A::from_row(row)?, B::from_row(row)?))
    }
}
