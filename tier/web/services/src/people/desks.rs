//! Creates, changes and deletes a person's desk, which is an agent at the cluster.

use super::{PeopleEditor, desk_changed_meanwhile, desk_elsewhere};
use channels::Channel;
use messages::base::limits;
use messages::staff::users;
use proto::v1::admin_client::AdminClient;
use proto::v1::{self, supervisor_client::SupervisorClient};
use serde::{Deserialize, Serialize};
use std::collections::HashSet;
use tonic::Code;
use ts_rs::TS;
use web_base::Result;
use web_base::cluster::{directory, domain_of};

/// How often a change is tried while other changes of the agent get ahead of it.
const ATTEMPTS_MAX: usize = 20;

/// The settings of an agent that the pages edit. Others stay as they are.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, TS)]
#[serde(default)]
#[ts(rename = "PersonDesk")]
pub struct Desk {
    /// Customers see it.
    pub name: String,
    /// Absent: all 100 points.
    pub capacity: Option<u32>,
    pub queues: Vec<String>,
    /// Empty: all.
    pub channels: Vec<Channel>,
    pub skills: Vec<Skill>,
}

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, TS)]
#[serde(default)]
#[ts(rename = "PersonSkill")]
pub struct Skill {
    pub name: String,
    pub level: u32,
}

/// The outcome of saving a desk.
pub struct SavedDesk {
    pub agent: String,
    /// Whether the save has created the agent.
    pub is_new: bool,
}

impl Desk {
    pub(super) fn of(agent: &v1::Agent) -> Self {
        let settings = agent.settings.clone().unwrap_or_default();
        let skill = |skill: &v1::Skill| Skill { name: skill.name.clone(), level: skill.level };
        Self {
            channels: settings.channels().map(directory::channel).collect(),
            name: settings.name,
            capacity: settings.capacity,
            queues: settings.queues,
            skills: agent.skills.iter().map(skill).collect(),
        }
    }

    /// Adds a skill, or changes its level.
    pub fn set_skill(&mut self, skill: &Skill) {
        match self.skills.iter_mut().find(|own| own.name == skill.name) {
            Some(own) => own.level = skill.level,
            None => self.skills.push(skill.clone()),
        }
    }

    /// An agent's settings with those of this desk.
    fn over(&self, former: v1::AgentSettings) -> v1::AgentSettings {
        let channels = self.channels.iter().copied().map(directory::routed_as);
        v1::AgentSettings {
            name: self.name.clone(),
            capacity: self.capacity,
            channels: channels.map(i32::from).collect(),
            queues: self.queues.clone(),
            ..former
        }
    }
}

