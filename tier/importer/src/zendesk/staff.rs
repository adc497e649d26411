//! Groups and agents, and the user whose credentials the import has.

use super::client::Client;
use super::customers::{Role, User};
use crate::Result;
use crate::records::{Agent, Group, LeftOut, Thing, on_one_line};
use node::failure::{Failure, Kind};
use serde::Deserialize;

/// The `role_type`s of light agents, chat-only agents and contributors.
const LIMITED_ROLES: [u8; 3] = [1, 2, 3];

#[derive(Deserialize)]
struct Me {
    user: Caller,
}

#[derive(Deserialize)]
struct Caller {
    /// Zendesk takes a request with wrong credentials for that of a visitor, who has no id.
    id: Option<i64>,
    name: String,
    role: Role,
}

#[derive(Deserialize)]
struct ListedGroup {
    id: u64,
    name: String,
    deleted: Option<bool>,
}

#[derive(Deserialize)]
struct Membership {
    user_id: i64,
    group_id: u64,
}

pub(super) async fn check_role(client: &Client) -> Result {
    const PATH: &str = "users/me";
    let answer = client.get_answer(PATH).await?;
    let Me { user } = match answer.status {
        hyper::StatusCode::FORBIDDEN => client.get(PATH).await?,
        _ => answer.json(PATH).map_err(|error| client.no_account(error))?,
    };
    if user.id.is_none() {
        return Err(client.refusal());
    }
    if user.role != Role::Admin {
        let message =
            format!("the credentials are those of {}, who is no administrator in Zendesk", user.name);
        let remedy = "use those of an administrator, since nobody else may export all tickets";
        return Err(Failure::new(Kind::Refused, message).remedy(remedy));
    }
    Ok(())
}

pub(super) async fn groups(client: &Client) -> Result<Vec<Group>> {
    let mut groups: Vec<ListedGroup> = client.list("groups", "groups").await?;
    groups.retain(|group| group.deleted != Some(true));
    Ok(groups
        .iter()
        .map(|group| Group { id: group.id.to_string(), name: on_one_line(&group.name) })
        .collect())
}

pub(super) async fn agents(client: &Client, left_out: &mut Vec<LeftOut>) -> Result<Vec<Agent>> {
    let users: Vec<User> = client.list("users?role%5B%5D=agent&role%5B%5D=admin", "users").await?;
    let memberships: Vec<Membership> = client.list("group_memberships", "group_memberships").await?;
    let mut agents = Vec::new();
    for user in users.into_iter().filter(|user| user.role.is_staff() && user.is_active()) {
        let name = on_one_line(&user.name);
        if let Some(reason) = obstacle(&user) {
            left_out.push(LeftOut::new(Thing::Person, user.id, &name, reason));
            continue;
        }
        let own = memberships.iter().filter(|membership| membership.user_id == user.id);
        agents.push(Agent {
            id: user.id.to_string(),
            name,
            email: user.email.unwrap_or_default(),
            group_ids: own.map(|membership| membership.group_id.to_string()).collect(),
            is_administrator: user.role == Role::Admin,
        });
    }
    Ok(agents)
}

fn obstacle(user: &User) -> Option<&'static str> {
    if user.suspended == Some(true) {
        Some("they are suspended, so disable them if they are here already")
    } else if user.role_type.is_some_and(|role| LIMITED_ROLES.contains(&role)) {
        Some(
            "they may not answer tickets in Zendesk, and an agent here could: add them with a role of their own",
        )
    } else if user.email.is_none() {
        Some("they have no e-mail address")
    } else {
        None
    }
}
