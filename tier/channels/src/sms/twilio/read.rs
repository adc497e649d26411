//! Parses Twilio's webhooks: incoming messages and status callbacks.

use super::errors;
use crate::incoming::Sender;
use crate::incoming::update::{File, Kind, Update};
use outside::{Cause, Fault};
use std::collections::BTreeMap;

/// The update of a webhook's form.
pub fn read(body: &[u8]) -> Result<Vec<Update>, Fault> {
    let fields: BTreeMap<_, _> = form_urlencoded::parse(body).collect();
    let field = |name: &str| fields.get(name).map(|value| value.replace('\0', "")).unwrap_or_default();
    let first_of = |names: &[&str]| {
        names.iter().map(|name| field(name)).find(|value| !value.is_empty()).unwrap_or_default()
    };
    let (id, status) =
        (first_of(&["MessageSid", "SmsSid", "SmsMessageSid"]), first_of(&["MessageStatus", "SmsStatus"]));
    let about = |kind, about, status| Update {
        kind,
        about,
        status,
        recipient: field("To"),
        customer: Sender::number(&field("To")),
        ..Update::default()
    };
    let update = match status.as_str() {
        _ if id.is_empty() && fields.contains_key("CallSid") => {
            about(Kind::Call, field("CallSid"), field("CallStatus"))
        }
        _ if id.is_empty() => return Err(Cause::Unreadable.with("no form with a MessageSid")),
        "" | "received" | "receiving" if !field("From").is_empty() => message(id, field),
        "accepted" | "scheduled" | "queued" | "sending" | "sent" | "delivered" | "read" => {
            about(Kind::Status, id, status)
        }
        "failed" | "undelivered" | "canceled" => {
            let error = field("ErrorCode").parse().ok();
            let fault = error.map_or_else(
                || Cause::Rejected.with(&status),
                |code| errors::fault_of(code, &field("ErrorMessage"), Cause::Rejected),
            );
            Update { error, fault: Some(fault), ..about(Kind::Status, id, status) }
        }
        _ => Update::default(),
    };
    Ok(vec![update])
}

fn message(id: String, field: impl Fn(&str) -> String) -> Update {
    let file = |at| File {
        url: field(&format!("MediaUrl{at}")),
        media_type: field(&format!("MediaContentType{at}")),
        ..File::default()
    };
    let media: Vec<File> = (0..).map(file).take_while(|file| !file.url.is_empty()).collect();
    let kind = match media.first().map(|file| file.media_type.split('/').next().unwrap_or_default()) {
        None => Kind::Text,
        Some("image" | "") => Kind::Image,
        Some("audio") => Kind::Audio,
        Some("video") => Kind::Video,
        Some(_) => Kind::Document,
    };
    Update {
        kind,
        id,
        line: field("To"),
        sender: field("From"),
        customer: Sender::number(&field("From")),
        text: field("Body"),
        opt: field("OptOutType"),
        media,
        ..Update::default()
    }
}
