//! A mail team: a mailbox, queues, agents, and what they and their customers can do.

use super::cluster::{self, Cluster};
use crate::harness::{ACCOUNT, DOMAIN, Shop};
use crate::set_aside::connect;
use channels::Channel;
use channels::email::simulated;
use channels::incoming::{Event, Report, Status};
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::base::jobs;
use messages::cases::actions::{self, Actor, Update};
use messages::cases::lists::Visibility;
use messages::cases::row::Case;
use messages::cases::taking::{self, Step, Taker};
use messages::cases::{bulk, check, locking, timers};
use messages::content::message::{self, Draft, View};
use messages::conversations::agent_actions;
use messages::conversations::conversation::{self, Stage};
use messages::conversations::routing_events::Change;
use messages::conversations::threads;
use messages::delivery::outbox::{Lane, Task};
use messages::delivery::{email_replies, ingest, sending};
use messages::sql::Json;
use messages::staff::users::{self, Role, User};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use messages::{CaseId, ConversationId, Result, args, transact};
use outside::Cause;

pub const QUEUES: [&str; 3] = ["queue_1_1", "queue_1_2", "queue_1_3"];
pub const AGENTS: [&str; 4] = ["agent_1_1", "agent_1_2", "agent_1_3", "agent_1_4"];
pub const SUPERVISOR: Actor<'_> = Actor { name: "Sam", user: "" };

/// An e-mail that has left.
#[derive(Debug, Clone)]
pub struct SentMail {
    pub id: String,
    pub to: String,
}

pub struct Office {
    pub shop: Shop,
    pub mailbox: TouchpointConfig,
    pub sent: Vec<SentMail>,
    /// The users of [`AGENTS`].
    pub users: Vec<User>,
    cluster: Cluster,
}

impl Office {
    /// All agents are signed in, and have all queues.
    pub async fn open(shop: Shop, has_inbox: bool) -> Self {
        let mailbox = connect(&shop, Channel::Email).await;
        let mut office =
            Self { shop, mailbox, sent: Vec::new(), users: Vec::new(), cluster: Cluster::default() };
        for queue in QUEUES {
            office.save(Kind::Queue, queue, &[], |_| {}).await;
        }
        office.route_to(QUEUES[0], has_inbox).await;
        let user = |name: &str, role, agent: &str| User {
            account: ACCOUNT.into(),
            email: format!("{name}@shop.test"),
            name: name.into(),
            role,
            agent: agent.into(),
            ..User::default()
        };
        change!(office.shop, users::save(&user("admin", Role::Administrator, ""))).unwrap();
        for agent in AGENTS {
            office.save(Kind::Agent, agent, &QUEUES, |resource| resource.online = true).await;
            let user = user(agent, Role::Agent, agent);
            let id = change!(office.shop, users::save(&user)).unwrap();
            office.users.push(User { id, ..user });
        }
        office
    }

    pub async fn resource(&self, id: &str) -> Resource {
        cluster_config::get(&self.shop.store, id).await.unwrap()
    }

    pub async fn save(&self, kind: Kind, id: &str, queues: &[&str], change: impl FnOnce(&mut Resource)) {
        let queues = Json(queues.iter().map(|queue| (*queue).to_owned()).collect());
        let mut resource = Resource {
            id: id.into(),
            name: id.into(),
            domain: DOMAIN.into(),
            kind,
            queues,
            ..self.resource(id).await
        };
        change(&mut resource);
        change!(self.shop, cluster_config::save(&resource)).unwrap();
    }

    pub async fn route_to(&self, queue: &str, has_inbox: bool) {
        let set_mode = |resource: &mut Resource| resource.has_inbox = Some(has_inbox.into());
        self.save(Kind::Touchpoint, &self.mailbox.touchpoint, &[queue], set_mode).await;
    }

    /// Does all work that is due, as the background tasks would, but for the hourly check.
    pub async fn settle(&mut self) {
        self.follow_cluster().await;
        while timers::fire_due(&self.shop.store).await.unwrap() {}
        while bulk::advance(&self.shop.store, "").await.unwrap() {}
        self.follow_cluster().await;
        check::check_owners(&self.shop.store).await.unwrap();
        self.follow_cluster().await;
    }

    pub async fn follow_cluster(&mut self) {
        while self.cluster.work(&self.shop).await | self.send_mails().await {}
    }

