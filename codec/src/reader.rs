//! Reads values from bytes that are in memory.
//!
//! bincode's own reader reserves what a length claims before it looks for the bytes, so it needs a limit, and counts eight
//! bytes for a number that is stored as one: what it had written itself was refused. This one compares each length with the
//! bytes that are left, reserves no more than these, and has no other limit.

use crate::{CodecError, released};
use serde::de::value::U32Deserializer;
use serde::de::{
    DeserializeSeed, Deserializer, EnumAccess, Error, IntoDeserializer, MapAccess, SeqAccess, VariantAccess,
    Visitor,
};
use std::fmt::Display;

/// Why bytes are not a value of the expected type. One word wide, which keeps the code of every reader small.
#[derive(Debug, thiserror::Error)]
#[error(transparent)]
pub(super) struct ReadError(Box<CodecError>);

impl ReadError {
    #[cold]
    fn new(message: &dyn Display) -> Self {
        Self(Box::new(CodecError::Content(message.to_string())))
    }

    fn end() -> Self {
        Self::new(&"it ends too early")
    }
}

impl Error for ReadError {
    fn custom<T: Display>(message: T) -> Self {
        Self::new(&message)
    }
}

impl From<ReadError> for CodecError {
    fn from(error: ReadError) -> Self {
        *error.0
    }
}

type Read<T> = Result<T, ReadError>;

/// The first byte of a number that does not fit into it: what follows has two bytes, four, eight or sixteen.
const TWO: u8 = 251;
const FOUR: u8 = 252;
const EIGHT: u8 = 253;
const SIXTEEN: u8 = 254;

/// The bytes of a field that a record lacks. Only a tuple or an array takes more than one of them.
static ZEROS: [u8; 4_096] = [0; 4_096];

/// Reads from the first byte that is left.
#[derive(Debug)]
pub(super) struct Reader<'de> {
    version: u8,
    rest: &'de [u8],
}

impl<'de> Reader<'de> {
    pub(super) fn new(version: u8, bytes: &'de [u8]) -> Self {
        Self { version, rest: bytes }
    }

    /// Whether all bytes are read.
    pub(super) fn is_over(&self) -> bool {
        self.rest.is_empty()
    }

    fn take(&mut self, count: usize) -> Read<&'de [u8]> {
        let (taken, rest) = self.rest.split_at_checked(count).ok_or_else(ReadError::end)?;
        self.rest = rest;
        Ok(taken)
    }

    fn array<const N: usize>(&mut self) -> Read<[u8; N]> {
        let (taken, rest) = self.rest.split_first_chunk::<N>().ok_or_else(ReadError::end)?;
        self.rest = rest;
        Ok(*taken)
    }

    fn byte(&mut self) -> Read<u8> {
        self.array().map(|[byte]| byte)
    }

    /// A number of a type whose largest are written behind this byte.
    fn number(&mut self, widest: u8) -> Read<u64> {
        match self.byte()? {
            small if small < TWO => Ok(small.into()),
            TWO => self.array().map(|bytes| u16::from_le_bytes(bytes).into()),
            FOUR if widest >= FOUR => self.array().map(|bytes| u32::from_le_bytes(bytes).into()),
            EIGHT if widest >= EIGHT => self.array().map(u64::from_le_bytes),
            other => Err(ReadError::new(&format_args!("a number of this type does not begin with {other}"))),
        }
    }

    fn large_number(&mut self) -> Read<u128> {
        if self.rest.first() == Some(&SIXTEEN) {
            self.rest = &self.rest[1..];
            return self.array().map(u128::from_le_bytes);
        }
        self.number(EIGHT).map(u128::from)
    }

    fn length(&mut self) -> Read<usize> {
        let length = self.number(EIGHT)?;
        // What this machine cannot count is not in its memory either.
        usize::try_from(length).map_err(|_| ReadError::end())
    }

    fn text(&mut self) -> Read<&'de str> {
        let length = self.length()?;
        std::str::from_utf8(self.take(length)?).map_err(ReadError::custom)
    }

    fn flag(&mut self) -> Read<bool> {
        match self.byte()? {
            0 => Ok(false),
            1 => Ok(true),
            other => Err(ReadError::new(&format_args!("{other} is neither true nor false"))),
        }
    }

    /// Enters a structure.
    fn fields(
        &mut self,
        name: &'static str,
        variant: &'static str,
        fields: &[&str],
    ) -> Read<Elements<'_, 'de>> {
        let (stored, after) = if self.version == released::VERSION {
            (Stored::Fields(released::stored_fields(name, variant, fields)), None)
        } else {
            let length = self.length()?;
            let inside = self.take(length)?;
            (Stored::UntilEnd, Some(std::mem::replace(&mut self.rest, inside)))
        };
        Ok(Elements { from: self, left: fields.len(), stored, after })
    }

    fn elements(&mut self, left: usize) -> Elements<'_, 'de> {
        Elements { from: self, left, stored: Stored::All, after: None }
    }

    /// Reads which variant follows.
    fn variant(&mut self, of: &'static str, variants: &[&'static str]) -> Read<Variant<'_, 'de>> {
        let stored = u32::try_from(self.number(FOUR)?).map_err(ReadError::custom)?;
        let today = match self.version {
            released::VERSION => released::variant_today(of, stored, variants),
            _ => Some(stored),
        };
        match today.and_then(|number| Some((number, *variants.get(number as usize)?))) {
            Some((number, name)) => Ok(Variant { from: self, of, number, name }),
            None => Err(ReadError::new(&format_args!("{of} has no variant {stored}"))),
        }
    }

    /// A character stands there without its length.
    fn character(&mut self) -> Read<char> {
        let bytes = match self.rest.first().ok_or_else(ReadError::end)?.leading_ones() {
            0 => 1,
            more => more as usize,
        };
        let text = std::str::from_utf8(self.take(bytes)?).map_err(ReadError::custom)?;
        text.chars().next().ok_or_else(ReadError::end)
    }
}

