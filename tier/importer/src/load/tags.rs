//! Tags fill the room in the workspace's list: first those that macros need, then the most used. Cases keep all theirs.

use crate::Result;
use crate::records::{Setup, Thing};
use crate::report::Outcome;
use crate::run::Run;
use crate::state::{Fingerprint, Remembered};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The server's limits.
const LISTED_MAX: usize = 200;
const CHARACTERS_MAX: usize = 40;

#[derive(Default, Serialize, Deserialize)]
struct Settings {
    tags: Vec<String>,
}

/// Returns the list.
pub(crate) async fn load(run: &Run<'_>, setup: &Setup) -> Result<Vec<String>> {
    let mut settings: Settings = run.workspace.section("settings").await?;
    let former_count = settings.tags.len();
    let of_macros = setup.macros.iter().flat_map(|one| &one.effect.added_tags);
    let mut seen = BTreeSet::new();
    let (mut listed, mut without_room) = (Vec::new(), Vec::new());
    for tag in of_macros.chain(&setup.tags).filter(|tag| seen.insert(tag.to_lowercase())) {
        if settings.tags.iter().any(|own| own.to_lowercase() == tag.to_lowercase()) {
            run.count(Thing::Tag, Outcome::Unchanged);
            run.report.borrow_mut().of(Thing::Tag).here += 1;
            listed.push(tag);
        } else if run.remembered(Thing::Tag, tag).is_some() {
            run.count(Thing::Tag, Outcome::Kept);
        } else if settings.tags.len() >= LISTED_MAX || tag.chars().count() > CHARACTERS_MAX {
            run.count(Thing::Tag, Outcome::LeftOut);
            without_room.push(tag);
        } else {
            settings.tags.push(tag.clone());
            listed.push(tag);
        }
    }
    if !without_room.is_empty() {
        let limits = format!("the list has at most {LISTED_MAX} tags of {CHARACTERS_MAX} characters");
        run.remark(Thing::Tag, "", "", &format!("some are not offered to agents, because {limits}"))?;
    }
    if settings.tags.len() > former_count && !run.options.is_dry_run {
        if let Err(refusal) = run.workspace.apply("settings", &settings).await? {
            run.remark(Thing::Tag, "", "", &format!("the list of tags was not changed: {refusal}"))?;
            settings.tags.drain(former_count..).for_each(|_| run.count(Thing::Tag, Outcome::LeftOut));
            return Ok(settings.tags);
        }
        run.report.borrow_mut().of(Thing::Tag).here += (settings.tags.len() - former_count) as u64;
    }
    settings.tags[former_count..].iter().for_each(|_| run.count(Thing::Tag, Outcome::Created));
    for tag in listed {
        let (read, written) = (Fingerprint::of(&()), Fingerprint::of(&()));
        run.remember(Thing::Tag, tag, Remembered { key: tag.clone(), read, written });
    }
    Ok(settings.tags)
}
