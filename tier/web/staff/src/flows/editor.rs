//! Endpoints for flows: drafts, versions and their review; and about one conversation's run.

use super::audio;
use crate::done;
use automations::Service;
use flows::Flow;
use flows::check::{CHAT, Kind, names_in};
use flows::compare::{self, Difference};
use flows::rule::{TERMS, Term};
use messages::ConversationId;
use messages::automations::connections;
use messages::reporting::facts::flow_steps::{self, Count};
use messages::self_service::flows::{
    self as stored, Binding, Draft, Listed, Names, Publication, Review, Version,
};
use messages::self_service::runs;
use messages::sql::Json;
use messages::touchpoints::touchpoint_configs;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::cluster::directory;

requests! {
    pub struct SaveFlow {
        /// Empty for a new one.
        id: String,
        /// The revision of the draft that it replaces.
        revision: i64,
        flow: Flow,
    }

    pub struct CheckFlow {
        pub flow: Flow,
    }

    pub struct OfVersion {
        id: String,
        /// 0: the draft.
        number: i64,
    }

    pub struct CompareVersions {
        id: String,
        /// 0: the draft.
        from: i64,
        to: i64,
    }
}

/// A state of a draft.
#[derive(Default, serde::Serialize, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct FlowRevision {
    pub id: String,
    pub revision: i64,
}

answers! {
    pub struct FlowRow {
        #[serde(flatten)]
        listed: Listed,
        /// The touchpoints that use the flow.
        touchpoints: Vec<String>,
    }

    /// The names that a flow can use.
    pub struct FlowNames {
        queues: Vec<String>,
        agents: Vec<String>,
        skills: Vec<String>,
        bots: Vec<String>,
        connections: Vec<FlowConnection>,
        flows: Vec<String>,
        /// The touchpoints that send a link, or that one leads to.
        touchpoints: Vec<FlowTouchpoint>,
        /// The variables that the texts of actions can use.
        terms: Vec<Term>,
        /// Whether a line carries audio, so that the editor offers the settings for speech.
        has_audio: bool,
    }

    struct FlowConnection {
        name: String,
        service: Service,
    }

    struct FlowTouchpoint {
        name: String,
        /// `sms`, `link` or `chat`.
        service: &'static str,
        /// For a chat: the address of its own page.
        page: String,
    }

    pub(crate) struct OpenedFlow {
        #[serde(flatten)]
        draft: Draft,
        versions: Vec<Version>,
        /// Of the last week.
        counts: Vec<Count>,
    }
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<FlowRow>> {
    let touchpoint_configs = touchpoint_configs::list(caller.store(), &caller.domain.id).await?;
    let row = |listed: Listed| {
        let users = touchpoint_configs
            .iter()
            .filter(|touchpoint_config| touchpoint_config.settings.flow == listed.id);
        FlowRow {
            touchpoints: users.map(|touchpoint_config| touchpoint_config.touchpoint.clone()).collect(),
            listed,
        }
    };
    Ok(stored::list(caller.store(), &caller.domain.id).await?.into_iter().map(row).collect())
}

async fn all_names(caller: &Caller) -> Result<Names> {
    let skills = directory::skills(&caller.admin_cluster(), &caller.domain.id).await?;
    Ok(Names::of(caller.store(), &caller.domain.id, skills).await?)
}

/// Asks the cluster only if the flow uses skills, because a rollback must also work during an outage.
async fn names_for(caller: &Caller, flow: &Flow) -> Result<Names> {
    if !names_in(flow, Kind::Skill).is_empty() {
        return all_names(caller).await;
    }
    Ok(Names::of(caller.store(), &caller.domain.id, Vec::new()).await?)
}

pub(crate) async fn names(caller: &Caller, _: Nothing) -> Result<FlowNames> {
    let names = match all_names(caller).await {
        Err(problem) if problem.is_transient() => names_for(caller, &Flow::default()).await?,
        names => names?,
    };
    let connections = connections::list(caller.store(), &caller.domain.id).await?.into_iter();
    Ok(FlowNames {
        queues: names.list(Kind::Queue),
        agents: names.list(Kind::Agent),
        skills: names.list(Kind::Skill),
        bots: names.list(Kind::Bot),
        connections: connections.map(|one| FlowConnection { name: one.name, service: one.service }).collect(),
        flows: names.list(Kind::Flow),
        touchpoints: touchpoints(caller).await?,
        terms: TERMS.to_vec(),
        has_audio: touchpoint_configs::list(caller.store(), &caller.domain.id)
            .await?
            .iter()
            .any(stored::carries_audio),
    })
}

async fn touchpoints(caller: &Caller) -> Result<Vec<FlowTouchpoint>> {
    let touchpoint_configs = touchpoint_configs::list(caller.store(), &caller.domain.id).await?;
    let describe = |Binding { id, name, .. }| {
        let touchpoint_config =
            touchpoint_configs.iter().find(|touchpoint_config| touchpoint_config.touchpoint == id)?;
        let service = stored::service_of(touchpoint_config)?;
        let page = (service == CHAT)
            .then(|| format!("{}/chat/{}", caller.tier.customers_url(), touchpoint_config.public_key));
        Some(FlowTouchpoint { name, service, page: page.unwrap_or_default() })
    };
    let named = stored::of_kind(caller.store(), &caller.domain.id, Kind::Touchpoint).await?;
    Ok(named.into_iter().filter_map(describe).collect())
}

pub(crate) async fn get(caller: &Caller, Id { id }: Id) -> Result<OpenedFlow> {
    let store = caller.store();
    Ok(OpenedFlow {
        draft: stored::get(store, &caller.domain.id, &id).await?,
        versions: stored::versions(store, &id).await?,
        counts: flow_steps::counts(store, &id).await?,
    })
}

pub(crate) async fn save(caller: &Caller, SaveFlow { id, revision, flow }: SaveFlow) -> Result<FlowRevision> {
    let mut tx = caller.store().begin().await?;
    let draft = Draft { id, revision, draft: Json(flow) };
    let Draft { id, revision, .. } =
        stored::save(&mut tx, &caller.domain.id, &caller.user.name, draft).await?;
    tx.commit().await?;
    Ok(FlowRevision { id, revision })
}

/// Replaces the draft of the flow with this one's name, or creates a flow.
pub async fn save_by_name(caller: &Caller, flow: Flow) -> Result<FlowRevision> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let known = stored::list(store, domain).await?.into_iter().find(|known| known.name == flow.name.trim());
    let Draft { id, revision, .. } = match known {
        Some(known) => stored::get(store, domain, &known.id).await?,
        None => Draft::default(),
    };
    save(caller, SaveFlow { id, revision, flow }).await
}

