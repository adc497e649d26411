//! The signed-in user, and the rules of access.

use super::sign_in::COOKIE;
use crate::cluster::{Actor, Cluster, directory, domain_of};
use crate::http::Request;
use crate::{Problem, Result, Tier};
use access::token;
use messages::accounts::cluster_config;
use messages::accounts::domains::{self, Domain};
use messages::cases::locking;
use messages::cases::row::Case;
use messages::conversations::conversation::{Conversation, Stage};
use messages::conversations::{agent_actions, mentions};
use messages::customers::contact_access::ContactAccess;
use messages::customers::contacts::{self, Authority, Contact};
use messages::lists::conversation_lists::{self, Filter, Scope, Summary};
use messages::staff::sessions;
use messages::staff::users::{Role, User};
use messages::voice::calls;
use messages::{ContactId, ConversationId, Store, encryption, wording};
use std::sync::Arc;

/// A user at work in one domain.
pub(crate) struct Caller {
    pub(crate) tier: Arc<Tier>,
    pub(crate) session: String,
    pub(crate) user: User,
    pub(crate) domain: Domain,
}

pub(crate) fn has_domain(user: &User, domain: &Domain) -> bool {
    let granted = user.role == Role::Administrator
        || user.domains.contains(&domain.id)
        || domain_of(&user.agent) == domain.id;
    granted && user.account == domain.account
}

impl Caller {
    pub(crate) async fn of(request: &Request) -> Result<Self> {
        let session = encryption::hash(request.secret(COOKIE));
        let caller = Self::load(Arc::clone(&request.tier), session, &request.query("domain")).await?;
        caller.tier.admit(&caller.user.account, &caller.user.id, caller.tier.config.limits.user_calls)?;
        Ok(caller)
    }

    /// Without a wanted domain: that of the user's agent, or the first.
    async fn load(tier: Arc<Tier>, session: String, wanted: &str) -> Result<Self> {
        let user = sessions::user(&tier.store, &session).await?;
        let user = user.ok_or_else(|| {
            Problem::unauthenticated(wording!("session_ended", "your session has ended: sign in again"))
        })?;
        let all = domains::cached_list(&tier.store, &user.account).await?;
        let granted = all
            .iter()
            .filter(|domain| has_domain(&user, domain) && (wanted.is_empty() || domain.id == wanted));
        let domain = granted.min_by_key(|domain| domain.id != domain_of(&user.agent)).cloned();
        let domain = domain.ok_or_else(|| {
            Problem::forbidden(wording!(
                "no_domain",
                "you have no access to this workspace: ask an administrator"
            ))
        })?;
        Ok(Self { tier, session, user, domain })
    }

    /// The same session with the current rights and settings.
    pub(crate) async fn reload(&self) -> Result<Self> {
        Self::load(Arc::clone(&self.tier), self.session.clone(), &self.domain.id).await
    }

    /// The cluster, with a token of this user in a role that the user has.
    pub(crate) fn cluster(&self, role: Role) -> Result<Cluster> {
        self.require(role)?;
        let domain = Some(self.domain.id.clone());
        let (role, domain, agent) = match role {
            Role::Agent => (token::Role::Agent, domain, Some(self.require_agent()?.to_owned())),
            Role::Supervisor => (token::Role::Supervisor, domain, None),
            Role::Administrator => (token::Role::Administrator, None, None),
        };
        let queues = if role == token::Role::Supervisor { self.user.queues.0.clone() } else { Vec::new() };
        let (name, account) = (self.user.email.clone(), self.user.account.clone());
        Ok(self.tier.cluster.acting(Actor { role, name, account, domain, queues, agent }))
    }

    pub(crate) fn store(&self) -> &Store {
        &self.tier.store
    }

    /// The user's agent in this domain; empty if there is none.
    pub(crate) fn agent(&self) -> &str {
        if domain_of(&self.user.agent) == self.domain.id { &self.user.agent } else { "" }
    }

    pub(crate) fn require_agent(&self) -> Result<&str> {
        Some(self.agent()).filter(|agent| !agent.is_empty()).ok_or_else(|| {
            Problem::forbidden(wording!(
                "no_desk",
                "you have no desk in this workspace: ask an administrator"
            ))
        })
    }

    /// Whether the user supervises all queues.
    pub(crate) fn supervises_all(&self) -> bool {
        self.user.role >= Role::Supervisor && self.user.queues.is_empty()
    }

