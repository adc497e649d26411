//! The signed-in user, and the rules of access.

use super::sign_in::cookie_name;
use crate::cluster::domain_of;
use crate::http::Request;
use crate::{Problem, Result, Tier};
use messages::contacts::{self, Contact};
use messages::conversations::Stage;
use messages::domains::{self, Domain};
use messages::lists::{self, Summary};
use messages::users::{Role, User};
use messages::{Store, resources, seal, sessions};
use std::sync::Arc;

/// A user at work in one domain.
pub(super) struct Caller {
    pub(super) tier: Arc<Tier>,
    pub(super) session: String,
    pub(super) user: User,
    pub(super) domain: Domain,
}

pub(super) fn has_domain(user: &User, domain: &Domain) -> bool {
    let granted = user.role == Role::Administrator
        || user.domains.contains(&domain.id)
        || domain_of(&user.agent) == domain.id;
    granted && user.account == domain.account
}

impl Caller {
    pub(super) async fn of(request: &Request) -> Result<Self> {
        let session = seal::hash(request.cookie(cookie_name(&request.tier.config)));
        Self::load(Arc::clone(&request.tier), session, &request.query("domain")).await
    }

    /// Without a wanted domain: that of the user's agent, or the first.
    async fn load(tier: Arc<Tier>, session: String, wanted: &str) -> Result<Self> {
        let user = sessions::user(&tier.store, &session).await?;
        let user = user.ok_or_else(|| Problem::unauthenticated("your session has ended: sign in again"))?;
        let all = domains::list(&tier.store, &user.account).await?.into_iter();
        let granted =
            all.filter(|domain| has_domain(&user, domain) && (wanted.is_empty() || domain.id == wanted));
        let domain = granted.min_by_key(|domain| domain.id != domain_of(&user.agent));
        let domain = domain
            .ok_or_else(|| Problem::forbidden("you have no access to this domain: ask an administrator"))?;
        Ok(Self { tier, session, user, domain })
    }

    /// The same session with the present rights and settings.
    pub(super) async fn anew(&self) -> Result<Self> {
        Self::load(Arc::clone(&self.tier), self.session.clone(), &self.domain.id).await
    }

    pub(super) fn store(&self) -> &Store {
        &self.tier.store
    }

    /// The user's agent in this domain; empty if there is none.
    pub(super) fn agent(&self) -> &str {
        if domain_of(&self.user.agent) == self.domain.id { &self.user.agent } else { "" }
    }

    pub(super) fn require_agent(&self) -> Result<&str> {
        Some(self.agent())
            .filter(|agent| !agent.is_empty())
            .ok_or_else(|| Problem::forbidden("you have no desk in this domain: ask an administrator"))
    }

    pub(super) fn supervises(&self) -> bool {
        self.user.role >= Role::Supervisor
    }

    pub(super) fn require(&self, role: Role) -> Result {
        if self.user.role >= role {
            Ok(())
        } else {
            Err(Problem::forbidden(&format!("this needs the role of {}", role.word())))
        }
    }

    /// Refuses the id of another domain's queue, agent, touchpoint or conversation.
    pub(super) fn check_id(&self, id: &str) -> Result {
        if id.is_empty() || domain_of(id) == self.domain.id {
            Ok(())
        } else {
            Err(Problem::forbidden("this id is of another domain"))
        }
    }

    pub(super) fn is(&self, agent: &str) -> bool {
        !agent.is_empty() && agent == self.agent()
    }

    pub(super) async fn queues(&self) -> Result<Vec<String>> {
        Ok(resources::get(self.store(), self.agent()).await?.queues.0)
    }

    /// Whether a contact is open to the user: to an agent while it owns one of its conversations.
    pub(super) async fn holds(&self, root: &str) -> Result<bool> {
        Ok(self.supervises()
            || contacts::owners(self.store(), root).await?.iter().any(|owner| self.is(owner)))
    }

    /// The root of one of the account's contacts.
    pub(super) async fn contact(&self, id: &str) -> Result<Contact> {
        let root = contacts::get(self.store(), &contacts::get(self.store(), id).await?.root).await?;
        if root.account == self.user.account { Ok(root) } else { Err(Problem::unknown("contact")) }
    }

    /// A conversation that the user may read. Supervisors read their domain's; agents their own, their inboxes' where the
    /// preview is enabled, and the ended ones of a contact that they hold.
    pub(super) async fn readable(&self, id: &str) -> Result<Summary> {
        let summary = lists::summary(self.store(), id).await?;
        let conversation = &summary.conversation;
        if conversation.domain != self.domain.id {
            return Err(Problem::unknown("conversation"));
        }
        let allowed = match conversation.stage {
            _ if self.supervises() || self.is(&conversation.owner) => true,
            Stage::Inbox => {
                self.domain.settings.preview
                    && self.queues().await?.iter().any(|queue| conversation.queues.contains(queue))
            }
            Stage::Ended => self.holds(&summary.labels.root).await?,
            _ => false,
        };
        match conversation.stage {
            _ if allowed => Ok(summary),
            Stage::Ended => Err(messages::Error::Ended.into()),
            _ => {
                Err(messages::Error::NotOwner(resources::name(self.store(), &conversation.owner).await?)
                    .into())
            }
        }
    }
}
