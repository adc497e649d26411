//! The action that posts to Slack. Slack has no idempotency key, so a post that may have arrived is never retried.

use super::settings::{self, PostingMethod, Settings};
use super::{markup, response};
use crate::attempt::{Link, RequestContext, ShownRequest};
use crate::connection::Connection;
use crate::http_client::{HttpClient, Outgoing};
use crate::text::{self, ELLIPSIS};
use flows::action::Slack;
use flows::rule::Context;
use hyper::Method;
use outside::{Cause, Fault};
use serde::{Deserialize, Serialize};

/// Slack's limit, with the `#`.
const CHANNEL_MAX: usize = 81;

/// The request of a Slack action.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Post {
    /// Empty for the connection's default channel.
    channel: String,
    text: String,
    /// Whether it belongs to a conversation, and so to a thread.
    is_threaded: bool,
}

#[derive(Serialize)]
struct Body<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    channel: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    thread_ts: Option<&'a str>,
    text: &'a str,
    /// Slack would fetch a customer's links, and show what it finds.
    unfurl_links: bool,
    unfurl_media: bool,
}

pub(crate) fn prepare(
    connection: &Connection,
    action: &Slack,
    context: &Context,
    subject: RequestContext<'_>,
) -> Result<Post, Fault> {
    let post = Post {
        channel: text::cut(&settings::channel(&context.text(&action.channel)), CHANNEL_MAX),
        text: markup::filled(&action.text, context),
        is_threaded: !subject.conversation.is_empty(),
    };
    let settings: Settings = connection.read();
    if post.text.is_empty() {
        return Err(Cause::Unsendable.with("the text is empty"));
    }
    if settings.way == PostingMethod::Bot && post.channel(&settings).is_empty() {
        return Err(Cause::NoChannel.with("neither the action nor the connection names a channel"));
    }
    Ok(post)
}

impl Post {
    pub(crate) fn shown(&self, connection: &Connection, links: &[Link]) -> ShownRequest {
        self.outgoing(connection, links).shown
    }

    fn channel<'a>(&'a self, settings: &'a Settings) -> &'a str {
        if self.channel.is_empty() { &settings.channel } else { &self.channel }
    }

    /// Finds the conversation's thread. Its URL contains the channel's id, so a thread started by channel name is also
    /// found by id.
    fn thread<'a>(&self, settings: &Settings, links: &'a [Link]) -> Option<&'a Link> {
        let channel = self.channel(settings);
        links.iter().find(|link| link.place == channel || link.url.contains(&format!("/archives/{channel}/")))
    }

    fn outgoing(&self, connection: &Connection, links: &[Link]) -> Outgoing {
        let settings: Settings = connection.read();
        let body = Body {
            channel: None,
            thread_ts: None,
            text: &self.text,
            unfurl_links: false,
            unfurl_media: false,
        };
        match settings.way {
            PostingMethod::Webhook => to_webhook(connection).json(&body),
            PostingMethod::Bot => {
                let thread_ts = self.thread(&settings, links).map(|link| link.id.as_str());
                let body = Body { channel: Some(self.channel(&settings)), thread_ts, ..body };
                to_api(connection, &settings, "chat.postMessage").json(&body)
            }
        }
    }
}

pub(super) fn to_webhook(connection: &Connection) -> Outgoing {
    Outgoing::new(Method::POST, ELLIPSIS.to_owned()).secret_address(connection.credential("webhook"))
}

pub(super) fn to_api(connection: &Connection, settings: &Settings, method: &str) -> Outgoing {
    Outgoing::new(Method::POST, format!("{}/api/{method}", settings.address))
        .bearer(connection.credential("token"))
}

/// Returns the link of a new thread.
pub(crate) async fn perform(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    post: &Post,
    links: &[Link],
) -> Result<Option<Link>, Fault> {
    let settings: Settings = connection.read();
    let sent = send(http_client, connection, post, links).await;
    let is_unknown = sent.as_ref().is_err_and(|fault| fault.trace.code == "channel_not_found");
    match settings::as_name(post.channel(&settings)) {
        Some(channel) if is_unknown && settings.way == PostingMethod::Bot => {
            send(http_client, connection, &Post { channel, ..post.clone() }, links).await
        }
        _ => sent,
    }
}

async fn send(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    post: &Post,
    links: &[Link],
) -> Result<Option<Link>, Fault> {
    let settings: Settings = connection.read();
    let response = http_client.send(post.outgoing(connection, links)).await?;
    if settings.way == PostingMethod::Webhook {
        return response::of_webhook(&response).map(|()| None);
    }
    let posted = response::of_api(&response)?;
    let is_first = post.is_threaded && post.thread(&settings, links).is_none() && !posted.ts.is_empty();
    let plain =
        |word: &str| word.chars().filter(char::is_ascii_alphanumeric).take(CHANNEL_MAX).collect::<String>();
    Ok(is_first.then(|| Link {
        place: post.channel(&settings).to_owned(),
        url: format!("{}/archives/{}/p{}", settings.address, plain(&posted.channel), plain(&posted.ts)),
        id: text::cut(&posted.ts, CHANNEL_MAX),
    }))
}
