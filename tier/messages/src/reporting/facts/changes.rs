//! Records the periods whose reporting data has changed. Each record commits with its change, so the aggregates miss no
//! late commit.

use crate::{ConversationId, Result, Tx, Write, new_id};
use std::ops::RangeInclusive;

/// The last time of a change that lasts until now, whenever that is: the year 2200.
pub const ONWARDS: i64 = 7_258_118_400_000;
const HOUR_MS: i64 = 3_600_000;

words! {
    /// A kind of fact that has aggregates. The stored word is the name of its table.
    #[derive(Hash)]
    pub enum Fact {
        Leg = "leg",
        Offer = "offer",
        /// With the segments that agents had meanwhile.
        Presence = "presence",
        Traffic = "traffic",
        Rating = "rating",
        Survey = "survey",
        Journey = "journey",
        BotTalk = "bot_talk",
    }
}

impl Fact {
    /// All.
    pub const ALL: [Self; 8] = [
        Self::Leg,
        Self::Offer,
        Self::Presence,
        Self::Traffic,
        Self::Rating,
        Self::Survey,
        Self::Journey,
        Self::BotTalk,
    ];

    /// The column that dates it.
    #[must_use]
    pub fn time_column(self) -> &'static str {
        match self {
            Self::Leg => "waiting_at",
            Self::Offer => "offered_at",
            Self::Traffic => "sent_at",
            Self::Rating => "rated_at",
            Self::Survey => "asked_at",
            Self::Presence | Self::Journey | Self::BotTalk => "began_at",
        }
    }
}

const INSERT: &str = "INSERT INTO fact_change (domain, id, fact, first_at, last_at)";

/// Records a change of the facts of some time.
pub(super) async fn note(tx: &Tx, domain: &str, fact: Fact, time: RangeInclusive<i64>) -> Result {
    let row = values![domain, id = new_id(), fact, first_at = time.start(), last_at = time.end()];
    Write::insert("fact_change", row).run(tx).await
}

/// Records a change of the facts that meet a condition, in which `$1` is the subject.
pub(super) async fn note_where(tx: &Tx, facts: &[Fact], condition: &str, subject: &str) -> Result {
    let select = |fact: &Fact| {
        let (table, time) = (fact.word(), fact.time_column());
        format!(
            "SELECT domain, $2 || ' {table} ' || ({time} / {HOUR_MS}), '{table}', MIN({time}), MAX({time})
            FROM {table} WHERE {condition} GROUP BY domain, {time} / {HOUR_MS}"
        )
    };
    let selects: Vec<String> = facts.iter().map(select).collect();
    tx.run(&format!("{INSERT} {}", selects.join(" UNION ALL ")), args![subject, new_id()]).await
}

/// Records a change of a conversation's facts of some kinds.
pub(super) async fn note_all_of(tx: &Tx, facts: &[Fact], conversation: &ConversationId) -> Result {
    note_where(tx, facts, "conversation = $1", conversation).await
}

/// Records a bulk change of a period's facts. Reports on that period are incomplete until its aggregates are rebuilt.
pub async fn note_bulk(tx: &Tx, domain: &str, time: RangeInclusive<i64>) -> Result {
    for fact in Fact::ALL {
        let row = values![
            domain,
            id = new_id(),
            fact,
            first_at = time.start(),
            last_at = time.end(),
            is_bulk = true
        ];
        Write::insert("fact_change", row).run(tx).await?;
    }
    Ok(())
}
