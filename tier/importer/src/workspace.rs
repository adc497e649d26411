//! The workspace that receives an import, and the checks that it passes first.

use crate::Result;
use crate::api_client::{ApiClient, KEY_REMEDY, Refusable};
use crate::run::Options;
use crate::state::State;
use hyper::Method;
use node::failure::{Failure, Kind};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;

const RIGHTS: [&str; 9] = [
    "account.manage",
    "automations.manage",
    "cases.import",
    "contacts.manage",
    "conversations.view",
    "knowledge.publish",
    "people.manage",
    "routing.manage",
    "settings.manage",
];

pub(crate) struct Workspace {
    pub(crate) api: ApiClient,
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) mailbox: Touchpoint,
}

#[derive(Deserialize)]
struct Key {
    workspace: Named,
    rights: Vec<String>,
}

#[derive(Deserialize)]
pub(crate) struct Named {
    pub(crate) id: String,
    pub(crate) name: String,
}

#[derive(Clone, Deserialize)]
pub(crate) struct Touchpoint {
    pub(crate) id: String,
    pub(crate) name: String,
    channel: Option<String>,
}

/// What imports have brought so far.
#[derive(Deserialize)]
pub(crate) struct Summary {
    pub(crate) companies: u64,
    pub(crate) contacts: u64,
    pub(crate) cases: u64,
    pub(crate) last_case_number: u64,
}

#[derive(Deserialize)]
struct Export<T> {
    configuration: BTreeMap<String, T>,
}

impl Workspace {
    pub(crate) async fn connect(options: &Options) -> Result<Self> {
        let api = ApiClient::new(&options.url)?;
        let Key { workspace: Named { id, name }, rights } =
            api.get("/me").await.map_err(|failure| match failure.remedy {
                None => failure.remedy("give the address at which staff sign in with --url"),
                Some(_) => failure,
            })?;
        let lacking: Vec<&str> =
            RIGHTS.into_iter().filter(|one| !rights.iter().any(|own| own == one)).collect();
        if !lacking.is_empty() {
            let message = format!("the API key lacks these rights: {}", lacking.join(", "));
            let remedy = format!("{KEY_REMEDY}, with the role Administrator for the whole account");
            return Err(Failure::new(Kind::Refused, message).remedy(remedy));
        }
        let wanted = options.mailbox.clone().or_else(|| State::last_mailbox(&options.folder, &id));
        let mailbox = mailbox(api.list("/touchpoints").await?, wanted.as_deref())?;
        Ok(Self { api: api.outlasting_outages(), id, name, mailbox })
    }

    pub(crate) async fn summary(&self) -> Result<Summary> {
        self.api.get("/imports").await
    }

    /// One section of the configuration.
    pub(crate) async fn section<T: DeserializeOwned + Default>(&self, section: &str) -> Result<T> {
        let path = format!("/configuration?large_section={section}&from_item=0");
        let mut export: Export<T> = self.api.get(&path).await?;
        Ok(export.configuration.remove(section).unwrap_or_default())
    }

    /// Adds or changes the given items of a section, and leaves the others.
    pub(crate) async fn apply(&self, section: &str, content: impl Serialize) -> Result<Refusable<()>> {
        let request = json!({ "configuration": { section: content } });
        Ok(self.api.offer::<IgnoredAny>(Method::PATCH, "/configuration", &request).await?.map(drop))
    }
}

fn mailbox(mut touchpoints: Vec<Touchpoint>, wanted: Option<&str>) -> Result<Touchpoint> {
    touchpoints.retain(|one| one.channel.as_deref() == Some("email"));
    if touchpoints.is_empty() {
        let message = "the workspace has no mailbox, through which imported cases could be answered";
        return Err(Failure::new(Kind::Config, message).remedy("add one under Administration, Touchpoints"));
    }
    let is_wanted = |one: &&Touchpoint| {
        wanted.is_none_or(|wanted| one.id == wanted || one.name.eq_ignore_ascii_case(wanted))
    };
    let message = match touchpoints.iter().filter(is_wanted).collect::<Vec<_>>()[..] {
        [only] => return Ok(only.clone()),
        [] => format!("the workspace has no mailbox '{}'", wanted.unwrap_or_default()),
        _ => "the workspace has several mailboxes".to_owned(),
    };
    let names: Vec<String> = touchpoints.iter().map(|one| format!("{} ({})", one.name, one.id)).collect();
    Err(Failure::new(Kind::Config, message).remedy(format!("give one with --mailbox: {}", names.join(", "))))
}
