//! Writes values: numbers by bincode, structures with their length and without the zero fields at their end.

use crate::{HEADER_BYTES, VERSION, checksum, finish_record, released};
use serde::ser::{self, Serialize};
use std::fmt::Display;

/// Numbers below this are one byte.
const ONE_BYTE: u8 = 251;
/// Room that a writer starts with: most commands and answers fit.
const START_BYTES: usize = 128;

/// Writes values into memory, without the header of a record: for hashes, sizes, and parts of large records.
#[derive(Debug, Clone)]
pub struct Writer {
    version: u8,
    bytes: Vec<u8>,
}

impl Default for Writer {
    fn default() -> Self {
        Self { version: VERSION, bytes: Vec::with_capacity(START_BYTES) }
    }
}

/// Writing into memory cannot fail. A type that refuses to be written is a bug, and panics.
#[derive(Debug, thiserror::Error)]
pub enum Never {}

impl ser::Error for Never {
    fn custom<T: Display>(message: T) -> Self {
        panic!("a stored type cannot be written: {message}")
    }
}

type Written = Result<(), Never>;

impl Writer {
    pub(crate) fn for_record(version: u8) -> Self {
        let mut writer = Self { version, ..Self::default() };
        writer.bytes.resize(HEADER_BYTES, 0);
        writer
    }

    pub(crate) fn into_record(self) -> Vec<u8> {
        finish_record(self.version, checksum(self.version, &self.bytes[HEADER_BYTES..]), self.bytes)
    }

    /// Adds a value.
    ///
    /// # Panics
    /// When its type cannot be written at all: a sequence of unknown length, a field that is skipped by a condition.
    pub fn push<T: Serialize + ?Sized>(&mut self, value: &T) {
        let Ok(()) = value.serialize(self);
    }

    /// Forgets the bytes, and keeps their memory.
    pub fn clear(&mut self) {
        self.bytes.clear();
    }

    /// The bytes so far.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// The bytes.
    #[must_use]
    pub fn into_bytes(self) -> Vec<u8> {
        self.bytes
    }

    #[inline(never)]
    fn plain(&mut self, value: impl bincode::Encode) {
        bincode::encode_into_std_write(value, &mut self.bytes, bincode::config::standard())
            .expect("memory takes every number");
    }

    fn number(&mut self, number: u64) {
        match u8::try_from(number) {
            Ok(small) if small < ONE_BYTE => self.bytes.push(small),
            _ => self.plain(number),
        }
    }

    fn length(&mut self, length: Option<usize>) {
        self.number(length.expect("a stored sequence knows its length") as u64);
    }

    /// Replaces the one byte before `start` by the length of all that follows.
    #[cold]
    #[inline(never)]
    fn long_length(&mut self, start: usize) {
        let end = self.bytes.len();
        self.length(Some(end - start));
        let length = self.bytes.split_off(end);
        self.bytes.splice(start - 1..start, length);
    }

    #[inline]
    fn structure(&mut self, name: &'static str, variant: &'static str) -> Fields<'_> {
        let layout = if self.version == released::VERSION {
            Layout::Released(released::FieldFilter::of(name, variant))
        } else {
            self.bytes.push(0);
            Layout::Sized { start: self.bytes.len(), kept: self.bytes.len() }
        };
        Fields { writer: self, layout }
    }
}

/// A structure that is being written.
#[derive(Debug)]
pub struct Fields<'a> {
    writer: &'a mut Writer,
    layout: Layout,
}

#[derive(Debug)]
enum Layout {
    /// The fields start at `start`, after one byte for their length; the last that is not zero ends at `kept`.
    Sized {
        start: usize,
        kept: usize,
    },
    Released(released::FieldFilter),
}

impl Fields<'_> {
    /// Notes a field that was written from this offset on.
    fn written(&mut self, key: &'static str, from: usize) {
        let bytes = &mut self.writer.bytes;
        match &mut self.layout {
            Layout::Sized { kept, .. } => {
                if bytes[from..].iter().any(|byte| *byte != 0) {
                    *kept = bytes.len();
                }
            }
            Layout::Released(filter) => Self::drop_if_new(filter, key, bytes, from),
        }
    }

    #[cold]
    #[inline(never)]
    fn drop_if_new(filter: &mut released::FieldFilter, key: &str, bytes: &mut Vec<u8>, from: usize) {
        if !filter.admits(key) {
            bytes.truncate(from);
        }
    }

    fn close(self) {
        let Self { writer, layout: Layout::Sized { start, kept } } = self else { return };
        writer.bytes.truncate(kept);
        match u8::try_from(kept - start) {
            Ok(length) if length < ONE_BYTE => writer.bytes[start - 1] = length,
            _ => writer.long_length(start),
        }
    }
}

