//! Lists of cases, the inbox, saved views, and the backlog by age.

pub mod backlog;
mod counts;
mod filter;
pub mod inbox;
mod rows;
mod selection;
pub mod views;

pub use counts::counts;
pub use filter::{CaseFilter, CaseOrder, Visibility};
pub use rows::{CasePage, CaseRow, by_number, describe, next_to_take, page};
