//! Calls about imports. The page sends its file slice by slice: to count its rows, to preview them, and to store them.

use super::Caller;
use crate::api::{answers, requests};
use crate::cluster::Cluster;
use crate::imports::sheet::{Cursor, Sheet, Slice};
use crate::imports::{Change, Job, Key, Kind, Options, Outcome, Part, Row, Seen, Step};
use crate::problem::Refusal;
use crate::{Problem, Result, http};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::users::Role;

requests! {
    pub(super) struct ImportSlice {
        kind: Kind,
        options: Options,
        /// The name of the file, for the audit log.
        name: String,
        /// The bytes of the whole file.
        size: u64,
        /// `next` of the former slice.
        cursor: Option<Cursor>,
        /// The file's bytes from the cursor on, in base64.
        data: String,
        /// The keys of this slice that earlier slices had.
        earlier: Vec<EarlierKey>,
        /// For a preview: only `next` is wanted.
        count_only: bool,
        /// `entry` of the former slice that was stored.
        entry: String,
    }

    pub(super) struct EarlierKey {
        key: Key,
        line: u32,
    }
}

answers! {
    pub(super) struct ImportPart {
        rows: Vec<ImportRow>,
        notes: Vec<Refusal>,
        /// The queues that rows name and the domain lacked.
        missing_queues: Vec<String>,
        next: Cursor,
        /// The import's entry in the audit log, once something was stored.
        entry: String,
    }

    pub(super) struct ImportRow {
        line: u32,
        name: String,
        outcome: ImportOutcome,
        changes: Vec<Change>,
        cause: Option<Refusal>,
        /// Hashes of what names its record.
        keys: Vec<Key>,
    }

    #[serde(rename_all = "lowercase")]
    enum ImportOutcome {
        New,
        Changed,
        Unchanged,
        Bad,
    }
}

impl From<Row> for ImportRow {
    fn from(Row { line, name, outcome, keys }: Row) -> Self {
        let (outcome, changes, cause) = match outcome {
            Outcome::New(changes) => (ImportOutcome::New, changes, None),
            Outcome::Changed(changes) => (ImportOutcome::Changed, changes, None),
            Outcome::Unchanged => (ImportOutcome::Unchanged, Vec::new(), None),
            Outcome::Bad(problem) => (ImportOutcome::Bad, Vec::new(), Some(problem.refusal())),
        };
        Self { line, name, outcome, changes, cause, keys }
    }
}

impl From<Part> for ImportPart {
    fn from(Part { rows, notes, missing_queues, next }: Part) -> Self {
        Self {
            rows: rows.into_iter().map(ImportRow::from).collect(),
            notes: notes.iter().map(Problem::refusal).collect(),
            missing_queues,
            next,
            entry: String::new(),
        }
    }
}

impl ImportSlice {
    async fn read(&mut self, caller: &Caller) -> Result<Slice> {
        let sheet = Sheet::new(self.kind, self.options, self.size)?;
        let bytes =
            BASE64_STANDARD.decode(&self.data).map_err(|_| Problem::invalid("the data is not base64"))?;
        let cursor = self.cursor.take();
        http::apart_for(&caller.user.account, &caller.user.id, move || sheet.read(&bytes, cursor)).await?
    }

    fn seen(&self) -> Seen {
        Seen(self.earlier.iter().map(|earlier| (earlier.key, earlier.line)).collect())
    }

    fn job<'a>(&self, caller: &'a Caller, cluster: &'a Cluster) -> Job<'a> {
        let Caller { domain, user, .. } = caller;
        Job { store: caller.store(), cluster, domain, user, kind: self.kind, options: self.options }
    }
}

pub(super) async fn preview(caller: &Caller, mut request: ImportSlice) -> Result<ImportPart> {
    let slice = request.read(caller).await?;
    if request.count_only {
        return Ok(Part {
            rows: Vec::new(),
            notes: Vec::new(),
            missing_queues: Vec::new(),
            next: slice.next,
        }
        .into());
    }
    let cluster = caller.cluster(Role::Administrator)?;
    Ok(request.job(caller, &cluster).run(slice, &mut request.seen(), Step::Preview).await?.into())
}

pub(super) async fn apply(caller: &Caller, mut request: ImportSlice) -> Result<ImportPart> {
    let slice = request.read(caller).await?;
    let cluster = caller.cluster(Role::Administrator)?;
    let job = request.job(caller, &cluster);
    let entry = job.audit_entry(&request.entry, &request.name).await?;
    let part = job.apply(slice, &mut request.seen(), &entry).await?;
    Ok(ImportPart { entry, ..part.into() })
}
