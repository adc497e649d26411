//! Imports and exports of people, queues, contacts and templates as CSV, and imports of cases.
//!
//! A file goes in parts, and nothing of it is stored between them: its holder, a page or the command, keeps the
//! [`sheet::Cursor`] and the keys of earlier rows. So any instance can take any part, and memory does not grow with the file.

mod cases;
mod cells;
mod command;
mod contacts;
pub mod export;
mod people;
mod queue_names;
mod queues;
mod report;
mod rights;
mod shared_addresses;
pub mod sheet;
mod shown;
mod templates;

pub use command::{Import, Progress};
pub use report::{Change, Outcome, Row};
pub use report::{Key, Seen};
pub use rights::Importer;

use self::sheet::{Cursor, Slice};
use messages::accounts::audit;
use messages::accounts::domains::Domain;
use messages::base::limits;
use messages::organisation::rights::Right;
use messages::{Store, wording};
use serde::Deserialize;
use web_base::cluster::Cluster;
use web_base::{Problem, Result};

/// The content of a file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize, ts_rs::TS)]
#[serde(rename_all = "lowercase")]
#[ts(rename = "ImportKind")]
pub enum Kind {
    /// Users with their desks, by e-mail address.
    #[default]
    People,
    /// Customers, by any of their addresses.
    Contacts,
    /// A text of a template in each row.
    Templates,
    /// A message of another system's case in each row.
    Cases,
    /// Queues with their targets and dispositions, by name.
    Queues,
}

impl Kind {
    pub fn from_word(word: &str) -> Option<Self> {
        [Self::People, Self::Contacts, Self::Templates, Self::Cases, Self::Queues]
            .into_iter()
            .find(|kind| kind.word() == word)
    }

    fn word(self) -> &'static str {
        match self {
            Self::People => "people",
            Self::Contacts => "contacts",
            Self::Templates => "templates",
            Self::Cases => "cases",
            Self::Queues => "queues",
        }
    }

    /// The right to import and to export it.
    pub fn right(self) -> Right {
        match self {
            Self::People => Right::ManagePeople,
            Self::Contacts => Right::ManageCustomerData,
            Self::Templates => Right::ManageTemplates,
            Self::Cases => Right::ImportCases,
            Self::Queues => Right::ManageRouting,
        }
    }

    fn file_rows_max(self) -> u32 {
        if matches!(self, Self::Contacts | Self::Cases) { 250_000 } else { 10_000 }
    }

    /// So many are written within about a second.
    fn part_rows_max(self) -> usize {
        if self == Self::Contacts { 500 } else { 100 }
    }
}

/// The choices of an import.
#[derive(Debug, Clone, Copy, Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ImportOptions")]
pub struct Options {
    /// For people: an unknown queue is created, and its rows are not refused.
    pub create_queues: bool,
    /// For people: the same for an unknown team.
    pub create_teams: bool,
    /// For contacts: an unknown column is a field, and is not left out.
    pub keep_columns: bool,
}

/// Whether rows are only checked, or also stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Step {
    Preview,
    Apply,
}

/// An import by a user into a domain.
pub struct Job<'a> {
    pub store: &'a Store,
    /// It acts as an administrator.
    pub cluster: &'a Cluster,
    pub domain: &'a Domain,
    pub actor: audit::Actor,
    pub importer: &'a dyn Importer,
    pub kind: Kind,
    pub options: Options,
}

/// The result of a part of a file.
pub struct Part {
    pub rows: Vec<Row>,
    /// What the user should know of the reading, although no row was refused for it.
    pub notes: Vec<Problem>,
    /// The queues that rows name and the domain lacked.
    pub missing_queues: Vec<String>,
    /// The same for teams.
    pub missing_teams: Vec<String>,
    pub next: Cursor,
}

impl Part {
    pub fn without_rows(notes: Vec<Problem>, next: Cursor) -> Self {
        Self { rows: Vec::new(), notes, missing_queues: Vec::new(), missing_teams: Vec::new(), next }
    }
}

impl Job<'_> {
    pub async fn run(&self, slice: Slice, seen: &mut Seen, step: Step) -> Result<Part> {
        let Slice { records, notes, next } = slice;
        let mut part = Part::without_rows(notes, next);
        match self.kind {
            Kind::People => people::run(self, &records, seen, step, &mut part).await?,
            Kind::Contacts => contacts::run(self, &records, seen, step, &mut part).await?,
            Kind::Queues => queues::run(self, &records, seen, step, &mut part).await?,
            Kind::Cases => cases::run(self, &records, step, &mut part).await?,
            Kind::Templates => templates::run(self, &records, seen, step, &mut part).await?,
        }
        if let Some(Row { line, .. }) = part.rows.iter().find(|row| !row.notes.is_empty()) {
            part.notes.push(Problem::wrong(wording!(
                "import_values_left_out",
                "some rows are imported without one of their values: see their notes, as in line {line}",
                line
            )));
        }
        Ok(part)
    }

    /// The import's one entry in the audit log: that of its previous part, or a new one.
    pub async fn audit_entry(&self, former: &str, file: &str) -> Result<String> {
        let action = format!("import/{}", self.kind.word());
        let subject = format!("{}, {file:.*}", self.domain.id, limits::NAME_MAX);
        if messages::staff::imports::is_under_way(self.store, &self.actor, &action, &subject, former).await? {
            return Ok(former.to_owned());
        }
        Ok(audit::begin(self.store, &self.actor, &action, &subject).await?)
    }

    /// Stores a part, and notes the outcome in the audit log.
    pub async fn apply(&self, slice: Slice, seen: &mut Seen, entry: &str) -> Result<Part> {
        let part = self.run(slice, seen, Step::Apply).await;
        let outcome = part.as_ref().err().map_or("OK", |problem| &problem.reason);
        if let Err(error) = audit::finish(self.store, entry, outcome, &Default::default()).await {
            tracing::warn!(entry, outcome, %error, "an entry of the audit log lacks its outcome");
        }
        part
    }
}
