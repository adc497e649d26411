//! Lists of cases, the inbox, saved views, and the backlog by age.

pub mod backlog;
mod filter;
pub mod inbox;
mod rows;
pub mod views;

pub use filter::{CaseFilter, CaseOrder, Visibility, count};
pub use rows::{CasePage, CaseRow, by_number, describe, next_to_take, page};
