//! Reports as CSV, Excel and JSON. A result or a list becomes typed cells, which each format writes in its own way.

mod csv_encoder;
mod excel;
pub mod formula_injection;
mod json_encoder;
mod lists;
mod results;
pub mod schemas;
mod style;
mod table;

pub use json_encoder::{Record, rfc_3339};
pub use lists::ListCells;
pub use results::{ResultJson, TitledResult, check_complete, json, result_columns, write_results};
pub use style::{Format, Reader, Separator, Style};
pub(crate) use table::Encoder;
pub use table::{Cell, Column, Heading, Kind};
