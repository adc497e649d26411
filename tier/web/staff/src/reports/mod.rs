//! The endpoints of the reports: the library, figures and rows, and saved reports.

pub mod report_files;
pub(crate) mod report_keys;
pub(super) mod schedules;

use crate::feature::{Feature, endpoints};
use futures::{StreamExt, TryStreamExt, stream};
use messages::base::limits;
use messages::organisation::rights::Right;
use messages::organisation::rights::Right::{ManageKeys, ViewOwnReports, ViewReports};
use messages::reporting::facts::quality_scores;
use messages::wording;
use reports::library::{Reader, Report, Scope, ShownReport, TILES_MAX, View, defaults, saved};
use reports::rows::{self, List, Page, RowQuery};
use reports::{Dictionary, Dimension, Filter, Key, Language, Period, Span, Time, history};
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::problem::Refusal;
use web_base::{Problem, Result};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ViewOwnReports, ViewReports]:
            "reports/library" => library,
            "reports/choices" => choices,
            "reports/ask" => ask,
            "reports/rows" => list_rows,
            "reports/save" => save,
            "reports/delete" => delete,
            "reports/schedules" => schedules::list,
            "reports/schedule" => schedules::save,
            "reports/unschedule" => schedules::delete,
            "reports/send-now" => schedules::send_now;
        [ManageKeys]:
            "report-keys" => report_keys::list,
            "report-keys/create" => report_keys::create,
            "report-keys/change" => report_keys::change,
            "report-keys/revoke" => report_keys::revoke;
    },
    not_audited: &["reports/library", "reports/choices", "reports/ask", "reports/schedules", "report-keys"],
    audit_subjects: &[
        ("reports/", "/name"),
        ("reports/", "/report"),
        ("reports/", "/rows"),
        ("reports/", "/plan/users"),
        ("reports/", "/plan/addresses"),
        ("report-keys/", "/name"),
        ("report-keys/", "/access"),
        ("report-keys/", "/queues"),
    ],
    with_large_body: &[],
};

/// Reports of one request that are worked out at once.
const AT_ONCE: usize = 2;

requests! {
    pub(super) struct LibraryRequest {
        language: Language,
    }

    pub(super) struct AskReports {
        reports: Vec<Report>,
        /// Without it, the days of `span` in `zone`.
        period: Option<Period>,
        span: Span,
        /// UTC if it is empty.
        zone: String,
        /// Each applies to the reports whose data set has its dimension.
        filters: Vec<Filter>,
        /// Business or calendar hours, in place of each report's own choice.
        time: Option<Time>,
        language: Language,
    }
}

#[derive(serde::Deserialize, ts_rs::TS)]
pub(super) struct ReportRowsRequest {
    rows: List,
    query: RowQuery,
    #[serde(default)]
    language: Language,
}

answers! {
    pub(super) struct ReportLibrary {
        dictionary: Dictionary,
        /// The first is the one to open with.
        defaults: Vec<defaults::Entry>,
        saved: Vec<SavedReport>,
        schedules: Vec<schedules::ReportSchedule>,
        scope: Scope,
        may_share: bool,
        may_list_rows: bool,
        /// Whether any quality review has been submitted in the domain.
        has_quality_scores: bool,
        /// Whether the tier has a mail server.
        sends_mail: bool,
        /// The days whose facts the tier has not recorded itself.
        history: Option<history::Note>,
    }

    pub(super) struct SavedReport {
        #[serde(flatten)]
        saved: saved::Saved,
        may_change: bool,
    }

    pub(super) struct ReportChoices {
        /// The dictionary has those that are fixed words.
        values: BTreeMap<Dimension, Vec<Key>>,
        recipients: Vec<schedules::ReportRecipient>,
    }

    pub(super) struct ReportResults {
        period: Period,
        /// One for each report.
        results: Vec<ReportResult>,
    }

    /// A report that is refused does not affect the results of the others.
    #[serde(untagged)]
    enum ReportResult {
        Shown(Box<ShownReport>),
        Refused { refusal: Refusal },
    }
}

