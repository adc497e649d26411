//! Puts the queues and skills of a user's groups on the user's desk, and takes off those that groups no longer give.

use super::{Desk, PeopleEditor, Skill};
use messages::accounts::cluster_config;
use messages::organisation::provisioning::apply::Applied;
use messages::organisation::provisioning::entitlements::DeskEntitlements;
use messages::organisation::provisioning::results::{self, GivenDesk};
use messages::staff::users::{self, User};
use messages::{Store, Tx, wording};
use std::collections::BTreeMap;
use web_base::cluster::domain_of;
use web_base::{Problem, Result};

/// The desks that groups give, by domain.
type Desks = BTreeMap<String, DeskEntitlements>;

/// A desk that is right at the cluster, and is still to be stored with its user.
pub(super) struct ChangedDesk {
    /// The user's agent before the change; empty without one.
    pub(super) former_agent: String,
    pub(super) agent: String,
    pub(super) given: GivenDesk,
}

fn editor_of<'a, 'b>(editors: &'a [PeopleEditor<'b>], domain: &str) -> Result<&'a PeopleEditor<'b>> {
    editors.iter().find(|editor| editor.domain.id == domain).ok_or_else(|| Problem::unknown("domain"))
}

/// Stores what a user's first desk is about to get, in the transaction that has applied the roles. This saves
/// [`note_additions`] one of its own. Returns all that is now stored as given.
pub(super) async fn note_first_desk(tx: &Tx, applied: &Applied) -> Result<GivenDesk> {
    let former = &applied.given_desk;
    let Some(wanted) = applied.desks.values().next().filter(|_| applied.user.agent.is_empty()) else {
        return Ok(former.clone());
    };
    let both = union(former, &given_after(&Desk::default(), former, wanted));
    if both != *former {
        results::set_desk(tx, &applied.user, &both).await?;
    }
    Ok(both)
}

/// Changes or creates a user's desk. `None` if groups have nothing to do with it. `former` is what is stored as given.
pub(super) async fn change(
    store: &Store,
    editors: &[PeopleEditor<'_>],
    applied: &Applied,
    former: &GivenDesk,
) -> Result<Option<ChangedDesk>> {
    let Applied { user, desks, .. } = applied;
    if desks.is_empty() && *former == GivenDesk::default() {
        return Ok(None);
    }
    let unchanged =
        |given| Some(ChangedDesk { former_agent: user.agent.clone(), agent: user.agent.clone(), given });
    let present = if user.agent.is_empty() {
        None
    } else {
        editor_of(editors, &domain_of(&user.agent))?.desk(&user.agent).await?
    };
    let (domain, agent) = match (&present, desks.keys().next()) {
        (Some(_), _) => (domain_of(&user.agent), user.agent.as_str()),
        (None, Some(domain)) => (domain.clone(), ""),
        (None, None) => return Ok(unchanged(GivenDesk::default())),
    };
    let wanted = without_deleted_queues(store, desks.get(&domain).cloned().unwrap_or_default()).await?;
    let given = given_after(&present.clone().unwrap_or_default(), former, &wanted);
    if let Some(present) = present {
        let mut desk = present.clone();
        update(&mut desk, former, &wanted);
        if desk == present {
            return Ok(unchanged(given));
        }
    }
    let noted = note_additions(store, user, former, &given).await?;
    let editor = editor_of(editors, &domain)?;
    // To find a vacant agent, the cluster must list all agents. So it is asked only if there is a sign of one: the
    // store's copy has it, or an earlier attempt may have left it.
    let is_first_desk = agent.is_empty() && applied.given_desk == GivenDesk::default();
    let saved = if is_first_desk && !editor.copy_has_vacant(&user.name).await? {
        let mut desk = Desk { name: user.name.clone(), ..Desk::default() };
        update(&mut desk, &noted, &wanted);
        editor.create_desk(desk).await?
    } else {
        editor.save_desk(agent, &user.name, |desk| update(desk, &noted, &wanted)).await?
    };
    Ok(Some(ChangedDesk { former_agent: user.agent.clone(), agent: saved.agent, given }))
}

async fn without_deleted_queues(store: &Store, mut wanted: DeskEntitlements) -> Result<DeskEntitlements> {
    for queue in wanted.queues.clone() {
        if cluster_config::settings_of(store, &queue).await?.deleted {
            wanted.queues.remove(&queue);
        }
    }
    Ok(wanted)
}

/// Stores what is about to be added. Otherwise, after a crash, it would look as if it had been set manually.
async fn note_additions(
    store: &Store,
    user: &User,
    former: &GivenDesk,
    given: &GivenDesk,
) -> Result<GivenDesk> {
    let both = union(former, given);
    if both != *former {
        let tx = store.begin().await?;
        users::lock(&tx, &user.account, &user.id).await?;
        results::set_desk(&tx, user, &both).await?;
        tx.commit().await?;
    }
    Ok(both)
}

fn union(one: &GivenDesk, other: &GivenDesk) -> GivenDesk {
    GivenDesk { queues: &one.queues | &other.queues, skills: &one.skills | &other.skills }
}

fn has_skill(desk: &Desk, name: &str) -> bool {
    desk.skills.iter().any(|skill| skill.name == name)
}

/// The wanted queues and skills, without those that were put on the desk manually.
fn given_after(desk: &Desk, former: &GivenDesk, wanted: &DeskEntitlements) -> GivenDesk {
    let queues = wanted.queues.iter().filter(|id| former.queues.contains(*id) || !desk.queues.contains(id));
    let skills = wanted.skills.keys().filter(|name| former.skills.contains(*name) || !has_skill(desk, name));
    GivenDesk { queues: queues.cloned().collect(), skills: skills.cloned().collect() }
}

/// A skill that was set manually keeps its level.
fn update(desk: &mut Desk, given: &GivenDesk, wanted: &DeskEntitlements) {
    desk.queues.retain(|id| wanted.queues.contains(id) || !given.queues.contains(id));
    for id in &wanted.queues {
        if !desk.queues.contains(id) {
            desk.queues.push(id.clone());
        }
    }
    desk.skills
        .retain(|skill| wanted.skills.contains_key(&skill.name) || !given.skills.contains(&skill.name));
    for (name, level) in &wanted.skills {
        if given.skills.contains(name) || !has_skill(desk, name) {
            desk.set_skill(&Skill { name: name.clone(), level: *level });
        }
    }
}

/// Refuses desks in other domains than that of the user's agent.
pub(super) fn check_domains(agent: &str, desks: &Desks) -> Result {
    if desks.keys().all(|domain| *domain == domain_of(agent)) {
        return Ok(());
    }
    Err(Problem::wrong(wording!(
        "desk_in_one_workspace",
        "the groups give a desk in another workspace than this person's desk is in, and a person has only one: \
         change the groups, or remove the desk"
    )))
}

/// Removes a new desk that could not be stored with its user, unless another user has taken it.
pub(super) async fn undo_creation(editors: &[PeopleEditor<'_>], desk: &ChangedDesk) -> Result {
    if desk.agent == desk.former_agent {
        return Ok(());
    }
    editor_of(editors, &domain_of(&desk.agent))?.undo_creation(&desk.agent).await
}
