//! Serves a message's sanitised HTML for a frame. It runs no scripts, and loads remote images only on request.

use crate::quality::access::readable_or_reviewed;
use axum::http::header;
use axum::response::{Html, IntoResponse, Response};
use messages::content::message::{self, View};
use messages::conversations::threads;
use texts::{Language, text};
use web_base::Caller;
use web_base::Result;
use web_base::http::{self, Client, Request};

/// The frame keeps our origin so that the page can read its height. That is safe because scripts are blocked.
const POLICY: &str = "sandbox allow-same-origin allow-popups allow-popups-to-escape-sandbox; default-src 'none'; \
    style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'; img-src data:";
const HEAD: &str = "<!doctype html><meta charset=\"utf-8\"><style>html{color:#1b1b1b;background:#fff}\
    body{display:flow-root;margin:0;padding:12px;font:15px/1.45 system-ui,sans-serif;overflow-wrap:anywhere}\
    img{max-width:100%}summary{color:#5f6368;cursor:pointer;font-size:13px}</style><body dir=\"auto\">";

pub async fn show(request: Request) -> Result<Response> {
    let caller = Caller::of(&request).await?;
    let id = request.query("conversation").into();
    let conversation = readable_or_reviewed(&caller, &id).await?.conversation;
    if conversation.ended_at.is_some() {
        web_base::audit::note_reading(&caller, "html", &conversation.id).await?;
    }
    let thread = threads::get(caller.store(), &conversation.thread).await?;
    let number = request.query("number").parse().unwrap_or(0);
    let view = View::Staff(&conversation.id);
    let content = message::html(caller.store(), &thread, view, number).await?;
    let _room = request.tier.bodies.wait(&Client::user(&caller.user), content.file.size).await?;
    let bytes = content.whole().await?;
    let language = Language::from_code(http::page::language(&request)).unwrap_or_default();
    let label = text!("desk.quoted_text").in_language(language);
    // The HTML alone does not distinguish a forwarded message from a quote.
    let has_quote = !message::get(caller.store(), &thread, view, number).await?.body.quote.is_empty();
    let clean = move || {
        let html = String::from_utf8_lossy(&bytes);
        if has_quote { channels::html::clean_folded(&html, label) } else { channels::html::clean(&html) }
    };
    let cleaned = http::parse_off_thread_for(&caller.user.account, &caller.user.id, clean).await?;
    // Inline images are served from the message's files.
    let files = format!("{}/api/download/file", request.own_origin().unwrap_or_default());
    let own = format!(
        "{files}?domain={}&amp;conversation={}&amp;number={number}&amp;position=",
        caller.domain.id, conversation.id
    );
    let cleaned = cleaned.replace("src=\"cid:", &format!("src=\"{own}"));
    let remote = if request.query("images") == "1" { " https:" } else { "" };
    let headers = [
        (header::CONTENT_SECURITY_POLICY, format!("{POLICY} {files}{remote}")),
        (header::X_DNS_PREFETCH_CONTROL, "off".to_owned()),
    ];
    Ok((headers, Html(format!("{HEAD}{cleaned}"))).into_response())
}
