//! What a plan says.

use super::differences::Difference;
use crate::values::{choices, outputs};
use workforce::what_if::SettingsChange;

choices! {
    /// What happens to an item. `keep` is for one that only the workspace has, and `reorder` for a whole section.
    #[schemars(rename = "ConfigurationAction")]
    pub(super) enum Action { Create, Update, Delete, Reorder, Keep }
}

outputs! {
    #[derive(Default)]
    #[schemars(rename = "ConfigurationPlan")]
    pub(crate) struct Plan {
        /// An item that equals its file is not listed.
        pub(super) changes: Vec<Change>,
        /// While there are any, nothing can be applied.
        pub(super) problems: Vec<Finding>,
        /// Things to know or to do, which prevent nothing.
        pub(super) notes: Vec<Finding>,
        /// The number of the flows' test cases that were run. Each one that fails is a problem.
        pub(super) test_cases: usize,
        /// The new items that name a file without bringing its content. They can be planned, but not applied.
        #[serde(skip)]
        pub(super) without_content: Vec<Finding>,
    }

    #[schemars(rename = "ConfigurationChange")]
    pub(super) struct Change {
        pub(super) section: &'static str,
        /// The item's name. It is empty for a whole section.
        pub(super) name: String,
        pub(super) action: Action,
        /// At most 50.
        pub(super) differences: Vec<Difference>,
    }

    #[derive(Clone)]
    #[schemars(rename = "ConfigurationFinding")]
    pub(super) struct Finding {
        pub(super) section: &'static str,
        /// The item's name. It is empty for a whole section.
        pub(super) name: String,
        pub(super) message: String,
    }
}

impl std::fmt::Display for Finding {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.name.as_str() {
            "" => write!(f, "{}: {}", self.section, self.message),
            name => write!(f, "{} '{name}': {}", self.section, self.message),
        }
    }
}

/// A plan's changes, sorted by whether a replay can try them.
#[derive(Default)]
pub(super) struct ReplayChanges {
    pub(super) tried: Vec<SettingsChange>,
    pub(super) not_tried: Vec<String>,
}

/// An item that a plan deletes.
pub(super) struct Deletion {
    pub(super) section: &'static str,
    pub(super) name: String,
    pub(super) thing: web_catalogue::ThingId,
}
