//! Zendesk's rate limits. They hold for the whole account, so a part is left to its other integrations.

use crate::backoff::header_number;
use hyper::{HeaderMap, StatusCode};
use std::cell::Cell;
use std::time::Duration;
use tokio::time::Instant;

/// The exports have a limit of their own, as `total=10; remaining=9; resets=42`.
const EXPORTS_HEADER: &str = "zendesk-ratelimit-incremental-exports";
/// For an answer that does not say when the allowance returns.
const USUAL_PAUSE_S: u64 = 10;
const PAUSE_MAX_S: u64 = 60 * 60;

/// The limit under which a request falls.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Limit {
    General,
    /// An export also counts towards the general limit.
    Exports,
    /// Downloads do not.
    Files,
}

pub(super) struct Allowance {
    percent: u64,
    general_limit: Cell<Option<u64>>,
    /// For each [`Limit`], the time before which no request may start.
    paused_until: [Cell<Instant>; 3],
    /// The requests that Zendesk's last answer may not have counted yet.
    under_way: Cell<u64>,
}

/// A request that has started.
pub(super) struct Turn<'a> {
    allowance: &'a Allowance,
    limit: Limit,
}

impl Allowance {
    pub(super) fn new(percent: u8) -> Self {
        Self {
            percent: percent.clamp(1, 100).into(),
            general_limit: Cell::new(None),
            paused_until: std::array::from_fn(|_| Cell::new(Instant::now())),
            under_way: Cell::new(0),
        }
    }

    /// The import's share, once an answer has told the limit.
    pub(super) fn requests_per_minute(&self) -> Option<u64> {
        Some(self.general_limit.get()? * self.percent / 100)
    }

    pub(super) async fn turn(&self, limit: Limit) -> Turn<'_> {
        let shared = if limit == Limit::Files { limit } else { Limit::General };
        let start = || self.paused_until[limit as usize].get().max(self.paused_until[shared as usize].get());
        while start() > Instant::now() {
            tokio::time::sleep_until(start()).await;
        }
        self.under_way.set(self.under_way.get() + 1);
        Turn { allowance: self, limit }
    }

    fn pause(&self, limit: Limit, seconds: Option<u64>) {
        let seconds = seconds.unwrap_or(USUAL_PAUSE_S).clamp(1, PAUSE_MAX_S);
        let until = &self.paused_until[limit as usize];
        if until.get() <= Instant::now() && seconds >= USUAL_PAUSE_S {
            eprintln!("Waiting {seconds} s for Zendesk's rate limit.");
        }
        until.set(until.get().max(Instant::now() + Duration::from_secs(seconds)));
    }
}

impl Turn<'_> {
    /// Pauses further requests as an answer's headers ask.
    pub(super) fn heed(self, status: StatusCode, headers: &HeaderMap) {
        let Self { allowance, limit } = self;
        let number = |name| header_number(headers, name);
        if status == StatusCode::TOO_MANY_REQUESTS
            || (status.is_server_error() && number("retry-after").is_some())
        {
            allowance.pause(limit, number("retry-after"));
        }
        if limit == Limit::Files {
            return;
        }
        let reserve = |total: u64| total * (100 - allowance.percent) / 100;
        if let Some(total) = number("ratelimit-limit").or(number("x-rate-limit")) {
            allowance.general_limit.set(Some(total));
            let remaining = number("ratelimit-remaining").or(number("x-rate-limit-remaining"));
            if remaining.is_some_and(|remaining| remaining < reserve(total) + allowance.under_way.get()) {
                allowance.pause(Limit::General, number("ratelimit-reset"));
            }
        }
        let exports = headers.get(EXPORTS_HEADER).and_then(|value| value.to_str().ok()).unwrap_or_default();
        let part = |name: &str| -> Option<u64> {
            exports
                .split(';')
                .find_map(|part| part.trim().strip_prefix(name)?.parse::<u32>().ok())
                .map(u64::from)
        };
        if part("remaining=")
            .zip(part("total="))
            .is_some_and(|(remaining, total)| remaining <= reserve(total))
        {
            allowance.pause(Limit::Exports, part("resets="));
        }
    }
}

impl Drop for Turn<'_> {
    fn drop(&mut self) {
        self.allowance.under_way.set(self.allowance.under_way.get() - 1);
    }
}
