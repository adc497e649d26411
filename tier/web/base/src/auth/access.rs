//! The conversations, cases and contacts that a caller may read and change.

use crate::Caller;
use crate::cluster::{Actor, directory, domain_of};
use crate::{Problem, Result};
use messages::accounts::cluster_config;
use messages::cases::row::{Case, Removal};
use messages::cases::{actions, locking};
use messages::content::message::View;
use messages::conversations::conversation::{Conversation, Stage};
use messages::conversations::{agent_actions, mentions};
use messages::customers::contact_access::ContactAccess;
use messages::customers::contacts::{self, Authority, Contact};
use messages::lists::conversation_lists::{self, Filter, Scope, Summary};
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use messages::voice::calls;
use messages::{ContactId, ConversationId, wording};

/// Without one of these, not even a mention opens a conversation.
pub const READING_RIGHTS: [Right; 2] = [Right::UseDesk, Right::ViewConversations];

pub fn outside_area() -> Problem {
    Problem::forbidden(wording!("outside_queues", "this is outside your queues and teams"))
}

impl Caller {
    fn has_for(&self, right: Right, conversation: &Conversation) -> bool {
        self.area(right).has_work(&conversation.queue, conversation.handler())
    }

    /// Whether the user may change a conversation, no matter who has it.
    pub fn supervises(&self, conversation: &Conversation) -> bool {
        self.has_for(Right::ManageConversations, conversation)
    }

    /// Whether the user may change any contact.
    pub fn manages_all_contacts(&self) -> bool {
        self.has_everywhere(Right::ManageContacts)
    }

    /// Whether the user may read the fields of any contact.
    pub fn sees_all_contacts(&self) -> bool {
        self.has_everywhere(Right::ViewContacts) || self.manages_all_contacts()
    }

    /// Where the user works, at a desk or as a supervisor. A role for some queues or teams learns nothing of the work and
    /// the agents outside it.
    pub fn work_area(&self) -> Area {
        let rights = [Right::UseDesk, Right::ViewConversations, Right::ManageConversations];
        rights.into_iter().map(|right| self.area(right)).fold(Area::default(), Area::union)
    }

    /// Whether the user may learn who has a conversation.
    pub fn knows_owner(&self, conversation: &Conversation) -> bool {
        self.work_area().has_work(&conversation.queue, &conversation.owner)
    }

    /// Call it before an action of the owner, since the store's own refusal would name that person to anybody.
    pub async fn check_knows_owner(&self, conversation: &Conversation) -> Result {
        if self.knows_owner(conversation) || self.is(&conversation.owner) {
            return Ok(());
        }
        Err(self.not_owner(conversation).await?)
    }

    /// The refusal of a conversation that is not the user's.
    pub async fn not_owner(&self, conversation: &Conversation) -> Result<Problem> {
        let owner = if self.knows_owner(conversation) { conversation.owner.as_str() } else { "" };
        Ok(messages::base::refusals::not_owner(cluster_config::name(self.store(), owner).await?).into())
    }

    /// The people whom the user may list.
    pub fn people_area(&self) -> Area {
        if self.has(Right::ManagePeople) || self.has(Right::ManageTeams) {
            Area::whole()
        } else {
            self.area(Right::ViewPeople)
        }
    }

    /// A filter within the conversations that the user may read as a supervisor.
    pub fn confine(&self, filter: Filter) -> Filter {
        self.confine_to(Right::ViewConversations, filter)
    }

    /// The same within the area of another right.
    pub fn confine_to(&self, right: Right, filter: Filter) -> Filter {
        let area = self.area(right);
        let searches_transcripts = self.area(Right::ReadTranscripts).includes(&area);
        Filter { within: Some(area).filter(|area| !area.is_whole), searches_transcripts, ..filter }
    }

    /// Whether the user may read the transcript of a call that they may open. Its own agent has heard it anyway.
    pub fn reads_transcript(&self, conversation: &Conversation) -> bool {
        let agent = conversation.handler();
        self.is(agent) || self.area(Right::ReadTranscripts).has_work(&conversation.queue, agent)
    }