pub async fn check(caller: &Caller, CheckFlow { flow }: CheckFlow) -> Result<Review> {
    let names = names_for(caller, &flow).await?;
    Ok(stored::review(caller.store(), &caller.domain.id, &names, flow, Vec::new()).await?)
}

pub async fn publish(caller: &Caller, FlowRevision { id, revision }: FlowRevision) -> Result<Publication> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let names = names_for(caller, &stored::content(store, domain, &id, 0).await?).await?;
    audio::prepare_version(caller, &names, &id, 0).await?;
    Ok(stored::publish(store, domain, &names, &caller.user.name, &id, revision).await?)
}

pub(crate) async fn go_back(caller: &Caller, OfVersion { id, number }: OfVersion) -> Result<Publication> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let names = names_for(caller, &stored::content(store, domain, &id, number).await?).await?;
    audio::prepare_version(caller, &names, &id, number).await?;
    Ok(stored::go_back(store, domain, &names, &id, number).await?)
}

pub(crate) async fn version(caller: &Caller, OfVersion { id, number }: OfVersion) -> Result<Flow> {
    Ok(stored::content(caller.store(), &caller.domain.id, &id, number).await?)
}

pub(crate) async fn compare(
    caller: &Caller,
    CompareVersions { id, from, to }: CompareVersions,
) -> Result<Vec<Difference>> {
    let content = |number| stored::content(caller.store(), &caller.domain.id, &id, number);
    Ok(compare::differences(&content(from).await?, &content(to).await?))
}

pub async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    stored::delete(&mut tx, &caller.domain.id, &id).await?;
    done(tx).await
}

pub(crate) async fn run(caller: &Caller, Id { id }: Id<ConversationId>) -> Result<runs::View> {
    let conversation = caller.readable(&id).await?.conversation;
    if conversation.ended_at.is_some() {
        web_base::audit::note_reading(caller, "conversations/run", &id).await?;
    }
    Ok(runs::view(caller.store(), &conversation).await?)
}

pub(crate) async fn leave(caller: &Caller, Id { id }: Id<ConversationId>) -> Result<Nothing> {
    if !caller.supervises(&caller.readable(&id).await?.conversation) {
        return Err(web_base::auth::access::outside_area());
    }
    let mut tx = caller.store().begin().await?;
    runs::interrupt(&mut tx, &id, &caller.user.name).await?;
    done(tx).await
}
