//! The endpoints for imports. The page sends its file slice by slice: to count its rows, to preview them, and to store
//! them.

use base64::prelude::{BASE64_STANDARD, Engine};
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::cluster::Cluster;
use web_base::problem::Refusal;
use web_base::{Problem, Result, http};
use web_services::imports::sheet::{Column, Cursor, Heading, Sheet, Slice};
use web_services::imports::{Change, Job, Key, Kind, Options, Outcome, Part, Row, Seen, Step};

requests! {
    pub(crate) struct ImportSlice {
        kind: Kind,
        options: Options,
        /// The name of the file, for the audit log.
        name: String,
        /// The bytes of the whole file.
        size: u64,
        /// `next` of the previous slice.
        cursor: Option<Cursor>,
        /// The file's bytes from the cursor on, in base64.
        data: String,
        /// The keys of this slice that earlier slices had.
        earlier: Vec<EarlierKey>,
        /// For a preview: only `next` is wanted.
        count_only: bool,
        /// For a preview: only `headings` is wanted.
        headings_only: bool,
        /// The columns that the user has assigned manually.
        assigned: Vec<ImportAssignment>,
        /// `entry` of the previous slice that was stored.
        entry: String,
    }

    pub(crate) struct ImportAssignment {
        title: String,
        column: Option<Column>,
    }

    pub(crate) struct EarlierKey {
        key: Key,
        line: u32,
    }
}

answers! {
    pub(crate) struct ImportPart {
        headings: Vec<Heading>,
        rows: Vec<ImportRow>,
        notes: Vec<Refusal>,
        /// The queues that rows name and the domain lacked.
        missing_queues: Vec<String>,
        /// The same for teams.
        missing_teams: Vec<String>,
        next: Cursor,
        /// The import's entry in the audit log, once something was stored.
        entry: String,
    }

    pub(crate) struct ImportRow {
        line: u32,
        name: String,
        outcome: ImportOutcome,
        changes: Vec<Change>,
        cause: Option<Refusal>,
        notes: Vec<Refusal>,
        /// Hashes of what names its record.
        keys: Vec<Key>,
        /// Those of them that another person's row may have too.
        shared_keys: Vec<Key>,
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
    fn from(Row { line, name, outcome, notes, keys, shared_keys }: Row) -> Self {
        let (outcome, changes, cause) = match outcome {
            Outcome::New(changes) => (ImportOutcome::New, changes, None),
            Outcome::Changed(changes) => (ImportOutcome::Changed, changes, None),
            Outcome::Unchanged => (ImportOutcome::Unchanged, Vec::new(), None),
            Outcome::Bad(problem) => (ImportOutcome::Bad, Vec::new(), Some(problem.refusal())),
        };
        let notes = notes.iter().map(Problem::refusal).collect();
        Self { line, name, outcome, changes, cause, notes, keys, shared_keys }
    }
}

impl From<Part> for ImportPart {
    fn from(Part { rows, notes, missing_queues, missing_teams, next }: Part) -> Self {
        Self {
            headings: Vec::new(),
            rows: rows.into_iter().map(ImportRow::from).collect(),
            notes: notes.iter().map(Problem::refusal).collect(),
            missing_queues,
            missing_teams,
            next,
            entry: String::new(),
        }
    }
}

impl ImportPart {
    fn without_rows(next: Cursor) -> Self {
        Part::without_rows(Vec::new(), next).into()
    }
}

impl ImportSlice {
    fn open(&self) -> Result<(Sheet, Vec<u8>)> {
        let assigned = self.assigned.iter().map(|one| (one.title.clone(), one.column.clone())).collect();
        let sheet = Sheet::new(self.kind, self.options, self.size)?.with_columns(assigned);
        let bytes =
            BASE64_STANDARD.decode(&self.data).map_err(|_| Problem::invalid("the data is not base64"))?;
        Ok((sheet, bytes))
    }

    async fn read(&mut self, caller: &Caller) -> Result<Slice> {
        let (sheet, bytes) = self.open()?;
        let cursor = self.cursor.take();
        http::parse_off_thread_for(&caller.user.account, &caller.user.id, move || sheet.read(&bytes, cursor))
            .await?
    }

    fn seen(&self) -> Seen {
        Seen(self.earlier.iter().map(|earlier| (earlier.key, earlier.line)).collect())
    }

    fn job<'a>(&self, caller: &'a Caller, cluster: &'a Cluster) -> Job<'a> {
        Job {
            store: caller.store(),
            cluster,
            domain: &caller.domain,
            actor: caller.audit_actor(),
            importer: caller,
            kind: self.kind,
            options: self.options,
        }
    }
}

pub(crate) async fn preview(caller: &Caller, mut request: ImportSlice) -> Result<ImportPart> {
    caller.require(request.kind.right())?;
    if request.headings_only {
        let (sheet, bytes) = request.open()?;
        let (headings, next) =
            http::parse_off_thread_for(&caller.user.account, &caller.user.id, move || sheet.headings(&bytes))
                .await??;
        return Ok(ImportPart { headings, ..ImportPart::without_rows(next) });
    }
    let slice = request.read(caller).await?;
    if request.count_only {
        return Ok(ImportPart::without_rows(slice.next));
    }
    let cluster = caller.admin_cluster();
    Ok(request.job(caller, &cluster).run(slice, &mut request.seen(), Step::Preview).await?.into())
}

pub(crate) async fn apply(caller: &Caller, mut request: ImportSlice) -> Result<ImportPart> {
    caller.require(request.kind.right())?;
    let slice = request.read(caller).await?;
    let cluster = caller.admin_cluster();
    let job = request.job(caller, &cluster);
    let entry = job.audit_entry(&request.entry, &request.name).await?;
    let part = job.apply(slice, &mut request.seen(), &entry).await?;
    Ok(ImportPart { entry, ..part.into() })
}
