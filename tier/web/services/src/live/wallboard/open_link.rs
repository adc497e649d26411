//! The current state of a link that is in use, read once for all its screens at this instance.

use messages::accounts::domains;
use messages::base::signals::{SignalledValues, Topic};
use messages::organisation::statuses::{self, Status};
use messages::organisation::teams;
use messages::reporting::live::layouts::Layout;
use messages::reporting::live::wallboard_links::{self, Link};
use messages::reporting::live::wallboard_scope::{Scope, View};
use messages::{Store, wording};
use std::sync::Arc;
use std::time::Duration;
use web_base::api::answers;
use web_base::http::assets;
use web_base::{Problem, Result, Tier};

/// A change of a role or of a team has no signal for each user, so it takes up to this long to reach a link.
const READ_EVERY: Duration = Duration::from_secs(2);
const USE_NOTED_EVERY: Duration = Duration::from_secs(300);

answers! {
    /// All that a wallboard's page needs besides the figures.
    #[derive(PartialEq)]
    pub(super) struct Wallboard {
        name: String,
        domain_name: String,
        view: View,
        layout: Layout,
        teams: Vec<WallboardTeam>,
        statuses: Vec<Status>,
        /// The version of the pages.
        version: String,
    }

    #[derive(PartialEq)]
    struct WallboardTeam {
        id: String,
        name: String,
    }
}

pub(super) struct OpenLink {
    pub(super) scope: Scope,
    pub(super) board: Wallboard,
}

/// It does not tell a stranger whether the link ever existed.
pub(super) fn refusal() -> Problem {
    Problem::unauthenticated(wording!(
        "wallboard_link_ended",
        "this wallboard link is incomplete or no longer works: ask a supervisor for a new one"
    ))
}

impl OpenLink {
    /// Refuses a link that has been revoked, or whose creator has lost the rights.
    pub(super) async fn current(tier: &Arc<Tier>, link: &Link) -> Result<Arc<Self>> {
        let store = &tier.store;
        let cache = store.memory::<SignalledValues<String, Option<Arc<Self>>>>();
        let place = cache.place(&link.id, READ_EVERY, || store.subscribe(Topic::User(&link.creator)));
        let current = place.value.get_or_try_init(|| Self::read(store, &link.id)).await?;
        let current = current.clone().ok_or_else(refusal)?;
        if tier.limiter.is_due(&format!("use of wallboard link {}", link.id), USE_NOTED_EVERY) {
            tier.spawn(note_use(store.clone(), link.id.clone()));
        }
        Ok(current)
    }

    async fn read(store: &Store, id: &str) -> Result<Option<Arc<Self>>> {
        let Some(link) = wallboard_links::with_id(store, id).await? else { return Ok(None) };
        let Some(scope) = link.scope(store).await? else { return Ok(None) };
        let teams = teams::of_account(store, &link.account)
            .await?
            .iter()
            .filter(|team| team.domain == link.domain && scope.has_team(&team.id))
            .map(|team| WallboardTeam { id: team.id.clone(), name: team.name.clone() })
            .collect();
        let board = Wallboard {
            name: link.name,
            domain_name: domains::get(store, &link.domain).await?.name,
            view: link.view.0,
            layout: link.layout.0,
            teams,
            statuses: statuses::list(store, &link.domain).await?,
            version: assets::version(),
        };
        Ok(Some(Arc::new(Self { scope, board })))
    }
}

/// No wallboard waits for this, since a store that takes no writes can still be read.
async fn note_use(store: Store, link: String) {
    if let Err(error) = wallboard_links::note_use(&store, &link).await {
        tracing::warn!(link, %error, "a wallboard link's use was not stored");
    }
}
