//! An agent's calendar link. It is served at the customers' address, because calendar services fetch it from the
//! internet, where the staff's address may be out of reach.

use crate::done;
use ::planning::schedule::calendar::Titles;
use axum::extract::Path;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use messages::accounts::domains;
use messages::organisation::permissions::Permissions;
use messages::organisation::rights::Right;
use texts::{Language, text};
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::cluster::domain_of;
use web_base::http::{Rate, Request};
use web_base::{Problem, Result};
use workforce::forecasts::calendar::Workspace;
use workforce::my_week::{calendar_feed, calendar_link};

/// For each user.
const FETCHES: Rate = Rate(20, "requests for this calendar");

requests! {
    pub(crate) struct NewCalendarLink {
        /// The code of the language for the events' titles.
        language: String,
    }
}

answers! {
    pub(crate) struct CalendarLink {
        url: String,
    }
}

pub(super) async fn create_link(caller: &Caller, request: NewCalendarLink) -> Result<CalendarLink> {
    caller.require_agent()?;
    let language = Language::from_code(&request.language).unwrap_or_default().code();
    let tx = caller.store().begin().await?;
    let secret = calendar_link::create(&tx, &caller.user.id).await?;
    tx.commit().await?;
    Ok(CalendarLink {
        url: format!("{}/hooks/calendars/{language}/{secret}.ics", caller.tier.customers_url()),
    })
}

pub(super) async fn revoke_link(caller: &Caller, _: Nothing) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    calendar_link::revoke(&tx, &caller.user.id).await?;
    done(tx).await
}

pub async fn serve(Path((language, file)): Path<(String, String)>, request: Request) -> Result<Response> {
    let store = &request.tier.store;
    let owner = calendar_link::owner(store, file.trim_end_matches(".ics")).await?;
    let user = owner.ok_or_else(|| Problem::unknown("link"))?;
    request.tier.limiter.take(FETCHES, &user.id)?;
    let domain = domains::get(store, &domain_of(&user.agent)).await?;
    if !Permissions::of(store, &user, &domain.id).await?.has(Right::UseDesk) {
        return Err(Problem::unknown("link"));
    }
    let language = Language::from_code(&language).unwrap_or_default();
    // Among somebody's private events, the workspace's name says more than "Shift" would.
    let titles = Titles {
        calendar: &domain.name,
        shift: &domain.name,
        short_break: text!("presence.unavailable:break").in_language(language),
        lunch: text!("presence.unavailable:lunch").in_language(language),
    };
    let feed = calendar_feed::write(store, &Workspace::of(&domain)?, &user, &titles).await?;
    Ok(([(header::CONTENT_TYPE, "text/calendar; charset=utf-8")], feed).into_response())
}
