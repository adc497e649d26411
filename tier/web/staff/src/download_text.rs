//! What the downloads of the history and of cases write alike.

use axum::body::Body;
use futures::{StreamExt, stream};
use messages::lists::conversation_lists::Summary;
use web_base::Result;

pub(crate) fn time(unix_ms: i64) -> String {
    jiff::Timestamp::from_millisecond(unix_ms).unwrap_or_default().strftime("%Y-%m-%d %H:%M:%S").to_string()
}

pub(crate) fn contact_name(Summary { labels, unverified_name, .. }: &Summary) -> String {
    match (labels.name.as_str(), unverified_name.as_str()) {
        ("", "") => format!("Visitor #{}", labels.visitor),
        ("", unverified) => format!("{unverified} (unverified)"),
        (name, _) => name.to_owned(),
    }
}

/// The byte order mark makes Windows programs read UTF-8.
pub(crate) fn with_head(head: &str, pages: stream::BoxStream<'static, Result<Vec<u8>>>) -> Body {
    Body::from_stream(stream::iter([Ok(format!("\u{feff}{head}").into_bytes())]).chain(pages))
}
