//! Tells a plan what its deletions would do to the things that are not in its files.

use super::outcome::{Deletion, Finding, Plan};
use web_base::{Caller, Result};
use web_catalogue::{Effect, Kind, ThingId, UserGroup, used_by};

/// A section that deletes more items than this gets one list for them all, because each list reads the workspace.
const SINGLE_MAX: usize = 10;

/// The items of `given` kinds are checked with their own files.
pub(super) async fn report(
    caller: &Caller,
    deletions: &[Deletion],
    given: &[Kind],
    plan: &mut Plan,
) -> Result {
    let together = if deletions.len() > SINGLE_MAX { deletions.len() } else { 1 };
    for deletions in deletions.chunks(together) {
        let things: Vec<ThingId> = deletions.iter().map(|deletion| deletion.thing.clone()).collect();
        let (name, it) = match deletions {
            [single] => (single.name.as_str(), "it is"),
            _ => ("", "some that are to be deleted are"),
        };
        for group in used_by(caller, &things).await?.iter().filter(|group| !given.contains(&group.kind)) {
            let findings = if group.effect == Effect::Refused { &mut plan.problems } else { &mut plan.notes };
            findings.push(Finding {
                section: deletions[0].section,
                name: name.to_owned(),
                message: describe(group, it),
            });
        }
    }
    Ok(())
}

fn describe(UserGroup { kind, effect, named, unnamed }: &UserGroup, it: &str) -> String {
    let names = named.iter().filter(|thing| !thing.name.is_empty()).map(|thing| format!(" '{}'", thing.name));
    let mut users = kind.noun() + &names.collect::<Vec<_>>().join(",");
    if *unnamed > 0 {
        users += &if named.is_empty() { format!(" ({unnamed})") } else { format!(" and {unnamed} more") };
    }
    let consequence = match effect {
        Effect::Refused => "change that first",
        Effect::Broken => "that will stop working, and be listed under Failures",
        Effect::Deleted => "that will be deleted too",
        Effect::Removed => "that will lose the reference",
    };
    format!("{it} used by the {users}: {consequence}")
}
