//! Flows: the steps that serve a customer before an agent does.
//!
//! A [`Flow`] is data. [`check`] finds its errors, a [`Program`] is its compiled form, and [`run::step`] takes one input
//! of one run. Nothing here knows a clock, a store or a network: time comes with each input, and the outside is reached by
//! effects. So a [test case](test_cases) or a [replay] is the same code with other inputs.
//!
//! [Rules](rule) have the same conditions and placeholders, and share their [actions](action) with flows.

pub mod action;
pub mod agent_request;
pub mod answer;
pub mod check;
pub mod compare;
mod context;
pub mod exits;
mod expression;
pub mod facts;
pub mod format;
pub mod limits;
mod problem;
mod program;
pub mod replay;
pub mod reply;
pub mod rule;
mod rule_variables;
pub mod run;
pub mod spoken;
pub mod steps;
mod template;
pub mod test_cases;
mod text_normalisation;
mod variable_name;

pub use format::Flow;
pub use problem::{Fault, Problem};
pub use program::Program;
