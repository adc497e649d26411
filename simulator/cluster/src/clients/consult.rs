//! A supervisor who starts and ends consultations. It has its own random stream, so it does not affect the choices of
//! other clients. Consultations by owners are in `desk/consult.rs`.

use super::caller::{Caller, RetryPolicy, change, timed};
use super::domain::Domain;
use crate::checks::Stage;
use proto::v1;
use proto::v1::routing_client::RoutingClient;
use proto::v1::supervisor_client::SupervisorClient;
use routing::ConversationId;
use std::sync::Arc;
use std::time::Duration;

/// Who acts.
const NAME: &str = "consult@example.org";
/// The share of domains that have such a supervisor.
const ACTS: f64 = 0.4;
/// Mean time between two acts.
const EVERY: Duration = Duration::from_secs(4);
/// Of questions: those to a queue, once the cluster's level allows them.
const OF_A_QUEUE: f64 = 0.4;
/// From the question to what comes of it, milliseconds.
const THEN_MS: (u64, u64) = (100, 2_500);

/// Acts until everybody is to finish.
pub(super) async fn run(client_domain: Arc<Domain>, mut caller: Caller) {
    if !caller.draw.chance(ACTS) {
        return;
    }
    while caller.acts_again(&client_domain, EVERY).await {
        let drawn = caller.draw.bits();
        let Some(id) = client_domain.history.some_at(client_domain.domain, Stage::Assigned, drawn) else {
            continue;
        };
        if !begin(&client_domain, &mut caller, id).await {
            continue;
        }
        let pause = caller.draw.millis(THEN_MS.0, THEN_MS.1);
        if caller.sleep(pause).await {
            continue;
        }
        match caller.draw.range(0, 5) {
            0 => end(&mut caller, id).await,
            1..=2 => complete(&mut caller, id).await,
            // The consulted agent takes over.
            3..=4 => log_owner_out(&mut caller, id).await,
            // Its owner may, or nobody does.
            _ => {}
        }
    }
}

/// Starts a consultation with an agent or a queue, and returns whether it started.
async fn begin(client_domain: &Domain, caller: &mut Caller, id: ConversationId) -> bool {
    let mut request = v1::SupervisorConsultRequest {
        supervisor: NAME.to_owned(),
        conversation: id.to_string(),
        ..Default::default()
    };
    if caller.draw.chance(OF_A_QUEUE) {
        request.queue = caller.draw.pick(&client_domain.queues).0.to_string();
        return change!(caller, "consult_queue", SupervisorClient, consult, request);
    }
    request.asked = caller.draw.pick(&client_domain.agents).id.to_string();
    request.lasts_ms = *caller.draw.pick(&[1_000, 2_000, 5_000]);
    change!(caller, "consult", SupervisorClient, consult, request)
}

async fn end(caller: &mut Caller, id: ConversationId) {
    let (supervisor, conversation) = (NAME.to_owned(), id.to_string());
    let request = v1::SupervisorEndConsultRequest { mutation: None, supervisor, conversation };
    change!(caller, "end_consult", SupervisorClient, end_consult, request);
}

async fn complete(caller: &mut Caller, id: ConversationId) {
    let (supervisor, conversation) = (NAME.to_owned(), id.to_string());
    let request = v1::SupervisorCompleteConsultRequest { mutation: None, supervisor, conversation };
    change!(caller, "complete_consult", SupervisorClient, complete_consult, request);
}

async fn log_owner_out(caller: &mut Caller, id: ConversationId) {
    let found = caller
        .read(RetryPolicy::ONCE, |line, deadline| {
            let request = v1::GetConversationRequest { conversation: id.to_string() };
            async move { RoutingClient::new(line).get_conversation(timed(request, deadline)).await }
        })
        .await;
    let Ok(found) = found else { return };
    let consults = !found.enquiry.is_empty() || found.offer.as_ref().is_some_and(|offer| offer.consult);
    if found.stage() != v1::Stage::Assigned || !consults {
        return;
    }
    let request = v1::LogOutRequest { mutation: None, supervisor: NAME.to_owned(), agent: found.agent };
    change!(caller, "log_out", SupervisorClient, log_out, request);
}
