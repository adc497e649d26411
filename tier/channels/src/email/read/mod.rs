//! Parses an e-mail. Parsing is pure and never fails: what cannot be read is listed in [`Mail::defects`].

mod attached;
mod authentication;
mod auto_reply_detection;
mod body;
mod bounce;
mod budget;
mod calendar;
mod content;
mod file_names;
mod flowed;
mod inline_images;
mod mail;
mod mime;
mod quotes;
mod relay;
mod tnef;

pub use mail::*;
pub(crate) use quotes::announces_forward;
pub use relay::Relay;

use body::Body;
use budget::Budget;
use content::Content;
use mime::Part;

/// Reads an e-mail's bytes, or their start. Bytes without headers are read as a text.
#[must_use]
pub fn read(raw: &[u8]) -> Mail {
    let raw = mime::as_sent(raw);
    let mut budget = Budget::default();
    let root = Part::of_mail(&raw, &mut budget);
    let mut mail = of_headers(&root);
    let mut content = Content::of(&root, &mut budget);
    mail.authentication = authentication::of(&root.headers, &mail.from);
    mail.bounce = bounce::of(&root, &mail, &content.body.text);
    mail.declares_automatic_reply = auto_reply_detection::declares_reply(&root, &mail);
    mail.automatic = auto_reply_detection::kind(&root, &mail);
    mail.auto_reply_to = auto_reply_detection::reply_address(&root.headers, &mail);
    let is_report = mail.automatic == Some(Automatic::Report);
    let attached_text = if is_report { String::new() } else { attached::text(&content.files) };
    content.body.append(Body::of_text(&attached_text));
    mail.html = inline_images::numbered(content.body.html(), &content.files);
    mail.text = content.body.text;
    mail.fold_at = if attached_text.is_empty() { quotes::at(&mail) } else { mail.text.len() };
    mail.attachments = content.files.into_iter().map(|file| file.attachment).collect();
    mail.defects = budget.defects;
    mail
}

fn of_headers(root: &Part) -> Mail {
    let headers = &root.headers;
    let first_id = |name| headers.ids(name).into_iter().next().unwrap_or_default();
    Mail {
        message_id: first_id("message-id"),
        in_reply_to: headers.ids("in-reply-to"),
        references: headers.ids("references"),
        from: headers.mailboxes("from"),
        reply_to: headers.mailboxes("reply-to"),
        relay: Relay::of(headers),
        to: headers.mailboxes("to"),
        cc: headers.mailboxes("cc"),
        subject: headers.text("subject"),
        date: headers.date(),
        loop_marks: headers.all("x-loop").collect(),
        list_id: first_id("list-id"),
        charset: headers.charset.clone(),
        ..Mail::default()
    }
}
