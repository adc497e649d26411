//! An import from a file on this machine, without a running instance.

use super::rights::Operator;
use super::sheet::{Cursor, SLICE_BYTES, Sheet, Slice};
use super::{Job, Kind, Options, Row, Seen, Step};
use access::token::Role;
use futures::future::BoxFuture;
use messages::accounts::audit;
use messages::accounts::domains::{Domain, EVENTS};
use messages::{Store, leases};
use std::io::SeekFrom;
use std::path::Path;
use tokio::fs::File;
use tokio::io::{AsyncReadExt, AsyncSeekExt};
use web_base::cluster::{Actor, Cluster, changes};
use web_base::{Config, Problem, Result};

/// The name of the command in the audit log and in the cluster's events.
const ACTOR: &str = "command line";

/// An import by an operator.
#[allow(missing_docs, reason = "the names say it all")]
pub struct Import<'a> {
    /// The connection to the cluster, which only an import of people or queues needs.
    pub config: &'a Config,
    pub store: &'a Store,
    /// The domain of the people, queues or templates. Contacts belong to its account.
    pub domain: &'a Domain,
    /// The content of the file.
    pub kind: Kind,
    pub options: Options,
    /// Whether nothing is stored.
    pub is_dry_run: bool,
}

/// The result of one part of the file.
#[allow(missing_docs, reason = "the names say it all")]
pub struct Progress {
    pub rows: Vec<Row>,
    /// Notes on the reading. Each kind comes once in a file.
    pub notes: Vec<Problem>,
    /// The queues that its rows name and the domain lacked.
    pub missing_queues: Vec<String>,
    /// The same for teams.
    pub missing_teams: Vec<String>,
    /// The rows of the whole file.
    pub total: u32,
}

fn unreadable(error: std::io::Error) -> Problem {
    Problem::invalid(format!("the file cannot be read: {error}"))
}

/// The slices of a file.
struct Reader {
    file: File,
    sheet: Sheet,
    cursor: Option<Cursor>,
}

impl Reader {
    async fn next(&mut self) -> Result<Option<Slice>> {
        if self.cursor.as_ref().is_some_and(|cursor| self.sheet.ends_at(cursor)) {
            return Ok(None);
        }
        let offset = self.cursor.as_ref().map_or(0, |cursor| cursor.offset);
        self.file.seek(SeekFrom::Start(offset.into())).await.map_err(unreadable)?;
        let mut bytes = Vec::with_capacity(SLICE_BYTES);
        (&mut self.file).take(SLICE_BYTES as u64).read_to_end(&mut bytes).await.map_err(unreadable)?;
        let slice = self.sheet.read(&bytes, self.cursor.take())?;
        self.cursor = Some(slice.next.clone());
        Ok(Some(slice))
    }
}

impl<'a> Import<'a> {
    /// Imports a file. If an instance is running, this returns once the new queues and desks are visible there.
    pub fn run(self, path: &'a Path, report: &'a mut (dyn FnMut(Progress) + Send)) -> BoxFuture<'a, Result> {
        Box::pin(async move {
            let (store, domain) = (self.store, self.domain);
            let has_follower = !leases::free(store, EVENTS).await?.contains(&domain.id);
            let work = self.import(path, report);
            if has_follower { changes::visibly(store, work).await } else { work.await }
        })
    }

    /// Reads the whole file, so that one which is broken or too long changes nothing; then imports it.
    fn import(self, path: &'a Path, report: &'a mut (dyn FnMut(Progress) + Send)) -> BoxFuture<'a, Result> {
        Box::pin(async move {
            let mut reader = self.open(path).await?;
            while reader.next().await?.is_some() {}
            let total = reader.cursor.take().map_or(0, |cursor| cursor.rows);

            let Self { store, domain, kind, options, .. } = self;
            let actor = Actor {
                role: Role::Administrator,
                name: ACTOR.to_owned(),
                ..Actor::service(&domain.account)
            };
            let cluster = Cluster::new(self.config, store.clock())?.acting(actor);
            let actor = audit::Actor::operator(&domain.account);
            let job = Job { store, cluster: &cluster, domain, actor, importer: &Operator, kind, options };
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let entry = if self.is_dry_run { None } else { Some(job.audit_entry("", &name).await?) };
            let (mut seen, mut noted) = (Seen::default(), std::collections::HashSet::new());
            while let Some(slice) = reader.next().await? {
                let mut part = match &entry {
                    Some(entry) => job.apply(slice, &mut seen, entry).await?,
                    None => job.run(slice, &mut seen, Step::Preview).await?,
                };
                part.notes.retain(|note| noted.insert(note.sentence()));
                report(Progress {
                    rows: part.rows,
                    notes: part.notes,
                    missing_queues: part.missing_queues,
                    missing_teams: part.missing_teams,
                    total,
                });
            }
            Ok(())
        })
    }

    async fn open(&self, path: &Path) -> Result<Reader> {
        let metadata = tokio::fs::metadata(path).await.map_err(unreadable)?;
        if !metadata.is_file() {
            return Err(Problem::invalid("this is a folder or a pipe: give a file, since it is read twice"));
        }
        let sheet = Sheet::new(self.kind, self.options, metadata.len())?;
        Ok(Reader { file: File::open(path).await.map_err(unreadable)?, sheet, cursor: None })
    }
}
