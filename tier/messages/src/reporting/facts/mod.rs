//! Facts for reports, recorded as they happen. They hold no personal data of customers, so erasure and the retention of
//! conversations leave them alone, and past totals stay the same.

pub mod backlog_hours;
pub(crate) mod cases;
pub mod changes;
pub mod closed_hours;
pub mod flow_runs;
pub mod flow_steps;
pub mod legs;
pub mod offers;
pub mod presence;
pub mod quality_scores;
pub mod ratings;
pub(crate) mod taggings;
pub(crate) mod traffic;

pub use changes::Fact;

use crate::{ConversationId, Result, Store, Tx};

/// The most rows of one table that a transaction deletes.
const EXPIRED_MAX: usize = 1_000;

/// A table of facts.
struct Table {
    name: &'static str,
    key: &'static str,
    /// True of the rows that are older than `$2`.
    is_old: &'static str,
    /// The first and the last time that a row is about.
    time: &'static str,
    /// The facts whose aggregates a row is part of.
    summed_in: &'static [Fact],
}

/// The facts of a stored conversation stay: its next segment is numbered by them.
const TABLES: [Table; 16] = [
    Table {
        name: "leg",
        key: "conversation, part",
        is_old: "waiting_at < $2 AND NOT EXISTS (SELECT 1 FROM conversation c WHERE c.id = fact.conversation)",
        time: "waiting_at, COALESCE(ended_at, waiting_at)",
        summed_in: &Fact::ALL,
    },
    Table {
        name: "tagging",
        key: "conversation, name",
        is_old: "tagged_at < $2 AND NOT EXISTS (SELECT 1 FROM leg WHERE leg.conversation = fact.conversation)
            AND NOT EXISTS (SELECT 1 FROM conversation c WHERE c.id = fact.conversation)",
        time: "tagged_at, tagged_at",
        summed_in: &[],
    },
    Table {
        name: "offer",
        key: "conversation, id",
        is_old: "offered_at < $2 AND ended_at < $2",
        time: "offered_at, offered_at",
        summed_in: &[Fact::Offer],
    },
    Table {
        name: "passage",
        key: "conversation, position",
        is_old: "passed_at < $2",
        time: "passed_at, passed_at",
        summed_in: &[],
    },
    Table {
        name: "journey",
        key: "conversation",
        is_old: "began_at < $2 AND ended_at < $2",
        time: "began_at, began_at",
        summed_in: &[Fact::Journey],
    },
    Table {
        name: "bot_talk",
        key: "conversation, position",
        is_old: "began_at < $2",
        time: "began_at, began_at",
        summed_in: &[Fact::BotTalk],
    },
    Table {
        name: "survey",
        key: "conversation",
        is_old: "asked_at < $2",
        time: "asked_at, asked_at",
        summed_in: &[Fact::Survey],
    },
    Table {
        name: "rating",
        key: "conversation",
        is_old: "rated_at < $2",
        time: "rated_at, rated_at",
        summed_in: &[Fact::Rating],
    },
    Table {
        name: "solution",
        key: "case_id, id",
        is_old: "happened_at < $2",
        time: "happened_at, happened_at",
        summed_in: &[Fact::Solution],
    },
    Table {
        name: "sla_result",
        key: "case_id, id",
        is_old: "happened_at < $2",
        time: "happened_at, happened_at",
        summed_in: &[Fact::SlaResult],
    },
    Table {
        name: "backlog_hour",
        key: "domain, began_at, id",
        is_old: "began_at < $2",
        time: "began_at, began_at",
        summed_in: &[Fact::Backlog],
    },
    Table {
        name: "quality_score",
        key: "conversation, review",
        is_old: "ended_at < $2",
        time: "ended_at, ended_at",
        summed_in: &[Fact::QualityScore],
    },
    Table {
        name: "presence",
        key: "agent, number",
        is_old: "ended_at < $2",
        time: "began_at, ended_at",
        summed_in: &[Fact::Presence],
    },
    Table {
        name: "adherence_hour",
        key: "domain, began_at, agent",
        is_old: "began_at < $2",
        time: "began_at, began_at",
        summed_in: &[Fact::Adherence],
    },
    Table {
        name: "forecast_hour",
        key: "domain, began_at, queue, channel",
        is_old: "began_at < $2",
        time: "began_at, began_at",
        summed_in: &[Fact::Forecast],
    },
    Table {
        name: "closure",
        key: "queue, began_at",
        is_old: "ended_at < $2",
        time: "began_at, ended_at",
        summed_in: &[],
    },
];

/// Records that events of a domain were lost: its open segments and spans are uncertain, and so is the end of its
/// offers.
pub async fn mark_gap(tx: &Tx, domain: &str, at: i64) -> Result {
    legs::mark_all_gaps(tx, domain).await?;
    presence::mark_gaps(tx, domain).await?;
    offers::mark_all_unknown(tx, domain, at).await
}

/// Deletes some of a domain's facts from before a time; their aggregates follow. True if there may be more.
pub async fn expire(store: &Store, domain: &str, before: i64) -> Result<bool> {
    let mut has_more = false;
    for Table { name, key, is_old, time, summed_in } in TABLES {
        let sql = format!(
            "DELETE FROM {name} WHERE ({key}) IN
            (SELECT {key} FROM {name} fact WHERE domain = $1 AND {is_old} LIMIT {EXPIRED_MAX}) RETURNING {time}"
        );
        let tx = store.begin().await?;
        // The facts of stored conversations stay, so no cached thread changes.
        let deleted: Vec<(i64, i64)> = tx.all_uncached(&sql, args![domain, before]).await?;
        has_more |= deleted.len() == EXPIRED_MAX;
        let times = deleted.into_iter().flat_map(|(first, last)| [first, last]);
        if let Some((first, last)) = times.clone().min().zip(times.max()) {
            for fact in summed_in {
                changes::note(&tx, domain, *fact, first..=last);
            }
        }
        tx.commit().await?;
    }
    // This goes through all old rows, so once is enough.
    if !has_more {
        traffic::expire(store, domain, before, EXPIRED_MAX).await?;
    }
    Ok(has_more)
}

/// Takes an ended conversation out of the figures.
pub(crate) async fn forget(tx: &Tx, conversation: &ConversationId) -> Result {
    let traffic = Table {
        name: "traffic",
        key: "conversation",
        is_old: "",
        time: "sent_at, sent_at",
        summed_in: &[Fact::Traffic],
    };
    for Table { name, key, time, summed_in, .. } in TABLES.into_iter().chain([traffic]) {
        if !key.starts_with("conversation") {
            continue;
        }
        let sql = format!("DELETE FROM {name} WHERE conversation = $1 RETURNING domain, {time}");
        for (domain, (first, last)) in tx.all::<(String, (i64, i64))>(&sql, args![conversation]).await? {
            summed_in.iter().for_each(|fact| changes::note(tx, &domain, *fact, first..=last));
        }
    }
    Ok(())
}
