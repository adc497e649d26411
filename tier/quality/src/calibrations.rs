//! Calibrations, in which several reviewers score the same work without seeing each other's answers.

use super::reviews::{self, Assignment, Review};
use super::scorecards::Scorecard;
use super::subjects::Subject;
use messages::base::limits::{self, PAGE};
use messages::quality::texts;
use messages::sql::Statement;
use messages::{ConversationId, Db, Error, Result, Tx, Write, new_id};

/// The most reviewers of a calibration.
pub const REVIEWERS_MAX: usize = 20;
/// The most calibrations of a domain that are not closed.
pub const OPEN_MAX: usize = 100;

/// The condition for the reviews of the calibration `k`. Its second part lets the partial index serve.
const OF_CALIBRATION: &str = "FROM review r WHERE r.calibration = k.id AND r.calibration <> ''";

record! {
    /// A calibration.
    #[derive(ts_rs::TS)]
    pub struct Calibration in "calibration" {
        pub id: String,
        #[serde(skip)]
        pub domain: String,
        pub conversation: ConversationId,
        pub agent: String,
        pub queue: String,
        pub scorecard: String,
        pub version: i64,
        pub created_by: String,
        pub created_at: i64,
        pub closed_at: Option<i64>,
    }
}

record! {
    /// A calibration with the names and counts that a list shows.
    #[derive(ts_rs::TS)]
    pub struct CalibrationRow {
        #[serde(flatten)]
        pub calibration: Calibration,
        pub agent_name: String,
        pub scorecard_name: String,
        pub reviewers: i64,
        pub submitted: i64,
    }
}

/// A page of calibrations, newest first.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
pub struct CalibrationPage {
    /// Its calibrations.
    pub rows: Vec<CalibrationRow>,
    /// The position of the next page, if there is one.
    pub next: Option<String>,
}

/// The calibrations that a user may see.
#[derive(Debug, Clone, Copy)]
pub struct Visible<'a> {
    /// Their domain.
    pub domain: &'a str,
    /// A user who must take part in them; without one, all.
    pub participant: &'a str,
    /// The user's own agent, whose work is left out; optional.
    pub own_agent: &'a str,
}

impl Visible<'_> {
    fn select(self) -> Statement {
        let sql = format!(
            "SELECT {}, (SELECT name FROM resource WHERE id = k.agent), (SELECT name FROM scorecard WHERE id = k.scorecard),
                (SELECT COUNT(*) {OF_CALIBRATION}), (SELECT COUNT(r.score) {OF_CALIBRATION})
            FROM calibration k WHERE k.domain = ?",
            Calibration::columns("k")
        );
        let mut select = Statement::default();
        select.push(&sql, args![self.domain]);
        select.filter(&format!("EXISTS (SELECT 1 {OF_CALIBRATION} AND r.reviewer = ?)"), self.participant);
        select.filter("k.agent <> ?", self.own_agent);
        select
    }
}

/// A page of calibrations, from `next` of the previous one.
pub async fn page(db: &Db, visible: Visible<'_>, before: &str) -> Result<CalibrationPage> {
    let mut select = visible.select();
    select.filter("k.id < ?", before);
    select.push(&format!("ORDER BY k.id DESC LIMIT {}", PAGE + 1), args![]);
    let mut rows: Vec<CalibrationRow> = db.all(&select.sql, select.parameters).await?;
    let next = (rows.len() > PAGE).then(|| rows[PAGE - 1].calibration.id.clone());
    rows.truncate(PAGE);
    Ok(CalibrationPage { rows, next })
}

/// One calibration.
pub async fn get(db: &Db, visible: Visible<'_>, id: &str) -> Result<CalibrationRow> {
    let mut select = visible.select();
    select.push("AND k.id = ?", args![id]);
    db.one(&select.sql, select.parameters).await?.ok_or(Error::Unknown("calibration"))
}

/// A calibration's reviews with their reviewers' names, in the order of those.
pub async fn reviews_of(db: &Db, id: &str) -> Result<Vec<(Review, String)>> {
    let sql = format!(
        "SELECT {}, u.name FROM review r LEFT JOIN staff u ON u.id = r.reviewer
        WHERE r.calibration = $1 AND r.calibration <> '' ORDER BY LOWER(u.name), r.id",
        Review::columns("r")
    );
    db.all(&sql, args![id]).await
}

/// Refuses too few or too many reviewers.
pub fn check_size(reviewers: usize) -> Result {
    if reviewers < 2 {
        return Err(Error::invalid(wording!("calibration_needs_reviewers", "choose at least two reviewers")));
    }
    limits::count("reviewers", reviewers, REVIEWERS_MAX)
}

/// Creates a calibration with a review for each of some different users, and returns its id.
pub async fn create(
    tx: &Tx,
    domain: &str,
    scorecard: &Scorecard,
    subject: &Subject,
    reviewers: &[String],
    created_by: &str,
) -> Result<String> {
    check_size(reviewers.len())?;
    let sql = "SELECT COUNT(*) FROM calibration WHERE domain = $1 AND closed_at IS NULL";
    let open: i64 = tx.one(sql, args![domain]).await?.unwrap_or(0);
    limits::count("open calibrations", open as usize + 1, OPEN_MAX)?;
    let calibration = Calibration {
        id: new_id(),
        domain: domain.to_owned(),
        conversation: subject.conversation.clone(),
        agent: subject.agent.clone(),
        queue: subject.queue.clone(),
        scorecard: scorecard.id.clone(),
        version: scorecard.version,
        created_by: created_by.to_owned(),
        created_at: tx.now(),
        closed_at: None,
    };
    Write::insert_record(&calibration).run(tx).await?;
    for reviewer in reviewers {
        let assignment =
            Assignment { domain, scorecard, reviewer, created_by, seed: "", calibration: &calibration.id };
        reviews::create(tx, &assignment, subject.clone()).await?;
    }
    Ok(calibration.id)
}

/// Deletes those of a calibration's reviews that meet a condition, with their texts.
async fn delete_reviews(tx: &Tx, calibration: &Calibration, condition: &str) -> Result {
    // Every step of a review takes this lock, so none is submitted between the two statements.
    texts::lock_thread(tx, &calibration.conversation).await?;
    let reviews = format!("FROM review WHERE calibration = $1 AND calibration <> '' AND {condition}");
    tx.run(&format!("DELETE FROM review_text WHERE review IN (SELECT id {reviews})"), args![calibration.id])
        .await?;
    tx.run(&format!("DELETE {reviews}"), args![calibration.id]).await
}

/// Closes a calibration, which reveals its answers. The reviews that are not submitted go, since they are no longer blind.
pub async fn close(tx: &Tx, calibration: &Calibration) -> Result {
    delete_reviews(tx, calibration, "state = 'to_do'").await?;
    Write::update("calibration", values![id = calibration.id], values![closed_at = tx.now()])
        .only_if("closed_at IS NULL")
        .run(tx)
        .await
}

/// Deletes a calibration with its reviews.
pub async fn delete(tx: &Tx, calibration: &Calibration) -> Result {
    delete_reviews(tx, calibration, "TRUE").await?;
    Write::delete("calibration", values![id = calibration.id]).run(tx).await
}
