//! The index of the inboxes. A page and a count cost the same with any backlog.

use crate::base::signals::Topic;
use crate::conversations::conversation::{Conversation, Stage};
use crate::sql::{Json, NamedValues, Statement};
use crate::{Db, Result, Tx, Write};
use channels::Channel;
use std::collections::BTreeMap;
use store::Deferred;

record! {
    /// Conversations that are counted together.
    pub struct Group { domain: String, queues: Json<Vec<String>>, channel: Channel, touchpoint: String }
}

impl Group {
    /// The group of a conversation, if it waits in an inbox.
    pub(crate) fn of(conversation: &Conversation) -> Option<Self> {
        (conversation.stage == Stage::Inbox).then(|| Self {
            domain: conversation.domain.clone(),
            queues: conversation.queues.clone(),
            channel: conversation.channel,
            touchpoint: conversation.touchpoint.clone(),
        })
    }

    fn key(&self) -> NamedValues {
        let Self { domain, queues, channel, touchpoint } = self;
        values![touchpoint, domain, queues, channel]
    }
}

/// A change of a group's count.
struct CountChange(Group, i64);

impl Deferred for CountChange {
    async fn write_all(changes: Vec<Self>, tx: &mut Tx) -> Result {
        let mut sums: BTreeMap<String, Self> = BTreeMap::new();
        for Self(group, change) in changes {
            sums.entry(format!("{group:?}")).or_insert(Self(group, 0)).1 += change;
        }
        let mut writes = Vec::new();
        for Self(group, change) in sums.into_values().filter(|sum| sum.1 != 0) {
            tx.wake(Topic::InboxCounts(&group.domain));
            let upsert = Write::insert("inbox_count", group.key().and(values![waiting = change]))
                .on_conflict_update("touchpoint, domain, queues, channel", &[])
                .set("waiting = inbox_count.waiting + $waiting");
            writes.push(upsert);
            if change < 0 {
                writes.push(Write::delete("inbox_count", group.key()).only_if("waiting = 0"));
            }
        }
        tx.apply_all(writes).await
    }
}

/// Brings the index up to date with a conversation that was in the group `former`, or in no inbox.
pub(crate) async fn follow(tx: &mut Tx, conversation: &Conversation, former: Option<Group>) -> Result {
    let present = Group::of(conversation);
    if former == present {
        return Ok(());
    }
    let Conversation { id, started_at, channel, touchpoint, .. } = conversation;
    if let Some(former) = former {
        for queue in former.queues.iter() {
            Write::delete("conversation_queue", values![conversation = id, queue, started_at])
                .run(tx)
                .await?;
        }
        tx.defer(CountChange(former, -1));
    }
    if let Some(present) = present {
        for queue in present.queues.iter() {
            let row = values![queue, started_at, conversation = id, channel, touchpoint];
            Write::insert("conversation_queue", row)
                .on_conflict_ignore()
                .within("conversation")
                .run(tx)
                .await?;
        }
        tx.defer(CountChange(present, 1));
    }
    Ok(())
}

/// The conversations in any of some inboxes; optionally those of a channel and of a touchpoint.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Inboxes<'a> {
    pub(crate) queues: &'a [String],
    pub(crate) channel: &'a str,
    pub(crate) touchpoint: &'a str,
}

impl Inboxes<'_> {
    /// SQLite allows 500 parts in a union.
    pub(crate) const QUEUES_MAX: usize = 400;

    pub(crate) async fn count(self, db: &Db, domain: &str) -> Result<i64> {
        let mut select = Statement::default();
        select.push("SELECT queues, waiting FROM inbox_count WHERE domain = ?", args![domain]);
        select.filter("channel = ?", self.channel);
        select.filter("touchpoint = ?", self.touchpoint);
        let groups: Vec<(Json<Vec<String>>, i64)> = db.all(&select.sql, select.parameters).await?;
        let own = groups.iter().filter(|(queues, _)| queues.iter().any(|queue| self.queues.contains(queue)));
        Ok(own.map(|(_, waiting)| waiting).sum())
    }

    /// Appends a subquery for the ids of a page. It reads a page of each inbox at most, and merges those.
    pub(crate) fn push_page(
        self,
        select: &mut Statement,
        after: Option<&(i64, String)>,
        newest_first: bool,
        rows: usize,
    ) {
        let (comparison, order) = if newest_first { ("<", "DESC") } else { (">", "ASC") };
        let first_rows = format!("ORDER BY started_at {order}, conversation {order} LIMIT {rows}");
        select.push("SELECT conversation FROM (", args![]);
        for (index, queue) in self.queues.iter().enumerate() {
            select.push(if index == 0 { "" } else { "UNION" }, args![]);
            select.push("SELECT * FROM (SELECT started_at, conversation FROM conversation_queue", args![]);
            select.push("WHERE queue = ?", args![queue]);
            select.filter("channel = ?", self.channel);
            select.filter("touchpoint = ?", self.touchpoint);
            if let Some((at, id)) = after {
                select.push(&format!("AND (started_at, conversation) {comparison} (?, ?)"), args![at, id]);
            }
            select.push(&format!("{first_rows}) page"), args![]);
        }
        select.push(&format!(") pages {first_rows}"), args![]);
    }
}
