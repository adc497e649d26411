//! Works out what a configuration would change, and checks it, without changing anything.

use super::differences::Difference;
use super::files::Request;
use super::names::Names;
use super::section::{Given, Section};
use super::sections::SECTIONS;
use crate::call::Call;
use crate::values::{choices, outputs};
use web_base::Caller;
use web_base::{Problem, Result};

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

impl Request {
    pub(super) fn given(&self, section: &Section) -> Option<Given<'_>> {
        let items = self.configuration.get(section)?;
        Some(Given { items, variables: &self.secrets, deletes_others: self.delete_others })
    }
}

pub(crate) async fn plan(call: &Call, request: Request) -> Result<Plan> {
    make(&call.caller, &request).await
}

pub(super) async fn make(caller: &Caller, request: &Request) -> Result<Plan> {
    let present = Names::load(caller).await?;
    let mut comparisons = Vec::new();
    for section in SECTIONS {
        if let Some(given) = request.given(section) {
            if !caller.has(section.right) {
                let (key, right) = (section.key, section.right.word());
                let remedy = "leave it out, or use a key with that right";
                return Err(Problem::forbidden(format!(
                    "the section '{key}' needs the right '{right}': {remedy}"
                )));
            }
            comparisons.push((section.compare)(caller, &present, given).await?);
        }
    }
    let mut planned = present.clone();
    for comparison in &comparisons {
        comparison.declare(&mut planned);
    }
    let mut plan = Plan::default();
    for comparison in &comparisons {
        comparison.report(caller, &present, &planned, &mut plan).await?;
    }
    Ok(plan)
}
