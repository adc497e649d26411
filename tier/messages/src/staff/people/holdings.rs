//! What a user still holds, in all of the account's domains.

use crate::staff::users::{PASSWORD_LINK, User};
use crate::{Db, Result};

/// The most things of one kind that are read.
pub const READ_MAX: usize = 1_000;

words! {
    /// In the order in which they matter when the user leaves.
    #[derive(ts_rs::TS)]
    pub enum HoldingKind {
        ApiKey = "api_key",
        ReportKey = "report_key",
        WallboardLink = "wallboard_link",
        /// An invitation, or the reset of a password.
        PasswordLink = "password_link",
        SignInLink = "sign_in_link",
        CalendarLink = "calendar_link",
        MailedReport = "mailed_report",
        /// An unsolved case that the user owns.
        Case = "case",
        /// A review that the user has yet to do.
        Review = "review",
        /// The same within a calibration.
        Calibration = "calibration",
        /// A published shift that has not ended.
        Shift = "shift",
    }
}

record! {
    /// One thing that a user holds.
    #[derive(ts_rs::TS)]
    pub struct Holding {
        /// Empty for a link that belongs to no domain.
        #[serde(skip)]
        pub domain: String,
        /// What the address of its page needs: an id, a case's number, or a shift's week.
        pub id: String,
        /// Its own, that of a case's queue, or that of a review's agent; optional.
        pub name: String,
        /// A key's or wallboard link's last use, a link's expiry, a report's next e-mail, a shift's start, or else its creation.
        pub at: Option<i64>,
        /// The queue and the agent of a case or a review, which decide who may see it.
        #[serde(skip)]
        pub queue: String,
        #[serde(skip)]
        pub agent: String,
    }
}

/// The first [`READ_MAX`] things of a kind. A default report has its id in place of a name.
pub async fn of(db: &Db, user: &User, kind: HoldingKind) -> Result<Vec<Holding>> {
    use HoldingKind::*;
    let named = |table: &str, condition: &str| {
        format!(
            "SELECT domain, id, name, used_at, '', '' FROM {table}
            WHERE {condition} AND revoked_at IS NULL ORDER BY LOWER(name), id"
        )
    };
    let links = |like: &str| {
        format!(
            "SELECT '', '', '', expires_at, '', '' FROM link
            WHERE staff = $1 AND uses > 0 AND expires_at > $2 AND id {like} '{PASSWORD_LINK}%' ORDER BY expires_at"
        )
    };
    let reviews = |id: &str, condition: &str| {
        format!(
            "SELECT r.domain, {id}, COALESCE(a.name, ''), r.created_at, r.queue, r.agent
            FROM review r LEFT JOIN resource a ON a.id = r.agent
            WHERE r.reviewer = $1 AND r.state = 'to_do' AND {condition} ORDER BY r.id"
        )
    };
    let (sql, parameters) = match kind {
        Case | Shift if user.agent.is_empty() => return Ok(Vec::new()),
        ApiKey => (named("api_key", "creator = $1 AND expires_at > $2"), args![user.id, db.now()]),
        ReportKey => (named("report_key", "creator = $1"), args![user.id]),
        WallboardLink => {
            (named("wallboard_link", "account = $1 AND staff = $2"), args![user.account, user.id])
        }
        PasswordLink => (links("LIKE"), args![user.id, db.now()]),
        SignInLink => (links("NOT LIKE"), args![user.id, db.now()]),
        CalendarLink => (
            "SELECT '', '', '', created_at, '', '' FROM calendar_token WHERE staff = $1".to_owned(),
            args![user.id],
        ),
        MailedReport => {
            let sql = "SELECT s.domain, s.id, COALESCE(r.name, s.report), s.due_at, '', ''
                FROM report_schedule s LEFT JOIN saved_report r ON r.id = s.report
                WHERE s.domain IN (SELECT id FROM domain WHERE account = $1) AND s.owner = $2 ORDER BY s.id";
            (sql.to_owned(), args![user.account, user.id])
        }
        Case => {
            let sql = "SELECT c.domain, CAST(c.number AS TEXT), COALESCE(q.name, ''), c.created_at, c.queue, c.owner
                FROM support_case c LEFT JOIN resource q ON q.id = c.queue
                WHERE c.owner = $1 AND c.state IN ('open', 'pending', 'on_hold') AND c.removal = '' ORDER BY c.number";
            (sql.to_owned(), args![user.agent])
        }
        Review => (reviews("r.id", "r.calibration = ''"), args![user.id]),
        Calibration => {
            let is_open =
                "EXISTS (SELECT 1 FROM calibration c WHERE c.id = r.calibration AND c.closed_at IS NULL)";
            (reviews("r.calibration", is_open), args![user.id])
        }
        Shift => {
            let sql = "SELECT domain, week, '', starts_at, '', agent FROM published_shift
                WHERE agent = $1 AND ends_at > $2 ORDER BY starts_at";
            (sql.to_owned(), args![user.agent, db.now()])
        }
    };
    db.all(&format!("{sql} LIMIT {READ_MAX}"), parameters).await
}

/// The domain of each working key of an account whose creator is not recorded.
pub async fn keys_without_creator(db: &Db, account: &str) -> Result<Vec<String>> {
    let sql = "SELECT domain FROM api_key WHERE account = $1 AND creator = '' AND revoked_at IS NULL AND expires_at > $2
        UNION ALL SELECT k.domain FROM report_key k JOIN domain d ON d.id = k.domain
            WHERE d.account = $1 AND k.creator = '' AND k.revoked_at IS NULL";
    db.all(sql, args![account, db.now()]).await
}
