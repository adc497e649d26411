//! Downloads: a message's file, a conversation's transcript, and CSV of the history, cases, people, contacts and templates.

use crate::download_text::{contact_name, time, with_head};
use crate::quality::access::readable_or_reviewed;
use axum::body::Body;
use axum::extract::Path;
use axum::response::Response;
use channels::incoming::{Amendment, Card};
use futures::{StreamExt, stream};
use messages::Store;
use messages::content::message::{self, Author, File, Kind, Message, View};
use messages::conversations::threads::{self, Thread};
use messages::lists::conversation_lists::{self, Filter, Scope, Summary};
use messages::organisation::rights::Right;
use reports::exports::times::{self, Times};
use web_base::Caller;
use web_base::auth::access::READING_RIGHTS;
use web_base::auth::needs::Needs;
use web_base::http::{Request, download, no_such_endpoint};
use web_base::{Problem, Result};
use web_services::imports::{self, export};

pub async fn download(Path(what): Path<String>, request: Request) -> Result<Response> {
    let what = what.as_str();
    let caller = Caller::of(&request).await?;
    let answer = respond(&request, &caller, what);
    if !matches!(what, "history" | "transcript") && imports::Kind::from_word(what).is_none() {
        return answer.await;
    }
    let subject = format!("{}, {:.64}", caller.domain.id, request.query("conversation"));
    web_base::audit::record(
        caller.store(),
        &caller.audit_actor(),
        &format!("download/{what}"),
        subject.trim_end_matches(", "),
        answer,
    )
    .await
}

async fn respond(request: &Request, caller: &Caller, what: &str) -> Result<Response> {
    let store = caller.store().clone();
    let table =
        |parts| download::attachment(&format!("{what}.csv"), "text/csv; charset=utf-8", with_head("", parts));
    if what == "cases" {
        let cases = crate::cases::export::body(caller, filter(request)?).await?;
        return Ok(download::attachment("cases.csv", "text/csv; charset=utf-8", cases));
    }
    if let Some(kind) = imports::Kind::from_word(what) {
        caller.require(kind.right())?;
        let cluster = caller.admin_cluster();
        return Ok(table(export::all(kind, &store, &cluster, &caller.domain).await?));
    }
    if let Some(kind) = what.strip_prefix("sample-").and_then(imports::Kind::from_word) {
        caller.check(Needs::AnyRight)?;
        return Ok(table(export::sample(kind)));
    }
    if what == "set-aside" {
        return super::set_aside::download(request, caller).await;
    }
    if what == "history" {
        caller.require(Right::ExportConversations)?;
        let filter = filter(request)?;
        return Ok(download::attachment(
            "history.csv",
            "text/csv; charset=utf-8",
            history(store, caller.domain.id.clone(), caller.confine_to(Right::ExportConversations, filter)),
        ));
    }
    caller.require_any(&READING_RIGHTS)?;
    let id = request.query("conversation").into();
    let summary = readable_or_reviewed(caller, &id).await?;
    let thread = threads::get(&store, &summary.conversation.thread).await?;
    if matches!(what, "file" | "original") && summary.conversation.ended_at.is_some() {
        web_base::audit::note_reading(caller, &format!("download/{what}"), &id).await?;
    }
    match what {
        "file" | "original" => {
            let number = request.query("number").parse().unwrap_or(0);
            let reader = web_base::http::Client::user(&caller.user);
            let position = request.query("position").parse().unwrap_or(0);
            let content = match what {
                "file" => message::file(&store, &thread, View::Staff(&id), number, position).await?,
                _ => message::original(&store, &thread, View::Staff(&id), number).await?,
            };
            download::file(&request.tier, &reader, content).await
        }
        "transcript" => Ok(download::attachment(
            &format!("conversation-{id}.txt"),
            "text/plain; charset=utf-8",
            transcript(store, thread, caller.reads_transcript(&summary.conversation), summary),
        )),
        _ => Err(no_such_endpoint()),
    }
}

fn filter<F: serde::de::DeserializeOwned>(request: &Request) -> Result<F> {
    serde_json::from_str(&request.query("filter"))
        .map_err(|error| Problem::invalid(format!("filter: {error}")))
}

const COLUMNS: [&str; 11] = [
    "conversation",
    "started_utc",
    "ended_utc",
    "contact",
    "subject",
    "channel",
    "touchpoint",
    "queue",
    "agent",
    "ending",
    "disposition",
];

fn cells(summary: Summary) -> [String; COLUMNS.len()] {
    let contact = contact_name(&summary);
    let Summary { conversation, labels, subject, .. } = summary;
    let (started, ended) =
        (time(conversation.started_at), conversation.ended_at.map(time).unwrap_or_default());
    [
        conversation.id.to_string(),
        started,
        ended,
        contact,
        subject,
        conversation.channel.word().to_owned(),
        labels.touchpoint_name,
        labels.queue_name,
        labels.agent_name,
        conversation.ending.word().to_owned(),
        conversation.disposition,
    ]
}