fn reader_of(caller: &Caller) -> Reader<'_> {
    Reader { user: &caller.user, domain: &caller.domain, permissions: &caller.permissions }
}

fn check_may_list_rows(caller: &Caller) -> Result {
    let reader = reader_of(caller);
    if reader.scope() != Scope::Own && !reader.may_list_rows() {
        return Err(web_base::auth::caller::missing_right(Right::ViewConversations));
    }
    reader.may_list_rows().then_some(()).ok_or_else(|| {
        Problem::forbidden(wording!(
            "no_own_history",
            "agents have no history in this workspace: ask a supervisor"
        ))
    })
}

fn for_page(caller: &Caller, saved: saved::Saved) -> SavedReport {
    SavedReport { may_change: saved.may_be_changed_by(reader_of(caller).author()), saved }
}

pub(super) async fn library(caller: &Caller, request: LibraryRequest) -> Result<ReportLibrary> {
    let (store, reader) = (caller.store(), reader_of(caller));
    let mut saved = saved::list(store, &caller.domain.id, reader_of(caller).author()).await?;
    saved.retain(|saved| reader.may_open(&saved.draft.definition.content));
    Ok(ReportLibrary {
        dictionary: reports::dictionary(request.language),
        defaults: reader.defaults(request.language),
        saved: saved.into_iter().map(|saved| for_page(caller, saved)).collect(),
        schedules: schedules::list(caller, Nothing {}).await?,
        scope: reader.scope(),
        may_share: caller.has(Right::Share),
        may_list_rows: reader.may_list_rows(),
        has_quality_scores: quality_scores::exist_in(store, &caller.domain.id).await?,
        sends_mail: caller.tier.config.smtp.is_some(),
        history: history::note(store, &caller.domain.id).await?,
    })
}

pub(super) async fn choices(caller: &Caller, _: Nothing) -> Result<ReportChoices> {
    Ok(ReportChoices {
        values: reader_of(caller).choices(caller.store()).await?,
        recipients: schedules::recipients(caller).await?,
    })
}

pub(super) async fn ask(caller: &Caller, request: AskReports) -> Result<ReportResults> {
    let AskReports { reports, period, span, zone, filters, time, language } = request;
    limits::count("tiles", reports.len(), TILES_MAX)?;
    Filter::check_all(&filters)?;
    let period = match period {
        Some(period) => period,
        None => span.period(caller.store().now(), if zone.is_empty() { "UTC" } else { &zone })?,
    };
    period.check()?;
    let view = View { filters, time, ..View::of(period, language) }.shared_by(reports.len());
    let results = stream::iter(reports).map(|report| result_of(caller, report, &view));
    let results = results.buffered(AT_ONCE).try_collect().await?;
    Ok(ReportResults { period: view.period, results })
}

async fn result_of(caller: &Caller, report: Report, view: &View) -> Result<ReportResult> {
    match report.show(caller.store(), &reader_of(caller).rights(), view).await.map_err(Problem::from) {
        Ok(shown) => Ok(ReportResult::Shown(Box::new(shown))),
        Err(problem) if problem.is_transient() => Err(problem),
        Err(problem) => Ok(ReportResult::Refused { refusal: problem.refusal() }),
    }
}

pub(super) async fn list_rows(caller: &Caller, request: ReportRowsRequest) -> Result<Page> {
    check_may_list_rows(caller)?;
    let rights = reader_of(caller).rights();
    Ok(rows::page(caller.store(), &rights, request.rows, &request.query, request.language).await?)
}

pub(super) async fn save(caller: &Caller, draft: saved::Draft) -> Result<SavedReport> {
    let tx = caller.store().begin().await?;
    let saved = saved::save(&tx, &caller.domain.id, reader_of(caller).author(), draft).await?;
    tx.commit().await?;
    Ok(for_page(caller, saved))
}

pub(super) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    saved::delete(&tx, &caller.domain.id, reader_of(caller).author(), &id).await?;
    super::done(tx).await
}
