//! The cluster's settings for the whole workspace. Its name is not among them.

use super::super::cluster_json;
use super::super::item::{Item, Saving, Stored};
use proto::v1::{self, admin_client::AdminClient};
use serde::{Deserialize, Serialize};
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_catalogue::Kind;
use workforce::what_if::SettingsChange;

#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Routing {
    #[serde(flatten, with = "cluster_json::flattened")]
    settings: v1::DomainSettings,
}

impl Item for Routing {
    const SECTION: &'static str = "routing";
    const KINDS: &'static [Kind] = &[];
    const KEY_FIELDS: &'static [&'static str] = &[];
    const ALTERNATIVES: &'static [&'static str] = &["by_priority", "by_aging"];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let request = &v1::GetDomainRequest { domain: caller.domain.id.clone() };
        let get = |node| async move { AdminClient::new(node).get_domain(request.clone()).await };
        let domain = caller.admin_cluster().client.call(&caller.domain.id, get).await?;
        Ok(vec![Stored::new(domain.id, Self { settings: domain.settings.unwrap_or_default() })])
    }

    fn replay_change(self, _: Option<&str>, changed_fields: &[String]) -> Option<SettingsChange> {
        let settings = cluster_json::fields(&self.settings, |name| changed_fields.contains(name));
        Some(SettingsChange::Routing { settings })
    }

    async fn save(self, Saving { caller, changed_fields, .. }: Saving<'_, Self>) -> Result {
        let request = json!({ "settings": cluster_json::write(&self.settings), "mask": changed_fields });
        cluster_json::call(caller, "ChangeDomain", request).await.map(drop)
    }
}
