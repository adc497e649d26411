//! The setup of the example company from `company.json`, in a new cluster: its ids are the first ones.

use messages::Tx;
use messages::accounts::domains;
use messages::lists::word_index;
use messages::organisation::statuses::{self, Status};
use messages::organisation::{team_changes, teams};
use messages::staff::phones::{self, Phone};
use messages::staff::reply_templates;
use messages::staff::users::{self, User};
use messages::touchpoints::touchpoint_configs;
use messages::voice::browser_phones::{self, Preferences};
use serde_json::Value;
use std::time::Duration;
use web_base::cluster::accounts::open_account;
use web_base::cluster::changes;
use web_base::{Problem, Result, Tier};

pub(super) const ACCOUNT: &str = "acct_1";
pub(super) const DOMAIN: &str = "dom_1";
pub(super) const CHAT: &str = "touch_1_1";
pub(super) const APP: &str = "touch_1_2";
pub(super) const SUPPORT: &str = "queue_1_1";
pub(super) const ORDERS: &str = "queue_1_2";
pub(super) const WORKSHOP: &str = "queue_1_3";
pub(super) const MAILBOX: &str = "touch_1_3";
pub(super) const SMS: &str = "touch_1_4";
pub(super) const WHATSAPP: &str = "touch_1_5";
pub(super) const MESSENGER: &str = "touch_1_6";
pub(super) const LINE: &str = "touch_1_7";
/// The agent whose desk the link opens.
pub(super) const VISITOR: &str = "agent_1_1";
pub(super) const COLLEAGUE: &str = "agent_1_2";
/// She leads the team of the colleague.
pub(super) const TEAM_LEAD: &str = "agent_1_3";

const COPY_WAIT_MAX: Duration = Duration::from_secs(60);

#[derive(serde::Deserialize)]
struct Company {
    name: String,
    people: Vec<Person>,
    settings: domains::Settings,
    statuses: Vec<Status>,
    /// Each method of the cluster with its request.
    calls: Vec<(String, Value)>,
    touchpoint_configs: Vec<touchpoint_configs::Change>,
    templates: Vec<reply_templates::Template>,
}

#[derive(serde::Deserialize)]
struct Person {
    user: User,
    #[serde(default)]
    phone: String,
    /// The name of a team; optional.
    #[serde(default)]
    team: String,
    #[serde(default)]
    is_lead: bool,
}

pub(super) async fn create(tier: &Tier) -> Result {
    let company: Company = serde_json::from_str(include_str!("company.json")).map_err(Problem::invalid)?;
    if open_account(tier, "", &company.name, "example").await? != ACCOUNT {
        return Err(Problem::invalid(
            "this folder has other data, or an example that was cut short: give an empty folder",
        ));
    }
    for (method, request) in company.calls {
        call(tier, &method, &request).await?;
    }
    await_copy(tier).await?;
    let domain = domains::get(&tier.store, DOMAIN).await?;
    let mut tx = tier.store.begin().await?;
    domains::add_account(&tx, ACCOUNT, &company.name).await?;
    // Planning counts its days in this zone, so it must be that of the simulated history.
    let zone = jiff::tz::TimeZone::system();
    let time_zone = zone.iana_name().filter(|name| !name.ends_with("UTC")).unwrap_or_default().to_owned();
    domains::configure(&mut tx, DOMAIN, domains::Settings { time_zone, ..company.settings }).await?;
    word_index::enable(&mut tx, ACCOUNT, true).await?;
    for touchpoint_config in company.touchpoint_configs {
        touchpoint_configs::save(&mut tx, &domain, touchpoint_config).await?;
    }
    for template in company.templates {
        reply_templates::save(&mut tx, DOMAIN, &template).await?;
    }
    statuses::save(&tx, DOMAIN, company.statuses).await?;
    for person in company.people {
        add_person(&mut tx, person).await?;
    }
    Ok(tx.commit().await?)
}

async fn add_person(tx: &mut Tx, Person { mut user, phone, team, is_lead }: Person) -> Result {
    user.account = ACCOUNT.to_owned();
    if !team.is_empty() {
        user.team = teams::find_or_create(tx, ACCOUNT, DOMAIN, &team).await?;
        team_changes::record_from_start(tx, &user.agent, &user.team).await?;
    }
    let id = users::save(tx, &user).await?;
    phones::set(tx, &id, &Phone::read(&phone, "")?).await?;
    if user.agent == VISITOR {
        let in_browser = Preferences { is_chosen: true, ..Preferences::default() };
        browser_phones::save_preferences(tx, &id, in_browser).await?;
    }
    if is_lead {
        let mut team = teams::get(tx, DOMAIN, &user.team).await?;
        team.leads.0.push(id);
        teams::save(tx, team).await?;
    }
    Ok(())
}

/// Waits until the store has the new queues, agents and touchpoints.
pub(super) async fn await_copy(tier: &Tier) -> Result {
    changes::catch_up(&tier.store, &tier.cluster, DOMAIN, COPY_WAIT_MAX).await
}

/// A new cluster takes a moment to reach its feature level.
async fn call(tier: &Tier, method: &str, request: &Value) -> Result {
    for _ in 0..300 {
        match tier.cluster.call(DOMAIN, method, request.clone()).await {
            Err(problem) if problem.reason == "LEVEL_TOO_LOW" => {
                tokio::time::sleep(Duration::from_millis(100)).await
            }
            answer => return answer.map(drop),
        }
    }
    Err(Problem::unavailable("the node did not become ready within 30 s"))
}