macro_rules! values {
    ($($method:ident($type:ty) by $write:ident $(as $wide:ty)?;)*) => {$(
        #[inline]
        fn $method(self, value: $type) -> Written {
            $(let value = <$wide>::from(value);)?
            self.$write(value);
            Ok(())
        }
    )*};
}

impl<'a> ser::Serializer for &'a mut Writer {
    type Ok = ();
    type Error = Never;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Fields<'a>;
    type SerializeStructVariant = Fields<'a>;

    values! {
        serialize_bool(bool) by number as u64;
        serialize_u8(u8) by plain;
        serialize_u16(u16) by number as u64;
        serialize_u32(u32) by number as u64;
        serialize_u64(u64) by number;
        serialize_u128(u128) by plain;
        serialize_i8(i8) by plain;
        serialize_i16(i16) by plain;
        serialize_i32(i32) by plain;
        serialize_i64(i64) by plain;
        serialize_i128(i128) by plain;
        serialize_f32(f32) by plain;
        serialize_f64(f64) by plain;
        serialize_char(char) by plain;
    }

    fn is_human_readable(&self) -> bool {
        false
    }

    #[inline]
    fn serialize_str(self, value: &str) -> Written {
        self.serialize_bytes(value.as_bytes())
    }

    fn serialize_bytes(self, value: &[u8]) -> Written {
        self.length(Some(value.len()));
        self.bytes.extend_from_slice(value);
        Ok(())
    }

    #[inline]
    fn serialize_none(self) -> Written {
        self.serialize_bool(false)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Written {
        self.number(1);
        value.serialize(self)
    }

    fn serialize_unit(self) -> Written {
        Ok(())
    }

    fn serialize_unit_struct(self, _: &'static str) -> Written {
        Ok(())
    }

    #[inline]
    fn serialize_unit_variant(self, _: &'static str, index: u32, _: &'static str) -> Written {
        self.serialize_u32(index)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, value: &T) -> Written {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        index: u32,
        _: &'static str,
        value: &T,
    ) -> Written {
        self.number(index.into());
        value.serialize(self)
    }

    fn serialize_seq(self, length: Option<usize>) -> Result<Self, Never> {
        self.length(length);
        Ok(self)
    }

    fn serialize_tuple(self, _: usize) -> Result<Self, Never> {
        Ok(self)
    }

    fn serialize_tuple_struct(self, _: &'static str, _: usize) -> Result<Self, Never> {
        Ok(self)
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        index: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self, Never> {
        self.number(index.into());
        Ok(self)
    }

    fn serialize_map(self, length: Option<usize>) -> Result<Self, Never> {
        self.serialize_seq(length)
    }

    #[inline]
    fn serialize_struct(self, name: &'static str, _: usize) -> Result<Fields<'a>, Never> {
        Ok(self.structure(name, ""))
    }

    #[inline]
    fn serialize_struct_variant(
        self,
        name: &'static str,
        index: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Fields<'a>, Never> {
        self.number(index.into());
        Ok(self.structure(name, variant))
    }
}

macro_rules! sequences {
    ($($trait:ident: $($method:ident),+;)*) => {$(
        impl ser::$trait for &mut Writer {
            type Ok = ();
            type Error = Never;

            $(fn $method<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
                value.serialize(&mut **self)
            })+

            #[inline]
            fn end(self) -> Written {
                Ok(())
            }
        }
    )*};
}

sequences! {
    SerializeSeq: serialize_element;
    SerializeTuple: serialize_element;
    SerializeTupleStruct: serialize_field;
    SerializeTupleVariant: serialize_field;
    SerializeMap: serialize_key, serialize_value;
}

macro_rules! structures {
    ($($trait:ident)*) => {$(
        impl ser::$trait for Fields<'_> {
            type Ok = ();
            type Error = Never;

            fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> Written {
                let from = self.writer.bytes.len();
                let Ok(()) = value.serialize(&mut *self.writer);
                self.written(key, from);
                Ok(())
            }

            fn skip_field(&mut self, key: &'static str) -> Written {
                panic!("the stored field {key} is skipped by a condition: fields are known by their positions")
            }

            #[inline]
            fn end(self) -> Written {
                self.close();
                Ok(())
            }
        }
    )*};
}

structures! { SerializeStruct SerializeStructVariant }
