//! The tests that need several crates of the web tier.

mod access_table;
mod imports;
mod parsers;
#[cfg(debug_assertions)]
mod typescript;
