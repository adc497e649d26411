//! The names of things, for the audit log.

use crate::Kind;
use crate::workspace::Workspace;
use std::collections::{BTreeMap, BTreeSet};
use web_base::Result;

/// The names of those among some texts that are the ids of things.
pub async fn names(workspace: Workspace<'_>, texts: &BTreeSet<&str>) -> Result<BTreeMap<String, String>> {
    let companies: Vec<String> = texts.iter().map(|text| (*text).to_owned()).collect();
    let mut names = BTreeMap::new();
    for kind in Kind::ALL.iter().filter(|kind| has_opaque_ids(**kind)) {
        let things = kind.read(Workspace { companies: &companies, ..workspace }).await?.into_iter();
        let wanted = things.filter(|thing| !thing.name.is_empty() && texts.contains(thing.id.as_str()));
        names.extend(wanted.map(|thing| (thing.id, thing.name)));
    }
    Ok(names)
}

/// The ids of the other kinds are words, small numbers or a queue's id, and so could be mistaken for another text.
fn has_opaque_ids(kind: Kind) -> bool {
    use Kind::*;
    let is_setting = matches!(
        kind,
        Settings | Recording | Speech | HelpCentre | Models | QueueAudio | Staffing | MarkedDay
    );
    let has_words =
        matches!(kind, Disposition | Hours | Tag | Status | Field | FieldChoice | Article | ArticleCategory);
    !is_setting && !has_words
}
