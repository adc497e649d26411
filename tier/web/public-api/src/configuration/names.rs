//! How files name the things that an item refers to.

use channels::{Transport, registry};
use flows::Flow;
use messages::accounts::domains;
use messages::automations::connections;
use messages::self_service::flows as stored_flows;
use messages::staff::users;
use messages::touchpoints::touchpoint_configs;
use proto::v1;
use std::collections::{BTreeMap, BTreeSet};
use web_base::cluster::{directory, schedules};
use web_base::{Caller, Result};
use web_catalogue::{Index, Kind, Workspace};

/// The start of a picture's id. The files of earlier releases have ids in place of pictures' names.
pub(super) const PICTURE_ID: &str = "pic_";

/// The kinds that items refer to, and that the store has first. The others come from the cluster.
const STORED_KINDS: [Kind; 11] = [
    Kind::Bot,
    Kind::Connection,
    Kind::Flow,
    Kind::Tag,
    Kind::Field,
    Kind::FieldChoice,
    Kind::Disposition,
    Kind::Team,
    Kind::Prompt,
    Kind::Picture,
    Kind::ArticleCategory,
];

/// The touchpoints that an item can refer to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Touchpoints {
    /// Those of every workspace, as `Workspace / address`. If that is ambiguous, the id stands for it.
    OfAccount,
    /// The workspace's chats, by their address. Touchpoints of other channels may have the same one.
    Chats,
}

#[derive(Clone, Default)]
pub(super) struct Names {
    pub(super) index: Index,
    /// The e-mail addresses of agents' users, by the agents' ids. An agent without a user goes by its name.
    emails: Index,
    chats: Index,
    touchpoints_of_account: Index,
    pub(super) skills: BTreeSet<String>,
    /// The service of each connection and touchpoint, by its id.
    pub(super) services: BTreeMap<String, &'static str>,
    /// The ids of the connections to Slack that leave the channel to their actions.
    pub(super) without_channel: BTreeSet<String>,
    /// The flows of a plan, by their names.
    pub(super) flows: BTreeMap<String, Flow>,
    /// The slugs of a plan's articles.
    pub(super) articles: BTreeSet<String>,
    /// The pictures of a plan, each as its article's slug and its id.
    pub(super) article_pictures: BTreeSet<(String, String)>,
    /// The words of a plan's prompts.
    pub(super) recorded_texts: Vec<String>,
    /// Whether a plan has a server that speaks texts, if it has the settings of speech.
    pub(super) has_synthesis: Option<bool>,
}

impl Names {
    pub(super) async fn load(caller: &Caller) -> Result<Self> {
        let mut names = Self::default();
        names.load_from_cluster(caller).await?;
        names.load_from_store(caller).await?;
        names.load_touchpoints_of_account(caller).await?;
        Ok(names)
    }

    async fn load_from_cluster(&mut self, caller: &Caller) -> Result {
        let (cluster, domain) = (caller.admin_cluster(), &caller.domain.id);
        for queue in directory::queues(&cluster, domain).await? {
            self.index.add(Kind::Queue, &queue.id, &queue.name);
        }
        for name in schedules::all(&cluster, domain).await?.keys() {
            self.index.add(Kind::Hours, name, name);
        }
        for touchpoint in directory::touchpoints(&cluster, domain).await? {
            self.add_touchpoint(&touchpoint.id, &touchpoint.settings.unwrap_or_default());
        }
        let users = users::list(caller.store(), &caller.user.account).await?;
        let emails: BTreeMap<String, String> =
            users.into_iter().map(|user| (user.agent, user.email)).collect();
        for agent in directory::agents(&cluster, domain).await? {
            let name = agent.settings.unwrap_or_default().name;
            self.index.add(Kind::Agent, &agent.id, &name);
            self.emails.add(Kind::Agent, &agent.id, emails.get(&agent.id).unwrap_or(&name));
            self.skills.extend(agent.skills.into_iter().map(|skill| skill.name));
        }
        Ok(())
    }

    async fn load_from_store(&mut self, caller: &Caller) -> Result {
        let (store, domain) = (caller.store(), &caller.domain.id);
        let workspace = Workspace::of(caller, &caller.domain);
        for kind in STORED_KINDS {
            self.index.add_all(&kind.read(workspace).await?);
        }
        // Rules and policies may still refer to deleted queues.
        self.index.add_all(Kind::Queue.read(workspace).await?.iter().filter(|queue| !queue.is_usable));
        for connection in connections::list(store, domain).await? {
            self.add_connection(&connection.id, &connection.name, connection.service, &connection.settings);
        }
        for config in touchpoint_configs::list(store, domain).await? {
            if let Some(service) = stored_flows::service_of(&config) {
                self.services.insert(config.touchpoint, service);
            }
        }
        Ok(())
    }

