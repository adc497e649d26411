//! Sorts an e-mail's MIME parts into its body and its attachments.

use super::body::Body;
use super::budget::Budget;
use super::mime::{Part, charset};
use super::{Attachment, Defect, bounce, calendar, flowed, tnef};

#[derive(Default)]
pub struct Content {
    pub body: Body,
    pub files: Vec<File>,
}

#[derive(Default)]
pub struct File {
    pub attachment: Attachment,
    /// The names by which HTML may refer to it. May be empty.
    pub content_id: String,
    pub location: String,
}

impl Content {
    pub fn of(root: &Part, budget: &mut Budget) -> Self {
        let mut content = Self::default();
        content.body = content.sort(root, budget);
        if content.body.is_empty()
            && let Some(named_text) = root.find(&|part| is_text(part) && !part.is_attached())
        {
            content.body = body_of(named_text, budget).body;
        }
        content.open_winmail(budget);
        if content.body.text.is_empty()
            && let Some(invitation) = root.find(&|part| part.media_type() == "text/calendar")
        {
            let summary = calendar::summary(&invitation.bytes(), &invitation.charset());
            content.body.append(Body::of_text(&summary));
        }
        if is_encrypted(root) || content.body.text.starts_with("-----BEGIN PGP MESSAGE-----") {
            budget.note(Defect::Encrypted);
        } else if root.media_type().ends_with("pkcs7-mime") {
            budget.note(Defect::Unreadable);
        }
        content
    }

    /// Keeps the files of a part, and returns its text.
    fn sort(&mut self, part: &Part, budget: &mut Budget) -> Body {
        let mut body = Body::default();
        if part.is_multipart() {
            for child in &part.children {
                match part.media_type() {
                    "multipart/alternative" => body.complete(self.sort(child, budget)),
                    _ => body.append(self.sort(child, budget)),
                }
            }
        } else if is_text(part) && !part.is_attached() && part.name().is_none() {
            let reading = body_of(part, budget);
            body = reading.body;
            if !reading.is_whole {
                self.files.push(File::of(part));
            }
        } else if !bounce::is_machine_part(part) {
            self.files.push(File::of(part));
        }
        body
    }

    fn open_winmail(&mut self, budget: &mut Budget) {
        for file in std::mem::take(&mut self.files) {
            let Some(opened) = tnef::open(&file.attachment.bytes, budget) else {
                self.files.push(file);
                continue;
            };
            self.body.complete(opened.body);
            let may_hide_text = self.body.is_empty() && (opened.has_rich_text || opened.files.is_empty());
            if opened.is_partial || may_hide_text {
                self.files.push(file);
            }
            self.files.extend(opened.files);
        }
    }
}

impl File {
    fn of(part: &Part) -> Self {
        let media_type = part.media_type().to_owned();
        Self {
            attachment: Attachment { name: part.name(), media_type, bytes: part.bytes().into_owned() },
            content_id: part.headers.ids("content-id").pop().unwrap_or_default(),
            location: part.headers.get("content-location"),
        }
    }
}

struct Reading {
    body: Body,
    is_whole: bool,
}

fn body_of(part: &Part, budget: &mut Budget) -> Reading {
    let bytes = part.bytes();
    let allowed = &bytes[..budget.text_bytes.take_up_to(bytes.len())];
    let body = if part.media_type() == "text/html" {
        Body::of_html(&charset::decode_html(allowed, &part.charset()))
    } else if part.content_type.word("format") == "flowed" {
        let deletes_space = part.content_type.word("delsp") == "yes";
        Body::of_text(&flowed::join(&charset::decode(allowed, &part.charset()), deletes_space))
    } else {
        Body::of_text(&charset::decode(allowed, &part.charset()))
    };
    Reading { body, is_whole: allowed.len() == bytes.len() }
}

fn is_text(part: &Part) -> bool {
    matches!(part.media_type(), "text/plain" | "text/html")
}

fn is_encrypted(root: &Part) -> bool {
    let is_encrypted = |part: &Part| {
        let is_smime = part.media_type().ends_with("pkcs7-mime")
            && part.content_type.word("smime-type") != "signed-data";
        is_smime || part.media_type() == "multipart/encrypted"
    };
    root.find(&is_encrypted).is_some()
}
