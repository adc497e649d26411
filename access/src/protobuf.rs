//! Checks untrusted protobuf. Two bytes can decode to a whole struct, so a message's fields are counted before it is
//! decoded.

use prost::encoding::{WireType, decode_key, decode_varint};
use prost_reflect::{Kind, MessageDescriptor};

/// gRPC's flag and length before each message.
pub const PREFIX_BYTES: usize = 5;
const DEPTH_MAX: usize = 32;

/// The prefix of a message in gRPC.
#[derive(Debug, Clone, Copy)]
pub struct Prefix {
    /// Whether the message is compressed.
    pub is_compressed: bool,
    /// The message's bytes.
    pub length: usize,
}

impl Prefix {
    /// The prefix at the start of these bytes, if it is whole.
    #[must_use]
    pub fn read(bytes: &[u8]) -> Option<Self> {
        let [flag, length @ ..] = *bytes.first_chunk::<PREFIX_BYTES>()?;
        Some(Self { is_compressed: flag != 0, length: u32::from_be_bytes(length) as usize })
    }
}

/// The reason why a message must not be decoded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// It has more fields than this.
    #[error("has more than {0} fields and list items")]
    TooMany(usize),
    /// It is no message of its kind.
    #[error("is no valid protobuf message")]
    Malformed,
}

/// Counts the fields of a message at all depths, with each item of a list and each entry of a map.
///
/// # Errors
/// See [`Refusal`].
pub fn count(kind: &MessageDescriptor, message: &[u8], fields_max: usize) -> Result<usize, Refusal> {
    let mut count = Count { fields: 0, fields_max };
    count.message(kind, message, 0)?;
    Ok(count.fields)
}

struct Count {
    fields: usize,
    fields_max: usize,
}

impl Count {
    fn add(&mut self, fields: usize) -> Result<(), Refusal> {
        self.fields += fields;
        if self.fields > self.fields_max { Err(Refusal::TooMany(self.fields_max)) } else { Ok(()) }
    }

    fn message(&mut self, kind: &MessageDescriptor, mut rest: &[u8], depth: usize) -> Result<(), Refusal> {
        if depth > DEPTH_MAX {
            return Err(Refusal::Malformed);
        }
        while !rest.is_empty() {
            self.add(1)?;
            let (number, wire_type) = decode_key(&mut rest).map_err(|_| Refusal::Malformed)?;
            let payload = payload(wire_type, &mut rest).ok_or(Refusal::Malformed)?;
            if wire_type != WireType::LengthDelimited {
                continue;
            }
            match kind.get_field(number).map(|field| field.kind()) {
                Some(Kind::Message(inner)) => self.message(&inner, payload, depth + 1)?,
                Some(Kind::String | Kind::Bytes) | None => {}
                // Packed numbers, of one byte at least.
                Some(_) => self.add(payload.len())?,
            }
        }
        Ok(())
    }
}

/// Takes a field's value off the front. The fields of a group follow as fields of their own.
fn payload<'a>(wire_type: WireType, rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = match wire_type {
        WireType::Varint => decode_varint(rest).ok().map(|_| 0)?,
        WireType::LengthDelimited => decode_varint(rest).ok()?.try_into().ok()?,
        WireType::ThirtyTwoBit => 4,
        WireType::SixtyFourBit => 8,
        WireType::StartGroup | WireType::EndGroup => 0,
    };
    rest.split_off(..length)
}