    pub(crate) fn supervises(&self, queue: &str) -> bool {
        self.supervises_all() || self.user.queues.iter().any(|own| own == queue)
    }

    /// A filter within the queues that the user is bound to.
    pub(crate) fn confine(&self, filter: Filter) -> Filter {
        Filter { within: self.user.queues.0.clone(), ..filter }
    }

    /// Refuses a queue, an agent or a live conversation outside the supervised queues.
    pub(crate) async fn check_supervised(&self, id: &str) -> Result {
        let allowed = id.is_empty()
            || self.supervises(id)
            || cluster_config::get(self.store(), id).await?.queues.iter().any(|queue| self.supervises(queue))
            || conversation_lists::count(self.store(), Scope::Routed(id), &self.confine(Filter::default()))
                .await?
                > 0;
        allowed
            .then_some(())
            .ok_or_else(|| Problem::forbidden(wording!("outside_queues", "this is outside your queues")))
    }

    pub(crate) fn require(&self, role: Role) -> Result {
        if self.user.role >= role {
            Ok(())
        } else {
            let what = role.word();
            Err(Problem::forbidden(wording!("needs_role", "this needs the role of {what}", what)))
        }
    }

    /// Refuses the id of another domain's queue, agent, touchpoint or conversation.
    pub(crate) fn check_id(&self, id: &str) -> Result {
        if id.is_empty() || domain_of(id) == self.domain.id {
            Ok(())
        } else {
            Err(Problem::forbidden("this id is of another workspace"))
        }
    }

    pub(crate) fn is(&self, agent: &str) -> bool {
        !agent.is_empty() && agent == self.agent()
    }

    pub(crate) async fn queues(&self) -> Result<Vec<String>> {
        Ok(cluster_config::settings_of(self.store(), self.agent()).await?.queues.0)
    }

    /// How far the user's merges and addresses are trusted.
    pub(crate) fn authority(&self) -> Authority {
        if self.supervises_all() { Authority::Company } else { Authority::Agent }
    }

    /// The rights of the user's agent to a root contact.
    pub(crate) async fn reach(&self, root: &ContactId) -> Result<ContactAccess> {
        Ok(ContactAccess::of(self.store(), self.agent(), root).await?)
    }

    /// Whether an ended conversation of a contact is open to the user, whose agent has these queues.
    pub(crate) fn reads_past(&self, reach: &ContactAccess, queues: &[String], former: &Conversation) -> bool {
        let is_in_own_queue = queues.contains(&former.queue) || self.is(&former.agent);
        let is_proved = reach.verifies(former) && !self.domain.settings.past_within_queues;
        self.supervises(&former.queue) || reach.holds() && (is_in_own_queue || is_proved)
    }

    /// Refuses a touchpoint that leads neither to the agent's queues nor to the agent itself.
    pub(crate) async fn check_own_touchpoint(&self, id: &str) -> Result {
        // From the cluster: the store's copy may lag, or be of a release that kept no dedicated agent.
        let cluster = self.tier.cluster.acting(Actor::service(&self.user.account));
        let touchpoint = directory::fetch(&cluster, id).await?.ok_or_else(|| Problem::unknown("app"))?;
        let queues = self.queues().await?;
        if self.is(&touchpoint.dedicated_agent)
            || touchpoint.queues.iter().any(|queue| queues.contains(queue))
        {
            return Ok(());
        }
        Err(Problem::forbidden(wording!(
            "foreign_touchpoint",
            "this touchpoint leads to none of your queues: choose another"
        )))
    }

    /// The root of one of the account's contacts.
    pub(crate) async fn contact(&self, id: &ContactId) -> Result<Contact> {
        let root = contacts::whole(self.store(), id).await?;
        if root.account == self.user.account { Ok(root) } else { Err(Problem::unknown("contact")) }
    }

    /// Whether a conversation waits in the inbox of one of the agent's queues.
    pub(crate) async fn has_in_inbox(&self, conversation: &Conversation) -> Result<bool> {
        let is_among = |queues: Vec<String>| queues.iter().any(|queue| conversation.queues.contains(queue));
        Ok(conversation.stage == Stage::Inbox && is_among(self.queues().await?))
    }

    fn owns_case(&self, case: &Case) -> bool {
        self.is(&case.owner) && (!case.state.is_finished() || self.domain.settings.own_history)
    }