fn history(store: Store, domain: String, filter: Filter) -> Body {
    let first = (store, domain, Some(Filter { newest_first: true, ..filter }));
    let pages = stream::try_unfold(first, |(store, domain, filter)| async move {
        let Some(filter) = filter else { return Ok(None) };
        let page = conversation_lists::page(&store, Scope::Ended(&domain), &filter).await?;
        let ids: Vec<_> = page.rows.iter().map(|row| row.conversation.id.clone()).collect();
        let times = times::of(&store, &ids).await?;
        let row = |summary: Summary| {
            let Times { wait_ms, handling_ms } =
                times.get(&summary.conversation.id).cloned().unwrap_or_default();
            cells(summary).into_iter().chain([wait_ms, handling_ms].map(seconds))
        };
        Ok(Some((
            export::csv(page.rows.into_iter().map(row)),
            (store, domain, page.next.map(|next| Filter { after: Some(next), ..filter })),
        )))
    });
    with_head(&format!("{},wait_s,handling_s\r\n", COLUMNS.join(",")), pages.boxed())
}

/// Whole seconds, which a spreadsheet of any language reads as a number.
fn seconds(ms: Option<i64>) -> String {
    ms.map(|ms| ((ms.max(0) + 500) / 1_000).to_string()).unwrap_or_default()
}

pub(crate) fn transcript(store: Store, thread: Thread, has_spoken_words: bool, summary: Summary) -> Body {
    let pages = stream::try_unfold(
        (store, thread, summary.conversation.id.clone(), 0),
        move |(store, thread, id, after)| async move {
            let view = if has_spoken_words { View::Staff(&id) } else { View::WithoutTranscript(&id) };
            let page = message::after(&store, &thread, view, after).await?;
            let Some(last) = page.last().map(|last| last.head.number) else { return Ok(None) };
            let text: String = message::in_written_order(page).iter().map(entry).collect();
            Ok(Some((text.into_bytes(), (store, thread, id, last))))
        },
    );
    let head: String = COLUMNS
        .iter()
        .zip(cells(summary))
        .map(|(name, cell)| format!("{name}: {}\n", indented(&cell)))
        .collect();
    with_head(&head, pages.boxed())
}

/// No text can pass for the head of another entry, or steer a terminal.
fn indented(text: &str) -> String {
    text.replace(|c: char| c.is_control() && c != '\n' && c != '\t', " ")
        .replace(['\n', '\u{2028}', '\u{2029}'], "\n    ")
}

fn entry(Message { head, body, delivery }: &Message) -> String {
    let role = match head.kind {
        Kind::Notice | Kind::Event => &body.event,
        Kind::Note => "note",
        Kind::Aside if body.envelope.is_some() => "automatic",
        Kind::Text | Kind::Earlier | Kind::Aside => head.author.word(),
    };
    let describe = |file: &File| match file.missing {
        Some(reason) => format!("[{}, missing: {}] ", file.name, reason.word()),
        None => format!("[{}, {} bytes] ", file.name, file.size),
    };
    let mut file: String = body.files.iter().map(describe).collect();
    if let Some(envelope) = &body.envelope {
        let lines = [
            ("from", envelope.from.clone()),
            ("to", envelope.to.join(", ")),
            ("cc", envelope.cc.join(", ")),
            ("bcc", envelope.bcc.join(", ")),
            ("subject", envelope.subject.clone()),
        ];
        let heading: String = lines
            .iter()
            .filter(|(_, value)| !value.is_empty())
            .map(|(name, value)| format!("{name}: {value}\n"))
            .collect();
        file.insert_str(0, &heading);
    }
    if let Some(delivery) = delivery.as_ref().filter(|_| head.author != Author::Customer) {
        file += &format!("[{}] ", format!("{} {}", delivery.state.word(), delivery.cause).trim_end());
    }
    for mark in body.marks.iter().filter(|_| body.envelope.is_none()) {
        file += &format!("[{}] ", mark.word());
    }
    if body.amendment.is_some() || !body.excerpt.is_empty() {
        file += &format!("[{}: {}] ", body.amendment.map_or("reply to", Amendment::word), body.excerpt);
    }
    for Card { kind, title, lines, link } in &body.cards {
        let parts = [title].into_iter().chain(lines).chain([link]).filter(|part| !part.is_empty());
        file += &parts.fold(format!("[{}", kind.word()), |text, part| format!("{text}, {part}"));
        file += "] ";
    }
    if let Some(seconds) = body.transcript.map(|line| line.start_ms / 1_000) {
        file += &format!("[transcribed at {}:{:02}] ", seconds / 60, seconds % 60);
    }
    if !body.unsupported.is_empty() {
        file += &format!("[unsupported: {}] ", body.unsupported);
    }
    format!(
        "\n{}\n",
        indented(
            format!(
                "{} {role} {}\n{file}{}",
                time(body.written_time().unwrap_or(head.sent_at)),
                body.name,
                body.text
            )
            .trim_end()
        )
    )
}
