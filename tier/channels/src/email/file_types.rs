//! The file types that a mailbox accepts by default, and the media types of attachments.

/// The extensions that a new mailbox takes: office documents, texts, e-mails, images, sound and video.
pub(super) const DEFAULT: &[&str] = &[
    "pdf", "doc", "docx", "xls", "xlsx", "ppt", "pptx", "odt", "ods", "odp", "rtf", "txt", "csv", "html",
    "ics", "vcf", "eml", "msg", "dat", "jpg", "png", "gif", "webp", "bmp", "tif", "heic", "mp3", "m4a",
    "wav", "ogg", "opus", "aac", "amr", "mp4", "mov", "webm", "avi", "3gp",
];

/// The media type for a file name. For the generic type, mail clients go by the name.
pub(super) fn of_name(name: &str) -> &'static str {
    match name.rsplit('.').next().unwrap_or_default().to_lowercase().as_str() {
        "pdf" => "application/pdf",
        "doc" => "application/msword",
        "xls" => "application/vnd.ms-excel",
        "docx" => "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        "xlsx" => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "pptx" => "application/vnd.openxmlformats-officedocument.presentationml.presentation",
        "mp3" => "audio/mpeg",
        "mp4" => "video/mp4",
        _ => "application/octet-stream",
    }
}
