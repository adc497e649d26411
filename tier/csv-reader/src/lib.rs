//! Reads CSV as spreadsheets save it, for imports and for a bot's examples.
//!
//! It turns bytes into rows of cells, and knows nothing of what the columns mean. The crate `csv` does not fit, because
//! it reads on past a quote that is never closed, and so joins rows without reporting it.

pub mod cell;
mod encoding;
mod row;

pub use encoding::{Encoding, EncodingError, decode_file};
pub use row::{Delimiter, QuoteError, Quoting, Row, lines};
