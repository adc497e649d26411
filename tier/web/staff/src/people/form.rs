//! Finds what a user has changed in a person's form, by comparing it with the values that it was opened with.

use super::changes::DeskChange;
use messages::base::limits;
use messages::organisation::assignments::{ASSIGNMENTS_MAX, Assignment};
use messages::sql::Json;
use messages::staff::users::User;
use web_base::Result;
use web_base::api::requests;
use web_services::people::Desk;

/// Comparing two lists takes quadratic time. No stored list is this long.
const COMPARED_MAX: usize = 1_000;

requests! {
    /// The values that a person's form was opened with.
    pub(crate) struct OriginalPerson {
        user: Option<User>,
        /// Without those that groups give.
        assignments: Vec<Assignment>,
        team: String,
        desk: Option<Desk>,
    }
}

/// The part of a saved form that is about the user.
pub(super) struct SubmittedUser {
    pub(super) user: User,
    /// Absent: they stay.
    pub(super) assignments: Option<Vec<Assignment>>,
    /// Absent: it stays.
    pub(super) team: Option<String>,
    /// Absent: the form replaces the stored values.
    pub(super) original: Option<OriginalPerson>,
}

impl SubmittedUser {
    /// The stored user with the form's changes.
    pub(super) fn applied_to(&self, stored: User) -> Result<User> {
        match &self.original {
            Some(original @ OriginalPerson { user: Some(user), .. }) if !stored.id.is_empty() => {
                self.merged_into(stored, user, original)
            }
            _ => Ok(User {
                agent: stored.agent,
                assignments: self.assignments.clone().map_or(stored.assignments, Json),
                team: self.team.clone().unwrap_or(stored.team),
                ..self.user.clone()
            }),
        }
    }

    fn merged_into(&self, mut stored: User, shown: &User, original: &OriginalPerson) -> Result<User> {
        let user = &self.user;
        for list in [&user.queues, &shown.queues] {
            limits::count("queues", list.len(), COMPARED_MAX)?;
        }
        for list in [&user.domains, &shown.domains] {
            limits::count("workspaces", list.len(), COMPARED_MAX)?;
        }
        merge_value(&mut stored.name, &shown.name, &user.name);
        merge_value(&mut stored.email, &shown.email, &user.email);
        merge_value(&mut stored.role, &shown.role, &user.role);
        merge_value(&mut stored.disabled, &shown.disabled, &user.disabled);
        merge_list(&mut stored.domains.0, &shown.domains.0, &user.domains.0);
        merge_supervised_queues(&mut stored.queues.0, &shown.queues.0, &user.queues.0);
        if let Some(team) = &self.team {
            merge_value(&mut stored.team, &original.team, team);
        }
        if let Some(assignments) = &self.assignments {
            merge_list(&mut stored.assignments.0, &original.assignments, assignments);
            let manual = stored.assignments.iter().filter(|assignment| !assignment.is_from_group);
            limits::count("roles", manual.count(), ASSIGNMENTS_MAX)?;
        }
        Ok(stored)
    }
}

/// What a saved form does to the person's desk. Without `original` it replaces the desk.
pub(super) fn desk_change(original: Option<&OriginalPerson>, submitted: Option<Desk>) -> Result<DeskChange> {
    let Some(desk) = submitted else {
        let had_none = original.is_some_and(|original| original.desk.is_none());
        return Ok(if had_none { DeskChange::Keep } else { DeskChange::Remove });
    };
    let Some(original) = original else {
        let new = Some(desk.clone());
        return Ok(DeskChange::Edit {
            change: Box::new(move |stored: &mut Desk| stored.clone_from(&desk)),
            new,
        });
    };
    let shown = original.desk.clone().unwrap_or_default();
    for one in [&shown, &desk] {
        limits::count("queues", one.queues.len(), COMPARED_MAX)?;
        limits::count("skills", one.skills.len(), COMPARED_MAX)?;
    }
    // A desk that was removed meanwhile does not come back just because the person is renamed.
    let renamed = Desk { name: desk.name.clone(), ..shown.clone() };
    let is_wanted = original.desk.is_none() || desk != renamed;
    let new = is_wanted.then(|| desk.clone());
    Ok(DeskChange::Edit { change: Box::new(move |stored: &mut Desk| merge_desk(stored, &shown, &desk)), new })
}

fn merge_desk(stored: &mut Desk, shown: &Desk, submitted: &Desk) {
    merge_value(&mut stored.name, &shown.name, &submitted.name);
    merge_value(&mut stored.capacity, &shown.capacity, &submitted.capacity);
    merge_value(&mut stored.channels, &shown.channels, &submitted.channels);
    merge_list(&mut stored.queues, &shown.queues, &submitted.queues);

    for dropped in shown.skills.iter().filter(|skill| !submitted.skills.contains(skill)) {
        stored.skills.retain(|own| own.name != dropped.name);
    }
    for changed in submitted.skills.iter().filter(|skill| !shown.skills.contains(skill)) {
        stored.set_skill(changed);
    }
}

/// The empty list stands for all queues, so a merge must not produce it by accident.
fn merge_supervised_queues(stored: &mut Vec<String>, shown: &[String], submitted: &[String]) {
    let is_changed = shown.len() != submitted.len() || shown.iter().any(|id| !submitted.contains(id));
    let had_all = stored.is_empty();
    merge_list(stored, shown, submitted);
    if is_changed && (had_all || stored.is_empty() || submitted.is_empty()) {
        *stored = submitted.to_vec();
    }
}

/// Stores a submitted value if it differs from the one that the form showed.
pub(crate) fn merge_value<T: PartialEq + Clone>(stored: &mut T, shown: &T, submitted: &T) {
    if submitted != shown {
        stored.clone_from(submitted);
    }
}

/// Adds the items that were added in the form, and removes those that were removed there.
pub(crate) fn merge_list<T: PartialEq + Clone>(stored: &mut Vec<T>, shown: &[T], submitted: &[T]) {
    stored.retain(|item| submitted.contains(item) || !shown.contains(item));
    for item in submitted {
        if !shown.contains(item) && !stored.contains(item) {
            stored.push(item.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn supervised_queues_are_merged_although_none_means_all() {
        let queues = |letters: &str| letters.chars().map(String::from).collect::<Vec<_>>();
        for (stored, shown, submitted, expected) in [
            ("ac", "a", "ab", "acb"),
            ("", "a", "ab", "ab"),
            ("", "a", "a", ""),
            ("a", "ab", "b", "b"),
            ("ac", "a", "", ""),
        ] {
            let mut merged = queues(stored);
            merge_supervised_queues(&mut merged, &queues(shown), &queues(submitted));
            assert_eq!(merged, queues(expected), "{stored}, {shown}, {submitted}");
        }
    }
}