    /// A case is open to its supervisors and its owner, and to the agents of its queue while nobody is working on it.
    pub(crate) fn may_change_case(&self, case: &Case, queues: &[String]) -> bool {
        let is_free = (case.is_waiting || case.state.is_paused()) && queues.contains(&case.queue);
        self.supervises(&case.queue) || self.owns_case(case) || is_free
    }

    /// The same, but those agents read it only where the preview is enabled.
    pub(crate) fn may_read_case(&self, case: &Case, queues: &[String]) -> bool {
        self.may_change_case(case, if self.domain.settings.preview { queues } else { &[] })
    }

    /// Whether the user may read a conversation as a part of its case, while no agent has that conversation.
    async fn reads_through_case(&self, conversation: &Conversation) -> Result<bool> {
        if !conversation.owner.is_empty() {
            return Ok(false);
        }
        let Some(case) = locking::find(self.store(), &conversation.case_id).await? else { return Ok(false) };
        let queues = self.queues().await?;
        let is_withheld = self.domain.settings.past_within_queues
            && conversation.stage == Stage::Ended
            && !conversation.is_side
            && !queues.contains(&conversation.queue);
        // A conversation that waits for an offer is not for the whole queue to read.
        let is_routed = !matches!(conversation.stage, Stage::Inbox | Stage::Ended);
        Ok(!is_withheld && self.may_read_case(&case, if is_routed { &[] } else { &queues }))
    }

    /// Whether the user may add notes and tags to an ended conversation and run macros on it, because its case is pending,
    /// on hold or open without a conversation.
    pub(crate) async fn may_act_through_case(&self, conversation: &Conversation) -> Result<bool> {
        if conversation.stage != Stage::Ended {
            return Ok(false);
        }
        let case = locking::find(self.store(), &conversation.case_id).await?;
        let is_latest =
            case.is_some_and(|case| !case.state.is_finished() && case.conversation == conversation.id);
        Ok(is_latest && self.reads_through_case(conversation).await?)
    }

    async fn has_in_history(&self, id: &ConversationId) -> Result<bool> {
        Ok(self.domain.settings.own_history
            && agent_actions::has_handled(self.store(), id, self.agent()).await?)
    }

    /// Whether it is a call that continues in a conversation of the agent, as after a link by SMS.
    async fn continues_call(&self, former: &Conversation) -> Result<bool> {
        Ok(former.is_call
            && calls::follow_ups(self.store(), former).await?.iter().any(|one| self.is(&one.owner)))
    }

    /// A conversation that the user may read. Supervisors read their queues'; agents their own, their inboxes' where the
    /// preview is enabled, and ended ones of their history or by [`Self::reads_past`]. A mention opens one too, and
    /// so does its case.
    pub(crate) async fn readable(&self, id: &ConversationId) -> Result<Summary> {
        self.check_readable(conversation_lists::summary(self.store(), id).await?).await
    }

    /// As [`Self::readable`], for a summary that was read already.
    pub(crate) async fn check_readable(&self, summary: Summary) -> Result<Summary> {
        let conversation = &summary.conversation;
        let id = &conversation.id;
        if conversation.domain != self.domain.id {
            return Err(Problem::unknown("conversation"));
        }
        let allowed = match conversation.stage {
            _ if self.supervises(&conversation.queue) || self.is(&conversation.owner) => true,
            Stage::Ended if self.domain.settings.own_history && self.is(&conversation.agent) => true,
            _ if mentions::names(self.store(), conversation, &self.user.id).await? => true,
            Stage::Inbox if self.domain.settings.preview && self.has_in_inbox(conversation).await? => true,
            _ if self.reads_through_case(conversation).await? => true,
            Stage::Ended if self.has_in_history(id).await? => true,
            Stage::Ended if self.continues_call(conversation).await? => true,
            Stage::Ended => {
                let reach = self.reach(&summary.labels.root).await?;
                self.reads_past(&reach, &self.queues().await?, conversation)
            }
            _ => false,
        };
        match conversation.stage {
            _ if allowed => Ok(summary),
            Stage::Ended => Err(messages::base::refusals::ended().into()),
            _ => Err(messages::base::refusals::not_owner(
                cluster_config::name(self.store(), &conversation.owner).await?,
            )
            .into()),
        }
    }
}
