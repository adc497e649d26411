//! The endpoints for connections, and about a contact's record at one of them.

use crate::done;
use crate::feature::{Feature, endpoints};
use automations::{Service, TestSuccess};
use messages::ConversationId;
use messages::automations::connections::health::{self, Health};
use messages::automations::connections::{self, Change, Connection, Saved, User, Uses};
use messages::base::jobs::JobError;
use messages::base::jobs::failures::{self, Selection};
use messages::organisation::rights::Right::{
    ManageAutomations, ManageFlows, ManageSettings, ManageTouchpoints, UseDesk, ViewConversations,
};
use messages::touchpoints::health::{LoggedRequest, Measurement};
use messages::touchpoints::health_evidence::Evidence;
use outside::form::{Field, Values};
use outside::oauth::SignIn;
use outside::{Cause, Check, Checklist, Trace};
use std::time::Duration;
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::audit;
use web_base::{Problem, Result};
use web_services::connections::{Finding, Opened, Records};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk, ViewConversations]:
            "conversations/records" => record;
        [ManageAutomations, ManageFlows, ManageTouchpoints, ManageSettings]:
            "connections" => list;
        [ManageAutomations]:
            "connections/save" => save,
            "connections/delete" => delete,
            "connections/test" => test,
            "connections/log" => log,
            "connections/renew" => renew,
            "connections/resume" => resume;
    },
    not_audited: &["conversations/records", "connections", "connections/log"],
    audit_subjects: &[("connections/save", "/name")],
    with_large_body: &[],
};

/// Less than the time for which a page waits.
const TEST_MAX: Duration = Duration::from_secs(12);

requests! {
    pub struct FindRecord {
        conversation: ConversationId,
        connection: String,
    }
}

answers! {
    pub struct ConnectionList {
        connections: Vec<ConnectionView>,
        services: Vec<ServiceForm>,
    }

    /// A connection as its administrators see it.
    #[ts(rename = "Connection")]
    pub(crate) struct ConnectionView {
        id: String,
        name: String,
        service: Service,
        #[ts(type = "Record<string, any>")]
        settings: Values,
        shows_records: bool,
        /// Only while it is paused.
        paused_until: Option<i64>,
        /// The names of the credentials that it has.
        has_credentials: Vec<String>,
        /// Whether an administrator signs in for it, at `/api/oauth/start`.
        signs_in: bool,
        /// Whether it still lacks the credential that this gives.
        needs_sign_in: bool,
        health: Health,
        rules: Vec<User>,
        flows: Vec<User>,
    }

    pub(crate) struct ServiceForm {
        service: Service,
        form: Vec<Field>,
        /// Whether desks can show its records.
        has_records: bool,
    }

    pub(crate) struct ConnectionTest {
        /// One of the two is present.
        failure: Option<JobError>,
        tested: Option<TestSuccess>,
        /// The identifiers of the request that failed.
        trace: Option<Trace>,
        /// The failures of real traffic that remain although the test has passed.
        unresolved: Vec<JobError>,
        checks: Vec<Check>,
    }

    pub(crate) struct SigningSecret {
        signing_secret: String,
    }

    /// A connection whose records desks show.
    pub(crate) struct Crm {
        id: String,
        name: String,
        service: Service,
    }
}

fn view(caller: &Caller, stored: Connection, health: Health, uses: &Uses) -> Result<ConnectionView> {
    let opened = stored.open(caller.store())?;
    let sign_in = automations::sign_in(&opened);
    Ok(ConnectionView {
        paused_until: stored.paused_until.filter(|until| *until > caller.store().now()),
        signs_in: sign_in.is_some(),
        needs_sign_in: sign_in.is_some_and(|sign_in| !opened.credentials.contains_key(sign_in.credential())),
        has_credentials: opened.credentials.into_keys().collect(),
        health,
        rules: uses.rules(&stored.id),
        flows: uses.flows(&stored.id),
        id: stored.id,
        name: stored.name,
        service: stored.service,
        settings: stored.settings.0,
        shows_records: stored.shows_records,
    })
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<ConnectionList> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let uses = Uses::of(store, domain).await?;
    let mut healths = health::list(store, domain).await?;
    let mut views = Vec::new();
    for stored in connections::list(store, domain).await? {
        let health = healths.remove(&stored.id).unwrap_or_default();
        views.push(view(caller, stored, health, &uses)?);
    }
    let form =
        |service: Service| ServiceForm { service, form: service.form(), has_records: service.has_records() };
    Ok(ConnectionList { connections: views, services: Service::ALL.into_iter().map(form).collect() })
}

