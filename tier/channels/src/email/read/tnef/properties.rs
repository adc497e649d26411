//! A list of MAPI properties.

use super::cursor::Cursor;
use crate::email::read::mime::charset;

const PROPERTIES_MAX: u32 = 2000;
const FIRST_NAMED_ID: u16 = 0x8000;
const GUID_BYTES: usize = 16;
/// The flag of a multi-valued property type.
const SEVERAL: u16 = 0x1000;
const OBJECT: u16 = 0x0d;
const NARROW_TEXT: u16 = 0x1e;
const WIDE_TEXT: u16 = 0x1f;
const BINARY: u16 = 0x102;

pub struct Property<'a> {
    pub id: u16,
    kind: u16,
    /// The last value, if there are several.
    pub value: &'a [u8],
}

impl<'a> Property<'a> {
    pub fn narrow(id: u16, value: &'a [u8]) -> Self {
        Self { id, kind: NARROW_TEXT, value }
    }

    /// Whether it is an embedded e-mail or document, in a format of its own.
    pub fn is_object(&self) -> bool {
        self.kind == OBJECT
    }

    pub fn text(&self, narrow_charset: &str) -> String {
        charset::decode(self.value, if self.kind == WIDE_TEXT { "utf-16le" } else { narrow_charset })
    }
}

pub fn parse(bytes: &[u8]) -> Option<Vec<Property<'_>>> {
    let mut cursor = Cursor(bytes);
    let count = cursor.u32().filter(|count| *count <= PROPERTIES_MAX)?;
    (0..count).map(|_| take_property(&mut cursor)).collect()
}

fn take_property<'a>(cursor: &mut Cursor<'a>) -> Option<Property<'a>> {
    let flagged_kind = cursor.u16()?;
    let id = cursor.u16()?;
    if id >= FIRST_NAMED_ID {
        skip_name(cursor)?;
    }
    let kind = flagged_kind & !SEVERAL;
    let is_counted = matches!(kind, OBJECT | NARROW_TEXT | WIDE_TEXT | BINARY);
    let count = if is_counted || flagged_kind != kind { cursor.u32()? } else { 1 };
    let mut value: &[u8] = &[];
    for _ in 0..count {
        value = if is_counted { cursor.padded()? } else { cursor.take(width(kind)?)? };
    }
    Some(Property { id, kind, value })
}

fn skip_name(cursor: &mut Cursor) -> Option<()> {
    cursor.take(GUID_BYTES)?;
    let is_number = cursor.u32()? == 0;
    if is_number { cursor.u32().map(drop) } else { cursor.padded().map(drop) }
}

/// The bytes of a number, a time or a GUID.
fn width(kind: u16) -> Option<usize> {
    match kind {
        0x01..=0x04 | 0x0a | 0x0b => Some(4),
        0x05..=0x07 | 0x14 | 0x40 => Some(8),
        0x48 => Some(GUID_BYTES),
        _ => None,
    }
}
