//! People as a file lists them: known by their e-mail address.

use super::PeopleEditor;
use crate::cluster::{directory, domain_of};
use crate::{Problem, Result};
use messages::base::limits;
use messages::customers::backfill;
use messages::staff::phones::{self, Phone};
use messages::staff::users::{self, Role, User};
use messages::wording;
use std::collections::HashMap;

/// A user with the queues of its desk.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Member {
    pub(crate) name: String,
    pub(crate) email: String,
    pub(crate) role: Role,
    /// Their ids.
    pub(crate) queues: Vec<String>,
    pub(crate) phone: Phone,
}

impl PeopleEditor<'_> {
    /// The users who have the domain, by name. Their queues are the cluster's: no instance may be following it.
    pub(crate) async fn members(&self) -> Result<Vec<Member>> {
        let agents = directory::agents(self.cluster, &self.domain.id).await?.into_iter();
        let mut desks: HashMap<String, Vec<String>> =
            agents.map(|agent| (agent.id, agent.settings.unwrap_or_default().queues)).collect();
        let mut phones = phones::of_account(self.store, &self.domain.account).await?;
        let mut members = Vec::new();
        for user in users::list(self.store, &self.domain.account).await? {
            let queues = desks.remove(&user.agent);
            if queues.is_some() || user.role == Role::Administrator || user.domains.contains(&self.domain.id)
            {
                let User { id, name, email, role, .. } = user;
                let phone = phones.remove(&id).unwrap_or_default();
                members.push(Member { name, email, role, queues: queues.unwrap_or_default(), phone });
            }
        }
        Ok(members)
    }

    /// Creates or updates a member. An agent gets a desk, and so does anyone with queues.
    pub(crate) async fn put(&self, member: &Member) -> Result {
        let former = self.user_with(&member.email).await?;
        let mut user = User { name: limits::required("name", &member.name)?, ..former.clone() };
        user.set_role(member.role);
        if !user.domains.contains(&self.domain.id) {
            user.domains.0.push(self.domain.id.clone());
        }
        if user != former && !former.id.is_empty() {
            users::check(self.store, &user).await?;
        }
        let has_desk_here = domain_of(&user.agent) == self.domain.id;
        let lacks_desk = user.role == Role::Agent && user.agent.is_empty();
        if has_desk_here || lacks_desk || !member.queues.is_empty() {
            let saved = self.save_desk(&user.agent, &user.name, |desk| {
                // A name for customers that is not the user's own stays.
                if desk.name == former.name {
                    desk.name.clone_from(&user.name);
                }
                desk.queues.clone_from(&member.queues);
            });
            user.agent = saved.await?.agent;
        }
        if user != former || member.phone != phones::of_user(self.store, &former.id).await? {
            let mut tx = self.store.begin().await?;
            let id = users::save(&mut tx, &user).await?;
            phones::set(&mut tx, &id, &member.phone).await?;
            tx.commit().await?;
        }
        Ok(())
    }

    /// The account's user with an address, or a new one.
    async fn user_with(&self, email: &str) -> Result<User> {
        let (email, account) =
            (backfill::stored_email(self.store, email).await?, self.domain.account.clone());
        match users::find(self.store, &email).await? {
            Some(user) if user.account == account => Ok(user),
            Some(_) => Err(Problem::wrong(wording!("email_taken", "another user has this e-mail address"))),
            None => Ok(User { account, email, ..User::default() }),
        }
    }
}
