//! Records refused requests in the audit log.

use super::Rate;
use crate::{Problem, Tier};
use axum::http::{Method, Uri};
use messages::accounts::audit::{self, Actor};
use messages::base::limits::NAME_MAX;
use std::sync::{Arc, OnceLock};
use tonic::Code;

/// Keeps a flood of refusals from the store, which has a lower limit of its own.
const REFUSALS: Rate = Rate(audit::REFUSALS_MAX, "recorded refusals");

/// Records the refusal of one request. The middleware gives one to every request, so no route can forget it.
#[derive(Clone)]
pub struct RefusalLog {
    method: Method,
    uri: Uri,
    actor: Arc<OnceLock<Actor>>,
}

impl RefusalLog {
    pub fn new(method: Method, uri: Uri) -> Self {
        Self { method, uri, actor: Arc::default() }
    }

    /// Names the user or key. A stranger's refusal belongs to no account, and is not recorded.
    pub(crate) fn identify(&self, actor: Actor) {
        let _ = self.actor.set(actor);
    }

    /// Stores an entry if the problem is a lack of access, and has none yet.
    pub async fn note(&self, tier: &Tier, problem: &Problem) {
        let lacks_access = matches!(problem.code, Code::PermissionDenied | Code::Unauthenticated);
        let Some(actor) = self.actor.get().filter(|_| lacks_access && !problem.is_audited()) else { return };
        if tier.limiter.take(REFUSALS, &actor.id).is_err() {
            return;
        }
        let store = async {
            let tx = tier.store.begin().await?;
            audit::add_refusal(&tx, actor, &self.action(), problem.missing_right(), &problem.reason).await?;
            tx.commit().await
        };
        if let Err(error) = store.await {
            tracing::warn!(actor = actor.id, %error, "a refusal is missing from the audit log");
        }
    }

    /// The name of a page's endpoint, or else the method and the path. The query could have a customer's data.
    fn action(&self) -> String {
        let path = self.uri.path();
        let endpoint =
            path.strip_prefix("/api/").filter(|name| self.method == Method::POST && !name.starts_with("v1/"));
        let action = endpoint.map_or_else(|| format!("{} {path}", self.method), str::to_owned);
        format!("{action:.NAME_MAX$}")
    }
}
