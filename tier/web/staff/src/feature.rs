//! How a feature lists its endpoints.

use axum::response::Response;
use futures::future::BoxFuture;
#[cfg(debug_assertions)]
use web_base::api::typescript::Types;
use web_base::auth::needs::Needs;
use web_base::http::Input;
use web_base::{Caller, Result};

/// A feature's endpoints, and how their requests are treated.
pub(crate) struct Feature {
    /// The endpoints at `POST /api/NAME`, under the rights of which a caller needs one. A handler then keeps the caller
    /// within that right's queues and teams.
    pub(crate) endpoints: &'static [Endpoint],
    /// Reads, drafts, and the daily work of a desk. Any other endpoint enters the audit log, so a new one cannot be
    /// forgotten.
    pub(crate) not_audited: &'static [&'static str],
    /// The fields that the audit log shows: the start of endpoints' names, and a JSON pointer into their requests.
    pub(crate) audit_subjects: &'static [(&'static str, &'static str)],
    /// The endpoints whose requests may carry a file.
    pub(crate) with_large_body: &'static [&'static str],
}

pub struct Endpoint {
    pub name: &'static str,
    pub needs: Needs,
    pub(crate) run: for<'a> fn(&'a Caller, Input) -> BoxFuture<'a, Result<Response>>,
    #[cfg(debug_assertions)]
    pub(crate) declare: fn(&mut Types),
}

/// A handler's signature gives the types of its endpoint.
#[cfg(debug_assertions)]
pub(crate) fn declare<Request: ts_rs::TS + 'static, Answer: ts_rs::TS + 'static>(
    types: &mut Types,
    name: &str,
    _: impl AsyncFn(&Caller, Request) -> Result<Answer>,
) {
    types.endpoint::<Request, Answer>("Calls", name);
}

/// A list of rights, `AnyRight` or `OwnAccount`. An empty list does not compile, so that no endpoint is open by oversight.
macro_rules! needs {
    ([$($right:expr),+ $(,)?]) => { web_base::auth::needs::Needs::OneOf(&[$($right),+]) };
    ($other:ident) => { web_base::auth::needs::Needs::$other };
}
pub(crate) use needs;

macro_rules! endpoints {
    ($($rights:tt: $($name:literal => $handler:path),+;)+) => {
        &[$($($crate::feature::Endpoint {
            name: $name,
            needs: $crate::feature::needs!($rights),
            run: |caller, input| {
                Box::pin(async move { Ok(web_base::http::reply(&$handler(caller, input.read()?).await?)) })
            },
            #[cfg(debug_assertions)]
            declare: |types| $crate::feature::declare(types, $name, $handler),
        }),+),+]
    };
}
pub(crate) use endpoints;
