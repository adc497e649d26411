//! Lists of reviews, and the counts of those that wait for a user.

use super::reviews::{Review, State};
use super::subjects::{MEMBERS, push_within};
use messages::base::limits::PAGE;
use messages::organisation::area::Area;
use messages::sql::Statement;
use messages::{ConversationId, Db, Error, Result};
use serde::{Deserialize, Serialize};

/// A count stops here.
const COUNTED_MAX: usize = 1_000;

const LABELS: &str = "(SELECT name FROM resource WHERE id = r.agent), (SELECT name FROM resource WHERE id = r.queue),
    (SELECT name FROM staff WHERE id = r.reviewer), (SELECT name FROM staff WHERE id = r.decided_by),
    (SELECT name FROM scorecard WHERE id = r.scorecard), (SELECT COUNT(*) FROM conversation WHERE id = r.conversation)";

record! {
    /// A review with the names that a list shows.
    #[derive(ts_rs::TS)]
    pub struct ReviewRow {
        #[serde(flatten)]
        pub review: Review,
        pub agent_name: String,
        pub queue_name: String,
        pub reviewer_name: String,
        pub decided_by_name: String,
        pub scorecard_name: String,
        /// False once the conversation is erased, and the review's texts with it.
        pub has_conversation: bool,
    }
}

words! {
    /// The reviews that a list is taken from.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ReviewList")]
    pub enum List {
        /// Those within the reader's queues and teams, without calibrations.
        All = "all",
        /// Those whose reviewer is the reader.
        Assigned = "assigned",
        /// The submitted reviews of the reader's own work.
        Own = "own",
        /// The appeals that the reader may decide.
        Appeals = "appeals",
    }
}

/// Optional conditions, and the page.
#[derive(Debug, Clone, Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ReviewFilter")]
pub struct Filter {
    /// The list.
    pub list: List,
    /// A state.
    pub state: Option<State>,
    /// An agent.
    pub agent: String,
    /// A team, of which the agent is a member now.
    pub team: String,
    /// A queue.
    pub queue: String,
    /// A scorecard.
    pub scorecard: String,
    /// A conversation.
    pub conversation: ConversationId,
    /// `next` of the previous page.
    pub before: String,
}

/// A page of reviews, newest first.
#[derive(Debug, Clone, Serialize, ts_rs::TS)]
pub struct ReviewPage {
    /// Its reviews.
    pub rows: Vec<ReviewRow>,
    /// The position of the next page, if there is one.
    pub next: Option<String>,
}

/// The reviews that wait for a user.
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
pub struct ReviewCounts {
    /// As their reviewer, also in calibrations.
    pub to_do: i64,
    /// As their agent.
    pub to_acknowledge: i64,
    /// As the one who may decide their appeals.
    pub appeals: i64,
}

/// A user who reads reviews.
#[derive(Debug, Clone, Default)]
pub struct Reader {
    /// The domain.
    pub domain: String,
    /// The user's id, if the user may review; otherwise empty.
    pub reviewer: String,
    /// The user's own agent; optional.
    pub agent: String,
    /// Where the user may see other people's reviews.
    pub area: Area,
    /// The part of it in which the user decides appeals.
    pub appeals_area: Area,
}

impl Reader {
    /// Whether a review is in any of the reader's lists. It must agree with [`Self::select`].
    #[must_use]
    pub fn sees(&self, review: &Review) -> bool {
        let is_assigned = review.reviewer == self.reviewer;
        let is_to_do = review.state == State::ToDo;
        if review.is_calibration() {
            is_assigned
        } else if review.agent == self.agent {
            !is_to_do
        } else {
            (is_assigned && is_to_do) || self.area.has_work(&review.queue, &review.agent)
        }
    }

