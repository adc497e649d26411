//! The endpoints by which agents make, answer and withdraw requests.

use crate::done;
use ::planning::schedule::Period;
use web_base::Caller;
use web_base::api::{Id, Nothing};
use web_base::http::Rate;
use web_base::{Problem, Result};
use workforce::forecasts::calendar::Workspace;
use workforce::requests::leave::{self, NewLeave};
use workforce::requests::swap_options::{self, SwapOptions};
use workforce::requests::swaps::{self, NewSwap};

/// For each user. A search reads all people of the domain.
const SEARCHES: Rate = Rate(60, "searches for a swap");

#[derive(serde::Deserialize, ts_rs::TS)]
pub(crate) struct SwapSearch {
    /// The caller's own shift.
    given: Period,
    /// A part of the colleague's name.
    #[serde(default)]
    search: String,
}

pub(super) async fn ask_leave(caller: &Caller, new: NewLeave) -> Result<Id> {
    let agent = caller.require_agent()?;
    let tx = caller.store().begin().await?;
    let id = leave::ask(&tx, &Workspace::of(&caller.domain)?, agent, &new, &caller.user.id).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(super) async fn withdraw_leave(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let agent = caller.require_agent()?;
    let tx = caller.store().begin().await?;
    let leave = leave::lock(&tx, &caller.domain.id, agent, &id).await?;
    leave.withdraw(&tx, &caller.user.id).await?;
    done(tx).await
}

pub(super) async fn find_swaps(caller: &Caller, request: SwapSearch) -> Result<SwapOptions> {
    let agent = caller.require_agent()?;
    caller.tier.limiter.take(SEARCHES, &caller.user.id)?;
    let workspace = Workspace::of(&caller.domain)?;
    Ok(swap_options::find(caller.store(), &workspace, agent, request.given, &request.search).await?)
}

pub(super) async fn ask_swap(caller: &Caller, new: NewSwap) -> Result<Id> {
    let agent = caller.require_agent()?;
    let tx = caller.store().begin().await?;
    let id = swaps::ask(&tx, &Workspace::of(&caller.domain)?, agent, new).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(super) async fn accept_swap(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    let swap = swaps::lock(&tx, &caller.domain.id, &id).await?;
    check_works_as(caller, &swap.colleague)?;
    swap.accept(&tx, &Workspace::of(&caller.domain)?).await?;
    done(tx).await
}

pub(super) async fn decline_swap(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    let swap = swaps::lock(&tx, &caller.domain.id, &id).await?;
    check_works_as(caller, &swap.colleague)?;
    swap.back_out(&tx, &swap.colleague, &caller.user.id).await?;
    done(tx).await
}

pub(super) async fn withdraw_swap(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    let swap = swaps::lock(&tx, &caller.domain.id, &id).await?;
    check_works_as(caller, &swap.agent)?;
    swap.back_out(&tx, &swap.agent, &caller.user.id).await?;
    done(tx).await
}

fn check_works_as(caller: &Caller, agent: &str) -> Result {
    if caller.require_agent()? == agent { Ok(()) } else { Err(Problem::unknown("request")) }
}
