//! Works out what a user may do, from the main role, the assignments, and the teams that the user leads.

use super::area::Area;
use super::assignments::{self, Assignment, Scope};
use super::rights::{Level, Right, RightSet};
use super::roles::{self, BuiltInRole, CustomRole};
use super::teams::{self, Team};
use crate::accounts::cluster_config::domain_of;
use crate::base::limits;
use crate::staff::users::{Role, User};
use crate::{Db, Error, Result};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The place in which some rights are held.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Place {
    Account,
    Domain(String),
    Queues { domain: String, queues: Vec<String> },
    Team { domain: String, team: String },
}

impl Place {
    fn level(&self) -> Level {
        match self {
            Self::Account => Level::Account,
            Self::Domain(_) => Level::Domain,
            Self::Queues { .. } | Self::Team { .. } => Level::Limited,
        }
    }

    /// `None` for the whole account.
    fn domain(&self) -> Option<&str> {
        match self {
            Self::Account => None,
            Self::Domain(domain) | Self::Queues { domain, .. } | Self::Team { domain, .. } => Some(domain),
        }
    }

    fn is_in(&self, domain: &str) -> bool {
        self.domain().is_none_or(|own| own == domain)
    }

    fn add_to(&self, area: &mut Area) {
        match self {
            _ if area.is_whole => {}
            Self::Account | Self::Domain(_) => *area = Area::whole(),
            Self::Queues { queues, .. } => area.queues.extend_from_slice(queues),
            Self::Team { team, .. } => area.teams.push(team.clone()),
        }
    }
}

/// All that a user holds, in all domains of the account.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Grants(Vec<(RightSet, Place)>);

impl Grants {
    /// Some rights for the whole account, as a role's author must hold them.
    #[must_use]
    pub fn for_account(rights: RightSet) -> Self {
        Self(vec![(rights, Place::Account)])
    }

    fn add(&mut self, rights: RightSet, place: Place) {
        self.0.push((rights.up_to(place.level()), place));
    }

    fn places(&self, right: Right) -> impl Iterator<Item = &Place> {
        self.0.iter().filter(move |(rights, _)| rights.has(right)).map(|(_, place)| place)
    }

    /// Whether any role is held in a domain.
    #[must_use]
    pub fn has_role_in(&self, domain: &str) -> bool {
        self.0.iter().any(|(_, place)| place.is_in(domain))
    }

    /// Whether a right is held for any part of a domain.
    #[must_use]
    pub fn has(&self, right: Right, domain: &str) -> bool {
        self.places(right).any(|place| place.is_in(domain))
    }

    /// Whether a right is held for the whole account.
    #[must_use]
    pub fn has_for_account(&self, right: Right) -> bool {
        self.places(right).any(|place| *place == Place::Account)
    }

    /// The area of a right, without its agents.
    fn area(&self, right: Right, domain: &str) -> Area {
        let mut area = Area::default();
        self.places(right).filter(|place| place.is_in(domain)).for_each(|place| place.add_to(&mut area));
        for ids in [&mut area.queues, &mut area.teams] {
            ids.sort();
            ids.dedup();
        }
        area
    }

    fn has_in(&self, right: Right, place: &Place) -> bool {
        let Some(domain) = place.domain() else { return self.has_for_account(right) };
        let mut wanted = Area::default();
        place.add_to(&mut wanted);
        self.has(right, domain) && self.area(right, domain).includes(&wanted)
    }

    /// A right that others hold in a place where these do not. Nobody may give or take such a right.
    #[must_use]
    pub fn first_missing(&self, others: &Self) -> Option<Right> {
        let missing_in =
            |(rights, place): &(RightSet, Place)| rights.iter().find(|right| !self.has_in(*right, place));
        others.0.iter().find_map(missing_in)
    }

    /// Whether a right is held for the whole of each domain in which others hold anything.
    #[must_use]
    pub fn has_wherever(&self, right: Right, others: &Self) -> bool {
        others.0.iter().all(|(_, place)| match place.domain() {
            Some(domain) => self.area(right, domain).is_whole,
            None => self.has_for_account(right),
        })
    }
}

