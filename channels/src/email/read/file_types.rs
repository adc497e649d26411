//! The endings of file names, and their types.

use super::Attachment;

const UNKNOWN: &str = "application/octet-stream";
const NAMELESS: &str = "attachment";
const ENDING_BYTES_MAX: usize = 10;
/// Each ending with its type. Of several rows that fit, the first counts.
const TYPES: &[(&str, &str)] = &[
    ("txt", "text/plain"),
    ("txt", "text/enriched"),
    ("html", "text/html"),
    ("htm", "text/html"),
    ("csv", "text/csv"),
    ("ics", "text/calendar"),
    ("ics", "application/ics"),
    ("vcf", "text/vcard"),
    ("vcf", "text/x-vcard"),
    ("xml", "application/xml"),
    ("xml", "text/xml"),
    ("json", "application/json"),
    ("eml", "message/rfc822"),
    ("eml", "message/global"),
    ("msg", "application/vnd.ms-outlook"),
    ("dat", "application/ms-tnef"),
    ("jpg", "image/jpeg"),
    ("jpg", "image/jpg"),
    ("jpg", "image/pjpeg"),
    ("jpeg", "image/jpeg"),
    ("png", "image/png"),
    ("gif", "image/gif"),
    ("webp", "image/webp"),
    ("bmp", "image/bmp"),
    ("tif", "image/tiff"),
    ("heic", "image/heic"),
    ("svg", "image/svg+xml"),
    ("mp3", "audio/mpeg"),
    ("m4a", "audio/mp4"),
    ("ogg", "audio/ogg"),
    ("wav", "audio/wav"),
    ("wav", "audio/x-wav"),
    ("au", "audio/basic"),
    ("mp4", "video/mp4"),
    ("mov", "video/quicktime"),
    ("webm", "video/webm"),
    ("pdf", "application/pdf"),
    ("rtf", "application/rtf"),
    ("rtf", "text/rtf"),
    ("zip", "application/zip"),
    ("doc", "application/msword"),
    ("xls", "application/vnd.ms-excel"),
    ("ppt", "application/vnd.ms-powerpoint"),
    ("docx", "application/vnd.openxmlformats-officedocument.wordprocessingml.document"),
    ("xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
    ("pptx", "application/vnd.openxmlformats-officedocument.presentationml.presentation"),
    ("odt", "application/vnd.oasis.opendocument.text"),
    ("ods", "application/vnd.oasis.opendocument.spreadsheet"),
    ("asc", "application/pgp-signature"),
    ("p7s", "application/pkcs7-signature"),
    ("p7s", "application/x-pkcs7-signature"),
    ("p7m", "application/pkcs7-mime"),
    ("bin", UNKNOWN),
];

/// A name without folders, with an ending where the type has one.
pub fn file_name(name: Option<&str>, media_type: &str) -> String {
    let type_ending = TYPES.iter().find(|(_, known)| *known == media_type).map(|(ending, _)| *ending);
    let name = name.unwrap_or_default();
    if type_ending == Some("eml") && ending(name).as_deref() != Some("eml") {
        // An attached mail is named by its subject, in which dots and slashes mean nothing.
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

/// The type that a name suggests.
pub fn media_type(name: &str) -> &'static str {
    let ending = ending(name).unwrap_or_default();
    TYPES.iter().find(|(known, _)| *known == ending).map_or(UNKNOWN, |(_, media_type)| media_type)
}

pub fn is_mail(attachment: &Attachment) -> bool {
    media_type(&attachment.file_name()) == "message/rfc822"
}

fn ending(name: &str) -> Option<String> {
    let (_, ending) = name.rsplit_once('.')?;
    let is_ending = ending.len() <= ENDING_BYTES_MAX
        && ending.chars().all(char::is_alphanumeric)
        && ending.chars().any(char::is_alphabetic);
    is_ending.then(|| ending.to_lowercase())
}
