//! Reads a row into the person that it asks for. An empty cell keeps the current value.

use super::skills::{self, SkillNames};
use super::teams::Teams;
use crate::imports::cells;
use crate::imports::queue_names::Queues;
use crate::imports::report::Changes;
use crate::imports::sheet::{Column, Record, tidy, word_of};
use crate::imports::shown::shown;
use crate::people::Member;
use messages::accounts::domains::Domain;
use messages::base::limits;
use messages::customers::address::spreadsheet_cell;
use messages::staff::people::fold;
use messages::staff::phones::Phone;
use messages::staff::users::Role;
use messages::wording;
use web_base::{Problem, Result};

/// The most queues or teams in a row.
pub(super) const NAMES_MAX: usize = 200;

const ROLES: [(Role, &str); 4] = [
    (Role::Agent, "agent agente"),
    (Role::Supervisor, "supervisor supervisora"),
    (Role::Administrator, "administrator admin administrador administradora"),
    (Role::None, "none norole ninguno ninguna sinrol"),
];

/// A person as a row wants it. The missing queues and teams are those that do not exist yet, by their names.
pub(super) struct Wanted {
    pub(super) member: Member,
    pub(super) missing_queues: Vec<String>,
    pub(super) missing_team: Option<String>,
    pub(super) missing_led_teams: Vec<String>,
    /// Why some of the row's values are left out.
    pub(super) notes: Vec<Problem>,
}

impl Wanted {
    pub(super) fn missing_teams(&self) -> Vec<String> {
        let mut names = Vec::new();
        self.missing_team.iter().chain(&self.missing_led_teams).for_each(|name| add_name(&mut names, name));
        names
    }

    /// Keeps the present team, or the teams that the person leads, where the row names a missing one.
    pub(super) fn leave_out_missing_teams(&mut self, present: &Member) {
        let names = shown(&self.missing_teams().join("', '"));
        self.notes.push(Problem::wrong(wording!(
            "import_unknown_team",
            "no team is named '{names}': fix the name, or let the import create missing teams",
            names
        )));
        if self.missing_team.take().is_some() {
            self.member.user.team.clone_from(&present.user.team);
        }
        if !std::mem::take(&mut self.missing_led_teams).is_empty() {
            self.member.led_teams.clone_from(&present.led_teams);
        }
    }

    /// Adds the missing queues and teams to the person, once they are created.
    pub(super) fn add_created(&mut self, queues: &Queues, teams: &Teams) -> Result {
        let team = |name: &str| teams.find(name).cloned().ok_or_else(|| Problem::unknown("team"));
        for name in &self.missing_queues {
            self.member.queues.extend(queues.find(name, &[])?);
        }
        if let Some(name) = &self.missing_team {
            self.member.user.team = team(name)?;
        }
        for name in &self.missing_led_teams {
            self.member.led_teams.insert(team(name)?);
        }
        Ok(())
    }
}

/// The names that the cells of a domain's people refer to.
pub(super) struct RowReader<'a> {
    pub(super) domain: &'a Domain,
    pub(super) queues: Queues,
    pub(super) teams: Teams,
    pub(super) skills: SkillNames,
}

