//! One file per command.

pub mod config;
pub mod ctl;
pub mod demo;
pub mod restore;
pub mod serve;
pub mod store;
mod time_of_day;
pub mod trial;
pub mod web;
