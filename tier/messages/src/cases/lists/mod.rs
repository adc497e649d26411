//! Lists of cases, saved views, and the backlog by age.

pub mod backlog;
mod filter;
mod rows;
pub mod views;

pub use filter::{CaseFilter, CaseOrder, Visibility, count};
pub use rows::{CasePage, CaseRow, by_number, describe, page};