impl RowReader<'_> {
    pub(super) fn read(&self, record: &Record, present: &Member) -> Result<Wanted> {
        let mut member = present.clone();
        let name = record.name();
        if present.is_new() || !name.is_empty() && name != tidy(&member.user.name) {
            member.user.name = limits::required("name", &name)?;
        }
        if let Some(typed) = record.all(Column::Role).next() {
            member.user.set_role(role(typed)?);
        }
        if let Some(typed) = record.all(Column::Phone).next() {
            let phone = Phone::read(spreadsheet_cell::extension(typed)?, &self.domain.settings.country)?;
            if phone.normal != member.phone.normal {
                member.phone = phone;
            }
        }
        let missing_queues = self.set_queues(record, &mut member)?;

        let mut notes = Vec::new();
        change_or_note(&mut member, &mut notes, |member| {
            member.capacity = record.all(Column::Capacity).next().map_or(Ok(member.capacity), capacity)?;
            Ok(())
        });
        change_or_note(&mut member, &mut notes, |member| {
            member.skills =
                self.skills.read(&record.all(Column::Skills).collect::<Vec<_>>(), &present.skills)?;
            Ok(())
        });
        let (team, led_teams) = (record.get(Column::Team), record.get(Column::LeadOf));
        let missing_team = change_or_note(&mut member, &mut notes, |member| self.set_team(team, member));
        let missing_led_teams =
            change_or_note(&mut member, &mut notes, |member| self.set_led_teams(led_teams, member));
        Ok(Wanted { member, missing_queues, missing_team, missing_led_teams, notes })
    }

    /// Returns the names of the missing queues.
    fn set_queues(&self, record: &Record, member: &mut Member) -> Result<Vec<String>> {
        let names: Vec<&str> = record.all(Column::Queues).flat_map(|cell| self.queues.split(cell)).collect();
        limits::count("queues", names.len(), NAMES_MAX)?;
        let (mut ids, mut missing) = (Vec::new(), Vec::new());
        for name in &names {
            match self.queues.find(name, &member.queues)? {
                found if found.is_empty() => add_name(&mut missing, &limits::required("name", name)?),
                found => ids.extend(found),
            }
        }
        if !names.is_empty() {
            // The queues that stay keep their order.
            member.queues.retain(|id| ids.contains(id));
            for id in ids {
                if !member.queues.contains(&id) {
                    member.queues.push(id);
                }
            }
        }
        Ok(missing)
    }

    /// Returns the team's name if it is missing.
    fn set_team(&self, cell: &str, member: &mut Member) -> Result<Option<String>> {
        let is_elsewhere = !member.user.team.is_empty() && self.teams.name(&member.user.team).is_empty();
        if cell.is_empty() || is_elsewhere && self.teams.is_none(cell) {
            return Ok(None);
        }
        if is_elsewhere {
            return Err(Problem::wrong(wording!(
                "team_elsewhere",
                "this person is in a team of another workspace: remove them there first"
            )));
        }
        let name = limits::required("name", cell)?;
        member.user.team = self.teams.find(&name).cloned().unwrap_or_default();
        if !member.user.team.is_empty() || self.teams.is_none(&name) {
            return Ok(None);
        }
        // A comma alone may be part of a new team's name, as in `Sales, North`.
        let parts = self.teams.split(cell);
        let are_all_teams = parts.iter().all(|part| self.teams.find(part).is_some());
        if parts.len() > 1 && (are_all_teams || cell.contains([';', '|', '\n'])) {
            let typed = shown(cell);
            return Err(Problem::wrong(wording!(
                "import_several_teams",
                "'{typed}' names several teams, and a person is in one at most: keep one",
                typed
            )));
        }
        Ok(Some(name))
    }

    /// Returns the names of the missing teams.
    fn set_led_teams(&self, cell: &str, member: &mut Member) -> Result<Vec<String>> {
        let mut names = self.teams.split(cell);
        limits::count("teams", names.len(), NAMES_MAX)?;
        if !names.is_empty() {
            member.led_teams.clear();
        }
        names.retain(|name| !self.teams.is_none(name));
        let mut missing = Vec::new();
        for name in names {
            let name = limits::required("name", name)?;
            if let Some(id) = self.teams.find(&name) {
                member.led_teams.insert(id.clone());
            } else {
                add_name(&mut missing, &name);
            }
        }
        Ok(missing)
    }

    pub(super) fn changes(&self, present: &Member, wanted: &Wanted) -> Changes {
        let member = &wanted.member;
        let (former, user) = (&present.user, &member.user);
        let unless_new = |text| if present.is_new() { "" } else { text };
        let mut changes = Changes::default();
        changes.compare("name", &former.name, &user.name);
        changes.compare("email", unless_new(former.email.as_str()), &user.email);
        changes.compare("role", unless_new(former.role.word()), user.role.word());
        let queues = [self.queues.names(&member.queues), wanted.missing_queues.clone()].concat();
        changes.compare("queues", &self.queues.names(&present.queues).join(", "), &queues.join(", "));
        changes.compare("phone", &present.phone.normal, &member.phone.normal);
        let team = wanted.missing_team.as_deref().unwrap_or_else(|| self.teams.name(&user.team));
        changes.compare("team", self.teams.name(&former.team), team);
        let led_teams = [self.teams.names(&member.led_teams), wanted.missing_led_teams.clone()].concat();
        changes.compare("lead_of", &self.teams.names(&present.led_teams).join(", "), &led_teams.join(", "));
        let skills_of = |member: &Member| skills::written(&member.skills).join(", ");
        changes.compare("skills", &skills_of(present), &skills_of(member));
        if member.capacity != present.capacity {
            let before = if present.is_new() { String::new() } else { present.capacity.to_string() };
            changes.compare("capacity", &before, &member.capacity.to_string());
        }
        changes
    }
}

/// Makes a change, or else notes its refusal. Earlier releases skipped the columns of teams, skills and capacity, so a
/// value there that cannot be used must not stop the rest of its row.
fn change_or_note<T: Default>(
    member: &mut Member,
    notes: &mut Vec<Problem>,
    change: impl FnOnce(&mut Member) -> Result<T>,
) -> T {
    let former = member.clone();
    change(member).unwrap_or_else(|problem| {
        *member = former;
        notes.push(problem);
        T::default()
    })
}

/// Adds a name to a list, unless that has it in another spelling.
fn add_name(names: &mut Vec<String>, name: &str) {
    let folded = fold(name);
    if !names.iter().any(|other| fold(other) == folded) {
        names.push(name.to_owned());
    }
}

fn role(typed: &str) -> Result<Role> {
    let word = word_of(typed);
    let named = ROLES.into_iter().find(|(_, words)| words.split(' ').any(|known| known == word));
    named.map(|(role, _)| role).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_no_role",
            "'{typed}' is no role: write agent, supervisor, administrator or none",
            typed
        ))
    })
}

fn capacity(typed: &str) -> Result<u32> {
    cells::up_to_hundred(typed).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_no_capacity",
            "'{typed}' is not a capacity: write a whole number of points from 1 to 100",
            typed
        ))
    })
}
