//! The workload, which is the same for all systems.

use crate::report::quantile;
use crate::servers::Servers;
use anyhow::{Context, Result};
use async_trait::async_trait;
use futures::TryStreamExt;
use futures::stream::FuturesUnordered;
use std::fmt;
use std::str::FromStr;
use std::time::Duration;
use tokio::time::{Instant, sleep_until, timeout};

pub const AGENTS: usize = 1_000;
const COMMANDS_PER_LIFECYCLE: f64 = 4.0;
/// Callers that take turns at a fixed rate, so that a slow lifecycle does not delay the next.
const PACED_CALLERS: u32 = 256;
const ANSWER_MAX: Duration = Duration::from_secs(30);

#[async_trait(?Send)]
pub trait Caller {
    /// Start, accept, end and completion, each awaited and checked. Returns the time from start to offer.
    async fn lifecycle(&mut self) -> Result<Duration>;
}

pub type Callers = Vec<Box<dyn Caller>>;

#[derive(Clone, Copy)]
pub enum Load {
    InFlight(usize),
    PerSecond(u32),
}

pub struct Figures {
    pub lifecycles_per_s: f64,
    pub processor_us: f64,
    pub offer_median_ms: f64,
    pub offer_p99_ms: f64,
}

impl Load {
    pub fn callers(self) -> usize {
        match self {
            Self::InFlight(count) => count,
            Self::PerSecond(_) => PACED_CALLERS as usize,
        }
    }

    pub async fn run(self, callers: &mut Callers, time: Duration, servers: &Servers) -> Result<Figures> {
        let before = servers.processor_time()?;
        let start = Instant::now();
        let callers = callers[..self.callers()].iter_mut().zip(0..);
        let all: FuturesUnordered<_> =
            callers.map(|(caller, turn)| self.call(&mut **caller, turn, start, time)).collect();
        let mut offers =
            timeout(time + ANSWER_MAX, all.try_concat()).await.context("a command got no answer")??;
        let count = offers.len() as f64;
        Ok(Figures {
            lifecycles_per_s: count / start.elapsed().as_secs_f64(),
            processor_us: servers.processor_time()?.saturating_sub(before).as_secs_f64() * 1e6
                / count
                / COMMANDS_PER_LIFECYCLE,
            offer_median_ms: quantile(&mut offers, 0.5),
            offer_p99_ms: quantile(&mut offers, 0.99),
        })
    }

    /// One caller's part of the load; the milliseconds of its offers.
    async fn call(
        self,
        caller: &mut dyn Caller,
        mut turn: u32,
        start: Instant,
        time: Duration,
    ) -> Result<Vec<f64>> {
        let mut offers = Vec::new();
        loop {
            if let Self::PerSecond(rate) = self {
                let due = Duration::from_secs(1) * turn / rate;
                if due >= time {
                    return Ok(offers);
                }
                sleep_until(start + due).await;
                turn += PACED_CALLERS;
            }
            offers.push(caller.lifecycle().await?.as_secs_f64() * 1e3);
            if start.elapsed() >= time {
                return Ok(offers);
            }
        }
    }
}

impl FromStr for Load {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let load = match text.trim().strip_suffix("/s") {
            Some(rate) => rate.parse().map(Self::PerSecond),
            None => text.trim().parse().map(Self::InFlight),
        };
        match load {
            Ok(load @ (Self::InFlight(1..=AGENTS) | Self::PerSecond(1..))) => Ok(load),
            _ => Err(format!("write 1 to {AGENTS} lifecycles in flight, or a rate such as 300/s")),
        }
    }
}

impl fmt::Display for Load {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::InFlight(count) => write!(f, "{count} in flight"),
            Self::PerSecond(rate) => write!(f, "{rate}/s"),
        }
    }
}
