//! Reads the stored state from which [`place`] decides, for many cases at once.

use crate::accounts::cluster_config::{self, Kind, Resource};
use crate::accounts::domains;
use crate::cases::place::{self, Cause, Facts, Person, Place};
use crate::cases::row::Case;
use crate::cases::settings::CaseSettings;
use crate::cases::{locking, ownership};
use crate::conversations::activity;
use crate::conversations::conversation::Conversation;
use crate::sql::Value;
use crate::staff::absences;
use crate::{ConversationId, Db, Result, ThreadId};
use std::collections::{BTreeMap, BTreeSet};

/// A domain's agents and queues, as the rule reads them.
pub struct Staffing {
    settings: CaseSettings,
    agents: BTreeMap<String, (Resource, Person)>,
    deleted_queues: BTreeSet<String>,
    staffed_queues: BTreeSet<String>,
}

impl Staffing {
    /// Reads that of a domain. An agent without a user may have a desk of another maker, and so counts as enabled.
    pub async fn of(db: &Db, domain: &str) -> Result<Self> {
        let domain = domains::get(db, domain).await?;
        let sql = "SELECT agent FROM staff WHERE account = $1 AND disabled = 1 AND agent <> ''";
        let disabled: Vec<String> = db.all(sql, args![domain.account]).await?;
        let absent = absences::absent_agents(db).await?;
        let (mut agents, mut staffed_queues) = (BTreeMap::new(), BTreeSet::new());
        for agent in cluster_config::list(db, &domain.id, Kind::Agent).await? {
            let is_gone = agent.deleted || disabled.contains(&agent.id);
            if !is_gone {
                staffed_queues.extend(agent.queues.iter().cloned());
            }
            let person =
                Person { is_gone, is_absent: absent.contains(&agent.id), offline_since: agent.offline_since };
            agents.insert(agent.id.clone(), (agent, person));
        }
        let queues = cluster_config::list(db, &domain.id, Kind::Queue).await?;
        let deleted_queues = queues.into_iter().filter(|queue| queue.deleted).map(|queue| queue.id).collect();
        Ok(Self { settings: domain.settings.0.cases, agents, deleted_queues, staffed_queues })
    }

    /// The places of some unsolved cases of the domain, in their order.
    pub async fn places(&self, db: &Db, cases: &[Case]) -> Result<Vec<std::result::Result<Place, Cause>>> {
        let live = live_conversations(db, cases).await?;
        let last_messages = last_messages(db, cases).await?;
        let mut places = Vec::new();
        for case in cases {
            let live = live.get(&case.conversation);
            let owner = self.agents.get(&case.owner);
            let last = last_messages.get(&case.conversation).cloned().unwrap_or_default();
            let mut queues = live.into_iter().flat_map(|live| live.queues.iter()).chain([&case.queue]);
            let has_other_live = live.is_none()
                && case.has_several_threads
                && !locking::open_in_several_threads(db, case).await?.is_empty();
            places.push(place::of(Facts {
                case,
                live,
                has_live: live.is_some() || has_other_live,
                owner: owner.map(|(_, person)| *person),
                has_owner_left_queue: owner.is_some_and(|(agent, _)| {
                    !self.deleted_queues.contains(&case.queue) && ownership::has_left_queue(case, agent)
                }),
                is_queue_deleted: self.deleted_queues.contains(&case.queue),
                is_queue_staffed: queues.any(|queue| self.staffed_queues.contains(queue)),
                has_customer_written: last.has_customer_written,
                has_last_message_failed: last.has_failed,
                settings: &self.settings,
                now: db.now(),
            }));
        }
        Ok(places)
    }
}

async fn live_conversations(db: &Db, cases: &[Case]) -> Result<BTreeMap<ConversationId, Conversation>> {
    let sql = format!(
        "SELECT {} FROM conversation c WHERE id {}
        AND EXISTS (SELECT 1 FROM thread t WHERE t.id = c.thread AND t.conversation = c.id AND t.open = 1)",
        activity::conversation_columns(),
        db.dialect.is_in("$1")
    );
    let ids = Value::array(cases.iter().map(|case| &case.conversation));
    let live: Vec<Conversation> = db.all(&sql, vec![ids]).await?;
    Ok(live.into_iter().map(|conversation| (conversation.id.clone(), conversation)).collect())
}

/// How the latest conversation of a paused case ends.
#[derive(Clone, Default)]
struct LastMessages {
    has_customer_written: bool,
    has_failed: bool,
}

record! {
    /// The numbers of a conversation's last messages of some kinds, or 0.
    pub struct LastNumbers { thread: ThreadId, conversation: ConversationId, of_customer: i64, of_company: i64, ending: i64 }
}

async fn last_messages(db: &Db, cases: &[Case]) -> Result<BTreeMap<ConversationId, LastMessages>> {
    let threads = Vec::from_iter(cases.iter().filter(|case| case.state.is_paused()).map(|case| &case.thread));
    if threads.is_empty() {
        return Ok(BTreeMap::new());
    }
    let (is_listed, threads) = (db.dialect.is_in("$1"), vec![Value::array(threads)]);
    let last = |condition: &str| format!("COALESCE(MAX(number) FILTER (WHERE {condition}), 0)");
    let sql = format!(
        "SELECT thread, conversation, {}, {}, {} FROM message WHERE thread {is_listed} GROUP BY thread, conversation",
        last("kind = 'text' AND author = 'customer'"),
        last("kind = 'text' AND author <> 'customer'"),
        last("kind = 'notice'"),
    );
    let numbers: Vec<LastNumbers> = db.all(&sql, threads.clone()).await?;
    let sql = format!("SELECT thread, number FROM delivery WHERE thread {is_listed} AND state = 'failed'");
    let failed = BTreeSet::from_iter(db.all::<(ThreadId, i64)>(&sql, threads).await?);
    let read = |LastNumbers { thread, conversation, of_customer, of_company, ending }| {
        // An imported conversation has no notice of its end.
        let has_customer_written = ending > 0 && of_customer > ending;
        (
            conversation,
            LastMessages { has_customer_written, has_failed: failed.contains(&(thread, of_company)) },
        )
    };
    Ok(numbers.into_iter().map(read).collect())
}
