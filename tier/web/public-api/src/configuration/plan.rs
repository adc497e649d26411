//! Works out what a configuration would change, and checks it, without changing anything.

use super::deletions;
use super::files::Request;
use super::names::Names;
use super::outcome::Plan;
use super::references::Stages;
use super::sections::SECTIONS;
use crate::call::Call;
use web_base::Caller;
use web_base::{Problem, Result};

pub(crate) async fn plan(call: &Call, request: Request) -> Result<Plan> {
    make(&call.caller, &request).await
}

pub(super) async fn make(caller: &Caller, request: &Request) -> Result<Plan> {
    let present = Names::load(caller).await?;
    let (mut comparisons, mut given_kinds) = (Vec::new(), Vec::new());
    for section in SECTIONS {
        if let Some(given) = request.given(section) {
            if !caller.has_everywhere(section.right) {
                let (key, right) = (section.key, section.right.word());
                let remedy = "leave it out, or use a key with that right";
                return Err(Problem::forbidden(format!(
                    "the section '{key}' needs the right '{right}': {remedy}"
                )));
            }
            given_kinds.extend(section.kinds);
            comparisons.push((section.compare)(caller, &present, given).await?);
        }
    }
    let mut planned = present.clone();
    for comparison in &comparisons {
        comparison.declare(&mut planned);
    }
    let mut plan = Plan::default();
    for comparison in &comparisons {
        comparison.report(caller, Stages { present: &present, planned: &planned }, &mut plan).await?;
        deletions::report(caller, &comparison.deletions(), &given_kinds, &mut plan).await?;
    }
    Ok(plan)
}
