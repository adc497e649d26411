//! Records the periods whose reporting data has changed. Each record commits with its change, so the aggregates miss no
//! late commit.

use crate::sql::{Dialect, Statement, Value};
use crate::{ConversationId, Result, Tx, Write, new_id};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use store::Deferred;

/// The last time of a change that lasts until now, whenever that is: the year 2200.
pub const ONWARDS: i64 = 7_258_118_400_000;
const MINUTE_MS: i64 = 60_000;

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
        Solution = "solution",
        SlaResult = "sla_result",
        Backlog = "backlog_hour",
        QualityScore = "quality_score",
        Adherence = "adherence_hour",
        Forecast = "forecast_hour",
    }
}

impl Fact {
    /// All.
    pub const ALL: [Self; 14] = [
        Self::Leg,
        Self::Offer,
        Self::Presence,
        Self::Traffic,
        Self::Rating,
        Self::Survey,
        Self::Journey,
        Self::BotTalk,
        Self::Solution,
        Self::SlaResult,
        Self::Backlog,
        Self::QualityScore,
        Self::Adherence,
        Self::Forecast,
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
            Self::Backlog | Self::Adherence | Self::Forecast => "began_at",
            Self::Solution | Self::SlaResult => "happened_at",
            Self::QualityScore => "ended_at",
        }
    }
}

const INSERT: &str = "INSERT INTO fact_change (domain, id, fact, first_at, last_at, conversations)";

enum Change {
    /// Of the facts of some time.
    During { domain: String, fact: Fact, time: RangeInclusive<i64> },
    /// Of all facts of one kind that a conversation has at the commit.
    OfConversation(Fact, ConversationId),
}

/// The first and the last changed time, by domain, fact and minute of the first.
type Times = BTreeMap<(String, Fact, i64), (i64, i64)>;

record! {
    pub struct ChangedMinute { domain: String, first_at: i64, last_at: i64 }
}

impl Deferred for Change {
    const IS_LAST: bool = true;

    /// Aggregates are recomputed by the minute, so changes that start in the same one share a row. On PostgreSQL all
    /// rows are written by one statement.
    async fn write_all(changes: Vec<Self>, tx: &mut Tx) -> Result {
        let mut times = Times::new();
        let mut conversations: BTreeMap<Fact, BTreeSet<ConversationId>> = BTreeMap::new();
        for change in changes {
            match change {
                Self::During { domain, fact, time } => {
                    let (first_at, last_at) = time.into_inner();
                    let span =
                        times.entry((domain, fact, first_at / MINUTE_MS)).or_insert((first_at, last_at));
                    *span = (span.0.min(first_at), span.1.max(last_at));
                }
                Self::OfConversation(fact, id) => drop(conversations.entry(fact).or_default().insert(id)),
            }
        }
        let mut selects = Vec::new();
        match tx.dialect {
            Dialect::Sqlite => {
                for ((domain, fact, _), (first_at, last_at)) in times {
                    Write::insert("fact_change", values![domain, id = new_id(), fact, first_at, last_at])
                        .run(tx)
                        .await?;
                }
            }
            Dialect::Postgres if times.is_empty() => {}
            Dialect::Postgres => selects.push(select_times(&times)),
        }
        selects
            .extend(conversations.into_iter().map(|(fact, ids)| select_conversations(tx.dialect, fact, ids)));
        if selects.is_empty() {
            return Ok(());
        }
        let mut insert = Statement::new(INSERT, Vec::new());
        for (index, (sql, parameters)) in selects.into_iter().enumerate() {
            insert.push(&if index == 0 { sql } else { format!("UNION ALL {sql}") }, parameters);
        }
        tx.run(&insert.sql, insert.parameters).await
    }
}

/// A query for rows of `fact_change`, in which each `?` takes the next value.
type Select = (String, Vec<Value>);

/// Only for PostgreSQL.
fn select_times(times: &Times) -> Select {
    let arrays = vec![
        Value::array(times.keys().map(|(domain, ..)| domain)),
        Value::array(times.keys().map(|_| new_id())),
        Value::array(times.keys().map(|(_, fact, _)| fact)),
        Value::array(times.values().map(|(first_at, _)| first_at)),
        Value::array(times.values().map(|(_, last_at)| last_at)),
    ];
    ("SELECT changed.*, '' FROM unnest(?, ?, ?, ?, ?) changed".to_owned(), arrays)
}

fn select_conversations(dialect: Dialect, fact: Fact, ids: BTreeSet<ConversationId>) -> Select {
    let (table, time, is_listed) = (fact.word(), fact.time_column(), dialect.is_in("?"));
    let sql = match fact {
        // Messages may be on other database servers, so the reader of the record looks up their times.
        Fact::Traffic => format!(
            "SELECT domain, ?, '{table}', 0, 0, string_agg(id, ' ') FROM conversation WHERE id {is_listed} GROUP BY domain"
        ),
        _ => format!(
            "SELECT domain, ? || ' ' || ({time} / {MINUTE_MS}), '{table}', MIN({time}), MAX({time}), ''
            FROM {table} WHERE conversation {is_listed} GROUP BY domain, {time} / {MINUTE_MS}"
        ),
    };
    (sql, args![new_id(), Value::array(ids)])
}

/// Records a change of the facts of some time.
pub fn note(tx: &Tx, domain: &str, fact: Fact, time: RangeInclusive<i64>) {
    tx.defer(Change::During { domain: domain.to_owned(), fact, time });
}

/// Records a change of the facts that now meet a condition, in which `$2` is the subject.
pub(super) async fn note_where(tx: &Tx, fact: Fact, condition: &str, subject: &str) -> Result {
    tx.require_locks("a search for changed facts")?;
    let (table, time) = (fact.word(), fact.time_column());
    let sql = format!(
        "SELECT domain, MIN({time}), MAX({time}) FROM {table} WHERE {condition} GROUP BY domain, {time} / $1"
    );
    for ChangedMinute { domain, first_at, last_at } in tx.all(&sql, args![MINUTE_MS, subject]).await? {
        note(tx, &domain, fact, first_at..=last_at);
    }
    Ok(())
}

/// Records a change of a conversation's facts of some kinds.
pub(super) fn note_all_of(tx: &Tx, facts: &[Fact], conversation: &ConversationId) {
    facts.iter().for_each(|fact| tx.defer(Change::OfConversation(*fact, conversation.clone())));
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