/// An account's roles and teams, from which any of its users' grants follow.
#[derive(Debug, Clone, Default)]
pub struct Organisation {
    roles: Arc<Vec<CustomRole>>,
    teams: Arc<Vec<Team>>,
}

impl Organisation {
    /// Reads them through the cache.
    pub async fn of(db: &Db, account: &str) -> Result<Self> {
        Ok(Self { roles: roles::list(db, account).await?, teams: teams::of_account(db, account).await? })
    }

    /// Only the roles. A transaction with locks has no cache, and should not read thousands of teams for nothing.
    pub(super) async fn without_teams(db: &Db, account: &str) -> Result<Self> {
        Ok(Self { roles: roles::list(db, account).await?, teams: Arc::default() })
    }

    /// The rights of a built-in role or of one of the account's own.
    #[must_use]
    pub fn rights_of(&self, role: &str) -> Option<RightSet> {
        let custom = || self.roles.iter().find(|custom| custom.id == role).map(CustomRole::right_set);
        BuiltInRole::from_word(role).map(BuiltInRole::rights).or_else(custom)
    }

    /// The domain of one of the account's teams.
    #[must_use]
    pub fn domain_of_team(&self, id: &str) -> Option<&String> {
        self.teams.iter().find(|team| team.id == id).map(|team| &team.domain)
    }

    /// The teams that a user leads.
    pub fn teams_led_by(&self, user: &str) -> impl Iterator<Item = &Team> {
        self.teams.iter().filter(move |team| team.leads.iter().any(|lead| lead == user))
    }

    /// All that a user holds, or would hold if enabled.
    #[must_use]
    pub fn grants(&self, user: &User) -> Grants {
        let mut grants = main_role(user);
        user.assignments.iter().for_each(|assignment| self.add_assignment(&mut grants, assignment));
        for Team { id, domain, .. } in self.teams_led_by(&user.id) {
            grants.add(
                BuiltInRole::TeamLead.rights(),
                Place::Team { domain: domain.clone(), team: id.clone() },
            );
        }
        grants
    }

    /// What one assignment gives.
    #[must_use]
    pub fn grants_of(&self, assignment: &Assignment) -> Grants {
        let mut grants = Grants::default();
        self.add_assignment(&mut grants, assignment);
        grants
    }

    /// A deleted role or team gives nothing.
    fn add_assignment(&self, grants: &mut Grants, Assignment { role, scope, ids, .. }: &Assignment) {
        let Some(rights) = self.rights_of(role) else { return };
        match scope {
            Scope::Account => grants.add(rights, Place::Account),
            Scope::Domains => ids.iter().for_each(|id| grants.add(rights, Place::Domain(id.clone()))),
            Scope::Queues => {
                let mut by_domain: BTreeMap<String, Vec<String>> = BTreeMap::new();
                ids.iter().for_each(|id| by_domain.entry(domain_of(id)).or_default().push(id.clone()));
                by_domain
                    .into_iter()
                    .for_each(|(domain, queues)| grants.add(rights, Place::Queues { domain, queues }));
            }
            Scope::Teams => {
                for Team { id, domain, .. } in self.teams.iter().filter(|team| ids.contains(&team.id)) {
                    grants.add(rights, Place::Team { domain: domain.clone(), team: id.clone() });
                }
            }
        }
    }

    /// Whether a user may open a domain of the account. One who is only listed there can do nothing in it.
    #[must_use]
    pub fn has_domain(&self, user: &User, domain: &str) -> bool {
        user.is_listed_in(domain) || self.grants(user).has_role_in(domain)
    }

