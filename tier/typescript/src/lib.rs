//! Stands in for `ts-rs`, under its name. Only the test that writes `pages/api.d.ts` needs the TypeScript types, so a
//! release build derives none. Code that uses the trait `TS` needs `#[cfg(debug_assertions)]`.

#[cfg(not(debug_assertions))]
pub use empty_derive::TS;
#[cfg(debug_assertions)]
pub use library::*;
