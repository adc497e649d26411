//! The header of an e-mail or of a part, split into its fields.

use super::{charset, first_line};

const FIELDS_MAX: usize = 2000;
const FIELD_BYTES_MAX: usize = 64 << 10;
const BYTES_MAX: usize = 512 << 10;

#[derive(Default)]
pub struct Headers<'a> {
    fields: Vec<Field<'a>>,
    /// The character set for values that are neither encoded nor UTF-8. May be empty.
    pub charset: String,
    /// Whether some of it is beyond the limits.
    pub is_cut: bool,
}

struct Field<'a> {
    name: &'a [u8],
    value: &'a [u8],
}

impl<'a> Headers<'a> {
    /// Takes the header from the start of these bytes, and leaves the body.
    pub fn take(rest: &mut &'a [u8]) -> Self {
        let mut headers = Self::default();
        let length = rest.len();
        while !rest.is_empty() {
            if length - rest.len() > BYTES_MAX || headers.fields.len() == FIELDS_MAX {
                headers.is_cut = true;
                break;
            }
            let line = first_line(rest);
            if matches!(line, b"\n" | b"\r\n") {
                *rest = &rest[line.len()..];
                break;
            }
            let (lines, after) = rest.split_at(field_length(rest));
            match Field::parse(lines) {
                Some(field) => headers.push(field),
                None if headers.is_stray(line, after) => {}
                None => break,
            }
            *rest = after;
        }
        headers
    }

    /// Whether a line that is no field stands among fields, or is the "From " of a mailbox file.
    fn is_stray(&self, line: &[u8], after: &[u8]) -> bool {
        let is_within = !self.fields.is_empty() || line.starts_with(b"From ");
        is_within && Field::parse(first_line(after)).is_some()
    }

    fn push(&mut self, mut field: Field<'a>) {
        if field.value.len() > FIELD_BYTES_MAX {
            field.value = &field.value[..FIELD_BYTES_MAX];
            self.is_cut = true;
        }
        self.fields.push(field);
    }

    /// The values of a field from the top down, each on one line, with their encoded words as they are.
    pub fn all(&self, name: &str) -> impl Iterator<Item = String> {
        let named = self.fields.iter().filter(move |field| field.name.eq_ignore_ascii_case(name.as_bytes()));
        named.map(|field| self.unfold(field.value))
    }

    /// The topmost value of a field; empty if it is missing.
    pub fn get(&self, name: &str) -> String {
        self.all(name).next().unwrap_or_default()
    }

    pub fn has(&self, name: &str) -> bool {
        self.all(name).next().is_some()
    }

    pub fn has_any(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.has(name))
    }

    fn unfold(&self, value: &[u8]) -> String {
        let is_of_no_use = self.charset.starts_with("utf") || value.is_ascii();
        let text = charset::decode(value, if is_of_no_use { "" } else { &self.charset });
        text.replace(['\r', '\n'], "").trim().to_owned()
    }
}

impl<'a> Field<'a> {
    fn parse(lines: &'a [u8]) -> Option<Self> {
        let colon = first_line(lines).iter().position(|byte| *byte == b':')?;
        let name = lines[..colon].trim_ascii_end();
        let is_name = !name.is_empty() && name.iter().all(u8::is_ascii_graphic);
        is_name.then(|| Self { name, value: &lines[colon + 1..] })
    }
}

/// The bytes of the first line and of the indented lines that continue it.
fn field_length(bytes: &[u8]) -> usize {
    let mut length = first_line(bytes).len();
    while length <= BYTES_MAX && matches!(bytes.get(length), Some(b' ' | b'\t')) {
        length += first_line(&bytes[length..]).len();
    }
    length
}
