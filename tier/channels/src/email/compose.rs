//! Builds the MIME e-mail for a reply. Users' text is escaped, so it cannot inject headers or markup.

use super::settings::Settings;
use super::{file_types, header_text, thread_token};
use crate::incoming::Envelope;
use crate::{Outgoing, OutgoingFile, Quoted, html};
use mail_builder::MessageBuilder;
use mail_builder::headers::address::Address;
use mail_builder::headers::raw::Raw;
use mail_builder::mime::MimePart;

/// An e-mail, with its sender and recipients for SMTP.
#[derive(Debug)]
pub(super) struct ComposedEmail {
    pub(super) sender: String,
    pub(super) recipients: Vec<String>,
    /// It asks for no bounce, and so can start no loop.
    pub(super) is_automatic: bool,
    /// Its `From` is another address than `sender`.
    pub(super) is_from_alias: bool,
    pub(super) bytes: Vec<u8>,
}

/// A text on one line.
pub(super) fn line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('\n', "<br>\n")
}

pub(super) fn addresses(list: &[String]) -> Address<'static> {
    Address::new_list(list.iter().map(|address| Address::from(line(address))).collect())
}

/// The parts of an e-mail's body.
#[derive(Default)]
struct Content {
    text: String,
    html: String,
    images: Vec<MimePart<'static>>,
    attachments: Vec<MimePart<'static>>,
}

impl Content {
    /// Adds HTML with its message's files. `suffix` makes the ids of its images unique.
    fn add(&mut self, mut html: String, files: Vec<OutgoingFile>, suffix: &str) {
        for OutgoingFile { position, name, media_type, bytes, .. } in files {
            let (reference, id) = (format!("\"cid:{position}\""), format!("{position}.{suffix}"));
            let is_image = media_type.starts_with("image/");
            let media_type = if is_image { media_type } else { file_types::of_name(&name).to_owned() };
            let part = MimePart::new(media_type, bytes);
            if is_image && html.contains(&reference) {
                html = html.replace(&reference, &format!("\"cid:{id}\""));
                self.images.push(part.inline().cid(id));
            } else {
                self.attachments.push(part.attachment(header_text::name(&name)));
            }
        }
        self.html += &html;
    }

    fn quote(&mut self, quoted: Quoted, settings: &Settings, id: &str) {
        let Quoted { is_forward, envelope, written_at, text, html, files } = quoted;
        let date =
            jiff::Timestamp::from_millisecond(written_at).unwrap_or_default().strftime("%Y-%m-%d %H:%M UTC");
        let from = match (envelope.from.as_str(), envelope.from_name.as_str()) {
            ("", _) => settings.address.clone(),
            (address, "") => address.to_owned(),
            (address, name) => format!("{name} <{address}>"),
        };
        if is_forward {
            let (subject, to) = (&envelope.subject, envelope.to.join(", "));
            let head = format!(
                "\n\n---------- Forwarded message ----------\nFrom: {from}\nDate: {date}\nSubject: {subject}\nTo: {to}\n\n"
            );
            let body = if html.is_empty() { escaped(&text) } else { html::clean(&html) };
            self.add(
                format!("<div>{}</div><div>{body}</div>", escaped(&head)),
                files,
                &format!("forward.{id}"),
            );
            self.text += &(head + &text);
        } else {
            let head = format!("\n\nOn {date}, {from} wrote:\n");
            let (text, body) = quoted_parts(text, &html);
            self.html += &format!(
                "<div class=\"gmail_quote\">{}<blockquote type=\"cite\" dir=\"auto\" style=\"{}\">{body}</blockquote></div>",
                escaped(&head),
                html::QUOTE_STYLE
            );
            self.text += &head;
            self.text.extend(text.lines().map(|line| format!("> {line}\n")));
        }
    }

    fn into_body(self) -> MimePart<'static> {
        let within = |kind: &'static str, first, rest: Vec<MimePart<'static>>| {
            if rest.is_empty() {
                first
            } else {
                MimePart::new(kind, [first].into_iter().chain(rest).collect::<Vec<_>>())
            }
        };
        let html = within("multipart/related", MimePart::new("text/html", self.html), self.images);
        let both = within("multipart/alternative", MimePart::new("text/plain", self.text), vec![html]);
        within("multipart/mixed", both, self.attachments)
    }
}

/// The text and the HTML of a quote. Both come from the HTML if it has any words, since that is what the agent read.
fn quoted_parts(text: String, html: &str) -> (String, String) {
    let cleaned = html::clean_quote(html);
    let words = html::to_text(&cleaned);
    if words.is_empty() {
        let body = escaped(&text);
        return (text, body);
    }
    (words, cleaned)
}

pub(super) fn reply(settings: &Settings, message: Outgoing) -> ComposedEmail {
    let Outgoing { envelope, text, html, files, quoted, is_automatic, .. } = message;
    let id = thread_token::message_id(&envelope.id, &settings.address);
    // The automatic reply is stored as its plain text. Other automatic e-mails have their own words.
    let is_auto_reply = is_automatic && text == html::to_text(&settings.auto_reply);
    let html = match html {
        _ if is_auto_reply => settings.auto_reply.clone(),
        none if none.is_empty() => escaped(&text),
        html => html,
    };
    let mut content = Content { text, ..Content::default() };
    content.add(format!("<div dir=\"auto\">{html}</div>"), files, &id);
    if let Some(quoted) = quoted {
        content.quote(quoted, settings, &id);
    }
    let last_line = thread_token::last_line(&envelope.id);
    content.text += &format!("\n\n{last_line}\n");
    content.html += &format!("<p style=\"color:#767676;font-size:11px\">{last_line}</p>");

    let mut mail = heading(settings, &envelope).message_id(id).body(content.into_body());
    if is_automatic {
        mail = mail
            .header("Auto-Submitted", Raw::new("auto-replied"))
            .header("X-Auto-Response-Suppress", Raw::new("All"));
    }
    let is_from_alias = settings.sending_address(&envelope.from) != settings.address;
    let mut recipients = [envelope.to, envelope.cc, envelope.bcc].concat();
    recipients.sort();
    recipients.dedup();
    let bytes = mail.write_to_vec().expect("memory does not fail");
    ComposedEmail { sender: settings.address.clone(), recipients, is_automatic, is_from_alias, bytes }
}

fn heading(settings: &Settings, envelope: &Envelope) -> MessageBuilder<'static> {
    let name = Some(header_text::name(&settings.name)).filter(|name| !name.is_empty());
    let mut mail = MessageBuilder::new()
        .from(Address::new_address(name, settings.sending_address(&envelope.from)))
        .to(addresses(&envelope.to))
        .header("Subject", header_text::subject(&envelope.subject))
        .header("X-Loop", Raw::new(settings.address.clone()));
    if !envelope.cc.is_empty() {
        mail = mail.cc(addresses(&envelope.cc));
    }
    let is_plain = |id: &&String| id.bytes().all(|byte| byte.is_ascii_graphic() && !b"<>".contains(&byte));
    let references = envelope.references.iter().filter(is_plain);
    let references: Vec<String> =
        references.map(|id| thread_token::message_id(id, &settings.address)).collect();
    if let Some(parent) = references.last().cloned() {
        mail = mail.in_reply_to(parent).references(references);
    }
    mail
}
