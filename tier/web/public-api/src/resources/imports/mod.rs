//! Takes over companies, contacts and cases from another system, many in a request.

pub(crate) mod cases;
pub(crate) mod customers;

use crate::call::Call;
use crate::values::{NoInput, choices, inputs, outputs};
use messages::base::limits::{self, PAGE};
use messages::imports::{self, Imported, Outcome};
use tokio::time::Instant;
use web_base::http::REQUEST_MAX;
use web_base::{Problem, Result};

/// Each holds a connection to the database, and live messages need the others.
const AT_ONCE_MAX: u32 = 4;

choices! {
    /// `kept`: the record has changes that were left out, because it was changed or erased here. `refused`: nothing was
    /// stored, and the warning says why.
    enum ImportOutcome { Created, Updated, Unchanged, Kept, Refused }
}

outputs! {
    pub(crate) struct ImportResults {
        /// One for each record of the request, in its order.
        data: Vec<ImportResult>,
    }

    struct ImportResult {
        /// The record's id in the other system.
        source_id: String,
        /// Its id here.
        id: Option<String>,
        outcome: ImportOutcome,
        /// What was left out or changed on the way, for people.
        warnings: Vec<String>,
        /// For a case: the `external_id`s of the given messages that it lacked.
        new_message_ids: Vec<String>,
    }

    /// What imports have brought, and is still there.
    pub(crate) struct ImportSummary {
        /// The account's companies, counted once for each `source_id`.
        companies: i64,
        /// The account's contacts, counted once for each `source_id`.
        contacts: i64,
        /// The workspace's cases.
        cases: i64,
        /// New cases get higher numbers than this.
        last_case_number: i64,
    }
}

inputs! {
    pub(crate) struct CaseNumbers {
        /// New cases get higher numbers than this, so that imported ones can keep theirs. It cannot be lowered.
        #[schemars(range(max = u32::MAX))]
        last_case_number: u32,
    }
}

impl ImportResult {
    fn new(source_id: String, imported: Imported) -> Self {
        let outcome = match imported.outcome {
            Outcome::Created => ImportOutcome::Created,
            Outcome::Updated => ImportOutcome::Updated,
            Outcome::Unchanged => ImportOutcome::Unchanged,
            Outcome::Kept => ImportOutcome::Kept,
        };
        let id = crate::values::non_empty(&imported.id);
        let warnings = imported.warnings.iter().map(ToString::to_string).collect();
        Self { source_id, id, outcome, warnings, new_message_ids: imported.new_message_ids }
    }

    fn refused(source_id: String, problem: &Problem) -> Self {
        let warnings = vec![problem.to_string()];
        Self { source_id, id: None, outcome: ImportOutcome::Refused, warnings, new_message_ids: Vec::new() }
    }
}

/// Imports records one after another. A refusal concerns only its record, while an outage fails the request, which can
/// safely be sent again.
async fn each<Record, Work: Future<Output = Result<Imported>>>(
    call: &Call,
    records: Vec<Record>,
    source_id: fn(&Record) -> String,
    import: impl Fn(Record) -> Work,
) -> Result<ImportResults> {
    limits::count("records", records.len(), PAGE)?;
    let _slot =
        call.caller.tier.limiter.hold(AT_ONCE_MAX, "imports of this account at once", &call.key.account)?;
    let (mut data, begun) = (Vec::new(), Instant::now());
    for record in records {
        let source_id = source_id(&record);
        if begun.elapsed() < REQUEST_MAX / 4 {
            call.caller.tier.load.yield_to_conversations().await;
        }
        data.push(match import(record).await {
            Ok(imported) => ImportResult::new(source_id, imported),
            Err(problem) if problem.is_transient() => return Err(problem),
            Err(problem) => ImportResult::refused(source_id, &problem),
        });
    }
    Ok(ImportResults { data })
}

pub(crate) async fn summary(call: &Call, _: NoInput) -> Result<ImportSummary> {
    let counts = imports::counts(call.store(), &call.key.account, &call.caller.domain.id).await?;
    let imports::Counts { companies, contacts, cases, last_case_number } = counts;
    Ok(ImportSummary { companies, contacts, cases, last_case_number })
}

pub(crate) async fn set_case_numbers(call: &Call, wanted: CaseNumbers) -> Result<ImportSummary> {
    let tx = call.store().begin().await?;
    imports::reserve_case_numbers(&tx, &call.key.account, wanted.last_case_number.into()).await?;
    tx.commit().await?;
    summary(call, NoInput {}).await
}