impl PeopleEditor<'_> {
    /// `None` without an agent, or if it was deleted. The agent of another domain is refused.
    async fn agent(&self, id: &str) -> Result<Option<v1::Agent>> {
        if id.is_empty() {
            return Ok(None);
        }
        if domain_of(id) != self.domain.id {
            return Err(desk_elsewhere());
        }
        directory::fetch_agent(self.cluster, id).await
    }

    /// An agent's desk.
    pub async fn desk(&self, agent: &str) -> Result<Option<Desk>> {
        Ok(self.agent(agent).await?.as_ref().map(Desk::of))
    }

    /// Takes an agent of this name that neither a user nor another service works as.
    async fn take_vacant(&self, name: &str) -> Result<Option<v1::Agent>> {
        let mut vacant = self.vacant.lock().await;
        if vacant.is_none() {
            let mut agents = directory::agents(self.cluster, &self.domain.id).await?;
            let users = users::list(self.store, &self.domain.account).await?;
            let taken: HashSet<String> = users.into_iter().map(|user| user.agent).collect();
            agents.retain(|agent| agent.lease != "live" && !taken.contains(&agent.id));
            *vacant = Some(agents);
        }
        let vacant = vacant.get_or_insert_default();
        let is_named = |agent: &v1::Agent| agent.settings.as_ref().is_some_and(|own| own.name == name);
        Ok(vacant.iter().position(is_named).map(|at| vacant.remove(at)))
    }

    /// Whether the store's copy has a vacant agent of this name. This is much cheaper than asking the cluster.
    pub(super) async fn copy_has_vacant(&self, name: &str) -> Result<bool> {
        let read = || users::vacant_agent_names(self.store, &self.domain.id);
        Ok(self.vacant_names.get_or_try_init(read).await?.iter().any(|vacant| vacant == name))
    }

    /// Changes an agent's desk. Without that agent it changes a vacant one of this name, or a new one.
    ///
    /// If the agent changes at the same moment, `change` is applied again to the latest desk.
    pub async fn save_desk(
        &self,
        agent: &str,
        name: &str,
        change: impl Fn(&mut Desk) + Send + Sync,
    ) -> Result<SavedDesk> {
        let name = limits::required("name", name)?;
        let present = match self.agent(agent).await? {
            Some(present) => Some(present),
            None => self.take_vacant(&name).await?,
        };
        let Some(mut present) = present else {
            let mut desk = Desk { name, ..Desk::default() };
            change(&mut desk);
            return self.create_desk(desk).await;
        };
        for _ in 0..ATTEMPTS_MAX {
            let mut desk = Desk::of(&present);
            change(&mut desk);
            desk.name = limits::required("name", &desk.name)?;
            match self.replace_desk(&present, &desk).await {
                Ok(()) => return Ok(SavedDesk { agent: present.id, is_new: false }),
                Err(problem) if problem.code == Code::Aborted => {}
                Err(problem) => return Err(problem),
            }
            present = self.agent(&present.id).await?.ok_or_else(desk_changed_meanwhile)?;
        }
        Err(desk_changed_meanwhile())
    }

    /// Creates an agent, without looking for a vacant one.
    pub(super) async fn create_desk(&self, mut desk: Desk) -> Result<SavedDesk> {
        desk.name = limits::required("name", &desk.name)?;
        let agent = self.create_agent(desk.over(v1::AgentSettings::default())).await?;
        if !desk.skills.is_empty() {
            self.set_skills(&agent, &desk.skills, None).await?;
        }
        Ok(SavedDesk { agent, is_new: true })
    }

    /// The cluster aborts this if the agent has changed since it was read.
    async fn replace_desk(&self, agent: &v1::Agent, desk: &Desk) -> Result {
        let settings = agent.settings.clone().unwrap_or_default();
        let wanted = desk.over(settings.clone());
        let mut version = agent.version;
        if wanted != settings {
            version = self.update_agent(&agent.id, wanted, version).await?;
        }
        if desk.skills != Desk::of(agent).skills {
            self.set_skills(&agent.id, &desk.skills, Some(version)).await?;
        }
        Ok(())
    }

    /// Removes a new desk that could not be stored with its user, unless another user has taken it.
    pub async fn undo_creation(&self, agent: &str) -> Result {
        if users::is_agent_taken(self.store, agent).await? {
            return Ok(());
        }
        self.remove_desk(agent).await
    }

    /// Deletes an agent, unless that is done.
    pub async fn remove_desk(&self, agent: &str) -> Result {
        if self.agent(agent).await?.is_none() {
            return Ok(());
        }
        let delete = |node, mutation| {
            let request =
                v1::DeleteRequest { mutation, id: agent.to_owned(), supervisor: self.actor.to_owned() };
            async move { AdminClient::new(node).delete_agent(request).await }
        };
        self.cluster.configure(agent, delete).await?;
        Ok(())
    }

    async fn create_agent(&self, settings: v1::AgentSettings) -> Result<String> {
        let create = |node, mutation| {
            let request = v1::CreateAgentRequest {
                mutation,
                domain: self.domain.id.clone(),
                settings: Some(settings.clone()),
                supervisor: self.actor.to_owned(),
            };
            async move { AdminClient::new(node).create_agent(request).await }
        };
        Ok(self.cluster.configure(&self.domain.id, create).await?.id)
    }

    /// Returns the agent's new version.
    async fn update_agent(&self, agent: &str, settings: v1::AgentSettings, version: u64) -> Result<u64> {
        let update = |node, mutation| {
            let request = v1::UpdateAgentRequest {
                mutation: expecting(mutation, Some(version)),
                agent: agent.to_owned(),
                settings: Some(settings.clone()),
                supervisor: self.actor.to_owned(),
            };
            async move { AdminClient::new(node).update_agent(request).await }
        };
        Ok(self.cluster.configure(agent, update).await?.version)
    }

    async fn set_skills(&self, agent: &str, skills: &[Skill], version: Option<u64>) -> Result {
        let set = |node, mutation| {
            let request = v1::SetSkillsRequest {
                mutation: expecting(mutation, version),
                supervisor: self.actor.to_owned(),
                agent: agent.to_owned(),
                skills: skills
                    .iter()
                    .map(|one| v1::Skill { name: one.name.clone(), level: one.level })
                    .collect(),
            };
            async move { SupervisorClient::new(node).set_skills(request).await }
        };
        self.cluster.configure(agent, set).await?;
        Ok(())
    }
}

fn expecting(mutation: Option<v1::Mutation>, expected_version: Option<u64>) -> Option<v1::Mutation> {
    mutation.map(|mutation| v1::Mutation { expected_version, ..mutation })
}
