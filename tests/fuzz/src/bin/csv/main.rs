//! A file of people, contacts or templates to import, and one with a bot's examples.
//!
//! The readers of imports are included by their paths, since the tier takes long to compile. So this program also
//! stands in for the crates `messages`, `reports` and `web_base`.

#![no_main]
#![allow(dead_code, unused_imports)]

extern crate self as messages;
extern crate self as reports;
extern crate self as web_base;

mod imports;
mod stand_ins;

use stand_ins::{Problem, Result, base, customers, file_formats, staff};
use store::wording;

const EXAMPLES_MAX: usize = 1_000;

libfuzzer_sys::fuzz_target!(|file: &[u8]| {
    imports::read(file);
    let rows = bots::sheet::read_at_most(file, EXAMPLES_MAX).unwrap_or_default();
    assert!(rows.len() <= EXAMPLES_MAX);
    assert!(rows.iter().all(|row| !row.question.is_empty() && !row.name.is_empty()));
});
