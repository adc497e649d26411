//! The index of the inboxes. A page and a count cost the same with any backlog.

use crate::conversations::conversation::{Conversation, Stage};
use crate::sql::{Json, Statement};
use crate::{Db, Result, Tx, Write};
use channels::Channel;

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

    fn add(self, tx: &mut Tx, change: i64) {
        let row = format!("inbox {self:?}");
        tx.write_last(row, move |tx| Box::pin(self.write(tx, change)));
    }

    async fn write(self, tx: &Tx, change: i64) -> Result {
        let Self { domain, queues, channel, touchpoint } = self;
        let row = values![domain, queues, channel, touchpoint, waiting = change];
        let upsert = Write::insert("inbox_count", row)
            .on_conflict_update("domain, queues, channel, touchpoint", &[])
            .set("waiting = inbox_count.waiting + $waiting")
            .returning("waiting");
        if upsert.one(tx).await? != Some(0_i64) {
            return Ok(());
        }
        tx.run(
            "DELETE FROM inbox_count WHERE domain = $1 AND queues = $2 AND channel = $3 AND touchpoint = $4",
            args![domain, queues, channel, touchpoint],
        )
        .await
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
        let sql = "DELETE FROM conversation_queue WHERE queue = $1 AND started_at = $2 AND conversation = $3";
        for queue in former.queues.iter() {
            tx.run(sql, args![queue, started_at, id]).await?;
        }
        former.add(tx, -1);
    }
    if let Some(present) = present {
        for queue in present.queues.iter() {
            let row = values![queue, started_at, conversation = id, channel, touchpoint];
            Write::insert("conversation_queue", row).on_conflict_ignore().run(tx).await?;
        }
        present.add(tx, 1);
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
