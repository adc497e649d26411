//! Everything in a workspace that an item can refer to, with its name and its id.

use channels::{Transport, registry};
use flows::Flow;
use messages::accounts::{cluster_config, domains};
use messages::automations::connections;
use messages::customers::custom_fields::{self, Entity};
use messages::self_service::flows as stored_flows;
use messages::staff::users;
use messages::touchpoints::touchpoint_configs;
use proto::v1;
use std::collections::{BTreeMap, BTreeSet};
use web_base::Caller;
use web_base::Result;
use web_base::cluster::{directory, schedules};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Queue,
    Hours,
    /// An agent, by its user's e-mail address. One without a user goes by its name.
    Person,
    /// An agent by its name, as flows refer to it.
    Agent,
    Skill,
    Bot,
    Connection,
    Flow,
    Tag,
    Touchpoint,
    /// A touchpoint for chat. Those of other channels may have the same address.
    Chat,
    /// A touchpoint of another workspace, as `Workspace / address`. If that is ambiguous, its id stands for it.
    OutsideTouchpoint,
    CaseField,
    ArticleCategory,
}

impl Kind {
    pub(super) fn noun(self) -> &'static str {
        match self {
            Self::Queue => "queue",
            Self::Hours => "schedule of opening hours",
            Self::Person | Self::Agent => "agent",
            Self::Skill => "skill",
            Self::Bot => "bot",
            Self::Connection => "connection",
            Self::Flow => "published flow",
            Self::Tag => "tag",
            Self::Touchpoint | Self::OutsideTouchpoint => "touchpoint",
            Self::Chat => "chat touchpoint",
            Self::CaseField => "field",
            Self::ArticleCategory => "category",
        }
    }
}

#[derive(Clone, Default)]
pub(super) struct Names {
    /// The name of each thing, by its kind and its id.
    things: BTreeMap<(Kind, String), String>,
    /// The names of deleted queues, which rules and policies may still refer to.
    deleted: BTreeMap<(Kind, String), String>,
    /// The service of each connection and touchpoint, by its id.
    pub(super) services: BTreeMap<String, &'static str>,
    /// The ids of the connections to Slack that leave the channel to their actions.
    pub(super) without_channel: BTreeSet<String>,
    /// The flows of a plan, by their names.
    pub(super) flows: BTreeMap<String, Flow>,
}

impl Names {
    pub(super) async fn load(caller: &Caller) -> Result<Self> {
        let mut names = Self::default();
        names.load_from_cluster(caller).await?;
        names.load_from_store(caller).await?;
        names.load_from_other_workspaces(caller).await?;
        Ok(names)
    }

    async fn load_from_cluster(&mut self, caller: &Caller) -> Result {
        let (cluster, domain) = (caller.admin_cluster(), &caller.domain.id);
        for queue in directory::queues(&cluster, domain).await? {
            self.add(Kind::Queue, &queue.id, &queue.name);
        }
        for name in schedules::all(&cluster, domain).await?.keys() {
            self.add(Kind::Hours, name, name);
        }
        for touchpoint in directory::touchpoints(&cluster, domain).await? {
            self.add_touchpoint(&touchpoint.id, &touchpoint.settings.unwrap_or_default());
        }
        let users = users::list(caller.store(), &caller.user.account).await?;
        let emails: BTreeMap<String, String> =
            users.into_iter().map(|user| (user.agent, user.email)).collect();
        for agent in directory::agents(&cluster, domain).await? {
            let name = agent.settings.unwrap_or_default().name;
            self.add(Kind::Agent, &agent.id, &name);
            self.add(Kind::Person, &agent.id, emails.get(&agent.id).unwrap_or(&name));
            for skill in agent.skills {
                self.add(Kind::Skill, &skill.name, &skill.name);
            }
        }
        Ok(())
    }

    async fn load_from_store(&mut self, caller: &Caller) -> Result {
        let (store, domain) = (caller.store(), &caller.domain.id);
        for queue in cluster_config::list(store, domain, cluster_config::Kind::Queue).await? {
            if queue.deleted {
                self.deleted.insert((Kind::Queue, queue.id), queue.name);
            }
        }
        for (kind, in_flows) in [(Kind::Bot, flows::check::Kind::Bot), (Kind::Flow, flows::check::Kind::Flow)]
        {
            for thing in stored_flows::of_kind(store, domain, in_flows).await? {
                self.add(kind, &thing.id, &thing.name);
            }
        }
        for connection in connections::list(store, domain).await? {
            self.add_connection(&connection.id, &connection.name, connection.service, &connection.settings);
        }
        for config in touchpoint_configs::list(store, domain).await? {
            if let Some(service) = stored_flows::service_of(&config) {
                self.services.insert(config.touchpoint, service);
            }
        }
        for field in custom_fields::of(store, &caller.user.account, Entity::Case).await? {
            self.add(Kind::CaseField, &field.name, &field.name);
        }
        for category in articles::library::categories::list(store, domain).await? {
            self.add(Kind::ArticleCategory, &category.id.to_string(), &category.name);
        }
        self.set_tags(&domains::get(store, domain).await?.settings.tags);
        Ok(())
    }

