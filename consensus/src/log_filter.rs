//! Filters openraft's log output.

/// A filter of log lines without openraft, whose news is for its own developers: it has an ERROR for a peer that stops as it
/// should, and dozens for one disk that is full. What operators must know, this crate says. A filter that names openraft is
/// left as it is.
#[must_use]
pub fn quiet_filter(filter: &str) -> String {
    if filter.contains("openraft") {
        return filter.to_owned();
    }
    format!("{filter},openraft=off")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn openraft_is_quiet_unless_it_is_asked_for() {
        assert!(quiet_filter("info").ends_with(",openraft=off"));
        assert_eq!(quiet_filter("info,openraft=debug"), "info,openraft=debug");
    }
}
