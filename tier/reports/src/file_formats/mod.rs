//! Reports as CSV, Excel and JSON. An answer or a list becomes typed cells, which each format writes in its own way.

mod answers;
mod delimited;
mod excel;
pub mod formula;
mod lists;
mod records;
mod style;
mod table;

pub use answers::{AnswerJson, Titled, answer_columns, answers, check_whole, json};
pub use lists::ListCells;
pub use records::{Record, rfc_3339};
pub use style::{Format, Reader, Separator, Style};
pub(crate) use table::Encoder;
pub use table::{Cell, Column, Heading, Kind};
