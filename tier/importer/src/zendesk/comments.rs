//! A ticket's comments.

use super::client::Client;
use super::customers::{Role, User};
use super::tickets::Summary;
use super::{html, or_default};
use crate::Result;
use crate::records::{File, Message, MessageKind};
use crate::source::ReadError;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Deserialize)]
pub(super) struct Comment {
    id: u64,
    author_id: Option<i64>,
    public: Option<bool>,
    created_at: String,
    body: Option<String>,
    html_body: Option<String>,
    #[serde(default, deserialize_with = "or_default")]
    attachments: Vec<Attachment>,
    #[serde(default, deserialize_with = "or_default")]
    pub(super) via: Via,
    #[serde(default)]
    metadata: Value,
    /// The details of a call.
    #[serde(default)]
    data: Value,
}

#[derive(Deserialize)]
struct Attachment {
    #[serde(default, deserialize_with = "or_default")]
    file_name: String,
    #[serde(default, deserialize_with = "or_default")]
    content_url: String,
    /// The same at the company's own host name.
    mapped_content_url: Option<String>,
    size: Option<usize>,
    deleted: Option<bool>,
    malware_scan_result: Option<String>,
}

/// How a ticket or a comment has come about. Each channel gives its source another shape.
#[derive(Default, Deserialize)]
pub(super) struct Via {
    #[serde(default)]
    source: Value,
}

impl Via {
    /// The other side of a merge, or the ticket that a follow-up continues.
    pub(super) fn related_tickets(&self) -> Vec<u64> {
        if self.source["rel"] != "merge" && self.source["rel"] != "follow_up" {
            return Vec::new();
        }
        let from = &self.source["from"];
        let several = from["ticket_ids"].as_array().into_iter().flatten();
        several.chain([&from["ticket_id"]]).filter_map(Value::as_u64).collect()
    }

    /// Each is a user's id or an address.
    fn copied(&self) -> impl Iterator<Item = &Value> {
        self.source["to"]["email_ccs"].as_array().into_iter().flatten()
    }
}

pub(super) async fn read(client: &Client, ticket: u64) -> Result<Vec<Comment>, ReadError> {
    client.list_of_one(&format!("tickets/{ticket}/comments?include_inline_images=true"), "comments").await
}

impl Comment {
    pub(super) fn user_ids(&self) -> impl Iterator<Item = i64> {
        self.via.copied().filter_map(Value::as_i64).chain(self.author_id)
    }

    fn kind(&self, ticket: &Summary, author: Option<&User>) -> MessageKind {
        let is_requester = self.author_id == Some(ticket.requester_id);
        let is_assignee = self.author_id.is_some() && self.author_id == ticket.assignee_id;
        match author.map_or(Role::Unknown, |author| author.role) {
            _ if self.public != Some(true) => MessageKind::Note,
            Role::Agent | Role::Admin => MessageKind::Agent,
            _ if is_requester => MessageKind::Customer,
            // An agent who has left is usually made an end user.
            _ if is_assignee => MessageKind::Agent,
            Role::EndUser => MessageKind::Customer,
            Role::Unknown => MessageKind::Note,
        }
    }

    pub(super) fn into_message(self, ticket: &Summary, users: &BTreeMap<i64, User>) -> Message {
        let author = self.author_id.and_then(|id| users.get(&id));
        let kind = self.kind(ticket, author);
        let is_third_party = kind == MessageKind::Customer && self.author_id != Some(ticket.requester_id);
        let address = |copied: &Value| match copied.as_i64() {
            Some(id) => users.get(&id)?.address().cloned(),
            None => copied.as_str().map(str::to_owned),
        };
        let cc = self.via.copied().filter(|_| kind != MessageKind::Note).filter_map(address).collect();

        let mut text = self.body.unwrap_or_default();
        let mut html = self.html_body.filter(|html| html::has_formatting(html));
        let mut files = Vec::new();
        for attachment in self.attachments {
            for address in [&attachment.content_url].into_iter().chain(&attachment.mapped_content_url) {
                text = text.replace(&format!("![]({address})"), "");
                let written = format!("src=\"{}\"", address.replace('&', "&amp;"));
                html =
                    html.map(|html| html.replace(&written, &format!("src=\"{}\"", attachment.content_url)));
            }
            files.push(attachment.into_file());
        }
        let of_call = |name: &str| self.data[name].as_str().filter(|value| !value.is_empty());
        if let Some(transcript) =
            of_call("transcription_text").filter(|transcript| !text.contains(transcript))
        {
            text = format!("{text}\n\n{transcript}");
            html = None;
        }
        if of_call("recording_url").is_some() {
            let obstacle = Some("recordings of calls are not imported");
            files.push(File { name: "Recording".to_owned(), obstacle, ..File::default() });
        }
        Message {
            id: self.id.to_string(),
            kind,
            author_name: author.map_or("Zendesk", |author| author.name.as_str()).to_owned(),
            author_email: author.filter(|_| is_third_party).and_then(User::address).cloned(),
            cc,
            text: text.trim_end().to_owned(),
            html,
            files,
            file_ids: Vec::new(),
            missing_files: Vec::new(),
            sent_at: self.created_at,
            email_message_id: self.metadata["system"]["message_id"].as_str().map(str::to_owned),
        }
    }
}

impl Attachment {
    fn into_file(self) -> File {
        let obstacle = if self.malware_scan_result.as_deref() == Some("malware_found") {
            Some("Zendesk has found malware in it")
        } else if self.deleted == Some(true) || self.content_url.is_empty() {
            Some("it was deleted in Zendesk")
        } else if self.size == Some(0) {
            Some("it is empty, or was redacted")
        } else {
            None
        };
        File { name: self.file_name, address: self.content_url, size_bytes: self.size, obstacle }
    }
}
