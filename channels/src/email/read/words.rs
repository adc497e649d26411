//! The words that mail programs put around older mail, in lower case.

const FORWARDS: &[&str] = &["forwarded message", "mensaje reenviado"];

/// Whether a line says that a forwarded mail follows.
pub(crate) fn announces_forward(line: &str) -> bool {
    let line = line.to_lowercase();
    FORWARDS.iter().any(|words| line.contains(words))
}
