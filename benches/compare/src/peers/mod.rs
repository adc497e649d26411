//! Routers that a team would write itself: one stored function and one round trip for each command.

pub mod postgres;
pub mod redis;
mod resp;

use crate::load::Caller;
use anyhow::{Result, ensure};
use async_trait::async_trait;
use client::request_id;
use std::time::{Duration, Instant};

/// A conversation and its agent; 0 for none.
type Pair = (i64, i64);

trait Router {
    /// Carries out one command, durably.
    async fn command(&mut self, name: &str, request: &str, about: Pair) -> Result<Pair>;

    async fn finish(&mut self, offer: Pair) -> Result<()> {
        ensure!(offer.1 != 0, "no agent is free");
        for name in ["accept", "end", "complete"] {
            ensure!(self.command(name, &request_id(), offer).await? == offer, "{name} was refused");
        }
        Ok(())
    }

    /// Checks that the router has the functions that it is measured with.
    async fn check(&mut self) -> Result<()> {
        let request = request_id();
        let offer = self.command("start", &request, (0, 0)).await?;
        ensure!(
            self.command("start", &request, (0, 0)).await? == offer,
            "a retry began another conversation"
        );
        ensure!(self.command("complete", &request_id(), offer).await? == (0, 0), "an offer was completed");
        self.finish(offer).await
    }
}

#[async_trait(?Send)]
impl<R: Router> Caller for R {
    async fn lifecycle(&mut self) -> Result<Duration> {
        let start = Instant::now();
        let offer = self.command("start", &request_id(), (0, 0)).await?;
        let offered = start.elapsed();
        self.finish(offer).await?;
        Ok(offered)
    }
}
