//! The SQL that reads each kind of fact. Aggregates and lists share it, so that a figure agrees with its drill-down.

use super::planned_hours::{AdherenceHour, ForecastHour};
use super::series_values::{
    BacklogHour, BotTalk, Journey, Message, Offer, QualityScore, Rating, SlaResult, Solution, Survey,
};
use super::{Leg, Values};
use crate::Dimension;
use messages::Result;
use messages::organisation::team_changes::team_at;
use messages::reporting::facts::Fact;
use messages::sql::{FromRow, Row, Statement};
use std::ops::Range;

/// A leg's tags are joined into one key, so that a leg with two tags is still one fact.
pub(crate) const TAG_SEPARATOR: char = '\n';

const TAGS: &str = "(SELECT string_agg(name, '\n') FROM tagging WHERE tagging.conversation = f.conversation)";
const OWN_LEG: &str = "LEFT JOIN leg l ON l.conversation = f.conversation AND l.part = f.part";
const FIRST_LEG: &str = "LEFT JOIN leg l ON l.conversation = f.conversation AND l.part = 1";
const LAST_PART: &str = "(SELECT MAX(part) FROM leg WHERE leg.conversation = f.conversation)";
const LAST_PART_OF_AGENT: &str =
    "(SELECT MAX(part) FROM leg WHERE leg.conversation = f.conversation AND leg.agent = f.agent)";

/// The expression for the team of a leg's agent, at the time when the agent took it.
pub(crate) fn team_of_leg(leg: &str) -> String {
    team_at(&format!("{leg}.agent"), &format!("COALESCE({leg}.answered_at, {leg}.waiting_at)"))
}

/// A fact that can be read from a row and turned into series values.
pub(crate) trait Observed: FromRow {
    /// The columns of its fields. The fact's table is `f`, and its leg `l`.
    const COLUMNS: &str;

    fn observe(&self, values: &mut Values);
}

/// A table of facts that each have one time.
#[derive(Clone, Copy)]
pub(crate) struct Source {
    pub(crate) fact: Fact,
    join: &'static str,
    conversation: &'static str,
    /// The number of a fact's leg.
    part: &'static str,
    /// The column that distinguishes the facts of one conversation.
    pub(crate) rank: &'static str,
    columns: &'static str,
    observe: fn(&mut Row, &mut Values) -> Result,
}

impl Source {
    /// Returns `None` for presence, which is an interval rather than a point in time.
    pub(crate) fn of(fact: Fact) -> Option<Self> {
        Some(match fact {
            Fact::Presence => return None,
            Fact::Leg => Self::new::<Leg>(fact, "", "f.part", "f.part"),
            Fact::Offer => Self::new::<Offer>(fact, OWN_LEG, "f.part", "f.id"),
            Fact::Traffic => Self::new::<Message>(fact, "", "f.part", "f.number"),
            Fact::Rating => Self::new::<Rating>(fact, "", LAST_PART, "f.rated_at"),
            Fact::Survey => Self::new::<Survey>(fact, "", LAST_PART, "f.asked_at"),
            Fact::Journey => Self::new::<Journey>(fact, FIRST_LEG, "l.part", "f.began_at"),
            Fact::BotTalk => Self::new::<BotTalk>(fact, FIRST_LEG, "l.part", "f.position"),
            Fact::Solution => Self::new::<Solution>(fact, "", LAST_PART, "f.id"),
            Fact::SlaResult => Self::new::<SlaResult>(fact, "", LAST_PART, "f.id"),
            Fact::QualityScore => Self::new::<QualityScore>(fact, FIRST_LEG, LAST_PART_OF_AGENT, "f.review"),
            Fact::Backlog => Self::without_conversation::<BacklogHour>(fact),
            Fact::Adherence => Self::without_conversation::<AdherenceHour>(fact),
            Fact::Forecast => Self::without_conversation::<ForecastHour>(fact),
        })
    }

    fn new<T: Observed>(fact: Fact, join: &'static str, part: &'static str, rank: &'static str) -> Self {
        let observe = |row: &mut Row, values: &mut Values| T::from_row(row).map(|fact| fact.observe(values));
        Self { fact, join, conversation: "f.conversation", part, rank, columns: T::COLUMNS, observe }
    }

    fn without_conversation<T: Observed>(fact: Fact) -> Self {
        Self { conversation: "''", ..Self::new::<T>(fact, "", "NULL", "NULL") }
    }

    /// Whether SQL can filter by a dimension. Tags and fields are joined into one key, and a message's leg is read separately.
    pub(crate) fn can_filter_by(&self, dimension: Dimension) -> bool {
        !matches!(
            (self.fact, dimension),
            (_, Dimension::Tag | Dimension::Field)
                | (Fact::Traffic, Dimension::Queue | Dimension::Agent | Dimension::Team)
        )
    }

    /// The expression of a key. NULL reads as empty.
    pub(crate) fn key(&self, dimension: Dimension) -> String {
        use Dimension::*;
        let expression = match (self.fact, dimension) {
            (Fact::Leg, Direction) => "f.origin",
            (_, Priority) => "CAST(f.priority AS TEXT)",
            (Fact::Leg, Tag) => TAGS,
            (Fact::Offer, Channel) => "l.channel",
            (Fact::Offer | Fact::QualityScore, Touchpoint) => "l.touchpoint",
            (Fact::Offer, DeclineReason) => "CASE WHEN f.outcome = 'declined' THEN f.reason END",
            (Fact::Journey | Fact::BotTalk, Queue) => "l.queue",
            (Fact::Traffic, Queue | Agent | Team) => "NULL",
            (Fact::Leg, Team) => return team_of_leg("f"),
            (_, Team) => return team_at("f.agent", &self.time()),
            (Fact::Traffic, Direction) => {
                "CASE WHEN f.author = 'customer' THEN 'inbound' ELSE 'outbound' END"
            }
            (Fact::Traffic, Cause) => "f.failure",
            (Fact::Rating, Score) => "CAST(f.score AS TEXT)",
            (_, Field) => "f.fields",
            (_, SlaPolicy) => "f.policy",
            (_, SlaTarget) => "f.target",
            (_, column) => return format!("f.{}", column.word()),
        };
        expression.to_owned()
    }

    pub(crate) fn time(&self) -> String {
        format!("f.{}", self.fact.time_column())
    }

    /// The query for a domain's facts of some time, to which conditions and an order can be added.
    pub(crate) fn select(&self, domain: &str, during: &Range<i64>) -> Statement {
        let keys: Vec<String> =
            Dimension::of(self.fact).iter().map(|dimension| self.key(*dimension)).collect();
        let Self { join, conversation, part, rank, columns, .. } = self;
        let (table, time) = (self.fact.word(), self.time());
        let sql = format!(
            "SELECT {time}, {conversation}, {rank}, {part}, {}, {columns} FROM {table} f {join}
            WHERE f.domain = $1 AND {time} >= $2 AND {time} < $3",
            keys.join(", ")
        );
        Statement::new(sql, args![domain, during.start, during.end])
    }

    /// Replaces the values by those of the fact in a row.
    pub(crate) fn observe(&self, row: &mut Row, values: &mut Values) -> Result {
        values.clear();
        (self.observe)(row, values)
    }
}
