//! The endpoints for a touchpoint's connector: its settings, secrets, health and test.

use crate::touchpoints::connect_timeout;
use channels::voice::Carrier;
use channels::{Channel, Connector, Transport, registry};
use messages::accounts::cluster_config::Kind;
use messages::base::jobs::JobError;
use messages::base::jobs::failures::{self, Selection};
use messages::touchpoints::credentials;
use messages::touchpoints::health::{self, Health, LoggedRequest, Measurement};
use messages::touchpoints::touchpoint_configs::{self, Change, Settings, TouchpointConfig};
use messages::wording;
use outside::{Cause, Check, Checklist, Fault, Trace, form};
use serde_json::json;
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::cluster::directory;
use web_base::{Problem, Result};
use web_calls::pbx;
use web_services::apps;
use web_services::providers::{Opened, hook_address};

requests! {
    pub struct OfTouchpoint {
        pub touchpoint: String,
    }

    pub struct TestTouchpoint {
        touchpoint: String,
        /// Whether to subscribe to the provider's webhooks first. Released clients omit it, and expect that.
        subscribe: Option<bool>,
    }

    pub(crate) struct RenewSecrets {
        touchpoint: String,
        /// Whether the previous secret signs webhooks too, for a day.
        overlap: bool,
    }
}

answers! {
    /// A touchpoint as its administrators see it.
    pub struct TouchpointView {
        touchpoint: String,
        account: String,
        domain: String,
        channel: Channel,
        connector: String,
        public_key: String,
        settings: Settings,
        last_position: i64,
        /// The names of the credentials that it has.
        has_credentials: Vec<String>,
        /// Whether an administrator signs in for it, at `/api/oauth/start`.
        signs_in: bool,
        /// Whether it still lacks the credential that this gives.
        needs_sign_in: bool,
        /// The user who last gave it credentials, and the time.
        connected_by: String,
        connected_at: Option<i64>,
        /// The address that its provider calls.
        hook_address: String,
    }

    pub(crate) struct Secrets {
        api_key: String,
        secret: String,
    }

    pub struct TestResult {
        /// Absent if it has passed.
        failure: Option<JobError>,
        /// The identifiers of the request that failed.
        trace: Option<Trace>,
        /// The failures of real traffic that remain although the test has passed.
        unresolved: Vec<JobError>,
        checks: Vec<Check>,
    }
}

fn for_pages(mut settings: Settings) -> Settings {
    // Release 126654f gave every touchpoint the settings of both its channels.
    let released =
        [form::write(&channels::chat::Settings::default()), form::write(&channels::app::Settings::default())];
    for (name, default) in released.into_iter().flatten() {
        settings.own.entry(name).or_insert(default);
    }
    settings
}

async fn view(caller: &Caller, touchpoint_config: TouchpointConfig) -> Result<TouchpointView> {
    let sign_in =
        Opened::of(&caller.tier, &touchpoint_config).await.ok().and_then(|opened| opened.provider.sign_in());
    let hook_address = hook_address(&caller.tier, &touchpoint_config);
    let TouchpointConfig {
        touchpoint,
        account,
        domain,
        channel,
        connector,
        public_key,
        settings,
        last_position,
        connected_by,
        connected_at,
        ..
    } = touchpoint_config;
    let settings = for_pages(settings.0);
    let credentials = credentials::get(caller.store(), &touchpoint).await?;
    Ok(TouchpointView {
        touchpoint,
        account,
        domain,
        channel,
        connector,
        public_key,
        settings,
        last_position,
        signs_in: sign_in.is_some(),
        needs_sign_in: sign_in.is_some_and(|sign_in| !credentials.contains_key(sign_in.credential())),
        has_credentials: credentials.into_keys().collect(),
        connected_by,
        connected_at,
        hook_address,
    })
}

pub(crate) async fn connectors(_: &Caller, _: Nothing) -> Result<Vec<&'static Connector>> {
    Ok(registry::CONNECTORS.to_vec())
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<TouchpointView>> {
    let mut views = Vec::new();
    for touchpoint_config in touchpoint_configs::list(caller.store(), &caller.domain.id).await? {
        views.push(view(caller, touchpoint_config).await?);
    }
    Ok(views)
}

pub async fn save(caller: &Caller, change: Change) -> Result<TouchpointView> {
    caller.check_id(&change.touchpoint)?;
    let found = directory::fetch(&caller.admin_cluster(), &change.touchpoint).await?;
    if found.is_none_or(|found| found.kind != Kind::Touchpoint) {
        return Err(Problem::unknown("touchpoint"));
    }
    let starts_speaking = crate::flows::audio::prepare_line(caller, &change).await?;
    let mut tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            let stored = touchpoint_configs::get(&tx, &change.touchpoint).await?;
            Ok(json!({ "settings": stored.map(|stored| for_pages(stored.settings.0)) }))
        })
        .await?;
    let former = touchpoint_configs::get(&tx, &change.touchpoint).await?.unwrap_or_default();
    let has_credentials = change.credentials.values().any(|value| !value.trim().is_empty());
    let touchpoint_config = touchpoint_configs::save(&mut tx, &caller.domain, change).await?;
    if starts_speaking {
        let flow = &touchpoint_config.settings.flow;
        messages::self_service::flows::keep_prompts(&tx, &caller.domain.id, flow).await?;
    }
    if has_credentials {
        touchpoint_configs::note_connected(&tx, &touchpoint_config.touchpoint, &caller.user.name).await?;
    }
    if has_credentials || touchpoint_config.settings.own != former.settings.own {
        health::reset(&tx, &touchpoint_config.touchpoint).await?;
    }
    tx.commit().await?;
    if touchpoint_config.calls().is_some() && former.calls().is_none() {
        connect_timeout::provide(caller, &touchpoint_config).await?;
    }
    retry_jobs_now(caller, &touchpoint_config).await?;
    view(caller, own(caller, &touchpoint_config.touchpoint).await?).await
}

