//! The format of flow files. They refer to things by name, and contain no IDs or secrets.

use crate::facts::Variables;
use crate::test_cases::Case;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

pub use crate::steps::StepKind;
pub use crate::steps::assign::{Accept, Assign};
pub use crate::steps::look_up::Method;
pub use crate::steps::question::{Confirm, Dates, Expected, Question};
pub use crate::steps::send_link::SendLink;

/// The newest format of files.
pub const FORMAT: u32 = 1;

/// Declares a struct of the file format. A field's default follows `=`, and unknown fields are rejected.
macro_rules! part {
    ($(
        $(#[$meta:meta])*
        pub struct $name:ident { $($(#[$doc:meta])* $field:ident: $type:ty $(= $default:expr)?,)* }
    )*) => {$(
        #[derive(Debug, Clone, PartialEq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
        #[serde(default, deny_unknown_fields)]
        #[allow(missing_docs)]
        $(#[$meta])*
        pub struct $name { $($(#[$doc])* pub $field: $type,)* }

        impl Default for $name {
            fn default() -> Self {
                Self { $($field: $crate::format::part!(@default $($default)?),)* }
            }
        }
    )*};
    (@default) => { Default::default() };
    (@default $default:expr) => { $default };
}
pub(crate) use part;

/// One step.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "FlowStep")]
pub struct Step {
    /// Its name, which no other step of the flow has.
    pub name: String,
    /// Its kind and settings.
    #[serde(flatten)]
    pub kind: StepKind,
    /// The next step's name, by [exit](crate::exits).
    #[serde(default)]
    pub exits: BTreeMap<String, String>,
}

part! {
    /// A flow. Texts may have placeholders, such as `{contact.name|there}`.
    pub struct Flow {
        /// The format of its file.
        format: u32 = FORMAT,
        name: String,
        /// The queue that takes every error without an exit of its own.
        fallback_queue: String,
        /// The first step.
        start: String,
        /// Initial values. A sub-flow also lists the variables that it expects from its caller.
        variables: Variables,
        /// Its steps, in any order.
        steps: Vec<Step>,
        /// Its tests.
        cases: Vec<Case>,
    }
}

/// Declares an enum of the file format. The first variant is the default.
macro_rules! choice {
    ($($(#[$meta:meta])* pub enum $name:ident { $($(#[$doc:meta])* $variant:ident,)* })*) => {$(
        #[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
        #[serde(rename_all = "snake_case")]
        #[allow(missing_docs)]
        $(#[$meta])*
        pub enum $name { #[default] $($(#[$doc])* $variant,)* }
    )*};
}
pub(crate) use choice;

impl Flow {
    /// Reads a file's text.
    ///
    /// # Errors
    /// What is wrong, and where in the file.
    pub fn read(text: &str) -> Result<Self, String> {
        let mut json = serde_json::Deserializer::from_str(text.trim_start_matches('\u{feff}'));
        let flow = serde_path_to_error::deserialize(&mut json).map_err(|error| error.to_string())?;
        json.end().map_err(|error| error.to_string())?;
        Ok(flow)
    }

    /// The step with a name.
    #[must_use]
    pub fn step(&self, name: &str) -> Option<&Step> {
        self.steps.iter().find(|step| step.name == name)
    }
}
