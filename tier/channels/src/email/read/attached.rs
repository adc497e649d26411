//! Renders attached e-mails as text. They are also kept as files, so nothing is lost by the limits here.

use super::budget::Budget;
use super::content::{Content, File};
use super::file_names;
use super::mime::Part;

/// How many levels of nested e-mails are shown.
const DEPTH_MAX: usize = 3;
/// How much of each e-mail is read. Text comes before attachments.
const BYTES_MAX: usize = 1 << 20;
/// How much of all attached e-mails together is read.
const ALL_BYTES_MAX: usize = 16 << 20;
const FIELDS: [&str; 4] = ["From", "Date", "Subject", "To"];

/// The sender, subject and text of each e-mail among these files; empty if there is none.
pub fn text(files: &[File]) -> String {
    let mut writer = Writer::default();
    writer.add_all(files, 1);
    writer.text
}

#[derive(Default)]
struct Writer {
    text: String,
    budget: Budget,
    read_bytes: usize,
}

impl Writer {
    fn add_all(&mut self, files: &[File], depth: usize) {
        for file in files.iter().filter(|file| file_names::is_mail(&file.attachment)) {
            let bytes = &file.attachment.bytes;
            let beginning = &bytes[..bytes.len().min(BYTES_MAX)];
            self.read_bytes += beginning.len();
            if self.read_bytes <= ALL_BYTES_MAX && self.budget.parts.take(1) {
                self.add(beginning, depth);
            }
        }
    }

    fn add(&mut self, raw: &[u8], depth: usize) {
        let root = Part::of_mail(raw, &mut self.budget);
        let content = Content::of(&root, &mut self.budget);
        self.text.push_str("---------- Forwarded message ----------\n");
        for name in FIELDS.into_iter().filter(|name| root.headers.has(name)) {
            self.text.extend([name, ": ", &root.headers.text(name), "\n"]);
        }
        self.text.extend(["\n", &content.body.text, "\n\n"]);
        if depth < DEPTH_MAX {
            self.add_all(&content.files, depth + 1);
        }
    }
}
