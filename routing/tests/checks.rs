//! Black-box tests of the core, with a naive model, the invariants and injected bugs.

mod cases;
mod model;
mod support;