/// Signed numbers are written as 0, -1, 1, -2, 2 and so on.
fn signed(number: u64) -> i64 {
    (number >> 1).cast_signed() ^ -(number & 1).cast_signed()
}

/// Reads numbers that a wider type holds.
macro_rules! numbers {
    ($($method:ident $visit:ident $type:ty = $read:expr;)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
            let read: fn(&mut Reader<'de>) -> Read<_> = $read;
            // The first byte says how wide it is, and was looked at.
            visitor.$visit(<$type>::try_from(read(self)?).map_err(ReadError::custom)?)
        }
    )*};
}

/// What cannot be read, since it does not say itself what it is.
macro_rules! refused {
    ($($method:ident)*) => {$(
        fn $method<V: Visitor<'de>>(self, _: V) -> Read<V::Value> {
            Err(ReadError::new(&"a value does not say of which type it is"))
        }
    )*};
}

impl<'de> Deserializer<'de> for &mut Reader<'de> {
    type Error = ReadError;

    refused! { deserialize_any deserialize_identifier deserialize_ignored_any }

    numbers! {
        deserialize_u8 visit_u8 u8 = Reader::byte;
        deserialize_u16 visit_u16 u16 = |from| from.number(TWO);
        deserialize_u32 visit_u32 u32 = |from| from.number(FOUR);
        deserialize_u64 visit_u64 u64 = |from| from.number(EIGHT);
        deserialize_u128 visit_u128 u128 = Reader::large_number;
        deserialize_i16 visit_i16 i16 = |from| from.number(TWO).map(signed);
        deserialize_i32 visit_i32 i32 = |from| from.number(FOUR).map(signed);
        deserialize_i64 visit_i64 i64 = |from| from.number(EIGHT).map(signed);
    }

    fn deserialize_i8<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_i8(self.byte()?.cast_signed())
    }

    fn deserialize_i128<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        let number = self.large_number()?;
        visitor.visit_i128((number >> 1).cast_signed() ^ -(number & 1).cast_signed())
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_bool(self.flag()?)
    }

    fn deserialize_f32<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_f32(f32::from_le_bytes(self.array()?))
    }

    fn deserialize_f64<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_f64(f64::from_le_bytes(self.array()?))
    }

    fn deserialize_char<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_char(self.character()?)
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_borrowed_str(self.text()?)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_string(self.text()?.to_owned())
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        let length = self.length()?;
        visitor.visit_borrowed_bytes(self.take(length)?)
    }

    fn deserialize_byte_buf<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        let length = self.length()?;
        visitor.visit_byte_buf(self.take(length)?.to_vec())
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        if self.flag()? { visitor.visit_some(self) } else { visitor.visit_none() }
    }

    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_unit()
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Read<V::Value> {
        visitor.visit_unit()
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Read<V::Value> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        let left = self.length()?;
        visitor.visit_seq(self.elements(left))
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, length: usize, visitor: V) -> Read<V::Value> {
        visitor.visit_seq(self.elements(length))
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        length: usize,
        visitor: V,
    ) -> Read<V::Value> {
        self.deserialize_tuple(length, visitor)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        let left = self.length()?;
        visitor.visit_map(self.elements(left))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Read<V::Value> {
        visitor.visit_seq(self.fields(name, "", fields)?)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Read<V::Value> {
        visitor.visit_enum(self.variant(name, variants)?)
    }

    fn is_human_readable(&self) -> bool {
        false
    }
}

/// The elements of a list or a map, or the fields of a structure, that are still to be read.
struct Elements<'a, 'de> {
    from: &'a mut Reader<'de>,
    left: usize,
    stored: Stored,
    /// Where the reader goes on after the last of them, if not where that ends.
    after: Option<&'de [u8]>,
}

/// Which elements the record has. The others read as zero.
enum Stored {
    All,
    /// Those that start before the structure ends.
    UntilEnd,
    /// So many more.
    Fields(usize),
}

impl Drop for Elements<'_, '_> {
    fn drop(&mut self) {
        if let Some(after) = self.after {
            self.from.rest = after;
        }
    }
}

impl Elements<'_, '_> {
    /// Puts the reader before the next element, if there is one.
    fn advance(&mut self) -> bool {
        let Some(left) = self.left.checked_sub(1) else { return false };
        self.left = left;
        match &mut self.stored {
            Stored::All => {}
            Stored::UntilEnd if !self.from.is_over() => {}
            Stored::UntilEnd | Stored::Fields(0) => {
                self.stored = Stored::Fields(0);
                self.after.get_or_insert(self.from.rest);
                self.from.rest = &ZEROS;
            }
            Stored::Fields(more) => *more -= 1,
        }
        true
    }

    /// For whom reserves memory: elements without any bytes need none.
    fn at_most(&self) -> usize {
        self.left.min(self.from.rest.len())
    }
}

impl<'de> SeqAccess<'de> for Elements<'_, 'de> {
    type Error = ReadError;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Read<Option<T::Value>> {
        if self.advance() { Ok(Some(seed.deserialize(&mut *self.from)?)) } else { Ok(None) }
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.at_most())
    }
}

