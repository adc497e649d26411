//! The default rate limits of each service. `docs/reference/provider-limits.md` has the limits that they stay below.

use crate::attempt::AttemptResult;
use crate::connection::Service;
use channels::email;
use outside::form::{Field, Values};
use outside::rate_limits;
use store::jobs::throttle::{Rate, Throttle};

/// The requests that count as one action.
const REQUESTS_PER_ACTION: usize = 3;

impl AttemptResult {
    /// How many actions an attempt counts as for the rate limit. Services limit both writes and total requests.
    #[must_use]
    pub fn turns(&self) -> i64 {
        let writes = self.exchanges.iter().filter(|logged| logged.request.method != "GET").count();
        let by_requests = self.exchanges.len().div_ceil(REQUESTS_PER_ACTION);
        writes.max(by_requests).max(1) as i64
    }
}

impl Service {
    /// The limits of a connection with these settings. The rate counts actions.
    #[must_use]
    pub fn throttle(self, settings: &Values) -> Throttle {
        let (per_minute, connections) = match self {
            // The account's 100 ticket updates a minute include those of its own agents.
            Self::Zendesk => (50, 4),
            // One action covers three of the 100,000 daily requests that all of a company's integrations share.
            Self::Salesforce => (20, 4),
            // Slack takes one message a second in a channel, with short bursts.
            Self::Slack => (50, 2),
            Self::Http => (6_000, 16),
            Self::Mail => return email::throttle(settings),
        };
        rate_limits::chosen(settings, Throttle { rate: Rate::per_minute(per_minute), connections })
    }

    pub(crate) fn rate_field(self) -> Field {
        let hint = match self {
            Self::Zendesk => "rate_limit.zendesk",
            Self::Salesforce => "rate_limit.salesforce",
            Self::Slack => "rate_limit.slack",
            Self::Http => "rate_limit.http",
            Self::Mail => return rate_limits::MAILS_FIELD,
        };
        rate_limits::ACTIONS_FIELD.hint(hint)
    }
}
