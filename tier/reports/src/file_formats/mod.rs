//! Reports as CSV, Excel and JSON. An answer or a list becomes typed cells, which each format writes in its own way.

mod csv_encoder;
mod excel;
pub mod formula;
mod json_encoder;
mod lists;
mod results;
mod style;
mod table;

pub use json_encoder::{Record, rfc_3339};
pub use lists::ListCells;
pub use results::{AnswerJson, Titled, answer_columns, answers, check_whole, json};
pub use style::{Format, Reader, Separator, Style};
pub(crate) use table::Encoder;
pub use table::{Cell, Column, Heading, Kind};
