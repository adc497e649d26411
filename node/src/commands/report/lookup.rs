//! The report that a name means.

use super::LANGUAGE;
use crate::config::nearest;
use crate::failure::{Failure, Kind};
use messages::Store;
use reports::library::{Content, defaults, saved};

#[derive(Clone)]
pub(super) struct Choice {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) content: Content,
}

/// By its id; otherwise by the name of a saved report, and then by that of a default one. Case does not matter.
pub(super) async fn find(store: &Store, domain: &str, typed: &str) -> Result<Choice, Failure> {
    let default = |entry: defaults::Entry| Choice {
        id: entry.id.to_owned(),
        name: entry.name.to_owned(),
        content: entry.content,
    };
    let own = |saved::Saved { draft, .. }| Choice {
        id: draft.id,
        name: draft.name,
        content: draft.definition.content,
    };
    let defaults: Vec<Choice> = defaults::all(LANGUAGE).into_iter().map(default).collect();
    let saved: Vec<Choice> = saved::all(store, domain).await?.into_iter().map(own).collect();

    let wanted = typed.trim().to_lowercase();
    let is_named = |choice: &Choice| choice.name.to_lowercase() == wanted;
    let by_id = defaults.iter().chain(&saved).find(|choice| choice.id == wanted);
    let namesakes: Vec<&Choice> = saved.iter().filter(|choice| is_named(choice)).collect();
    if by_id.is_none() && namesakes.len() > 1 {
        let ids: Vec<&str> = namesakes.iter().map(|choice| choice.id.as_str()).collect();
        let failure = Failure::new(Kind::Config, format!("{} saved reports are named '{typed}'", ids.len()));
        return Err(failure.remedy(format!("give the id of one: {}", ids.join(", "))));
    }
    let found =
        by_id.or(namesakes.first().copied()).or_else(|| defaults.iter().find(|choice| is_named(choice)));
    found.cloned().ok_or_else(|| unknown(typed, &defaults, &saved))
}

fn unknown(typed: &str, defaults: &[Choice], saved: &[Choice]) -> Failure {
    let ids: Vec<&str> = defaults.iter().map(|choice| choice.id.as_str()).collect();
    let names = ids.iter().copied().chain(saved.iter().map(|choice| choice.name.as_str()));
    let guess = nearest(typed, names).map_or(String::new(), |name| format!(": did you mean '{name}'?"));
    Failure::new(Kind::Config, format!("there is no report '{typed}'{guess}"))
        .remedy(format!("give the name of a saved report, or one of {}", ids.join(", ")))
}
