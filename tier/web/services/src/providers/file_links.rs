//! The secret URLs at which a provider fetches the files of a reply, as for MMS.

use axum::extract::Path;
use axum::response::Response;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use channels::OutgoingFile;
use messages::content::message::{self, View};
use messages::conversations::threads;
use messages::{DAY_MS, ThreadId, encryption};
use serde::{Deserialize, Serialize};
use web_base::http::{Request, download};
use web_base::{Problem, Result, Tier};

/// A provider may queue a message for hours before it fetches its files.
const LIFE_MS: i64 = DAY_MS;
const PLACE: &str = "file";

#[derive(Serialize, Deserialize)]
struct Link {
    thread: ThreadId,
    number: i64,
    position: u8,
    media_type: String,
    expires_at: i64,
}

fn key(tier: &Tier) -> encryption::Key {
    tier.store.tickets.derive("file links")
}

pub(crate) fn address(tier: &Tier, thread: &ThreadId, number: i64, file: &OutgoingFile) -> String {
    let link = Link {
        thread: thread.clone(),
        number,
        position: file.position,
        media_type: file.declared_type().to_owned(),
        expires_at: tier.store.now() + LIFE_MS,
    };
    format!(
        "{}/hooks/files/{}",
        tier.customers_url(),
        BASE64_URL_SAFE_NO_PAD.encode(key(tier).encrypt_json(PLACE, &link))
    )
}

pub async fn serve(Path(token): Path<String>, request: Request) -> Result<Response> {
    let (tier, store) = (&request.tier, &request.tier.store);
    let link =
        key(tier).decrypt_json::<Link>(PLACE, BASE64_URL_SAFE_NO_PAD.decode(token).unwrap_or_default());
    let link =
        link.ok().filter(|link| link.expires_at > store.now()).ok_or_else(|| Problem::unknown("file"))?;
    let thread = threads::get(store, &link.thread).await?;
    let mut content = message::file(store, &thread, View::All, link.number, link.position).await?;
    content.file.media_type = link.media_type;
    download::file(tier, &request.sender, content).await
}
