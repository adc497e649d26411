//! Tests of the codec: golden bytes, corruption and round trips.

use super::*;
use serde::Deserialize;
use serde::de::Visitor;
use std::collections::BTreeMap;
use std::fmt;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
enum Sample {
    Empty,
    Full { number: u64, text: String, list: Vec<Option<u8>> },
}

fn sample() -> Sample {
    Sample::Full { number: 70_000, text: "hé".into(), list: vec![None, Some(9)] }
}

/// Both formats are fixed.
#[test]
fn golden_bytes() {
    let first = [1, 34, 253, 160, 193, 1, 252, 112, 17, 1, 0, 3, 104, 195, 169, 2, 0, 1, 9];
    let second = [2, 222, 1, 157, 87, 1, 13, 252, 112, 17, 1, 0, 3, 104, 195, 169, 2, 0, 1, 9];
    assert_eq!(released::encode(&sample()), first);
    assert_eq!(encode(&sample()), second);
    assert_eq!(decode::<Sample>(&first), Ok(sample()));
    assert_eq!(decode::<Sample>(&second), Ok(sample()));
}

/// A type of the release, which `shapes.txt` lists with this one field.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
struct Decline {
    reason: String,
}

#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename = "Decline")]
struct Grown {
    reason: String,
    count: u64,
    inner: Decline,
    caps: [Option<u16>; 7],
    samples: Vec<Sample>,
}

/// Lengths around each width of a structure's length.
fn reasons() -> [String; 7] {
    [0, 1, 249, 250, 251, 65_532, 65_533].map(|length| "x".repeat(length))
}

#[test]
fn an_older_reader_skips_new_fields() {
    for reason in reasons() {
        let grown = Grown { reason: reason.clone(), samples: vec![sample()], ..Grown::default() };
        assert_eq!(decode(&encode(&(grown, 7u8))), Ok((Decline { reason }, 7u8)));
    }
}

#[test]
fn new_fields_are_zero_in_older_records_and_change_no_byte_while_they_are() {
    for reason in reasons() {
        let older = (Decline { reason: reason.clone() }, 7u8);
        let grown = (Grown { reason, ..Grown::default() }, 7u8);
        assert_eq!(encode(&older), encode(&grown));
        assert_eq!(released::encode(&older), released::encode(&grown));
        for record in [encode(&older), released::encode(&older)] {
            assert_eq!(decode(&record).as_ref(), Ok(&grown));
        }
    }
}

#[test]
fn a_field_cannot_reach_beyond_its_structure() {
    let (structure_bytes, text_bytes) = (2u8, 3u8);
    let record = encode(&(structure_bytes, text_bytes, *b"abc"));
    assert_eq!(decode::<Decline>(&record), Err(CodecError::Content("it ends too early".to_owned())));
}

#[test]
fn many_values_are_one_record() {
    let mut encoder = Encoder::default();
    for part in [encode(&sample()), encode(&7u64)] {
        encoder.extend(&part[HEADER_BYTES..]);
    }
    assert_eq!(encoder.finish(), encode(&(sample(), 7u64)));
}

#[test]
fn every_flipped_bit_is_noticed() {
    let record = encode(&sample());
    for bit in 0..record.len() * 8 {
        let mut damaged = record.clone();
        damaged[bit / 8] ^= 1 << (bit % 8);
        assert!(decode::<Sample>(&damaged).is_err(), "bit {bit}");
    }
}

#[test]
fn another_version_is_named() {
    let mut record = encode(&Sample::Empty);
    record[0] = 9;
    let sum = checksum(9, &record[HEADER_BYTES..]);
    record[1..HEADER_BYTES].copy_from_slice(&sum.to_le_bytes());
    assert_eq!(decode::<Sample>(&record), Err(CodecError::Version { found: 9 }));
}

/// One of each kind of value that serde knows.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Every {
    unsigned: (u8, u16, u32, u64, u128, usize),
    signed: (i8, i16, i32, i64, i128),
    real: (f32, f64),
    character: char,
    flag: bool,
    text: String,
    bytes: bytes::Bytes,
    list: Vec<Every>,
    map: BTreeMap<u32, Option<String>>,
    nothing: ((), [(); 3]),
    samples: Vec<Sample>,
    boxed: Option<Box<Every>>,
}

/// Numbers that come out the same each time.
struct Draws(u64);

