//! The sorting of a mail's parts into its body and its files.

use super::body::Body;
use super::budget::Budget;
use super::mime::{Part, charset};
use super::{Attachment, Defect, bounce, calendar, file_types, flowed, tnef};

/// The levels of mails in mails whose text is shown.
const ATTACHED_DEPTH_MAX: usize = 3;
const SHOWN_FIELDS: [&str; 4] = ["From", "Date", "Subject", "To"];

#[derive(Default)]
pub struct Content {
    pub body: Body,
    pub files: Vec<File>,
}

#[derive(Default)]
pub struct File {
    pub attachment: Attachment,
    /// The names by which HTML may refer to it; optional.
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

    /// Keeps the files of a part, and returns what it says.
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
            if opened.is_partial || (opened.files.is_empty() && self.body.is_empty()) {
                self.files.push(file);
            }
            self.files.extend(opened.files);
        }
    }

    /// Adds the sender, subject and text of each attached mail to the body. False if there is none.
    pub fn show_attached_mails(&mut self, budget: &mut Budget) -> bool {
        let length = self.body.text.len();
        self.show_mails(1, budget);
        self.body.text.len() > length
    }

    fn show_mails(&mut self, depth: usize, budget: &mut Budget) {
        let attachments = self.files.iter().map(|file| &file.attachment);
        for mail in attachments.filter(|attachment| file_types::is_mail(attachment)) {
            if !budget.parts.take(1) || !budget.searched_bytes.take(mail.bytes.len()) {
                return;
            }
            // The file is kept whole, so nothing of it is missing.
            let defects = std::mem::take(&mut budget.defects);
            self.body.append(Body::of_text(&attached_text(&mail.bytes, depth, budget)));
            budget.defects = defects;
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

fn attached_text(raw: &[u8], depth: usize, budget: &mut Budget) -> String {
    let root = Part::of_mail(raw, budget);
    let mut content = Content::of(&root, budget);
    content.files.retain(|file| file_types::is_mail(&file.attachment));
    if depth < ATTACHED_DEPTH_MAX {
        content.show_mails(depth + 1, budget);
    }
    let mut text = "---------- Forwarded message ----------\n".to_owned();
    for name in SHOWN_FIELDS.into_iter().filter(|name| root.headers.has(name)) {
        text.push_str(&format!("{name}: {}\n", root.headers.text(name)));
    }
    text + "\n" + &content.body.text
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
    let is_sealed = |part: &Part| {
        let is_smime = part.media_type().ends_with("pkcs7-mime")
            && part.content_type.word("smime-type") != "signed-data";
        is_smime || part.media_type() == "multipart/encrypted"
    };
    root.find(&is_sealed).is_some()
}
