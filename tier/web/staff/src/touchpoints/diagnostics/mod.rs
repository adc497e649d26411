//! The diagnostics of a touchpoint or connection, for a bug report.
//!
//! They have no free text: neither names nor a provider's messages, which may quote a secret or a customer.

mod settings;

use super::settings::OfTouchpoint;
use crate::connections;
use messages::accounts::daily_limits::{self, Limit};
use messages::touchpoints::health::{self, Direction, LoggedRequest};
use messages::touchpoints::queued_work::{self, AppliedLimits, JobCount};
use outside::Trace;
use outside::form::Values;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, answers};

answers! {
    /// Times are Unix milliseconds.
    pub(crate) struct ProviderDiagnostics {
        version: &'static str,
        created_at: i64,
        id: String,
        /// The connector or service.
        provider: &'static str,
        #[ts(type = "Record<string, unknown>")]
        settings: Values,
        rate_limits: Option<AppliedLimits>,
        daily_limits: Vec<DiagnosedLimit>,
        health: Vec<DiagnosedHealth>,
        queued: Vec<JobCount>,
        given_up: Vec<JobCount>,
        /// Newest first.
        exchanges: Vec<DiagnosedRequest>,
    }

    struct DiagnosedLimit {
        kind: daily_limits::Kind,
        limit: Limit,
        default: Limit,
        used: i64,
    }

    struct DiagnosedHealth {
        direction: Direction,
        succeeded_at: Option<i64>,
        failing_since: Option<i64>,
        is_lasting: bool,
        cause: String,
    }

    struct DiagnosedRequest {
        made_at: i64,
        kind: health::Kind,
        /// Empty if it succeeded.
        cause: String,
        #[serde(flatten)]
        trace: Trace,
        duration_ms: Option<i64>,
    }
}

/// The parts that touchpoints and connections keep in different places.
struct Subject {
    id: String,
    provider: &'static str,
    settings: Values,
    health: Vec<DiagnosedHealth>,
    log: Vec<LoggedRequest>,
    paused_until: Option<i64>,
}

pub(crate) async fn of_touchpoint(caller: &Caller, request: OfTouchpoint) -> Result<ProviderDiagnostics> {
    let store = caller.store();
    let touchpoint_config = super::settings::own(caller, &request.touchpoint).await?;
    let connector = touchpoint_config.connector()?;
    let credentials = messages::touchpoints::credentials::get(store, &touchpoint_config.touchpoint).await?;
    let diagnosed = |health::Health { direction, succeeded_at, failing_since, is_lasting, cause, .. }| {
        DiagnosedHealth { direction, succeeded_at, failing_since, is_lasting, cause }
    };
    health::save_successes(store).await?;
    let subject = Subject {
        provider: connector.name,
        settings: settings::shown(connector.form, &touchpoint_config.settings.own, &credentials),
        health: health::of(store, &touchpoint_config.touchpoint).await?.into_iter().map(diagnosed).collect(),
        log: health::log(store, &touchpoint_config.touchpoint).await?,
        paused_until: None,
        id: request.touchpoint,
    };
    collect(caller, subject).await
}

pub(crate) async fn of_connection(caller: &Caller, Id { id }: Id) -> Result<ProviderDiagnostics> {
    use messages::automations::connections::{health, log};
    let store = caller.store();
    let connection = connections::own(caller, &id).await?;
    let credentials = connection.credentials(store)?;
    let health::Health { succeeded_at, failing_since, is_lasting, cause, .. } =
        health::of(store, &id).await?;
    let subject = Subject {
        provider: connection.service.word(),
        settings: settings::shown(&connection.service.form(), &connection.settings, &credentials),
        health: vec![DiagnosedHealth {
            direction: Direction::Out,
            succeeded_at,
            failing_since,
            is_lasting,
            cause,
        }],
        log: log(store, &id).await?,
        paused_until: connection.paused_until.filter(|until| *until > store.now()),
        id,
    };
    collect(caller, subject).await
}

async fn collect(caller: &Caller, subject: Subject) -> Result<ProviderDiagnostics> {
    let Subject { id, provider, settings, health, log, paused_until } = subject;
    let store = caller.store();
    let mut rate_limits = queued_work::limits(store, &id).await?;
    if let Some(limits) = &mut rate_limits {
        limits.paused_until = limits.paused_until.max(paused_until);
    }
    let mut limits = daily_limits::list(store, &caller.domain.id).await?;
    limits.retain(|entry| entry.id == id);
    let limit = |daily_limits::Entry { kind, limit, default, used, .. }| DiagnosedLimit {
        kind,
        limit,
        default,
        used,
    };
    let logged_request = |LoggedRequest { made_at, kind, cause, trace, duration_ms, .. }| DiagnosedRequest {
        made_at,
        kind,
        cause,
        trace: trace.0,
        duration_ms,
    };
    Ok(ProviderDiagnostics {
        version: env!("CARGO_PKG_VERSION"),
        created_at: store.now(),
        provider,
        settings,
        rate_limits,
        daily_limits: limits.into_iter().map(limit).collect(),
        health,
        queued: queued_work::queued(store, &id).await?,
        given_up: queued_work::given_up(store, &id).await?,
        exchanges: log.into_iter().map(logged_request).collect(),
        id,
    })
}
