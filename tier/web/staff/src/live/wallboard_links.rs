//! The endpoints for wallboard links. Users manage their own, and those who manage API keys also revoke any other.

use crate::done;
use messages::accounts::cluster_config::{self, Kind};
use messages::organisation::rights::Right;
use messages::organisation::teams;
use messages::reporting::live::wallboard_links::{self, Link, Settings};
use messages::reporting::live::wallboard_scope::{RIGHTS, Scope, View};
use messages::staff::users;
use web_base::Caller;
use web_base::api::{Id, Nothing, answers};
use web_base::auth::access::outside_area;
use web_base::{Problem, Result};

answers! {
    pub(crate) struct WallboardLink {
        id: String,
        name: String,
        view: View,
        /// The creator's name.
        created_by: String,
        created_at: i64,
        /// It is renewed every five minutes while a screen shows the link.
        used_at: Option<i64>,
        /// False while the creator is disabled or lacks the rights.
        is_working: bool,
    }

    pub(crate) struct NewWallboardLink {
        id: String,
        /// The fragment of the link's URL. It cannot be read again.
        secret: String,
    }
}

async fn manageable(caller: &Caller) -> Result<Vec<Link>> {
    let mut links = wallboard_links::list(caller.store(), &caller.user.account, &caller.domain.id).await?;
    links.retain(|link| link.creator == caller.user.id || caller.has(Right::ManageKeys));
    Ok(links)
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<WallboardLink>> {
    let links = manageable(caller).await?;
    let creators: Vec<&String> = links.iter().map(|link| &link.creator).collect();
    let names = users::names(caller.store(), &creators).await?;
    let mut rows = Vec::new();
    for link in links {
        let is_working = link.scope(caller.store()).await?.is_some();
        let created_by = names.get(&link.creator).cloned().unwrap_or_default();
        let Link { id, name, view, created_at, used_at, .. } = link;
        rows.push(WallboardLink { id, name, view: view.0, created_by, created_at, used_at, is_working });
    }
    Ok(rows)
}

pub(crate) async fn create(caller: &Caller, settings: Settings) -> Result<NewWallboardLink> {
    RIGHTS.into_iter().try_for_each(|right| caller.require(right))?;
    check_view(caller, &settings.view).await?;
    let secret = wallboard_links::new_secret();
    let tx = caller.store().begin().await?;
    let id = wallboard_links::create(&tx, &caller.user, &caller.domain.id, settings, &secret).await?;
    tx.commit().await?;
    Ok(NewWallboardLink { id, secret })
}

/// Refuses a queue or team that the link would not show.
async fn check_view(caller: &Caller, view: &View) -> Result {
    let scope = Scope::new(view, &caller.permissions).ok_or_else(outside_area)?;
    let queues = cluster_config::list(caller.store(), &caller.domain.id, Kind::Queue).await?;
    for id in &view.queues {
        if !queues.iter().any(|queue| queue.id == *id && !queue.deleted) {
            return Err(Problem::unknown("queue"));
        }
        if !scope.has_queue(id) {
            return Err(outside_area());
        }
    }
    let teams = teams::list(caller.store(), &caller.domain.id).await?;
    if !view.teams.iter().all(|id| teams.iter().any(|team| team.id == *id)) {
        return Err(Problem::unknown("team"));
    }
    Ok(())
}

pub(crate) async fn revoke(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let link = manageable(caller).await?.into_iter().find(|link| link.id == id);
    let link = link.ok_or_else(|| Problem::unknown("link"))?;
    let tx = caller.store().begin().await?;
    wallboard_links::revoke(&tx, &link).await?;
    done(tx).await
}
