//! Gives a user the roles and teams of the user's groups. The desk is at the cluster, so the web tier changes that.

use super::entitlements::{DeskEntitlements, Entitlements, TeamReference};
use super::results::{self, GivenDesk, GivenTeams, MappingResult};
use super::{claims, mappings, members, scim_users};
use crate::accounts::audit::changes::Changes;
use crate::accounts::audit::{Actor, Entry};
use crate::base::limits;
use crate::organisation::assignments::{ASSIGNMENTS_MAX, Assignment};
use crate::organisation::permissions::Organisation;
use crate::organisation::teams;
use crate::sql::Json;
use crate::staff::users::{self, Role, User};
use crate::{Db, Error, Result, Tx};
use std::collections::{BTreeMap, BTreeSet};

/// The outcome for one user.
#[derive(Debug)]
pub struct Applied {
    /// The user as now stored.
    pub user: User,
    /// The desks that the groups give, by domain.
    pub desks: BTreeMap<String, DeskEntitlements>,
    /// What groups have put on the user's desk so far.
    pub given_desk: GivenDesk,
    /// The first thing that could not be given. The rest was given anyway.
    pub refusal: Option<Error>,
}

/// The first refusal of one user's changes.
#[derive(Default)]
struct Refusals(Option<Error>);

impl Refusals {
    fn add(&mut self, refusal: Error) {
        self.0.get_or_insert(refusal);
    }

    /// Notes a refusal, so that the work can go on. A failure of the store ends it.
    fn catch<T>(&mut self, outcome: Result<T>) -> Result<Option<T>> {
        match outcome {
            Err(refusal @ (Error::Invalid(_) | Error::Conflict(_) | Error::Unknown(_))) => {
                self.add(refusal);
                Ok(None)
            }
            other => other.map(Some),
        }
    }
}

/// Brings a user's roles and teams in line with the groups. The main role is never changed.
pub async fn roles_and_teams(tx: &mut Tx, account: &str, id: &str) -> Result<Applied> {
    let former = users::lock(tx, account, id).await?;
    let entitlements = entitlements_of(tx, &former).await?;
    let MappingResult { teams: Json(former_given), desk: Json(given_desk), .. } =
        results::get(tx, id).await?;
    let (mut user, mut given, mut refusals) = (former.clone(), former_given.clone(), Refusals::default());

    refusals.catch(limits::count("roles", entitlements.assignments.len(), ASSIGNMENTS_MAX))?;
    set_roles(&mut user, entitlements.assignments);

    let teams = find_teams(tx, account, &entitlements.teams, &mut refusals).await?;
    set_team(&mut user, &mut given, &teams, &mut refusals);
    // With a main role, a further domain would also be a further right.
    if let Some(domain) = teams.get(&user.team).filter(|domain| !user.domains.contains(domain))
        && user.role == Role::None
    {
        user.domains.0.push(domain.clone());
    }

    let led_teams = find_teams(tx, account, &entitlements.led_teams, &mut refusals).await?;
    given.led = set_leads(tx, &user, &given.led, &led_teams, &mut refusals).await?;

    if user != former {
        users::save_locked(tx, &former, &user).await?;
        let entry = Entry::new(tx, &Actor::without_user(account, "provisioning"), "provisioning/apply", id);
        entry.add(tx, "OK", Changes::of_user(&former, &user)).await?;
    }
    if given != former_given {
        results::set_teams(tx, &user, &given).await?;
    }
    Ok(Applied { user, desks: entitlements.desks, given_desk, refusal: refusals.0 })
}

async fn entitlements_of(db: &Db, user: &User) -> Result<Entitlements> {
    let memberships = members::of_users(db, std::slice::from_ref(&user.id)).await?;
    let mut groups: Vec<String> = memberships.into_iter().map(|membership| membership.group_name).collect();
    groups.extend(claims::of_user(db, &user.id).await?);
    if groups.is_empty() && !scim_users::exists(db, &user.id).await? {
        return Ok(Entitlements::default());
    }
    let mappings = mappings::candidates(db, &user.account, &groups).await?;
    let organisation = Organisation::without_teams(db, &user.account).await?;
    Ok(Entitlements::of(&groups, &mappings, &organisation))
}

fn set_roles(user: &mut User, from_groups: Vec<Assignment>) {
    user.assignments.0.retain(|assignment| !assignment.is_from_group);
    user.assignments.0.extend(from_groups.into_iter().take(ASSIGNMENTS_MAX));
}

/// The domain of each team, by the team's id. A team that a group names is created if it is missing.
async fn find_teams(
    tx: &Tx,
    account: &str,
    references: &BTreeSet<TeamReference>,
    refusals: &mut Refusals,
) -> Result<BTreeMap<String, String>> {
    let mut found = BTreeMap::new();
    for reference in references {
        let (id, domain) = match reference {
            TeamReference::Fixed { domain, id } => {
                (teams::get(tx, domain, id).await.map(|team| team.id), domain)
            }
            TeamReference::Named { domain, name } => {
                (teams::find_or_create(tx, account, domain, name).await, domain)
            }
        };
        if let Some(id) = refusals.catch(id)? {
            found.insert(id, domain.clone());
        }
    }
    Ok(found)
}

/// Of several teams the user keeps the present one, or else gets the oldest.
fn set_team(
    user: &mut User,
    given: &mut GivenTeams,
    teams: &BTreeMap<String, String>,
    refusals: &mut Refusals,
) {
    if teams.len() > 1 {
        refusals.add(Error::conflict(wording!(
            "several_teams",
            "the groups name several teams, and a person can be in only one: remove the person from the other groups"
        )));
    }
    let was_set_manually = !user.team.is_empty() && user.team != given.team;
    if teams.contains_key(&user.team) {
        given.was_member_before |= was_set_manually;
        given.team.clone_from(&user.team);
        return;
    }
    match teams.keys().next() {
        Some(_) if was_set_manually => refusals.add(Error::conflict(wording!(
            "team_set_manually",
            "this person was put in another team manually: take them out of it, so that their groups decide"
        ))),
        Some(team) => {
            user.team.clone_from(team);
            given.team.clone_from(team);
            given.was_member_before = false;
        }
        None => {
            if !was_set_manually && !given.was_member_before {
                user.team.clear();
            }
            given.team.clear();
            given.was_member_before = false;
        }
    }
}

/// Returns the teams that the user now leads because of groups.
async fn set_leads(
    tx: &Tx,
    user: &User,
    given: &BTreeSet<String>,
    wanted: &BTreeMap<String, String>,
    refusals: &mut Refusals,
) -> Result<BTreeSet<String>> {
    let mut led = BTreeSet::new();
    for (id, domain) in wanted {
        let mut team = teams::get(tx, domain, id).await?;
        if team.leads.contains(&user.id) {
            led.extend(given.get(id).cloned());
        } else {
            team.leads.0.push(user.id.clone());
            led.extend(refusals.catch(teams::save(tx, team).await)?);
        }
    }
    for id in given {
        if !wanted.contains_key(id) {
            remove_lead(tx, id, &user.id).await?;
        }
    }
    Ok(led)
}

/// Takes a user from a team's leads, unless the team was deleted.
pub(super) async fn remove_lead(tx: &Tx, team: &str, user: &str) -> Result {
    let sql = "SELECT domain FROM team WHERE id = $1 AND is_deleted = 0";
    let Some(domain) = tx.one::<String>(sql, args![team]).await? else { return Ok(()) };
    let mut team = teams::get(tx, &domain, team).await?;
    team.leads.0.retain(|lead| lead != user);
    teams::save(tx, team).await.map(drop)
}
