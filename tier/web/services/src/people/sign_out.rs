//! Signs a person's desk off, so that its conversations return to their queues.

use messages::staff::users::User;
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_base::cluster::{Actor, domain_of};

/// The user is out in any case: if the cluster is unavailable, the conversations return after the grace time.
pub async fn hand_back(caller: &Caller, user: &User) {
    if !user.agent.is_empty()
        && let Err(problem) = log_out(caller, &user.agent).await
    {
        tracing::warn!(agent = user.agent, %problem, "a signed-out user's conversations were not handed back");
    }
}

/// The caller has checked its right to this agent.
pub async fn log_out(caller: &Caller, agent: &str) -> Result {
    let actor = Actor {
        role: access::token::Role::Supervisor,
        name: caller.user.email.clone(),
        domain: Some(domain_of(agent)),
        ..Actor::service(&caller.user.account)
    };
    let request = json!({ "agent": agent, "supervisor": caller.user.email });
    caller.tier.cluster.acting(actor).call(agent, "Supervisor/LogOut", request).await.map(drop)
}
