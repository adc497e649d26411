//! The bytes in which rows travel between instances. They are never stored, so the format may change with the schema.

use crate::sql::{FromRow, Record, Value};
use crate::{Error, Result};
use bytes::{Buf, BufMut};

const NULL: u8 = 0;
const INT: u8 = 1;
const TEXT: u8 = 2;
const BLOB: u8 = 3;
const ARRAY: u8 = 4;

/// Encodes the rows that a commit has changed. It runs only if another instance listens.
pub type Publication = Box<dyn FnOnce(&mut Encoder) + Send + Sync>;

/// Writes rows.
#[derive(Default)]
pub struct Encoder(Vec<u8>);

impl Encoder {
    /// The bytes of a list of publications.
    pub(crate) fn publications(publications: Vec<Publication>) -> Vec<u8> {
        let mut encoder = Self::default();
        encoder.0.put_u32(publications.len() as u32);
        publications.into_iter().for_each(|publication| publication(&mut encoder));
        encoder.0
    }

    /// Adds a row of values.
    pub fn row(&mut self, values: Vec<Value>) {
        self.list(&values, Self::value);
    }

    /// Adds a record.
    pub fn record(&mut self, record: &dyn Record) {
        self.row(record.values().bound.into_iter().map(|(_, value)| value).collect());
    }

    /// Adds a list, with a function that adds each item.
    pub fn list<T>(&mut self, items: &[T], add: impl Fn(&mut Self, &T)) {
        self.0.put_u32(items.len() as u32);
        items.iter().for_each(|item| add(self, item));
    }

    fn value(&mut self, value: &Value) {
        let mut put_bytes = |tag, bytes: &[u8]| {
            self.0.put_u8(tag);
            self.0.put_u32(bytes.len() as u32);
            self.0.put_slice(bytes);
        };
        match value {
            Value::Text(text) => put_bytes(TEXT, text.as_bytes()),
            Value::Blob(bytes) => put_bytes(BLOB, bytes),
            Value::Null => self.0.put_u8(NULL),
            Value::Int(number) => {
                self.0.put_u8(INT);
                self.0.put_i64(*number);
            }
            Value::Array(values) => {
                self.0.put_u8(ARRAY);
                self.list(values, Self::value);
            }
        }
    }
}

/// Reads what an [`Encoder`] wrote.
pub struct Decoder<'a>(pub(crate) &'a [u8]);

fn malformed<E>(_: E) -> Error {
    Error::Database("another instance has sent rows in an unknown form".to_owned())
}

impl Decoder<'_> {
    /// Reads a row or a record.
    pub fn row<T: FromRow>(&mut self) -> Result<T> {
        T::from_row(&mut self.list(Self::value)?.into_iter())
    }

    /// Reads a list, with a function that reads each item.
    pub fn list<T>(&mut self, read: impl Fn(&mut Self) -> Result<T>) -> Result<Vec<T>> {
        (0..self.0.try_get_u32().map_err(malformed)?).map(|_| read(self)).collect()
    }

    fn value(&mut self) -> Result<Value> {
        Ok(match self.0.try_get_u8().map_err(malformed)? {
            NULL => Value::Null,
            INT => Value::Int(self.0.try_get_i64().map_err(malformed)?),
            TEXT => Value::Text(String::from_utf8(self.bytes()?).map_err(malformed)?),
            BLOB => Value::Blob(self.bytes()?),
            ARRAY => Value::Array(self.list(Self::value)?),
            tag => return Err(malformed(tag)),
        })
    }

    fn bytes(&mut self) -> Result<Vec<u8>> {
        let length = self.0.try_get_u32().map_err(malformed)? as usize;
        self.0.split_off(..length).map(<[u8]>::to_vec).ok_or_else(|| malformed(length))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_read_as_they_were_written_and_a_cut_is_refused() {
        type Row = ((String, Option<i64>), (Vec<u8>, i64));
        let mut encoder = Encoder::default();
        encoder.row(args!["añil", None::<i64>, vec![0_u8, 255], i64::MIN]);
        let expected = (("añil".to_owned(), None), (vec![0, 255], i64::MIN));
        assert_eq!(Decoder(&encoder.0).row::<Row>().unwrap(), expected);
        for length in 0..encoder.0.len() {
            assert!(Decoder(&encoder.0[..length]).row::<Row>().is_err(), "{length} bytes");
        }
    }
}