    /// An assignment without repeated ids. It refuses a role, a domain, a queue or a team that the account lacks.
    pub fn checked(&self, mut assignment: Assignment, domains: &[String]) -> Result<Assignment> {
        self.rights_of(&assignment.role).ok_or(Error::Unknown("role"))?;
        let Assignment { scope, ids, .. } = &mut assignment;
        limits::count("queues", ids.len(), assignments::IDS_MAX)?;
        ids.sort();
        ids.dedup();
        let is_own_queue = |id: &String| {
            id.starts_with("queue_") && id.len() <= limits::NAME_MAX && domains.contains(&domain_of(id))
        };
        let is_own_team = |id: &String| self.teams.iter().any(|team| team.id == *id);
        match scope {
            Scope::Account => ids.clear(),
            _ if ids.is_empty() => {
                return Err(Error::invalid(wording!(
                    "role_without_scope",
                    "choose the workspaces, queues or teams for which the role is held"
                )));
            }
            Scope::Domains if !ids.iter().all(|id| domains.contains(id)) => {
                return Err(Error::Unknown("domain"));
            }
            Scope::Queues if !ids.iter().all(is_own_queue) => return Err(Error::Unknown("queue")),
            Scope::Teams if !ids.iter().all(is_own_team) => return Err(Error::Unknown("team")),
            Scope::Domains | Scope::Queues | Scope::Teams => {}
        }
        Ok(assignment)
    }
}

/// The main role is held in the user's domains. A supervisor with queues has those alone, in every one of them.
fn main_role(user: &User) -> Grants {
    let mut grants = Grants::default();
    let rights = match user.role {
        Role::None => return grants,
        Role::Administrator => return Grants::for_account(BuiltInRole::Administrator.rights()),
        Role::Agent => BuiltInRole::Agent.rights(),
        Role::Supervisor => BuiltInRole::Supervisor.rights(),
    };
    let of_desk = (!user.agent.is_empty()).then(|| domain_of(&user.agent));
    let of_desk = of_desk.filter(|domain| !user.domains.contains(domain));
    for domain in user.domains.iter().cloned().chain(of_desk) {
        if user.queues.is_empty() {
            grants.add(rights, Place::Domain(domain));
        } else {
            let queues = user.queues.iter().filter(|queue| domain_of(queue) == domain).cloned().collect();
            grants.add(rights, Place::Queues { domain, queues });
        }
    }
    grants
}

/// What a user may do in one domain.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Permissions {
    domain: String,
    grants: Grants,
    /// The agents of each team for which a right is held.
    members: BTreeMap<String, Arc<Vec<String>>>,
}

impl Permissions {
    /// Reads them through the cache.
    pub async fn of(db: &Db, user: &User, domain: &str) -> Result<Self> {
        Self::with_grants(db, Organisation::of(db, &user.account).await?.grants(user), domain).await
    }

    /// The same for a user whose grants are known.
    pub async fn with_grants(db: &Db, grants: Grants, domain: &str) -> Result<Self> {
        let mut members = BTreeMap::new();
        for (_, place) in grants.0.iter().filter(|(_, place)| place.is_in(domain)) {
            if let Place::Team { team, .. } = place {
                members.insert(team.clone(), teams::agents(db, team).await?);
            }
        }
        Ok(Self { domain: domain.to_owned(), grants, members })
    }

    /// What the user holds in all domains.
    #[must_use]
    pub fn grants(&self) -> &Grants {
        &self.grants
    }

    /// Whether a right is held for any part of the domain.
    #[must_use]
    pub fn has(&self, right: Right) -> bool {
        self.grants.has(right, &self.domain)
    }

    /// Whether a right is held for the whole domain.
    #[must_use]
    pub fn has_everywhere(&self, right: Right) -> bool {
        self.grants.area(right, &self.domain).is_whole
    }

    /// The part of the domain for which a right is held.
    #[must_use]
    pub fn area(&self, right: Right) -> Area {
        let mut area = self.grants.area(right, &self.domain);
        let members = area.teams.iter().filter_map(|team| self.members.get(team));
        area.agents = members.flat_map(|agents| agents.iter().cloned()).collect();
        area.agents.sort();
        area
    }