    async fn load_from_other_workspaces(&mut self, caller: &Caller) -> Result {
        let mut ids_by_name: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for domain in domains::list(caller.store(), &caller.user.account).await? {
            for touchpoint in
                stored_flows::of_kind(caller.store(), &domain.id, flows::check::Kind::Touchpoint).await?
            {
                ids_by_name
                    .entry(format!("{} / {}", domain.name, touchpoint.name))
                    .or_default()
                    .push(touchpoint.id);
            }
        }
        for (name, ids) in &ids_by_name {
            ids.iter()
                .for_each(|id| self.add(Kind::OutsideTouchpoint, id, if ids.len() == 1 { name } else { id }));
        }
        Ok(())
    }

    pub(super) fn add(&mut self, kind: Kind, id: &str, name: &str) {
        self.things.insert((kind, id.to_owned()), name.trim().to_owned());
    }

    pub(super) fn add_touchpoint(&mut self, id: &str, settings: &v1::TouchpointSettings) {
        self.add(Kind::Touchpoint, id, &settings.address);
        let connector = registry::of_channel(directory::channel(settings.channel()), "");
        if connector.is_some_and(|one| matches!(one.transport, Transport::Widget)) {
            self.add(Kind::Chat, id, &settings.address);
        }
    }

    pub(super) fn add_connection(
        &mut self,
        id: &str,
        name: &str,
        service: automations::Service,
        settings: &outside::form::Values,
    ) {
        self.add(Kind::Connection, id, name);
        self.services.insert(id.to_owned(), service.word());
        self.without_channel.remove(id);
        if automations::lacks_channel(service, settings) {
            self.without_channel.insert(id.to_owned());
        }
    }

    pub(super) fn set_tags(&mut self, tags: &[String]) {
        self.things.retain(|(kind, _), _| *kind != Kind::Tag);
        tags.iter().for_each(|tag| self.add(Kind::Tag, tag, tag));
    }

    pub(super) fn remove(&mut self, kind: Kind, id: &str) {
        self.things.remove(&(kind, id.to_owned()));
        if kind == Kind::Touchpoint {
            self.remove(Kind::Chat, id);
        }
    }

    /// The ids and names of one kind.
    pub(super) fn of_kind(&self, kind: Kind) -> impl Iterator<Item = (&String, &String)> {
        let following = self.things.range((kind, String::new())..);
        following.take_while(move |((own, _), _)| *own == kind).map(|((_, id), name)| (id, name))
    }

    pub(super) fn name(&self, kind: Kind, id: &str) -> Option<&String> {
        let key = (kind, id.to_owned());
        // A reference to a deleted queue must differ from one to its successor, so that an apply renews it.
        let is_unused = |name: &&String| self.of_kind(kind).all(|(_, own)| own != *name);
        self.things.get(&key).or_else(|| self.deleted.get(&key).filter(is_unused))
    }

    /// Puts names in place of the ids in a message of the cluster, since files have no ids.
    pub(super) fn replace_ids(&self, message: &str) -> String {
        let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && letter != '_';
        let with_name = |part: &str| {
            let word = part.trim_end_matches(is_separator);
            let kinds = [Kind::Queue, Kind::Touchpoint, Kind::Person];
            match kinds.into_iter().find_map(|kind| self.name(kind, word)) {
                Some(name) => part.replacen(word, &format!("'{name}'"), 1),
                None => part.to_owned(),
            }
        };
        message.split_inclusive(is_separator).map(with_name).collect()
    }

    /// The id of the one thing with a name, or the reason why there is none.
    pub(super) fn id(&self, kind: Kind, name: &str) -> std::result::Result<&String, String> {
        let with_name = |kind| self.of_kind(kind).filter(|(_, own)| *own == name.trim()).map(|(id, _)| id);
        let mut ids: Vec<&String> = with_name(kind).collect();
        if ids.is_empty() && kind == Kind::Person {
            ids.extend(with_name(Kind::Agent));
        }
        match ids[..] {
            [id] => Ok(id),
            [] if kind == Kind::Skill => {
                Err(format!("no agent has the skill '{name:.80}': give it to one first"))
            }
            [] => Err(format!("there is no {} '{name:.80}'", kind.noun())),
            _ => Err(format!("more than one {} is named '{name:.80}'", kind.noun())),
        }
    }
}
