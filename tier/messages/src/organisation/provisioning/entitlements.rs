//! Works out what a provisioned user's groups give. It reads and changes nothing.

use super::mappings::{Mapping, TeamPosition};
use crate::organisation::assignments::Assignment;
use crate::organisation::permissions::Organisation;
use crate::organisation::rights::Right;
use std::collections::{BTreeMap, BTreeSet};

/// A team, as a mapping names it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants describe their fields")]
pub enum TeamReference {
    /// The mapping has chosen it.
    Fixed { domain: String, id: String },
    /// A group's name has named it. It may not exist yet.
    Named { domain: String, name: String },
}

/// What groups put on a desk.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DeskEntitlements {
    /// The ids of the queues.
    pub queues: BTreeSet<String>,
    /// The level of each skill.
    pub skills: BTreeMap<String, u32>,
}

/// All that a user's groups give.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Entitlements {
    /// The roles.
    pub assignments: Vec<Assignment>,
    /// The teams to be a member of. A user can be in only one of them.
    pub teams: BTreeSet<TeamReference>,
    /// The teams to lead.
    pub led_teams: BTreeSet<TeamReference>,
    /// The desks, by domain. A user can have only one of them.
    pub desks: BTreeMap<String, DeskEntitlements>,
}

impl Entitlements {
    /// What some mappings give a member of some groups.
    #[must_use]
    pub fn of(groups: &[String], mappings: &[Mapping], organisation: &Organisation) -> Self {
        let mut entitlements = Self::default();
        for mapping in mappings {
            let mut matches: Vec<&str> = groups.iter().filter_map(|group| mapping.matches(group)).collect();
            if mapping.is_for_everybody() {
                matches.push("");
            }
            if !matches.is_empty() {
                entitlements.add_role(mapping, organisation);
                entitlements.add_to_desk(mapping);
            }
            matches.into_iter().for_each(|matched| entitlements.add_team(mapping, matched));
        }
        entitlements
    }

    /// A deleted role gives nothing.
    fn add_role(&mut self, mapping: &Mapping, organisation: &Organisation) {
        let Some(assignment) = &mapping.assignment.0 else { return };
        let Some(rights) = organisation.rights_of(&assignment.role) else { return };
        if rights.has(Right::UseDesk) {
            self.desks.entry(mapping.domain.clone()).or_default();
        }
        let assignment = Assignment { is_from_group: true, ..assignment.clone() };
        if !self.assignments.contains(&assignment) {
            self.assignments.push(assignment);
        }
    }

    fn add_to_desk(&mut self, mapping: &Mapping) {
        if !mapping.changes_desks() {
            return;
        }
        let desk = self.desks.entry(mapping.domain.clone()).or_default();
        desk.queues.extend(mapping.queues.iter().cloned());
        for skill in mapping.skills.iter() {
            let level = desk.skills.entry(skill.name.clone()).or_default();
            *level = skill.level.max(*level);
        }
    }

    fn add_team(&mut self, mapping: &Mapping, matched: &str) {
        let teams = match mapping.team_position {
            TeamPosition::None => return,
            TeamPosition::Member => &mut self.teams,
            TeamPosition::Lead => &mut self.led_teams,
        };
        let domain = mapping.domain.clone();
        teams.insert(if mapping.team.is_empty() {
            TeamReference::Named { domain, name: matched.to_owned() }
        } else {
            TeamReference::Fixed { domain, id: mapping.team.clone() }
        });
    }
}

#[cfg(test)]
mod tests {
    use super::super::mappings::MappedSkill;
    use super::*;
    use crate::sql::Json;

    const DOMAIN: &str = "dom_1";

    fn mappings() -> Vec<Mapping> {
        let of =
            |group: &str| Mapping { group_name: group.into(), domain: DOMAIN.into(), ..Mapping::default() };
        let role = |role: &str| Json(Some(Assignment::for_domain(role, DOMAIN)));
        let german = |level| Json(vec![MappedSkill { name: "german".into(), level }]);
        vec![
            Mapping { assignment: role("read_only"), ..of("") },
            Mapping { assignment: role("agent"), ..of("Agents") },
            Mapping { assignment: role("deleted"), ..of("Former") },
            Mapping { assignment: role("agent"), team_position: TeamPosition::Member, ..of("Équipe *") },
            Mapping { team_position: TeamPosition::Lead, ..of("Leads *") },
            Mapping { team_position: TeamPosition::Member, team: "t1".into(), ..of("Night") },
            Mapping { skills: german(5), ..of("Native") },
            Mapping { queues: Json(vec!["queue_1_1".into()]), skills: german(2), ..of("German") },
        ]
    }

    fn described(entitlements: &Entitlements) -> String {
        let team = |team: &TeamReference| match team {
            TeamReference::Fixed { id, .. } => format!("#{id}"),
            TeamReference::Named { name, .. } => name.clone(),
        };
        let mut parts: Vec<String> = entitlements.assignments.iter().map(|one| one.role.clone()).collect();
        parts.extend(entitlements.teams.iter().map(|one| format!("in {}", team(one))));
        parts.extend(entitlements.led_teams.iter().map(|one| format!("leads {}", team(one))));
        for desk in entitlements.desks.values() {
            parts.push("desk".into());
            parts.extend(desk.queues.iter().cloned());
            parts.extend(desk.skills.iter().map(|(name, level)| format!("{name} {level}")));
        }
        parts.join(", ")
    }

    #[test]
    fn groups_give_the_sum_of_their_mappings() {
        let cases: [(&[&str], &str); 10] = [
            (&[], "read_only"),
            (&["AGENTS"], "read_only, agent, desk"),
            (&["Agents 2", "Agénts", "Former"], "read_only"),
            (&["équipe Nord", "Agents"], "read_only, agent, in Nord, desk"),
            (&["Équipe ", "Équipe", "Equipe Nord"], "read_only"),
            (&["Équipe Sud", "Night"], "read_only, agent, in #t1, in Sud, desk"),
            (&["Leads Nord", "Leads Sud"], "read_only, leads Nord, leads Sud"),
            (&["German"], "read_only, desk, queue_1_1, german 2"),
            (&["German", "Native"], "read_only, desk, queue_1_1, german 5"),
            (&["*"], "read_only"),
        ];
        for (groups, expected) in cases {
            let groups: Vec<String> = groups.iter().map(|name| (*name).to_owned()).collect();
            let entitlements = Entitlements::of(&groups, &mappings(), &Organisation::default());
            assert_eq!(described(&entitlements), expected, "{groups:?}");
            assert!(entitlements.assignments.iter().all(|assignment| assignment.is_from_group));
        }
    }
}