impl<'de> MapAccess<'de> for Elements<'_, 'de> {
    type Error = ReadError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Read<Option<K::Value>> {
        self.next_element_seed(seed)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Read<V::Value> {
        seed.deserialize(&mut *self.from)
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.at_most())
    }
}

/// A variant whose number is read.
struct Variant<'a, 'de> {
    from: &'a mut Reader<'de>,
    of: &'static str,
    number: u32,
    name: &'static str,
}

impl<'de> EnumAccess<'de> for Variant<'_, 'de> {
    type Error = ReadError;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Read<(V::Value, Self)> {
        let number: U32Deserializer<ReadError> = self.number.into_deserializer();
        Ok((seed.deserialize(number)?, self))
    }
}

impl<'de> VariantAccess<'de> for Variant<'_, 'de> {
    type Error = ReadError;

    fn unit_variant(self) -> Read<()> {
        Ok(())
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Read<T::Value> {
        seed.deserialize(self.from)
    }

    fn tuple_variant<V: Visitor<'de>>(self, length: usize, visitor: V) -> Read<V::Value> {
        self.from.deserialize_tuple(length, visitor)
    }

    fn struct_variant<V: Visitor<'de>>(self, fields: &'static [&'static str], visitor: V) -> Read<V::Value> {
        visitor.visit_seq(self.from.fields(self.of, self.name, fields)?)
    }
}
