//! Touchpoints. The cluster has each one's routing, and the store has its connector.

use super::super::item::{Item, Object, Review, Saving, Stored};
use super::super::names::Names;
use super::super::{cluster_json, secrets};
use channels::{Connector, Transport, registry};
use messages::self_service::flows::service_with;
use messages::touchpoints::credentials;
use messages::touchpoints::touchpoint_configs::{self, Change, Settings, TouchpointConfig};
use outside::form::Credentials;
use proto::v1::{self};
use serde::{Deserialize, Serialize};
use serde_json::json;
use web_base::Caller;
use web_base::cluster::directory;
use web_base::{Problem, Result};
use web_catalogue::{Kind, References, uses};
use web_services::providers::Opened;
use web_staff::cluster_proxy;
use web_staff::touchpoints::settings as handlers;

const MODES: &[&str] = &["simplified", "dedicated", "to_queue"];

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Touchpoint {
    #[serde(with = "cluster_json::optional")]
    criteria: Option<v1::Criteria>,
    /// With neither a connector nor settings, another service carries its conversations.
    connector: Option<String>,
    settings: Option<Settings>,
    #[serde(flatten, with = "cluster_json::flattened")]
    routing: v1::TouchpointSettings,
}

impl Touchpoint {
    fn carrier(&self) -> Option<(&'static Connector, &Settings)> {
        Some((registry::named(self.connector.as_deref()?)?, self.settings.as_ref()?))
    }

    /// Returns the touchpoint's id.
    async fn save_routing(&self, saving: &Saving<'_, Self>) -> Result<String> {
        let (caller, mut id) = (saving.caller, saving.id());
        let settings = cluster_json::write(&self.routing);
        let has_changed =
            |fields: &[&str]| saving.changed_fields.iter().any(|one| fields.contains(&one.as_str()));
        let (has_new_mode, has_new_criteria) = (has_changed(MODES), has_changed(&["criteria"]));
        if id.is_empty() {
            let created =
                cluster_json::call(caller, "CreateTouchpoint", json!({ "settings": settings })).await?;
            created["id"].as_str().unwrap_or_default().clone_into(&mut id);
        } else if has_new_mode {
            let request = json!({ "touchpoint": id, "settings": settings });
            cluster_json::call(caller, "UpdateTouchpoint", request).await?;
        }
        if has_new_criteria && (saving.former.is_some() || self.criteria.is_some()) {
            let criteria = cluster_json::write(&self.criteria.clone().unwrap_or_default());
            cluster_json::call(caller, "SetCriteria", json!({ "touchpoint": id, "criteria": criteria }))
                .await?;
        }
        Ok(id)
    }
}

async fn entered_credentials(caller: &Caller, config: &TouchpointConfig) -> Result<Credentials> {
    let sign_in = Opened::of(&caller.tier, config).await.ok().and_then(|opened| opened.provider.sign_in());
    let stored = credentials::get(caller.store(), &config.touchpoint).await?;
    Ok(secrets::entered(config.connector()?.form, stored, sign_in.map(|sign_in| sign_in.credential())))
}

