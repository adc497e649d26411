//! The endpoints for the incoming messages that were set aside.

use crate::done;
use axum::response::Response;
use messages::ConversationId;
use messages::delivery::ingest;
use messages::delivery::set_aside::{self, Filter, Listed, Opened, PAGE};
use messages::organisation::rights::Right;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers};
use web_base::audit;
use web_base::http::{self, Client, Request};

answers! {
    pub(crate) struct SetAsidePage {
        rows: Vec<Listed>,
        next: Option<String>,
    }

    pub(crate) struct SetAsideCount {
        count: i64,
    }

    pub(crate) struct ReleasedMessage {
        conversation: ConversationId,
    }
}

pub(crate) async fn list(caller: &Caller, filter: Filter) -> Result<SetAsidePage> {
    let rows = set_aside::page(caller.store(), &caller.domain, &filter).await?;
    let next = rows.get(PAGE - 1).map(|last| last.id.clone());
    Ok(SetAsidePage { rows, next })
}

pub(crate) async fn count(caller: &Caller, _: Nothing) -> Result<SetAsideCount> {
    Ok(SetAsideCount { count: set_aside::count(caller.store(), &caller.domain.id).await? })
}

pub(crate) async fn open(caller: &Caller, Id { id }: Id) -> Result<Opened> {
    Ok(set_aside::open(caller.store(), &caller.domain.id, &id).await?)
}

pub(crate) async fn release(caller: &Caller, Id { id }: Id) -> Result<ReleasedMessage> {
    Ok(ReleasedMessage { conversation: ingest::release(caller.store(), &caller.domain.id, &id).await? })
}

pub(crate) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    set_aside::delete(&mut tx, &caller.domain.id, &id).await?;
    done(tx).await
}

/// Downloads the file at the query's `position`, or without one the original e-mail.
pub(crate) async fn download(request: &Request, caller: &Caller) -> Result<Response> {
    caller.require(Right::ManageSetAside)?;
    let id = request.query("id");
    let position = request.query("position").parse().ok();
    let answer = async {
        let content = set_aside::file(caller.store(), &caller.domain.id, &id, position).await?;
        http::download::file(&request.tier, &Client::user(&caller.user), content).await
    };
    let subject = format!("{}, {id:.64}", caller.domain.id);
    audit::record(caller.store(), &caller.audit_actor(), "download/set-aside", &subject, answer).await
}
