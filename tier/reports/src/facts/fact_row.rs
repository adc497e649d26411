//! Reads facts. Legs and messages may be on different database servers, so no statement joins them.

use super::leg::Leg;
use super::leg_traffic::TrafficOfLegs;
use super::source::{Source, team_of_leg};
use crate::{Dimension, throttle};
use messages::reporting::facts::Fact;
use messages::sql::{FromRow, Row, Statement, Value};
use messages::{Db, Result};
use std::collections::{BTreeSet, HashMap};

/// A row whose columns are read later, away from the async threads.
struct RawRow(Vec<Value>);

impl FromRow for RawRow {
    fn from_row(row: &mut Row) -> Result<Self> {
        Ok(Self(std::mem::take(row).collect()))
    }
}

record! {
    pub struct LegKeys { conversation: String, part: i64, queue: String, agent: String, team: String }
}

/// A fact of any kind that has one time.
pub(crate) struct FactRow {
    pub(crate) at: i64,
    pub(crate) conversation: String,
    /// What distinguishes it from the other facts of its conversation.
    pub(crate) rank: Value,
    /// The number of its leg; 0 if it has none.
    pub(crate) part: i64,
    /// One for each of its dimensions.
    pub(crate) keys: Vec<String>,
    /// The columns that its series values come from.
    pub(crate) columns: Vec<Value>,
}

impl FactRow {
    /// Runs a statement that began as [`Source::select`].
    pub(crate) async fn read(db: &Db, source: Source, select: Statement) -> Result<Vec<Self>> {
        let lines: Vec<RawRow> = db.all(&select.sql, select.parameters).await?;
        if lines.is_empty() {
            return Ok(Vec::new());
        }
        let parse_all = move || lines.into_iter().map(|line| Self::parse(source, line)).collect();
        let mut facts: Vec<Self> = throttle::compute(parse_all).await?;
        match source.fact {
            Fact::Leg => add_first_replies(db, &mut facts).await?,
            Fact::Traffic => add_keys_of_legs(db, &mut facts).await?,
            _ => {}
        }
        Ok(facts)
    }

    fn parse(source: Source, line: RawRow) -> Result<Self> {
        let row = &mut line.0.into_iter();
        let (at, conversation) = FromRow::from_row(row)?;
        let rank = row.next().unwrap_or(Value::Null);
        let part = i64::from_row(row)?;
        let keys = Dimension::of(source.fact).iter().map(|_| String::from_row(row)).collect::<Result<_>>()?;
        Ok(Self { at, conversation, rank, part, keys, columns: row.collect() })
    }
}

async fn add_first_replies(db: &Db, legs: &mut [FactRow]) -> Result {
    let open: Vec<&mut FactRow> = legs.iter_mut().filter(|leg| Leg::is_open(&leg.columns)).collect();
    let conversations = open.iter().map(|leg| leg.conversation.as_str()).collect();
    let traffic = TrafficOfLegs::read(db, conversations).await?;
    for leg in open {
        Leg::set_first_reply(&mut leg.columns, &traffic.of(&leg.conversation, leg.part));
    }
    Ok(())
}

async fn add_keys_of_legs(db: &Db, messages: &mut [FactRow]) -> Result {
    let conversations: BTreeSet<&str> =
        messages.iter().map(|message| message.conversation.as_str()).collect();
    let (team, is_listed) = (team_of_leg("l"), db.dialect.is_in("$1"));
    let sql =
        format!("SELECT conversation, part, queue, agent, {team} FROM leg l WHERE conversation {is_listed}");
    let legs: Vec<LegKeys> = db.all(&sql, vec![Value::array(conversations)]).await?;
    let legs: HashMap<(&str, i64), &LegKeys> =
        legs.iter().map(|leg| ((leg.conversation.as_str(), leg.part), leg)).collect();
    for message in messages {
        let Some(leg) = legs.get(&(message.conversation.as_str(), message.part)) else { continue };
        for (key, dimension) in message.keys.iter_mut().zip(Dimension::of(Fact::Traffic)) {
            match dimension {
                Dimension::Queue => key.clone_from(&leg.queue),
                Dimension::Agent => key.clone_from(&leg.agent),
                Dimension::Team => key.clone_from(&leg.team),
                _ => {}
            }
        }
    }
    Ok(())
}
