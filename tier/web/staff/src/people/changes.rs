//! Changes one person's user and desk. The pages and the REST API both describe a change as functions of the stored
//! values, so that two changes of different fields do not undo each other.

use super::users::{self as user_calls, Extras, UserChange};
use messages::staff::phones::Phone;
use messages::staff::users::{self, User};
use web_base::Caller;
use web_base::Result;
use web_base::cluster::Cluster;
use web_base::cluster::domain_of;
use web_services::people::{Desk, PeopleEditor, SavedDesk, desk_changed_meanwhile};

/// What happens to a person's desk in the caller's domain.
pub enum DeskChange {
    Keep,
    Remove,
    Edit {
        /// Changes the desk that the person has.
        change: Box<dyn Fn(&mut Desk) + Send + Sync>,
        /// The desk for a person who has none. Absent: the person stays without one.
        new: Option<Desk>,
    },
}

pub struct PersonChange<'a> {
    /// It is called twice: for the checks, and then for the locked user.
    pub user: UserChange<'a>,
    /// The agent that a new user takes over; optional.
    pub agent: String,
    pub desk: DeskChange,
    /// Empty: it stays.
    pub password: String,
    /// As typed. Empty: none; absent: it stays.
    pub phone: Option<String>,
    /// Without the password and the phone.
    pub extras: Extras,
}

/// What happens to the settings of a vacant agent that becomes a person's first desk.
#[derive(Clone, Copy, PartialEq)]
enum VacantDesk {
    Replace,
    /// Only the request's fields change, because a concurrent request may have just created it for the same person.
    Change,
}

/// A person's desk after its change at the cluster.
struct DeskOutcome {
    /// Empty without a desk.
    agent: String,
    saved: Option<SavedDesk>,
}

/// Changes a person, or creates one if `former` has no id. Returns the user's id.
pub async fn save(caller: &Caller, former: User, change: PersonChange<'_>) -> Result<String> {
    let PersonChange { user: change_user, agent, desk, password, phone, mut extras } = change;
    let agent = if former.id.is_empty() { agent } else { former.agent.clone() };
    let domains = user_calls::own_domains(caller).await?;
    let changed = |stored: User, agent: &str| -> Result<User> {
        let user = with_agent(change_user(stored)?, &former.agent, agent)?;
        user_calls::within_account(caller, &domains, user)
    };

    // All that can be refused comes before the cluster's part, which cannot be rolled back.
    let user = changed(former.clone(), &agent)?;
    web_services::people::user_checks::check_change(caller, &caller.organisation().await?, &former, &user)?;
    users::check(caller.store(), &user).await?;
    extras.phone = phone.map(|typed| Phone::read(&typed, &caller.domain.settings.country)).transpose()?;
    if !password.is_empty() {
        extras.password_hash = Some(users::hash_password(&caller.user.account, &password).await?);
    }

    let cluster = caller.admin_cluster();
    let editor = editor(caller, &cluster);
    let vacant = if former.id.is_empty() { VacantDesk::Replace } else { VacantDesk::Change };
    let outcome = change_desk(caller, &editor, &agent, desk, vacant).await?;
    let change_stored = |stored: User| changed(stored, &outcome.agent);
    let stored = user_calls::store(caller, &former.id, &change_stored, extras).await;
    undo_if_refused(&editor, outcome.saved.as_ref(), stored).await
}

/// Changes or creates an agent that no user works as, and returns its id.
pub(super) async fn save_agent(caller: &Caller, agent: &str, change: DeskChange) -> Result<String> {
    let cluster = caller.admin_cluster();
    Ok(change_desk(caller, &editor(caller, &cluster), agent, change, VacantDesk::Replace).await?.agent)
}

async fn change_desk(
    caller: &Caller,
    editor: &PeopleEditor<'_>,
    agent: &str,
    change: DeskChange,
    vacant: VacantDesk,
) -> Result<DeskOutcome> {
    let unchanged = DeskOutcome { agent: agent.to_owned(), saved: None };
    let is_here = domain_of(agent) == caller.domain.id;
    let (change, new) = match change {
        DeskChange::Edit { change, new } => (change, new),
        DeskChange::Remove if is_here => {
            editor.remove_desk(agent).await?;
            return Ok(DeskOutcome { agent: String::new(), saved: None });
        }
        DeskChange::Remove | DeskChange::Keep => return Ok(unchanged),
    };
    let present = if is_here { editor.desk(agent).await? } else { None };
    let saved = match (present, new) {
        (Some(present), _) => editor.save_desk(agent, &present.name, change).await?,
        (None, Some(new)) => {
            let fill = |desk: &mut Desk| {
                let is_blank = *desk == Desk { name: desk.name.clone(), ..Desk::default() };
                if is_blank || vacant == VacantDesk::Replace {
                    desk.clone_from(&new);
                } else {
                    change(desk);
                }
            };
            editor.save_desk(agent, &new.name, fill).await?
        }
        (None, None) => return Ok(unchanged),
    };
    Ok(DeskOutcome { agent: saved.agent.clone(), saved: Some(saved) })
}

/// A stored user after a request has changed its agent from `former` to `agent`. It is refused if another request has
/// given the user a third one.
pub(super) fn with_agent(user: User, former: &str, agent: &str) -> Result<User> {
    if agent == former || agent == user.agent {
        return Ok(user);
    }
    if user.agent != former {
        return Err(desk_changed_meanwhile());
    }
    Ok(User { agent: agent.to_owned(), ..user })
}

/// Passes on the outcome of storing a user. After a refusal it removes a desk that was created for that user.
pub(super) async fn undo_if_refused(
    editor: &PeopleEditor<'_>,
    desk: Option<&SavedDesk>,
    stored: Result<String>,
) -> Result<String> {
    let is_refused = stored.as_ref().is_err_and(|problem| !problem.is_transient());
    if let Some(desk) = desk.filter(|desk| is_refused && desk.is_new) {
        editor.undo_creation(&desk.agent).await?;
    }
    stored
}

pub(crate) fn editor<'a>(caller: &'a Caller, cluster: &'a Cluster) -> PeopleEditor<'a> {
    PeopleEditor::new(caller.store(), cluster, &caller.domain).on_behalf_of(&caller.user.email)
}
