//! Maps file extensions to media types, and back.

/// The type of a file that nothing is known of.
pub(crate) const UNKNOWN: &str = "application/octet-stream";
const ENDING_BYTES_MAX: usize = 10;
/// Each extension with its type. Of several rows that fit, the first counts.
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
    ("aac", "audio/aac"),
    ("amr", "audio/amr"),
    ("mp4", "video/mp4"),
    ("3gp", "video/3gpp"),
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

/// The type that a name suggests.
#[must_use]
pub fn of_name(name: &str) -> &'static str {
    let ending = ending(name).unwrap_or_default();
    TYPES.iter().find(|(known, _)| *known == ending).map_or(UNKNOWN, |(_, media_type)| media_type)
}

/// The usual extension of a type, which may have parameters.
pub(crate) fn ending_for(media_type: &str) -> Option<&'static str> {
    let plain = media_type.split(';').next().unwrap_or_default().trim();
    TYPES.iter().find(|(_, known)| known.eq_ignore_ascii_case(plain)).map(|(ending, _)| *ending)
}

/// A name's extension, in lower case.
pub(crate) fn ending(name: &str) -> Option<String> {
    let (_, ending) = name.rsplit_once('.')?;
    let is_ending = ending.len() <= ENDING_BYTES_MAX
        && ending.chars().all(char::is_alphanumeric)
        && ending.chars().any(char::is_alphabetic);
    is_ending.then(|| ending.to_lowercase())
}
