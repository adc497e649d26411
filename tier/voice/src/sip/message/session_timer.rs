//! Session timers (RFC 4028): a carrier ends a call that is not refreshed in time.

use std::time::Duration;

use rsipstack::sip::headers::make_header;
use rsipstack::sip::{Header, Headers};
use serde::{Deserialize, Serialize};

use super::address::Address;
use super::parser;

/// The shortest interval that the RFC allows.
pub const INTERVAL_S_MIN: u32 = 90;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionTimer {
    pub interval_s: u32,
    is_refreshed_by_us: bool,
}

impl SessionTimer {
    /// The interval that the RFC recommends.
    pub const PROPOSED: Self = Self { interval_s: 1_800, is_refreshed_by_us: true };

    /// The timer that a request asks for. A proxy may have added it for a sender who cannot refresh.
    pub fn of_request(headers: &Headers) -> Option<Self> {
        let (interval_s, refresher) = read(headers, "Session-Expires")?;
        let is_refreshed_by_us = refresher.eq_ignore_ascii_case("uas") || !is_supported(headers);
        Some(Self { interval_s, is_refreshed_by_us })
    }

    /// The timer in the 2xx to a request of ours.
    pub fn of_response(headers: &Headers) -> Option<Self> {
        let (interval_s, refresher) = read(headers, "Session-Expires")?;
        let is_refreshed_by_us = !refresher.eq_ignore_ascii_case("uas");
        Some(Self { interval_s: interval_s.max(INTERVAL_S_MIN), is_refreshed_by_us })
    }

    /// The timer that a 422 demands.
    pub fn of_refusal(headers: &Headers) -> Option<Self> {
        let (interval_s, _) = read(headers, "Min-SE")?;
        Some(Self { interval_s: interval_s.max(INTERVAL_S_MIN), ..Self::PROPOSED })
    }

    /// The value of `Session-Expires` in a request of ours.
    pub fn in_request(self) -> String {
        self.value(self.is_refreshed_by_us)
    }

    /// The headers of our 2xx to a request.
    pub fn in_response(self, request: &Headers) -> Vec<Header> {
        let mut headers = vec![make_header("Session-Expires", self.value(!self.is_refreshed_by_us))];
        headers.extend(is_supported(request).then(|| make_header("Require", "timer".to_owned())));
        headers
    }

    /// The time until we refresh. We also do so when the other side's refresh is overdue, which shows whether it is there.
    pub fn refresh_after(self) -> Duration {
        let interval = Duration::from_secs(self.interval_s.into());
        if self.is_refreshed_by_us { interval / 2 } else { interval * 2 / 3 }
    }

    fn value(self, is_refreshed_by_client: bool) -> String {
        format!("{};refresher={}", self.interval_s, if is_refreshed_by_client { "uac" } else { "uas" })
    }
}

/// The seconds and the refresher, which may be empty.
fn read<'a>(headers: &'a Headers, name: &str) -> Option<(u32, &'a str)> {
    let value = Address::parse(parser::value(headers, name));
    Some((value.uri.parse().ok()?, value.parameter("refresher").unwrap_or_default()))
}

fn is_supported(headers: &Headers) -> bool {
    let mut extensions =
        ["Supported", "Require"].into_iter().flat_map(|name| parser::extensions(headers, name));
    extensions.any(|extension| extension == "timer")
}
