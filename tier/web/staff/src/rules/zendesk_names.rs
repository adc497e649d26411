//! The endpoint that lists Zendesk's agents, groups, brands or forms for the form of an action.

use automations::{Service, ZendeskList, ZendeskName};
use messages::automations::connections::{self, Connection};
use messages::base::jobs::JobError;
use outside::{Cause, Fault};
use std::time::Duration;
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::{Problem, Result};
use web_services::connections::Opened;

/// Less than the time for which a page waits.
const READ_MAX: Duration = Duration::from_secs(12);

requests! {
    pub(crate) struct ListZendeskNames {
        /// Its id, as in a rule, or its name, as in a flow.
        connection: String,
        list: ZendeskList,
    }
}

answers! {
    pub(crate) struct ZendeskNames {
        names: Vec<ZendeskName>,
        /// Present if the list could not be read.
        failure: Option<JobError>,
    }
}

impl ZendeskNames {
    fn failed(fault: &Fault) -> Self {
        Self { names: Vec::new(), failure: Some(fault.job_error()) }
    }
}

pub(crate) async fn list(caller: &Caller, request: ListZendeskNames) -> Result<ZendeskNames> {
    let all = connections::list(caller.store(), &caller.domain.id).await?;
    let is_wanted = |one: &&Connection| {
        one.service == Service::Zendesk && (one.id == request.connection || one.name == request.connection)
    };
    let stored = all.iter().find(is_wanted).ok_or_else(|| Problem::unknown("connection"))?;
    if stored.paused_until.is_some_and(|until| until > caller.store().now()) {
        return Ok(ZendeskNames::failed(&Cause::ProviderBusy.with("")));
    }
    let opened = Opened::of(&caller.tier, stored)?;
    let outside = opened.outside();
    let read = automations::zendesk_names(&outside, &opened.connection, request.list);
    let outcome = tokio::time::timeout(READ_MAX, read).await;
    let outcome = outcome.unwrap_or_else(|_| Err(Cause::ProviderDown.with("no response in time")));
    opened.pause_if_asked(outcome.as_ref().err()).await?;
    Ok(match outcome {
        Ok(names) => ZendeskNames { names, failure: None },
        Err(fault) => ZendeskNames::failed(&fault),
    })
}