    fn select(&self, columns: &str, list: List) -> Statement {
        let mut select = Statement::default();
        select.push(&format!("SELECT {columns} FROM review r WHERE r.domain = ? AND"), args![self.domain]);
        match list {
            List::All => {
                select.push(
                    "r.calibration = '' AND (r.agent <> ? OR r.state <> 'to_do') AND",
                    args![self.agent],
                );
                push_within(&mut select, "r", &self.area);
            }
            // A reviewer may finish a review although its agent has moved to another team.
            List::Assigned => {
                select.push(
                    "r.reviewer = ? AND (r.calibration <> '' OR r.state = 'to_do' OR",
                    args![self.reviewer],
                );
                push_within(&mut select, "r", &self.area);
                select.push(")", args![]);
            }
            List::Own => {
                select.push("r.agent = ? AND r.calibration = '' AND r.state <> 'to_do'", args![self.agent]);
            }
            List::Appeals => {
                select.push("r.state = 'appealed' AND r.agent <> ? AND", args![self.agent]);
                push_within(&mut select, "r", &self.appeals_area);
            }
        }
        select
    }
}

/// A page of a list.
pub async fn page(db: &Db, reader: &Reader, filter: &Filter) -> Result<ReviewPage> {
    let mut select = reader.select(&format!("{}, {LABELS}", Review::columns("r")), filter.list);
    select.filter("r.state = ?", filter.state.map_or("", State::word));
    select.filter("r.agent = ?", &filter.agent);
    select.filter(&format!("r.agent IN ({MEMBERS} = ?)"), &filter.team);
    select.filter("r.queue = ?", &filter.queue);
    select.filter("r.scorecard = ?", &filter.scorecard);
    select.filter("r.conversation = ?", &filter.conversation);
    select.filter("r.id < ?", &filter.before);
    select.push(&format!("ORDER BY r.id DESC LIMIT {}", PAGE + 1), args![]);
    let mut rows: Vec<ReviewRow> = db.all(&select.sql, select.parameters).await?;
    let next = (rows.len() > PAGE).then(|| rows[PAGE - 1].review.id.clone());
    rows.truncate(PAGE);
    Ok(ReviewPage { rows, next })
}

/// One review as a list shows it.
pub async fn row(db: &Db, domain: &str, id: &str) -> Result<ReviewRow> {
    let sql =
        format!("SELECT {}, {LABELS} FROM review r WHERE r.id = $1 AND r.domain = $2", Review::columns("r"));
    db.one(&sql, args![id, domain]).await?.ok_or(Error::Unknown("review"))
}

/// Whether a reader may see any review of a conversation.
pub async fn sees_any_of(db: &Db, reader: &Reader, conversation: &ConversationId) -> Result<bool> {
    let sql =
        format!("SELECT {} FROM review r WHERE conversation = $1 AND domain = $2", Review::columns("r"));
    let reviews: Vec<Review> = db.all(&sql, args![conversation, reader.domain]).await?;
    Ok(reviews.iter().any(|review| reader.sees(review)))
}

async fn count(db: &Db, mut select: Statement, state: State) -> Result<i64> {
    select.filter("r.state = ?", state.word());
    let sql = format!("SELECT COUNT(*) FROM ({} LIMIT {COUNTED_MAX}) found", select.sql);
    Ok(db.one(&sql, select.parameters).await?.unwrap_or(0))
}

/// What waits for a reader. For an agent it takes one statement.
pub async fn counts(db: &Db, reader: &Reader) -> Result<ReviewCounts> {
    let mut counts = ReviewCounts { to_do: 0, to_acknowledge: 0, appeals: 0 };
    if !reader.reviewer.is_empty() {
        counts.to_do = count(db, reader.select("r.id", List::Assigned), State::ToDo).await?;
    }
    if !reader.agent.is_empty() {
        counts.to_acknowledge = count(db, reader.select("r.id", List::Own), State::Submitted).await?;
    }
    if !reader.appeals_area.is_empty() {
        counts.appeals = count(db, reader.select("r.id", List::Appeals), State::Appealed).await?;
    }
    Ok(counts)
}
