//! Records the periods whose reporting data has changed. Each record commits with its change, so the aggregates miss no
//! late commit.

use crate::sql::Value;
use crate::{ConversationId, Result, Tx, Write, new_id};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use store::Deferred;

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

/// A change of the facts of some time.
struct Change {
    domain: String,
    fact: Fact,
    time: RangeInclusive<i64>,
}

impl Deferred for Change {
    /// Aggregates are by the hour, so changes that start in the same one share a row.
    async fn write_all(changes: Vec<Self>, tx: &mut Tx) -> Result {
        let mut spans = BTreeMap::new();
        for Self { domain, fact, time } in changes {
            let (first_at, last_at) = time.into_inner();
            let span = spans.entry((domain, fact, first_at / HOUR_MS)).or_insert((first_at, last_at));
            *span = (span.0.min(first_at), span.1.max(last_at));
        }
        let insert = |((domain, fact, _), (first_at, last_at)): ((String, Fact, i64), (i64, i64))| {
            Write::insert("fact_change", values![domain, id = new_id(), fact, first_at, last_at])
        };
        tx.apply_all(spans.into_iter().map(insert).collect()).await
    }
}

/// A change of all facts of one kind that a conversation has at the commit.
struct ChangeOfConversation(Fact, ConversationId);

impl Deferred for ChangeOfConversation {
    async fn write_all(changes: Vec<Self>, tx: &mut Tx) -> Result {
        let mut conversations: BTreeMap<Fact, BTreeSet<ConversationId>> = BTreeMap::new();
        for Self(fact, conversation) in changes {
            conversations.entry(fact).or_default().insert(conversation);
        }
        let (mut selects, mut parameters) = (Vec::new(), args![new_id()]);
        for (fact, ids) in conversations {
            parameters.push(Value::array(ids));
            selects.push(select(
                fact,
                &format!("conversation {}", tx.dialect.is_in(&format!("${}", parameters.len()))),
            ));
        }
        tx.run(&format!("{INSERT} {}", selects.join(" UNION ALL ")), parameters).await
    }
}

/// The query for the changes of the facts that meet a condition. `$1` is a new id.
fn select(fact: Fact, condition: &str) -> String {
    let (table, time) = (fact.word(), fact.time_column());
    format!(
        "SELECT domain, $1 || ' {table} ' || ({time} / {HOUR_MS}), '{table}', MIN({time}), MAX({time})
        FROM {table} WHERE {condition} GROUP BY domain, {time} / {HOUR_MS}"
    )
}

/// Records a change of the facts of some time.
pub(super) fn note(tx: &Tx, domain: &str, fact: Fact, time: RangeInclusive<i64>) {
    tx.defer(Change { domain: domain.to_owned(), fact, time });
}

/// Records a change of the facts that now meet a condition, in which `$2` is the subject.
pub(super) async fn note_where(tx: &Tx, fact: Fact, condition: &str, subject: &str) -> Result {
    tx.run(&format!("{INSERT} {}", select(fact, condition)), args![new_id(), subject]).await
}

/// Records a change of a conversation's facts of some kinds.
pub(super) fn note_all_of(tx: &Tx, facts: &[Fact], conversation: &ConversationId) {
    facts.iter().for_each(|fact| tx.defer(ChangeOfConversation(*fact, conversation.clone())));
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