    async fn send_mails(&mut self) -> bool {
        let (store, due) = (&self.shop.store, cluster::due_jobs(&self.shop, Lane::Provider).await);
        for job in &due {
            let Task::Send(number) = job.task else { unreachable!() };
            let thread = threads::get(store, &job.place.thread.clone().into()).await.unwrap();
            let mail = message::get(store, &thread, View::All, number).await.unwrap();
            let envelope = mail.body.envelope.unwrap();
            change!(self.shop, sending::accept(&thread, number, &[])).unwrap();
            change!(self.shop, jobs::finish(job)).unwrap();
            self.sent.push(SentMail { id: envelope.id, to: envelope.to[0].clone() });
        }
        !due.is_empty()
    }

    /// An e-mail arrives, perhaps as the reply to one of ours.
    pub async fn receive(&self, from: &str, text: &str, answers: Option<&SentMail>) {
        let raw = format!(
            "From: {from}\r\nTo: help@shop.test\r\nSubject: My order\r\nMessage-ID: <{}@example.com>\r\n\r\n{text}\r\n",
            messages::new_id()
        );
        let mut events =
            simulated::receive(&self.mailbox.settings.own, raw.into(), self.shop.store.now()).unwrap();
        if let (Some(Event::Message(message)), Some(answered)) = (events.first_mut(), answers) {
            message.thread = channels::incoming::ThreadKey::References(vec![answered.id.clone()]);
        }
        ingest::take_all(&self.shop.store, &self.mailbox, events).await.unwrap();
    }

    pub async fn bounce(&self, mail: &SentMail) {
        let status = Status::Failed(Cause::NoRecipient.with("550 no such user"));
        let report = Report { id: mail.id.clone(), own_id: String::new(), to: None, status };
        ingest::take(&self.shop.store, &self.mailbox, Event::Status(report)).await.unwrap();
    }

    pub async fn case(&self, id: &CaseId) -> Case {
        locking::get(&self.shop.store, id).await.unwrap()
    }

    pub async fn cases(&self, condition: &str) -> Vec<Case> {
        let sql = format!("SELECT id FROM support_case WHERE {condition} ORDER BY number");
        let mut cases = Vec::new();
        for id in self.shop.store.all::<CaseId>(&sql, args![]).await.unwrap() {
            cases.push(self.case(&id).await);
        }
        cases
    }

    pub async fn update(&self, id: &CaseId, update: Update) -> Result {
        transact!(self.shop.store, |tx| actions::update(tx, id, &update, SUPERVISOR).await).await
    }

    pub async fn visibility(&self, agent: &str) -> Visibility {
        let own_queues = self.resource(agent).await.queues.0;
        Visibility {
            account: ACCOUNT.into(),
            domain: DOMAIN.into(),
            agent: agent.into(),
            own_queues,
            ..Visibility::default()
        }
    }

    /// Returns the conversation that the agent then has.
    pub async fn take(&mut self, id: &CaseId, agent: &str) -> Result<ConversationId> {
        let queues = self.resource(agent).await.queues;
        let taker = Taker { agent, epoch: 1, queues: &queues, actor: SUPERVISOR };
        loop {
            let step = transact!(self.shop.store, |tx| taking::begin(tx, id, taker).await).await?;
            self.follow_cluster().await;
            let (Step::Wait(taken) | Step::Pull(taken) | Step::PullSoon(taken, _)) = step else {
                unreachable!()
            };
            match conversation::get(&self.shop.store, &taken.id).await?.stage {
                Stage::Ended => continue,
                Stage::Inbox => cluster::decide(&self.shop, &taken.id, Change::Assigned(agent.into())).await,
                stage => assert_eq!(stage, Stage::Assigned, "{taken:#?} of {:#?}", self.case(id).await),
            }
            return Ok(taken.id);
        }
    }

    pub async fn reply(&self, id: &ConversationId, agent: &str) {
        let store = &self.shop.store;
        let conversation = conversation::get(store, id).await.unwrap();
        let thread = threads::get(store, &conversation.thread).await.unwrap();
        let draft = Draft::new(&messages::new_id(), "Shall I cancel it and refund you?", Vec::new()).unwrap();
        let draft =
            email_replies::address(store, &self.mailbox, &thread, &conversation, None, draft).await.unwrap();
        transact!(store, |tx| agent_actions::answer(tx, id, agent, draft.clone()).await).await.unwrap();
    }
}
