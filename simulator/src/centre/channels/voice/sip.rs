//! As much of SIP's messages (RFC 3261) as a PBX needs that only talks to the tier.

/// The headers that a response repeats.
const REPEATED: [&str; 5] = ["Via", "From", "To", "Call-ID", "CSeq"];

/// A request or a response.
#[derive(Debug, Clone)]
pub(super) struct Message(pub(super) String);

impl Message {
    /// The method of a request, or that of the request which a response answers.
    pub(super) fn method(&self) -> &str {
        self.header("CSeq").rsplit(' ').next().unwrap_or_default()
    }

    /// `None` for a request.
    pub(super) fn status(&self) -> Option<u16> {
        self.0.strip_prefix("SIP/2.0 ")?.get(..3)?.parse().ok()
    }

    fn headers(&self) -> impl Iterator<Item = (&str, &str)> {
        let lines = self.0.lines().skip(1).take_while(|line| !line.is_empty());
        lines.filter_map(|line| line.split_once(':')).map(|(name, value)| (name.trim(), value.trim()))
    }

    /// Empty if it is missing.
    pub(super) fn header(&self, wanted: &str) -> &str {
        self.headers().find(|(name, _)| name.eq_ignore_ascii_case(wanted)).map_or("", |(_, value)| value)
    }

    /// The head of a request's `200 OK`, without its length. Repeated requests get the same one.
    pub(super) fn acceptance(&self) -> String {
        let mut head = "SIP/2.0 200 OK\r\n".to_owned();
        for (name, value) in self.headers() {
            if REPEATED.iter().any(|repeated| repeated.eq_ignore_ascii_case(name)) {
                let needs_tag = name.eq_ignore_ascii_case("To") && !value.contains(";tag=");
                head += &format!("{name}: {value}{}\r\n", if needs_tag { ";tag=pbx" } else { "" });
            }
        }
        head
    }

    /// The address of its `Contact`.
    pub(super) fn contact(&self) -> Option<&str> {
        Some(self.header("Contact").split_once('<')?.1.split_once('>')?.0)
    }
}

/// Completes a head. The body is a session description, or empty.
pub(super) fn with_body(head: &str, body: &str) -> String {
    let kind = if body.is_empty() { "" } else { "Content-Type: application/sdp\r\n" };
    format!("{head}{kind}Content-Length: {}\r\n\r\n{body}", body.len())
}
