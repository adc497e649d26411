//! The result of parsing an e-mail.

use super::file_names;

/// A parsed e-mail. Ids have no angle brackets, and lines end in `\n`.
#[derive(Debug, Clone, Default, PartialEq)]
#[allow(missing_docs)]
pub struct Mail {
    /// `Message-ID`. May be empty.
    pub message_id: String,
    pub in_reply_to: Vec<String>,
    /// `References`, oldest first.
    pub references: Vec<String>,
    /// `From`, which may name several or none.
    pub from: Vec<Mailbox>,
    pub reply_to: Vec<Mailbox>,
    /// What its headers say about a form or a group that passed it on.
    pub relay: super::Relay,
    pub to: Vec<Mailbox>,
    pub cc: Vec<Mailbox>,
    pub subject: String,
    /// `Date`, in Unix milliseconds.
    pub date: Option<i64>,
    /// Its whole plain text; without one, that of its HTML.
    pub text: String,
    /// The byte offset in `text` of the trailing quote or signature, or the text's length if there is none.
    pub fold_at: usize,
    /// Its HTML, not sanitised. May be empty. An inline image is `cid:N`, where N is its place in `attachments`.
    pub html: String,
    /// Its files, with those of a `winmail.dat`, invitations and attached e-mails.
    pub attachments: Vec<Attachment>,
    /// The kind of program that wrote it, if no person did.
    pub automatic: Option<Automatic>,
    /// Whether its headers state that it is an automatic reply. Otherwise [`Automatic::Reply`] is a guess.
    pub declares_automatic_reply: bool,
    /// The report in it, if it is about an e-mail that did not arrive.
    pub bounce: Option<Bounce>,
    /// The address for an automatic reply; `None` where RFC 3834 or custom forbids one.
    pub auto_reply_to: Option<String>,
    /// The topmost `Authentication-Results`.
    pub authentication: Option<Authentication>,
    /// The values of `X-Loop`.
    pub loop_marks: Vec<String>,
    /// The id in `List-Id`. May be empty.
    pub list_id: String,
    /// The character set that its first text declares, in lower case. May be empty.
    pub charset: String,
    /// The reasons why a part of it is missing here.
    pub defects: Vec<Defect>,
}

impl Mail {
    /// Its text without the trailing quote or signature.
    #[must_use]
    pub fn reply_text(&self) -> &str {
        self.text.get(..self.fold_at).unwrap_or(&self.text).trim_end()
    }
}

/// An address with its name.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Mailbox {
    /// An optional name.
    pub name: String,
    pub address: String,
}

impl std::fmt::Display for Mailbox {
    fn fmt(&self, formatter: &mut std::fmt::Formatter) -> std::fmt::Result {
        match self.name.as_str() {
            "" => formatter.write_str(&self.address),
            name => write!(formatter, "{name} <{}>", self.address),
        }
    }
}

/// A file of an e-mail.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Attachment {
    /// The name that the e-mail gives it.
    pub name: Option<String>,
    /// Its type, in lower case.
    pub media_type: String,
    pub bytes: Vec<u8>,
}

impl Attachment {
    /// Its name; without one, or without an extension, one that fits its type.
    #[must_use]
    pub fn file_name(&self) -> String {
        file_names::file_name(self.name.as_deref(), &self.media_type)
    }
}

/// The kind of an e-mail that no person wrote.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Automatic {
    /// An automatic reply, such as an out-of-office message or a read receipt.
    Reply,
    /// A report on an e-mail's delivery.
    Report,
    /// Any other, such as a notification or a newsletter.
    Generated,
}

/// A report on an e-mail that did not arrive.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Bounce {
    /// False while the server still tries.
    pub has_failed: bool,
    /// The addresses that were not reached.
    pub recipients: Vec<String>,
    /// The status, such as `5.1.1`. May be empty.
    pub status: String,
    /// The server's words, on one line.
    pub reason: String,
    /// The `Message-ID` of that e-mail. May be empty.
    pub message_id: String,
}

/// The receiving server's checks of an e-mail's sender.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Authentication {
    /// The name that the server gives itself, in lower case. Microsoft 365 gives none.
    pub server: String,
    /// Whether DMARC, or DKIM of that very domain, has passed for the e-mail's only `From`.
    pub verifies_sender: bool,
}

/// The reason why a part of an e-mail is missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Defect {
    /// It has too many parts, or they are nested too deeply.
    TooComplex,
    /// It is encrypted.
    Encrypted,
    /// It is broken.
    Unreadable,
}