    /// Each right that is held, with its area.
    #[must_use]
    pub fn areas(&self) -> BTreeMap<Right, Area> {
        let held = Right::ALL.iter().copied().filter(|right| self.has(*right));
        held.map(|right| (right, self.grants.area(right, &self.domain))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sql::Json;

    fn organisation() -> Organisation {
        let team = |id: &str, lead: &str| Team {
            id: id.into(),
            domain: "dom_1".into(),
            leads: Json(vec![lead.into()]),
            ..Team::default()
        };
        Organisation {
            teams: Arc::new(vec![team("north", "lead"), team("south", "other")]),
            ..Default::default()
        }
    }

    /// Reads `ROLE SCOPE ID…`, with several of them separated by commas.
    fn grants(text: &str) -> Grants {
        let assignment = |text: &str| {
            let mut words = text.split_whitespace().map(str::to_owned);
            let (role, scope) = (words.next().unwrap(), words.next().unwrap());
            Assignment {
                role,
                scope: Scope::from_word(&scope).unwrap(),
                ids: words.collect(),
                is_from_group: false,
            }
        };
        let assignments = Json(text.split(',').map(assignment).collect());
        organisation().grants(&User { role: Role::None, assignments, ..User::default() })
    }

    #[test]
    fn a_right_can_be_given_only_where_it_is_held() {
        for (own, given, missing) in [
            ("administrator account", "administrator account", None),
            ("administrator domains dom_1", "supervisor queues queue_1_1", None),
            ("administrator domains dom_1", "team_lead teams north", None),
            ("administrator domains dom_1", "administrator domains dom_1", None),
            ("administrator domains dom_1", "agent domains dom_2", Some(Right::UseDesk)),
            ("administrator domains dom_1 dom_2", "agent account", Some(Right::UseDesk)),
            ("administrator domains dom_1", "provisioning account", Some(Right::Provision)),
            ("supervisor domains dom_1", "planner domains dom_1", Some(Right::ViewPeople)),
            (
                "planner queues queue_1_1, planner queues queue_1_2",
                "planner queues queue_1_1 queue_1_2",
                None,
            ),
            ("planner queues queue_1_1", "planner queues queue_1_1 queue_1_2", Some(Right::Share)),
            ("planner queues queue_1_1", "planner domains dom_1", Some(Right::Share)),
            ("planner teams north", "planner teams south", Some(Right::Share)),
        ] {
            assert_eq!(grants(own).first_missing(&grants(given)), missing, "{own} gives {given}");
        }
    }

    #[test]
    fn a_right_has_no_effect_in_a_scope_that_is_too_narrow_for_it() {
        for (text, right, is_held) in [
            ("administrator teams north", Right::ViewLive, true),
            ("administrator teams north", Right::ManagePeople, false),
            ("administrator queues queue_1_1", Right::ManageRouting, false),
            ("administrator domains dom_1", Right::ManageRouting, true),
            ("administrator domains dom_1", Right::ManageRoles, false),
            ("administrator teams deleted", Right::ViewLive, false),
            ("deleted account", Right::UseDesk, false),
        ] {
            assert_eq!(grants(text).has(right, "dom_1"), is_held, "{text}: {right:?}");
        }
    }

    #[test]
    fn a_supervisor_of_another_domains_queues_supervises_nothing_here() {
        let (domains, queues) = (Json(vec!["dom_1".into(), "dom_2".into()]), Json(vec!["queue_2_1".into()]));
        let grants =
            organisation().grants(&User { role: Role::Supervisor, domains, queues, ..User::default() });
        assert!(grants.has(Right::ViewLive, "dom_1") && grants.area(Right::ViewLive, "dom_1").is_empty());
        assert_eq!(grants.area(Right::ViewLive, "dom_2").queues, ["queue_2_1"]);
    }

    #[test]
    fn a_lead_holds_the_role_of_a_team_lead_for_that_team_alone() {
        let grants = organisation().grants(&User { id: "lead".into(), role: Role::None, ..User::default() });
        assert_eq!(
            grants.area(Right::ViewConversations, "dom_1"),
            Area { teams: vec!["north".into()], ..Area::default() }
        );
        assert!(!grants.has_role_in("dom_2"));
    }
}
