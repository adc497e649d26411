//! A simulated team's channels: the part of Slack's API that a bot uses, and a page for each channel.

use super::page::{self, SimulatedEntry, SimulatedService, SimulatedSheet};
use crate::Example;
use axum::extract::Path;
use axum::response::Response;
use serde_json::json;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use web_base::Result;
use web_base::http::{self, BODY_MAX, Request};

const POSTS_MAX: usize = 100;

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct Post {
    channel: String,
    text: String,
    #[serde(skip)]
    at: i64,
}

/// Newest first.
#[derive(Default)]
pub(super) struct Posts(Mutex<VecDeque<Post>>);

impl Posts {
    fn lock(&self) -> MutexGuard<'_, VecDeque<Post>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(crate) async fn api(Path(method): Path<String>, mut request: Request) -> Result<Response> {
    let tier = Arc::clone(&request.tier);
    let services = Example::of(&request).services;
    services.check_token(&request)?;
    let Post { channel, text, .. } = request.read(BODY_MAX).await?;
    Ok(http::reply(&match method.as_str() {
        "auth.test" => json!({ "ok": true, "team": "Example Cycles" }),
        "chat.postMessage" => {
            // The letters of its name serve as its id.
            let channel: String = channel.chars().filter(char::is_ascii_alphanumeric).collect();
            let (mut posts, at) = (services.posts.lock(), tier.store.now());
            posts.push_front(Post { channel: channel.clone(), text, at });
            posts.truncate(POSTS_MAX);
            json!({ "ok": true, "channel": channel, "ts": format!("{}.{:03}000", at / 1000, at % 1000) })
        }
        _ => json!({ "ok": false, "error": "unknown_method" }),
    }))
}

/// A thread's link opens its whole channel.
pub(crate) async fn page(Path((channel, _)): Path<(String, String)>, request: Request) -> Result<Response> {
    let entry = |post: &Post| SimulatedEntry {
        at: Some(post.at),
        text: post.text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"),
    };
    let services = Example::of(&request).services;
    let entries: Vec<_> =
        services.posts.lock().iter().filter(|post| post.channel == channel).map(entry).collect();
    let sheet = SimulatedSheet { title: format!("#{channel}"), facts: Vec::new(), entries };
    page::render(&request, SimulatedService::Team, Some(sheet).filter(|sheet| !sheet.entries.is_empty()))
        .await
}