impl Item for Touchpoint {
    const SECTION: &'static str = "touchpoints";
    const KINDS: &'static [Kind] = &[Kind::Touchpoint];
    const KEY_FIELDS: &'static [&'static str] = &["address", "channel"];
    const ALTERNATIVES: &'static [&'static str] = MODES;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let mut all = Vec::new();
        for touchpoint in directory::touchpoints(&caller.admin_cluster(), &caller.domain.id).await? {
            let (criteria, routing) = (touchpoint.criteria, touchpoint.settings.unwrap_or_default());
            let mut stored = Stored::new(touchpoint.id, Self { criteria, routing, ..Self::default() });
            if let Some(config) = touchpoint_configs::get(caller.store(), &stored.id).await? {
                stored.credentials = entered_credentials(caller, &config).await?;
                stored.item.connector = Some(config.connector);
                stored.item.settings = Some(config.settings.0);
            }
            all.push(stored);
        }
        Ok(all)
    }

    fn references(&mut self) -> References<'_> {
        uses::of_touchpoint(&mut self.routing, self.criteria.as_mut(), self.settings.as_mut())
    }

    /// An empty list of file types allows all, so a file that has none gets the connector's list.
    fn with_defaults(mut self, given: &Object) -> Self {
        let lacks_file_types = match given.get("settings").filter(|settings| !settings.is_null()) {
            Some(settings) => settings["file_types"].is_null(),
            None => self.settings.is_none() && self.connector.is_some(),
        };
        let channel = directory::channel(self.routing.channel());
        let connector = registry::of_channel(channel, self.connector.as_deref().unwrap_or_default());
        if let Some(connector) = connector.filter(|_| lacks_file_types) {
            let file_types = connector.file_types.iter().map(|ending| (*ending).to_owned());
            self.settings.get_or_insert_default().file_types = file_types.collect();
        }
        self
    }

    fn normalised(mut self) -> Result<Self> {
        let lacks_channel = self.routing.channel == 0;
        if lacks_channel || self.routing.address.trim().is_empty() {
            return Err(Problem::invalid("it needs its address and its channel, such as CHANNEL_CHAT"));
        }
        if self.routing.mode.is_none() {
            return Err(Problem::invalid(format!("it needs one of these: {}", MODES.join(", "))));
        }
        self.criteria = self.criteria.filter(|criteria| !criteria.steps.is_empty());
        if self.connector.is_none() && self.settings.is_none() {
            return Ok(self);
        }
        let (channel, name) =
            (directory::channel(self.routing.channel()), self.connector.unwrap_or_default());
        let connector = registry::of_channel(channel, &name).ok_or_else(|| {
            Problem::invalid(format!("connector: this channel has no connector '{name:.80}'"))
        })?;
        let mut settings = self.settings.unwrap_or_default();
        // A logo has its name here. Its id is checked when it is saved.
        let has_logo = matches!(connector.transport, Transport::Widget)
            && settings.own.get("logo").is_some_and(|logo| logo.is_string());
        let logo = has_logo.then(|| settings.own.remove_entry("logo")).flatten();
        let mut settings = settings.checked(connector)?;
        settings.own.extend(logo);
        Ok(Self { connector: Some(connector.name.to_owned()), settings: Some(settings), ..self })
    }

    fn credentials(&self, former: Option<&Stored<Self>>, given: &Credentials) -> Result<Credentials> {
        let Some((connector, settings)) = self.carrier() else { return Ok(Credentials::new()) };
        let former =
            former.and_then(|former| Some((&former.item.settings.as_ref()?.own, &former.credentials)));
        secrets::after_save(connector.form, &settings.own, former, given)
    }

    fn declare(&self, id: &str, names: &mut Names) {
        names.add_touchpoint(id, &self.routing);
        if let Some(service) =
            self.carrier().and_then(|(connector, settings)| service_with(connector, settings))
        {
            names.services.insert(id.to_owned(), service);
        }
    }

    async fn review(&self, former: Option<&Stored<Self>>, _: &Caller, names: &Names) -> Result<Review> {
        let mut review = Review::default();
        review.problems.extend(self.criteria.iter().flat_map(|criteria| names.missing_skills(criteria)));
        let former_connector = former.and_then(|former| former.item.connector.as_ref());
        if former_connector.is_some_and(|former| Some(former) != self.connector.as_ref()) {
            review
                .problems
                .push("a touchpoint keeps its connector: delete it first, or use another address".into());
        }
        let note = self.carrier().map(|(connector, _)| match connector.transport {
            Transport::Widget => "it gets a new key: copy its snippet from Administration, Touchpoints",
            Transport::Feed => {
                "to see its API key and signing secret, renew them under Administration, Touchpoints"
            }
            Transport::Provider(_) | Transport::Calls(_) => {
                "connect and test it under Administration, Touchpoints"
            }
        });
        review.notes.extend(note.filter(|_| former_connector.is_none()).map(str::to_owned));
        Ok(review)
    }

    fn without_forward_references(mut self, former: Option<&Self>) -> Self {
        let former = former.and_then(|former| former.settings.as_ref());
        if let Some(settings) = &mut self.settings {
            settings.flow = former.map(|former| former.flow.clone()).unwrap_or_default();
        }
        self
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let touchpoint = self.save_routing(&saving).await?;
        let channel = Some(directory::channel(self.routing.channel()));
        let Some((connector, settings)) = self.connector.zip(self.settings) else { return Ok(()) };
        let change = Change { touchpoint, channel, connector, settings, credentials: saving.credentials };
        handlers::save(saving.caller, change).await.map(drop)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        cluster_proxy::check_unused(caller, &id).await?;
        cluster_json::call(caller, "DeleteTouchpoint", json!({ "id": id })).await.map(drop)
    }
}