impl Draws {
    /// Any number, of any length.
    fn number(&mut self) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let mixed = self.0 ^ (self.0 >> 29);
        mixed >> ((self.0 >> 58) & 63)
    }

    fn below(&mut self, most: u64) -> u64 {
        self.number() % most
    }

    fn text(&mut self) -> String {
        (0..self.below(5)).map(|_| self.character()).collect()
    }

    fn character(&mut self) -> char {
        let any = u32::try_from(self.below(0x11_0000)).expect("a small number");
        char::from_u32(any).unwrap_or('\u{20ac}')
    }

    fn every(&mut self, depth: u32) -> Every {
        let number = self.number();
        let large = u128::from(number) << self.below(65);
        let deeper = u64::from(depth > 0);
        Every {
            unsigned: (number as u8, number as u16, number as u32, number, large, number as usize),
            signed: (number as i8, number as i16, number as i32, number as i64, large as i128),
            real: (number as f32, number as f64),
            character: self.character(),
            flag: number & 1 == 1,
            text: self.text(),
            bytes: self.text().into(),
            list: (0..self.below(3) * deeper).map(|_| self.every(depth - 1)).collect(),
            map: (0..self.below(4)).map(|key| (key as u32, (key > 1).then(|| self.text()))).collect(),
            nothing: ((), [(); 3]),
            samples: vec![Sample::Empty, sample()],
            boxed: (deeper == 1 && number & 2 == 2).then(|| Box::new(self.every(depth - 1))),
        }
    }
}

#[test]
fn every_kind_of_value_is_read_as_it_was_written() {
    let mut draws = Draws(1);
    for turn in 0..300 {
        let value = draws.every(3);
        let record = encode(&value);
        assert_eq!(decode::<Every>(&record), Ok(value), "value {turn}");
    }
}

/// Bytes that nobody wrote, with a checksum that is right: bincode's own reader takes and refuses the same.
#[test]
fn damaged_bodies_are_read_as_by_bincode() {
    let limited = bincode::config::standard().with_limit::<{ 1 << 20 }>();
    let mut draws = Draws(2);
    let (mut read, mut refused) = (0, 0);
    for turn in 0..3_000 {
        let mut body = released::encode(&draws.every(1)).split_off(HEADER_BYTES);
        let at = draws.below(body.len() as u64) as usize;
        match draws.below(3) {
            0 => body.truncate(at),
            1 => body[at] = draws.number() as u8,
            _ => body.insert(at, 253),
        }
        let expected = bincode::serde::decode_from_slice::<Every, _>(&body, limited);
        let mut reader = Reader::new(released::VERSION, &body);
        let found = Every::deserialize(&mut reader);
        match (expected, found) {
            // Real numbers may be none now, and are never the same as themselves then.
            (Ok((expected, _)), Ok(found)) => {
                assert_eq!(encode(&expected), encode(&found), "body {turn}");
                read += 1;
            }
            (Err(_), Err(_)) => refused += 1,
            (expected, found) => panic!("body {turn}: {expected:?}, and here {found:?}"),
        }
    }
    assert!(read > 100 && refused > 100, "{read} read, {refused} refused");
}

/// How many bytes there are; they are not copied.
struct Length(usize);

impl<'de> Deserialize<'de> for Length {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Measure;

        impl Visitor<'_> for Measure {
            type Value = Length;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("bytes")
            }

            fn visit_bytes<E: serde::de::Error>(self, bytes: &[u8]) -> Result<Length, E> {
                Ok(Length(bytes.len()))
            }
        }

        deserializer.deserialize_bytes(Measure)
    }
}

/// Nothing but zeros, which take no memory as long as they are only read.
#[test]
fn a_record_of_more_than_a_gibibyte_is_read() {
    const BYTES: usize = (1 << 30) + 1;
    let length = encode(&(BYTES as u64)).split_off(HEADER_BYTES);
    let mut record = vec![0; HEADER_BYTES + length.len() + BYTES];
    record[HEADER_BYTES..HEADER_BYTES + length.len()].copy_from_slice(&length);
    record[0] = VERSION;
    let sum = checksum(VERSION, &record[HEADER_BYTES..]);
    record[1..HEADER_BYTES].copy_from_slice(&sum.to_le_bytes());
    assert_eq!(decode::<Length>(&record).map(|Length(bytes)| bytes), Ok(BYTES));
}

/// What a damaged length claims is not reserved: the machine does not have so much.
#[test]
fn a_length_beyond_the_bytes_is_refused_without_memory_for_it() {
    for claimed in [9, 1 << 33, 1 << 45, u64::MAX] {
        let record = encode(&(claimed, 0u8));
        let early = Err(CodecError::Content("it ends too early".to_owned()));
        assert_eq!(decode::<String>(&record).map(drop), early, "a text of {claimed}");
        assert_eq!(decode::<bytes::Bytes>(&record).map(drop), early, "{claimed} bytes");
        assert_eq!(decode::<Vec<u64>>(&record).map(drop), early, "{claimed} numbers");
        assert_eq!(decode::<BTreeMap<u64, u64>>(&record).map(drop), early, "a map of {claimed}");
    }
}