    async fn load_touchpoints_of_account(&mut self, caller: &Caller) -> Result {
        let mut ids_by_name: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for domain in domains::list(caller.store(), &caller.user.account).await? {
            let touchpoints = Kind::Touchpoint.read(Workspace::of(caller, &domain)).await?;
            for touchpoint in touchpoints.into_iter().filter(|touchpoint| touchpoint.is_usable) {
                ids_by_name
                    .entry(format!("{} / {}", domain.name, touchpoint.name))
                    .or_default()
                    .push(touchpoint.id);
            }
        }
        for (name, ids) in &ids_by_name {
            for id in ids {
                self.touchpoints_of_account.add(Kind::Touchpoint, id, if ids.len() == 1 { name } else { id });
            }
        }
        Ok(())
    }

    pub(super) fn add_touchpoint(&mut self, id: &str, settings: &v1::TouchpointSettings) {
        self.index.add(Kind::Touchpoint, id, &settings.address);
        let connector = registry::of_channel(directory::channel(settings.channel()), "");
        if connector.is_some_and(|one| matches!(one.transport, Transport::Widget)) {
            self.chats.add(Kind::Touchpoint, id, &settings.address);
        }
    }

    pub(super) fn add_connection(
        &mut self,
        id: &str,
        name: &str,
        service: automations::Service,
        settings: &outside::form::Values,
    ) {
        self.index.add(Kind::Connection, id, name);
        self.services.insert(id.to_owned(), service.word());
        self.without_channel.remove(id);
        if automations::lacks_channel(service, settings) {
            self.without_channel.insert(id.to_owned());
        }
    }

    pub(super) fn remove(&mut self, kind: Kind, id: &str) {
        self.index.remove(kind, id);
        self.chats.remove(kind, id);
    }

    /// The names that files have in place of a kind's ids.
    fn in_files(&self, kind: Kind, touchpoints: Touchpoints) -> &Index {
        match (kind, touchpoints) {
            (Kind::Agent, _) => &self.emails,
            (Kind::Touchpoint, Touchpoints::Chats) => &self.chats,
            (Kind::Touchpoint, Touchpoints::OfAccount) => &self.touchpoints_of_account,
            _ => &self.index,
        }
    }

    pub(super) fn name(&self, kind: Kind, touchpoints: Touchpoints, id: &str) -> Option<&String> {
        let index = self.in_files(kind, touchpoints);
        // A reference to a deleted queue must differ from one to its successor, so that an apply renews it.
        let is_unused = |name: &&String| index.ids_named(kind, name).next().is_none();
        index.name(kind, id).or_else(|| index.former_name(kind, id).filter(is_unused))
    }

    /// Puts names in place of the ids in a message of the cluster, since files have no ids.
    pub(super) fn replace_ids(&self, message: &str) -> String {
        let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && letter != '_';
        let with_name = |part: &str| {
            let word = part.trim_end_matches(is_separator);
            let own =
                || [Kind::Queue, Kind::Touchpoint].into_iter().find_map(|kind| self.index.name(kind, word));
            match self.emails.name(Kind::Agent, word).or_else(own) {
                Some(name) => part.replacen(word, &format!("'{name}'"), 1),
                None => part.to_owned(),
            }
        };
        message.split_inclusive(is_separator).map(with_name).collect()
    }

    /// The id of the one thing with a name, or the reason why there is none.
    pub(super) fn id(
        &self,
        kind: Kind,
        touchpoints: Touchpoints,
        name: &str,
    ) -> std::result::Result<String, String> {
        let mut ids: Vec<&String> = self.in_files(kind, touchpoints).ids_named(kind, name).collect();
        if ids.is_empty() && kind == Kind::Agent {
            ids.extend(self.index.ids_named(kind, name));
        }
        let is_chat = kind == Kind::Touchpoint && touchpoints == Touchpoints::Chats;
        let noun = if is_chat { "chat touchpoint".to_owned() } else { kind.noun() };
        match ids[..] {
            [id] => Ok(id.clone()),
            [] if kind == Kind::Picture && name.starts_with(PICTURE_ID) => Ok(name.to_owned()),
            [] => Err(format!("there is no {noun} '{name:.80}'")),
            _ => Err(format!("more than one {noun} is named '{name:.80}'")),
        }
    }

    /// A problem for each skill in some criteria that no agent has.
    pub(super) fn missing_skills(&self, criteria: &v1::Criteria) -> impl Iterator<Item = String> {
        let skills = criteria.steps.iter().flat_map(|step| step.required.iter().chain(&step.preferred));
        let missing =
            skills.filter(|skill| !skill.name.is_empty() && !self.skills.contains(skill.name.trim()));
        missing.map(|skill| format!("no agent has the skill '{:.80}': give it to one first", skill.name))
    }
}
