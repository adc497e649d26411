//! Gives attachments safe file names.

pub use crate::media_types::of_name as media_type;

use super::Attachment;
use crate::media_types::{UNKNOWN, ending, ending_for};

const NAMELESS: &str = "attachment";

/// A name without folders, with an extension where the type has one.
pub fn file_name(name: Option<&str>, media_type: &str) -> String {
    let type_ending = ending_for(media_type);
    let name = name.unwrap_or_default();
    if type_ending == Some("eml") && ending(name).as_deref() != Some("eml") {
        // An attached e-mail is named by its subject, in which dots and slashes mean nothing.
        let subject = name.replace(['/', '\\'], "-");
        return format!("{}.eml", if subject.is_empty() { "message" } else { &subject });
    }
    let last = name.rsplit(['/', '\\']).next().unwrap_or_default().trim().trim_end_matches('.');
    match type_ending {
        _ if last.is_empty() => format!("{NAMELESS}.{}", type_ending.unwrap_or("bin")),
        Some(added) if ending(last).is_none() && media_type != UNKNOWN => format!("{last}.{added}"),
        _ => last.to_owned(),
    }
}

pub fn is_mail(attachment: &Attachment) -> bool {
    media_type(&attachment.file_name()) == "message/rfc822"
}
