//! An e-mail as a tree of parts, which borrow its bytes.

use super::parameters::Parameters;
use super::{Headers, first_line, transfer};
use crate::email::read::Defect;
use crate::email::read::budget::{Allowance, Budget};
use std::borrow::Cow;

const DEPTH_MAX: usize = 20;
/// A shorter line takes as long to search as this.
const LINE_BYTES_MIN: usize = 16;
/// Without any of these, the bytes are a bare text.
const MAIL_FIELDS: [&str; 9] = [
    "from",
    "to",
    "subject",
    "date",
    "message-id",
    "received",
    "return-path",
    "content-type",
    "mime-version",
];

pub struct Part<'a> {
    pub headers: Headers<'a>,
    pub content_type: Parameters,
    pub children: Vec<Part<'a>>,
    encoded: &'a [u8],
}

impl<'a> Part<'a> {
    pub fn of_mail(raw: &'a [u8], budget: &mut Budget) -> Self {
        let mail = raw.trim_ascii_start();
        let mut root = match Headers::take(&mut &*mail).has_any(&MAIL_FIELDS) {
            true => Self::parse(mail, "text/plain", 0, budget),
            false => Self::new(Headers::default(), "text/plain", raw),
        };
        let first_text = root.find(&|part| part.media_type().starts_with("text/"));
        root.headers.charset = first_text.map(Part::charset).unwrap_or_default();
        root
    }

    fn new(headers: Headers<'a>, default_type: &str, encoded: &'a [u8]) -> Self {
        let mut content_type = headers.parameters("content-type");
        if !is_media_type(&content_type.kind) {
            default_type.clone_into(&mut content_type.kind);
        }
        Self { headers, content_type, children: Vec::new(), encoded }
    }

    fn parse(raw: &'a [u8], default_type: &str, depth: usize, budget: &mut Budget) -> Self {
        let mut body = raw;
        let headers = Headers::take(&mut body);
        let is_allowed = budget.header_bytes.take(raw.len() - body.len());
        if !is_allowed {
            budget.parts.use_up();
        }
        if !is_allowed || headers.is_cut {
            budget.note(Defect::TooComplex);
        }
        let mut part = Self::new(headers, default_type, body);
        if part.is_multipart() && (depth == DEPTH_MAX || part.split(depth, budget).is_none()) {
            budget.note(Defect::TooComplex);
        }
        part
    }

    /// `None` if the budget ends before the parts do.
    fn split(&mut self, depth: usize, budget: &mut Budget) -> Option<()> {
        let default_type =
            if self.media_type() == "multipart/digest" { "message/rfc822" } else { "text/plain" };
        let delimiter = format!("--{}", self.content_type.value("boundary").trim_end());
        let mut rest = self.encoded;
        let mut piece = take_piece(&mut rest, &delimiter, &mut budget.searched_bytes)?;
        if piece.is_last || delimiter == "--" {
            // Its boundary never comes, so all that can be shown is its source.
            "text/plain".clone_into(&mut self.content_type.kind);
            budget.note(Defect::Unreadable);
            return Some(());
        }
        while !piece.is_last {
            budget.parts.take(1).then_some(())?;
            piece = take_piece(&mut rest, &delimiter, &mut budget.searched_bytes)?;
            self.children.push(Self::parse(piece.bytes, default_type, depth + 1, budget));
        }
        Some(())
    }

    pub fn media_type(&self) -> &str {
        &self.content_type.kind
    }

    pub fn is_multipart(&self) -> bool {
        self.media_type().starts_with("multipart/")
    }

    pub fn charset(&self) -> String {
        self.content_type.word("charset")
    }

    pub fn name(&self) -> Option<String> {
        self.headers
            .parameters("content-disposition")
            .text("filename")
            .or_else(|| self.content_type.text("name"))
    }

    pub fn is_attached(&self) -> bool {
        self.headers.word("content-disposition") == "attachment"
    }

    pub fn bytes(&self) -> Cow<'a, [u8]> {
        match self.headers.word("content-transfer-encoding").as_str() {
            "base64" => transfer::base64(self.encoded).into(),
            "quoted-printable" => transfer::quoted_printable(self.encoded).into(),
            _ => self.encoded.into(),
        }
    }

    /// The first such part, outside of attached e-mails.
    pub fn find(&self, is_wanted: &impl Fn(&Self) -> bool) -> Option<&Self> {
        if is_wanted(self) {
            Some(self)
        } else {
            self.children.iter().find_map(|child| child.find(is_wanted))
        }
    }
}

struct Piece<'a> {
    bytes: &'a [u8],
    is_last: bool,
}

/// Takes the bytes up to the next line that is the delimiter.
fn take_piece<'a>(rest: &mut &'a [u8], delimiter: &str, searched: &mut Allowance) -> Option<Piece<'a>> {
    let start = *rest;
    while !rest.is_empty() {
        let before = &start[..start.len() - rest.len()];
        let line = first_line(rest);
        searched.take(line.len().max(LINE_BYTES_MIN)).then_some(())?;
        *rest = &rest[line.len()..];
        if let Some(ending @ (b"" | b"--")) = line.strip_prefix(delimiter.as_bytes()).map(<[u8]>::trim_ascii)
        {
            let bytes = before.strip_suffix(b"\r\n").or(before.strip_suffix(b"\n")).unwrap_or(before);
            return Some(Piece { bytes, is_last: ending == b"--" });
        }
    }
    Some(Piece { bytes: start, is_last: true })
}

fn is_media_type(name: &str) -> bool {
    let is_token = |word: &str| {
        !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+-._".contains(&byte))
    };
    name.split_once('/').is_some_and(|(kind, subtype)| is_token(kind) && is_token(subtype))
}
