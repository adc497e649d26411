//! Limits the webhooks without a valid signature from each address. Correctly signed ones are never limited here.

use channels::Connector;
use std::time::Duration;
use web_base::Result;
use web_base::http::{Rate, Request};

const UNVERIFIED: Rate = Rate(30, "webhooks without a valid signature from this address");
const PROVIDER: &str = "address of a provider";
/// An address counts as a provider's for at least this long after a valid signature.
const PROVIDER_REMEMBERED: Duration = Duration::from_secs(3_600);

/// Beyond the limit, refuses a webhook that has no signature at all, before its body is read.
pub(super) fn screen(request: &Request, connector: &Connector) -> Result {
    match connector.hook.and_then(|hook| hook.signature_header) {
        Some(name) if request.header(name).is_empty() => {
            request.tier.limiter.check(UNVERIFIED, &request.client())
        }
        _ => Ok(()),
    }
}

/// Counts a webhook that was not verified, and refuses it beyond the limit.
pub(super) fn count(request: &Request) -> Result {
    request.tier.limiter.take(UNVERIFIED, &request.client())
}

/// The same for one that names no touchpoint, so that no secret can check it. It does not count if it is signed and comes
/// from a provider, which keeps calling for a deleted touchpoint.
pub(super) fn count_unclaimed(request: &Request, connector: &Connector) -> Result {
    let header = connector.hook.and_then(|hook| hook.signature_header);
    let is_signed = header.is_none_or(|name| !request.header(name).is_empty());
    if is_signed && request.tier.limiter.remembers(PROVIDER, &request.client()) {
        Ok(())
    } else {
        count(request)
    }
}

/// Notes that a request's address has sent a valid signature.
pub(super) fn note_provider(request: &Request) {
    request.tier.limiter.remember(PROVIDER, &request.client(), PROVIDER_REMEMBERED);
}
