//! Validates the setting `callback`.

use super::checks::invalid;
use crate::Rejected;
use crate::callback::{CallbackSettings, limits};
use crate::handling::limits::{CONNECT_MAX, CONNECT_MIN};
use crate::settings::DomainSettings;

pub(super) fn check(settings: &DomainSettings) -> Result<(), Rejected> {
    let Some(CallbackSettings { attempts, retry_after, dial, expires_after, resume_within }) =
        settings.callback
    else {
        return Ok(());
    };
    if !(1..=limits::ATTEMPTS_MAX).contains(&attempts) {
        return invalid("callback.attempts", format!("{attempts}, use 1 to {}", limits::ATTEMPTS_MAX));
    }
    if !(limits::RETRY_MIN..=limits::RETRY_MAX).contains(&retry_after) {
        return invalid("callback.retry_after", "use 1 s to 86400 s");
    }
    if !(CONNECT_MIN..=CONNECT_MAX).contains(&dial) {
        return invalid("callback.dial", "use 1 s to 300 s");
    }
    if !(limits::EXPIRES_MIN..=limits::EXPIRES_MAX).contains(&expires_after) {
        return invalid("callback.expires_after", "use 60 s to 604800 s");
    }
    if resume_within > settings.closed_retention {
        return invalid(
            "callback.resume_within",
            "longer than the domain keeps what ended: use at most its closed_retention, or raise that",
        );
    }
    Ok(())
}