    /// The messages that the user gets of a conversation that they may open.
    pub fn view_of<'a>(&self, conversation: &'a Conversation) -> View<'a> {
        if !conversation.is_call || self.reads_transcript(conversation) {
            View::Staff(&conversation.id)
        } else {
            View::WithoutTranscript(&conversation.id)
        }
    }

    /// Refuses a queue, an agent or a live conversation outside the area of a right.
    pub async fn check_within(&self, right: Right, id: &str) -> Result {
        let area = self.area(right);
        let is_within = id.is_empty()
            || area.has_work(id, id)
            || area.has_any_queue(&cluster_config::get(self.store(), id).await?.queues)
            || conversation_lists::count(
                self.store(),
                Scope::Routed(id),
                &self.confine_to(right, Filter::default()),
            )
            .await?
                > 0;
        is_within.then_some(()).ok_or_else(outside_area)
    }

    /// Refuses the id of another domain's queue, agent, touchpoint or conversation.
    pub fn check_id(&self, id: &str) -> Result {
        if id.is_empty() || domain_of(id) == self.domain.id {
            Ok(())
        } else {
            Err(Problem::forbidden("this id is of another workspace"))
        }
    }

    pub fn is(&self, agent: &str) -> bool {
        !agent.is_empty() && agent == self.agent()
    }

    pub async fn queues(&self) -> Result<Vec<String>> {
        Ok(cluster_config::settings_of(self.store(), self.agent()).await?.queues.0)
    }

    /// How far the user's merges and addresses are trusted.
    pub fn authority(&self) -> Authority {
        if self.manages_all_contacts() { Authority::Company } else { Authority::Agent }
    }

    /// The rights of the user's agent to a root contact.
    pub async fn reach(&self, root: &ContactId) -> Result<ContactAccess> {
        Ok(ContactAccess::of(self.store(), self.agent(), root).await?)
    }

    /// Whether an ended conversation of a contact is open to the user, whose agent has these queues.
    pub fn reads_past(&self, reach: &ContactAccess, queues: &[String], former: &Conversation) -> bool {
        let is_in_own_queue = queues.contains(&former.queue) || self.is(&former.agent);
        let is_proved = reach.verifies(former) && !self.domain.settings.past_within_queues;
        self.has_for(Right::ViewConversations, former) || reach.holds() && (is_in_own_queue || is_proved)
    }

    /// Refuses a touchpoint that leads neither to the agent's queues nor to the agent itself.
    pub async fn check_own_touchpoint(&self, id: &str) -> Result {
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
    pub async fn contact(&self, id: &ContactId) -> Result<Contact> {
        let root = contacts::whole(self.store(), id).await?;
        if root.account == self.user.account { Ok(root) } else { Err(Problem::unknown("contact")) }
    }

    /// Whether a conversation waits in the inbox of one of the agent's queues.
    pub async fn has_in_inbox(&self, conversation: &Conversation) -> Result<bool> {
        let is_among = |queues: Vec<String>| queues.iter().any(|queue| conversation.queues.contains(queue));
        Ok(conversation.stage == Stage::Inbox && is_among(self.queues().await?))
    }

    fn owns_case(&self, case: &Case) -> bool {
        self.is(&case.owner) && (!case.state.is_finished() || self.domain.settings.own_history)
    }

    /// A case is open to its supervisors and its owner, and to the agents of its queue while nobody is working on it.
    pub fn may_change_case(&self, case: &Case, queues: &[String]) -> bool {
        self.has_case(Right::ManageConversations, case, queues)
    }

    /// The same, but those agents read it only where the preview is enabled. A workspace can open its finished cases to them
    /// too.
    pub fn may_read_case(&self, case: &Case, queues: &[String]) -> bool {
        let settings = &self.domain.settings;
        self.has_case(Right::ViewConversations, case, if settings.preview { queues } else { &[] })
            || settings.cases.queue_reads_solved && case.state.is_finished() && case.is_in(queues)
    }

    /// Whether the user may learn that a case exists, whose it is and how it stands.
    pub fn knows_case(&self, case: &Case, queues: &[String]) -> bool {
        self.work_area().has_work(&case.queue, &case.owner)
            || !case.state.is_finished() && case.is_in(queues)
            || self.may_read_case(case, queues)
            || self.may_change_case(case, queues)
    }

    /// Whether the user's agent owns a live conversation of a root contact.
    pub async fn serves(&self, root: &ContactId) -> Result<bool> {
        if self.agent().is_empty() || root.is_empty() {
            return Ok(false);
        }
        let filter = Filter { contact: root.clone(), ..Filter::default() };
        Ok(!conversation_lists::ids_of_work(self.store(), self.agent(), &filter).await?.is_empty())
    }

    fn has_case(&self, right: Right, case: &Case, queues: &[String]) -> bool {
        let is_free = case.is_waiting || case.state.is_paused() || case.removal == Removal::Spam;
        self.area(right).has_work(&case.queue, &case.owner)
            || self.owns_case(case)
            || is_free && case.is_in(queues)
    }

    /// The user as the author of a change of a case.
    pub fn case_actor(&self) -> actions::Actor<'_> {
        actions::Actor { name: &self.user.name, user: &self.user.id }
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
        // A chat or a call that waits for an offer is not for the whole queue to read.
        let is_routed =
            !matches!(conversation.stage, Stage::Inbox | Stage::Ended) && !conversation.can_wait();
        Ok(!is_withheld && self.may_read_case(&case, if is_routed { &[] } else { &queues }))
    }

    /// Whether the user may add notes and tags to a conversation that no agent has, and run macros on it, because its case is
    /// pending, on hold or waiting.
    pub async fn may_act_through_case(&self, conversation: &Conversation) -> Result<bool> {
        if !conversation.owner.is_empty() {
            return Ok(false);
        }
        let case = locking::find(self.store(), &conversation.case_id).await?;
        let case = case.filter(|case| !case.state.is_finished() && case.conversation == conversation.id);
        let Some(case) = case else { return Ok(false) };
        Ok(self.may_change_case(&case, &self.queues().await?)
            && self.reads_through_case(conversation).await?)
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

    /// A conversation that the user may read. Supervisors read their queues' and teams'; agents their own, their inboxes' where the
    /// preview is enabled, and ended ones of their history or by [`Self::reads_past`]. A mention opens one too, and
    /// so does its case.
    pub async fn readable(&self, id: &ConversationId) -> Result<Summary> {
        self.require_any(&READING_RIGHTS)?;
        self.check_readable(conversation_lists::summary(self.store(), id).await?).await
    }

    /// As [`Self::readable`], for a summary that was read already.
    pub async fn check_readable(&self, summary: Summary) -> Result<Summary> {
        self.require_any(&READING_RIGHTS)?;
        let conversation = &summary.conversation;
        let id = &conversation.id;
        if conversation.domain != self.domain.id {
            return Err(Problem::unknown("conversation"));
        }
        let allowed = match conversation.stage {
            _ if self.has_for(Right::ViewConversations, conversation) || self.is(&conversation.owner) => true,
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
            _ => Err(self.not_owner(conversation).await?),
        }
    }
}