pub(crate) async fn crms(caller: &Caller) -> Result<Vec<Crm>> {
    let all = connections::list(caller.store(), &caller.domain.id).await?;
    let shown = all.into_iter().filter(|connection| connection.shows_records);
    Ok(shown.map(|Connection { id, name, service, .. }| Crm { id, name, service }).collect())
}

pub(crate) async fn own(caller: &Caller, id: &str) -> Result<Connection> {
    let connection = connections::get(caller.store(), id).await?;
    if connection.domain == caller.domain.id { Ok(connection) } else { Err(Problem::unknown("connection")) }
}

/// Ends the waits of a connection's jobs, whose cause may be fixed.
pub(crate) async fn retry_jobs_now(caller: &Caller, id: &str) -> Result {
    failures::retry_now(caller.store(), Selection { destination: id, ..Selection::default() }).await?;
    Ok(())
}

pub async fn save(caller: &Caller, change: Change) -> Result<Saved> {
    let mut tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(connections::list(&tx, &caller.domain.id)
                .await?
                .into_iter()
                .find(|stored| stored.id == change.id))
        })
        .await?;
    let saved = connections::save(&mut tx, &caller.domain.id, change).await?;
    tx.commit().await?;
    retry_jobs_now(caller, &saved.id).await?;
    Ok(saved)
}

pub async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let connection = own(caller, &id).await?;
    let mut tx = caller.store().begin().await?;
    connections::delete(&mut tx, &connection).await?;
    done(tx).await
}

pub(crate) async fn renew(caller: &Caller, Id { id }: Id) -> Result<SigningSecret> {
    let connection = own(caller, &id).await?;
    let tx = caller.store().begin().await?;
    let signing_secret = connections::renew_signing_secret(&tx, &connection).await?;
    tx.commit().await?;
    Ok(SigningSecret { signing_secret })
}

pub(crate) async fn resume(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    own(caller, &id).await?;
    let tx = caller.store().begin().await?;
    connections::resume(&tx, &id).await?;
    tx.commit().await?;
    retry_jobs_now(caller, &id).await?;
    Ok(Nothing {})
}

pub(crate) async fn log(caller: &Caller, Id { id }: Id) -> Result<Vec<LoggedRequest>> {
    Ok(connections::log(caller.store(), &own(caller, &id).await?.id).await?)
}

pub(crate) async fn test(caller: &Caller, Id { id }: Id) -> Result<ConnectionTest> {
    let opened = Opened::of(&caller.tier, &own(caller, &id).await?)?;
    let began_at = caller.store().now();
    let mut checklist = Checklist::default();
    let outcome = tokio::time::timeout(
        TEST_MAX,
        automations::test(&opened.outside(), &opened.connection, &mut checklist),
    )
    .await;
    let silent =
        || Cause::ProviderDown.with("no response in time: check the server's name, and its port and TLS");
    let outcome = outcome.unwrap_or_else(|_| Err(silent())).map_err(|fault| opened.redact(fault));
    let measurement = Measurement::since(caller.store(), began_at);
    // An HTTP address may ask for credentials only at the paths that actions call.
    let is_http = opened.connection.service == Service::Http;
    let evidence = |tested: &TestSuccess| {
        if tested.is_partial || is_http { Evidence::Reachable } else { Evidence::SignedIn }
    };
    let fault = outcome.as_ref().err();
    opened.pause_if_asked(fault).await?;
    let mut tx = caller.store().begin().await?;
    health::record_test(&mut tx, &id, outcome.as_ref().map(evidence), measurement);
    tx.commit().await?;
    let mut unresolved = Vec::new();
    if fault.is_none() {
        let Health { cause, detail, failing_since, .. } = health::of(caller.store(), &id).await?;
        unresolved.extend(failing_since.map(|_| JobError { cause, detail }));
        resume(caller, Id { id }).await?;
    }
    Ok(ConnectionTest {
        failure: fault.map(outside::Fault::job_error),
        trace: fault.map(|fault| fault.trace.clone()),
        unresolved,
        tested: outcome.ok(),
        checks: checklist.into_checks(),
    })
}

pub(crate) async fn record(caller: &Caller, request: FindRecord) -> Result<Finding> {
    let conversation = caller.readable(&request.conversation).await?.conversation;
    let connection = own(caller, &request.connection).await?;
    if !connection.shows_records {
        return Err(Problem::unknown("connection"));
    }
    if conversation.ended_at.is_some() {
        audit::note_reading(caller, "conversations/records", &conversation.id).await?;
    }
    Records::find(&caller.tier, &connection, &conversation).await
}
