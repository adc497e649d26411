//! The flows of an installation, reached with an API key or with an administrator's password.

use super::session::Session;
use crate::failure::{Failure, Kind};
use flows::Flow;
use hyper::Method;
use importer::api_client::ApiClient;
use serde::Deserialize;
use serde_json::json;

/// The installation, and the way to sign in.
#[derive(Debug, clap::Args)]
pub(super) struct Target {
    /// The address of the staff's pages, such as https://desk.example.com. The API key is in the variable
    /// CENTRALITA_API_KEY.
    #[arg(long)]
    url: String,
    /// An administrator's e-mail address, to sign in without a key. The password is in the variable
    /// CENTRALITA_PASSWORD.
    #[arg(long)]
    email: Option<String>,
    /// With --email: the domain's id, as in the pages' addresses; by default the first.
    #[arg(long, requires = "email", default_value = "", hide_default_value = true)]
    domain: String,
}

pub(super) enum Installation {
    WithKey(ApiClient),
    WithPassword(Session),
}

#[derive(Deserialize)]
pub(super) struct Imported {
    pub(super) is_new: bool,
    pub(super) published_version: Option<i64>,
    pub(super) problems: Vec<String>,
}

#[derive(Deserialize)]
struct Exported {
    flow: Flow,
}

impl Installation {
    /// Does some work, between a sign-in and a sign-out if there is no key.
    pub(super) async fn during(
        Target { url, email, domain }: &Target,
        work: impl AsyncFnOnce(&Self) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let installation = match email {
            Some(email) => Self::WithPassword(Session::sign_in(url, email, domain).await?),
            None => Self::WithKey(ApiClient::new(url)?),
        };
        let outcome = work(&installation).await;
        if let Self::WithPassword(session) = installation {
            session.sign_out().await;
        }
        outcome
    }

    pub(super) async fn export(&self, name: &str, draft: bool) -> Result<Flow, Failure> {
        match self {
            Self::WithKey(api) => {
                let name: String = name.bytes().map(|byte| format!("%{byte:02X}")).collect();
                Ok(api.get::<Exported>(&format!("/flows/file?name={name}&draft={draft}")).await?.flow)
            }
            Self::WithPassword(session) => export_in_session(session, name, draft).await,
        }
    }

    pub(super) async fn import(&self, flow: &Flow, publish: bool) -> Result<Imported, Failure> {
        match self {
            Self::WithKey(api) => {
                Ok(api.send(Method::PUT, "/flows/file", &json!({ "flow": flow, "publish": publish })).await?)
            }
            Self::WithPassword(session) => import_in_session(session, flow, publish).await,
        }
    }
}

#[derive(Deserialize)]
struct Listed {
    id: String,
    name: String,
    published: Option<i64>,
}

#[derive(Default, Deserialize)]
struct Draft {
    id: String,
    revision: i64,
}

#[derive(Deserialize)]
struct Review {
    sentences: Vec<String>,
}

#[derive(Deserialize)]
struct Publication {
    review: Review,
    number: Option<i64>,
}

async fn export_in_session(session: &Session, name: &str, draft: bool) -> Result<Flow, Failure> {
    let all: Vec<Listed> = session.call("flows", json!({})).await?;
    let Some(Listed { id, published, .. }) = all.iter().find(|flow| flow.name == name.trim()) else {
        let names: Vec<&str> = all.iter().map(|flow| flow.name.as_str()).collect();
        return Err(Failure::new(
            Kind::Refused,
            format!("this domain has no flow '{name}'; it has {names:?}"),
        ));
    };
    let unpublished =
        || Failure::new(Kind::Refused, format!("'{name}' is not published")).remedy("give --draft");
    let number = if draft { 0 } else { published.ok_or_else(unpublished)? };
    session.call("flows/version", json!({ "id": id, "number": number })).await
}

async fn import_in_session(session: &Session, flow: &Flow, publish: bool) -> Result<Imported, Failure> {
    let all: Vec<Listed> = session.call("flows", json!({})).await?;
    let Draft { id, revision } = match all.iter().find(|known| known.name == flow.name.trim()) {
        Some(known) => session.call("flows/get", json!({ "id": known.id })).await?,
        None => Draft::default(),
    };
    let is_new = id.is_empty();
    let Draft { id, revision } =
        session.call("flows/save", json!({ "id": id, "revision": revision, "flow": flow })).await?;
    let Publication { review, number } = if publish {
        session.call("flows/publish", json!({ "id": id, "revision": revision })).await?
    } else {
        Publication { review: session.call("flows/check", json!({ "flow": flow })).await?, number: None }
    };
    Ok(Imported { is_new, published_version: number, problems: review.sentences })
}
