//! The release's hashes of states and requests: integers as fixed little-endian bytes, lengths before sequences, variants
//! by number.

use super::{FieldFilter, variant_then};
use crate::writer::Never;
use serde::ser::{self, Serialize};
use std::hash::Hasher;

/// Feeds a value to a hasher as the release did.
pub fn digest<T: Serialize + ?Sized>(value: &T, hasher: &mut dyn Hasher) {
    let Ok(()) = value.serialize(Digest(hasher, FieldFilter::default()));
}

struct Digest<'a>(&'a mut dyn Hasher, FieldFilter);

macro_rules! word {
    ($($name:ident: $type:ty),*) => {$(
        fn $name(self, value: $type) -> Result<(), Never> {
            self.0.write(&value.to_le_bytes());
            Ok(())
        }
    )*};
}

impl Digest<'_> {
    fn length(self, length: Option<usize>) -> Result<Self, Never> {
        let length = length.expect("a stored sequence knows its length");
        self.0.write_u64(length as u64);
        Ok(self)
    }
}

impl ser::Serializer for Digest<'_> {
    type Ok = ();
    type Error = Never;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    word!(
        serialize_i8: i8, serialize_i16: i16, serialize_i32: i32, serialize_i64: i64, serialize_i128: i128,
        serialize_u8: u8, serialize_u16: u16, serialize_u32: u32, serialize_u64: u64, serialize_u128: u128,
        serialize_f32: f32, serialize_f64: f64
    );

    fn is_human_readable(&self) -> bool {
        false
    }

    fn serialize_bool(self, value: bool) -> Result<(), Never> {
        self.serialize_u8(u8::from(value))
    }

    fn serialize_char(self, value: char) -> Result<(), Never> {
        self.serialize_u32(u32::from(value))
    }

    fn serialize_str(self, value: &str) -> Result<(), Never> {
        self.serialize_bytes(value.as_bytes())
    }

    fn serialize_bytes(self, value: &[u8]) -> Result<(), Never> {
        self.0.write_u64(value.len() as u64);
        self.0.write(value);
        Ok(())
    }

    fn serialize_none(self) -> Result<(), Never> {
        self.serialize_u8(0)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<(), Never> {
        self.0.write_u8(1);
        value.serialize(self)
    }

    fn serialize_unit(self) -> Result<(), Never> {
        Ok(())
    }

    fn serialize_unit_struct(self, _name: &'static str) -> Result<(), Never> {
        Ok(())
    }

    fn serialize_unit_variant(
        self,
        name: &'static str,
        index: u32,
        variant: &'static str,
    ) -> Result<(), Never> {
        self.serialize_u32(variant_then(name, index, variant))
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        _n: &'static str,
        value: &T,
    ) -> Result<(), Never> {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        index: u32,
        variant: &'static str,
        value: &T,
    ) -> Result<(), Never> {
        self.0.write_u32(variant_then(name, index, variant));
        value.serialize(self)
    }

    fn serialize_seq(self, length: Option<usize>) -> Result<Self, Never> {
        self.length(length)
    }

    fn serialize_tuple(self, _length: usize) -> Result<Self, Never> {
        Ok(self)
    }

    fn serialize_tuple_struct(self, _name: &'static str, _length: usize) -> Result<Self, Never> {
        Ok(self)
    }

    fn serialize_tuple_variant(
        self,
        name: &'static str,
        index: u32,
        variant: &'static str,
        _length: usize,
    ) -> Result<Self, Never> {
        self.0.write_u32(variant_then(name, index, variant));
        Ok(self)
    }

    fn serialize_map(self, length: Option<usize>) -> Result<Self, Never> {
        self.length(length)
    }

    fn serialize_struct(self, name: &'static str, _length: usize) -> Result<Self, Never> {
        Ok(Self(self.0, FieldFilter::of(name, "")))
    }

    fn serialize_struct_variant(
        self,
        name: &'static str,
        index: u32,
        variant: &'static str,
        _length: usize,
    ) -> Result<Self, Never> {
        self.0.write_u32(variant_then(name, index, variant));
        Ok(Self(self.0, FieldFilter::of(name, variant)))
    }
}

macro_rules! compound {
    ($($trait:ident: $($method:ident $(($key:ident))?),+;)*) => {$(
        impl ser::$trait for Digest<'_> {
            type Ok = ();
            type Error = Never;
            $(fn $method<T: Serialize + ?Sized>(&mut self, $($key: &'static str,)? value: &T) -> Result<(), Never> {
                $(if !self.1.admits($key) {
                    return Ok(());
                })?
                digest(value, self.0);
                Ok(())
            })+
            fn end(self) -> Result<(), Never> {
                Ok(())
            }
        }
    )*};
}

compound! {
    SerializeSeq: serialize_element;
    SerializeTuple: serialize_element;
    SerializeTupleStruct: serialize_field;
    SerializeTupleVariant: serialize_field;
    SerializeMap: serialize_key, serialize_value;
    SerializeStruct: serialize_field (key);
    SerializeStructVariant: serialize_field (key);
}