/// Ends the pauses of a touchpoint's jobs, whose cause may be fixed.
pub(crate) async fn retry_jobs_now(caller: &Caller, touchpoint_config: &TouchpointConfig) -> Result {
    failures::retry_now(
        caller.store(),
        Selection { destination: &touchpoint_config.touchpoint, ..Selection::default() },
    )
    .await?;
    Ok(())
}

pub(crate) async fn renew_secrets(caller: &Caller, request: RenewSecrets) -> Result<Secrets> {
    caller.check_id(&request.touchpoint)?;
    let mut tx = caller.store().begin().await?;
    let (api_key, secret) =
        touchpoint_configs::renew_secrets(&mut tx, &request.touchpoint, request.overlap).await?;
    tx.commit().await?;
    Ok(Secrets { api_key, secret })
}

pub(crate) async fn own(caller: &Caller, touchpoint: &str) -> Result<TouchpointConfig> {
    let touchpoint_config = touchpoint_configs::get(caller.store(), touchpoint).await?;
    touchpoint_config
        .filter(|touchpoint_config| touchpoint_config.domain == caller.domain.id)
        .ok_or_else(|| Problem::unknown("touchpoint"))
}

pub(crate) async fn health(caller: &Caller, _: Nothing) -> Result<Vec<Health>> {
    health::save_successes(caller.store()).await?;
    Ok(health::list(caller.store(), &caller.domain.id).await?)
}

pub(crate) async fn log(caller: &Caller, request: OfTouchpoint) -> Result<Vec<LoggedRequest>> {
    let touchpoint_config = own(caller, &request.touchpoint).await?;
    health::save_successes(caller.store()).await?;
    Ok(health::log(caller.store(), &touchpoint_config.touchpoint).await?)
}

pub(crate) async fn settle(caller: &Caller, request: OfTouchpoint) -> Result<Nothing> {
    let touchpoint_config = own(caller, &request.touchpoint).await?;
    let mut tx = caller.store().begin().await?;
    health::settle(&mut tx, &touchpoint_config).await?;
    tx.commit().await?;
    retry_jobs_now(caller, &touchpoint_config).await?;
    Ok(Nothing {})
}

pub(crate) async fn test(caller: &Caller, request: TestTouchpoint) -> Result<TestResult> {
    let touchpoint_config = own(caller, &request.touchpoint).await?;
    let began_at = caller.store().now();
    let mut checklist = Checklist::default();
    let outcome = match touchpoint_config.connector()?.transport {
        Transport::Provider(_) => {
            let opened = Opened::of(&caller.tier, &touchpoint_config).await?;
            let subscribed =
                if request.subscribe.unwrap_or(true) { opened.provider.subscribe().await } else { Ok(()) };
            let outcome = match opened.provider.check(&mut checklist).await {
                // The refusal of the subscription says why there is none.
                Err(fault) if fault.cause == Cause::NotSubscribed => subscribed.and(Err(fault)),
                checked => checked.and(subscribed),
            };
            outcome.map_err(|fault| opened.redact(fault))
        }
        Transport::Calls(Carrier::Sip) => pbx::check(&caller.tier, &touchpoint_config, &mut checklist).await,
        Transport::Calls(Carrier::Simulated) => Ok(()),
        Transport::Feed if apps::has_webhook(&touchpoint_config) => {
            checklist.verify("app.webhook", apps::post_test(&caller.tier, &touchpoint_config).await?)
        }
        Transport::Feed | Transport::Widget => {
            return Err(Problem::wrong(wording!(
                "nothing_to_test",
                "this touchpoint calls no server: give it a webhook first"
            )));
        }
    };
    let fault = outcome.err();
    let measurement = Measurement::since(caller.store(), began_at);
    let mut tx = caller.store().begin().await?;
    health::record_measured(&mut tx, &touchpoint_config, health::Kind::Test, fault.as_ref(), measurement);
    tx.commit().await?;
    let mut unresolved = Vec::new();
    if fault.is_none() {
        unresolved = health::unresolved(caller.store(), &touchpoint_config.touchpoint).await?;
        retry_jobs_now(caller, &touchpoint_config).await?;
    }
    Ok(TestResult {
        failure: fault.as_ref().map(Fault::job_error),
        trace: fault.map(|fault| fault.trace),
        unresolved,
        checks: checklist.into_checks(),
    })
}
