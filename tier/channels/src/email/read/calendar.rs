//! Summarises a calendar invitation (RFC 5545) in a few lines of text.

use super::mime::charset;

const BYTES_MAX: usize = 256 << 10;

struct Property<'a> {
    name: &'a str,
    parameters: &'a str,
    value: &'a str,
}

/// The title, time, place and description of its first event.
pub fn summary(bytes: &[u8], declared_charset: &str) -> String {
    let text = charset::decode(&bytes[..bytes.len().min(BYTES_MAX)], declared_charset);
    let unfolded = text.replace('\r', "").replace("\n ", "").replace("\n\t", "");
    let Some((head, rest)) = unfolded.split_once("BEGIN:VEVENT") else { return String::new() };
    let own_lines = rest.lines().take_while(|line| !matches!(line.trim(), "BEGIN:VALARM" | "END:VEVENT"));
    let event: Vec<Property> = own_lines.filter_map(Property::parse).collect();
    let find = |name: &str| event.iter().find(|property| property.name.eq_ignore_ascii_case(name));
    let text_of = |name| find(name).map(Property::text).unwrap_or_default();
    let time_of = |name| find(name).map(Property::time).unwrap_or_default();
    let mut summary = format!("{}: {}\n", kind(head, rest), text_of("SUMMARY"));
    for (label, value) in [
        ("Start", time_of("DTSTART")),
        ("End", time_of("DTEND")),
        ("Place", text_of("LOCATION")),
        ("Organiser", text_of("ORGANIZER").to_lowercase().replace("mailto:", "")),
    ] {
        if !value.is_empty() {
            summary.push_str(&format!("{label}: {value}\n"));
        }
    }
    summary + "\n" + &text_of("DESCRIPTION")
}

fn kind(head: &str, event: &str) -> &'static str {
    match head.lines().find_map(|line| line.strip_prefix("METHOD:")).map(str::trim) {
        Some("REQUEST") => "Invitation",
        Some("CANCEL") => "Cancelled",
        Some("REPLY") if event.contains("PARTSTAT=ACCEPTED") => "Accepted",
        Some("REPLY") if event.contains("PARTSTAT=DECLINED") => "Declined",
        Some("REPLY") if event.contains("PARTSTAT=TENTATIVE") => "Tentative",
        _ => "Event",
    }
}

impl<'a> Property<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let mut is_quoted = false;
        let (head, value) = line.split_once(|character| {
            is_quoted ^= character == '"';
            character == ':' && !is_quoted
        })?;
        let (name, parameters) = head.split_once(';').unwrap_or((head, ""));
        Some(Self { name, parameters, value })
    }

    fn text(&self) -> String {
        let unescape = |piece: &str| piece.replace("\\n", "\n").replace("\\N", "\n").replace('\\', "");
        self.value.split("\\\\").map(unescape).collect::<Vec<_>>().join("\\").trim().to_owned()
    }

    fn time(&self) -> String {
        let value = self.value.trim();
        let Ok(time) = value.trim_end_matches('Z').parse::<jiff::civil::DateTime>() else {
            return self.text();
        };
        if !value.contains('T') {
            return time.date().to_string();
        }
        let named_zone = self.parameters.split(';').find_map(|parameter| parameter.strip_prefix("TZID="));
        let zone =
            if value.ends_with('Z') { "UTC" } else { named_zone.unwrap_or_default().trim_matches('"') };
        format!("{} {zone}", time.strftime("%Y-%m-%d %H:%M")).trim_end().to_owned()
    }
}
