//! Removes secrets and personal data from a SIP message. Only what is known to be harmless stays.

use std::collections::BTreeSet;

use percent_encoding::percent_decode_str;

use crate::sip::message::address::{self, Address};
use crate::sip::message::response::explains_status;

const REMOVED: &str = "[removed]";
/// So many digits in a row may be a phone number, or its end.
const NUMBER_DIGITS: usize = 6;
/// A number of this length keeps its start, which shows the carrier how it is written.
const LONG_NUMBER_CHARS: usize = 9;
const KEPT_CHARS: usize = 4;
const NUMBERS_MAX: usize = 64;

/// The lists of headers are in lower case, and have the short names too.
const IDENTIFYING_HEADERS: [&str; 4] = ["call-id", "i", "via", "v"];
const TECHNICAL_HEADERS: [&str; 23] = [
    "accept",
    "allow",
    "allow-events",
    "c",
    "content-disposition",
    "content-length",
    "content-type",
    "cseq",
    "date",
    "expires",
    "k",
    "l",
    "max-forwards",
    "min-se",
    "p-early-media",
    "privacy",
    "rack",
    "require",
    "rseq",
    "session-expires",
    "supported",
    "unsupported",
    "x",
];
const PRODUCT_HEADERS: [&str; 2] = ["server", "user-agent"];
const ADDRESS_HEADERS: [&str; 16] = [
    "contact",
    "diversion",
    "f",
    "from",
    "history-info",
    "m",
    "p-asserted-identity",
    "p-called-party-id",
    "p-preferred-identity",
    "record-route",
    "refer-to",
    "referred-by",
    "remote-party-id",
    "route",
    "t",
    "to",
];
/// The parameters of an address whose values stay.
const PARAMETERS: [&str; 13] = [
    "cause",
    "counter",
    "expires",
    "ftag",
    "index",
    "lr",
    "party",
    "privacy",
    "reason",
    "tag",
    "transport",
    "user",
    "verstat",
];
/// The attributes of SDP whose values stay.
const ATTRIBUTES: [&str; 7] = ["fmtp", "maxptime", "mid", "ptime", "rtcp", "rtpmap", "setup"];

/// What is masked in the messages of one call.
pub struct Mask<'a> {
    own: &'a [String],
    /// The last digits of the numbers in its addresses. Some gateways build their identifiers from them.
    endings: BTreeSet<String>,
    /// A withheld number cannot be looked for, so any digits that could be one are masked.
    hides_caller: bool,
}

impl<'a> Mask<'a> {
    pub fn new<'b>(messages: impl Iterator<Item = &'b [u8]>, own: &'a [String], hides_caller: bool) -> Self {
        let mut endings = BTreeSet::new();
        for (head, _) in messages.map(head_and_body) {
            let headers = head.lines().filter_map(|line| line.split_once(':'));
            let lists = headers.filter(|(name, _)| is_among(&ADDRESS_HEADERS, name));
            for address in lists.flat_map(|(_, list)| address::list(list)) {
                let user = decoded(Uri::parse(Address::parse(address).uri).user);
                let digits: String = user.chars().filter(char::is_ascii_digit).collect();
                if digits.len() >= NUMBER_DIGITS && !own.contains(&user) && endings.len() < NUMBERS_MAX {
                    endings.insert(digits[digits.len() - NUMBER_DIGITS..].to_owned());
                }
            }
        }
        Self { own, endings, hides_caller }
    }

    pub fn message(&self, bytes: &[u8]) -> String {
        let (head, body) = head_and_body(bytes);
        let mut head = head.lines();
        let mut lines = vec![self.first_line(head.next().unwrap_or_default())];
        lines.extend(head.map(|line| self.header(line, bytes.starts_with(b"INVITE "))));
        if !body.trim().is_empty() {
            lines.push(String::new());
            lines.extend(self.body(&body));
        }
        lines.iter_mut().for_each(|line| line.retain(|sign| !sign.is_control()));
        lines.join("\n")
    }

    pub fn identifier(&self, text: &str) -> String {
        without_digits(text, |digits| {
            self.hides_caller || self.endings.iter().any(|ending| digits.contains(ending.as_str()))
        })
    }

    fn first_line(&self, line: &str) -> String {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["SIP/2.0", ..] => explanation(line),
            [method, uri, "SIP/2.0"] => format!("{} {} SIP/2.0", explanation(method), self.uri(uri)),
            _ => REMOVED.to_owned(),
        }
    }

    fn header(&self, line: &str, is_in_invite: bool) -> String {
        let Some((name, value)) = line.split_once(':').filter(|(name, _)| is_token(name.trim_end())) else {
            return REMOVED.to_owned();
        };
        let (name, value) = (name.trim_end(), value.trim());
        // In an INVITE, a header such as `X-Call-Reason` is about the customer.
        let is_about_failure = explains_status(name) && !is_in_invite;
        let value = if is_among(&TECHNICAL_HEADERS, name) {
            value.to_owned()
        } else if is_among(&IDENTIFYING_HEADERS, name) {
            self.identifier(value)
        } else if is_among(&ADDRESS_HEADERS, name) {
            address::list(value).into_iter().map(|one| self.address(one)).collect::<Vec<_>>().join(", ")
        } else if is_about_failure || is_among(&PRODUCT_HEADERS, name) {
            explanation(value)
        } else {
            REMOVED.to_owned()
        };
        format!("{}: {value}", explanation(name))
    }

    fn address(&self, text: &str) -> String {
        let Address { name, uri, parameters } = Address::parse(text);
        let name = if name.is_empty() { String::new() } else { format!("\"{REMOVED}\" ") };
        format!("{name}<{}>{}", self.uri(uri), self.parameters(parameters))
    }

    fn uri(&self, text: &str) -> String {
        let Uri { scheme, user, user_parameters, host, parameters } = Uri::parse(text);
        let is_host = host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-:[]".contains(&byte));
        if !is_among(&["sip", "sips", "tel"], scheme) || !is_host {
            return REMOVED.to_owned();
        }
        let separator = if user.is_empty() || host.is_empty() { "" } else { "@" };
        let [user_parameters, parameters] = [user_parameters, parameters].map(|list| self.parameters(list));
        format!("{scheme}:{}{user_parameters}{separator}{}{parameters}", self.user(user), explanation(host))
    }

    fn user(&self, written: &str) -> String {
        let user = decoded(written);
        if self.own.contains(&user) || user.eq_ignore_ascii_case("anonymous") {
            return written.to_owned();
        }
        let is_number = user.bytes().all(|byte| byte.is_ascii_digit() || byte == b'+');
        let kept = if is_number && user.len() >= LONG_NUMBER_CHARS { KEPT_CHARS } else { 0 };
        user.chars().enumerate().map(|(position, sign)| if position < kept { sign } else { 'x' }).collect()
    }

    fn parameters(&self, list: &str) -> String {
        let masked = |parameter: &str| match parameter.split_once('=') {
            Some((name, value)) if is_among(&PARAMETERS, name) && is_token(value.trim_matches('"')) => {
                format!(";{name}={}", self.identifier(value))
            }
            Some((name, _)) if is_token(name) => format!(";{}={REMOVED}", explanation(name)),
            None if is_token(parameter) => format!(";{}", explanation(parameter)),
            _ => format!(";{REMOVED}"),
        };
        list.split(';').map(str::trim).filter(|parameter| !parameter.is_empty()).map(masked).collect()
    }

    /// Only SDP stays. Other bodies hold pressed keys, locations or the telephone network's own messages.
    fn body(&self, body: &str) -> Vec<String> {
        let mut is_in_sdp = false;
        let lines = body.split(['\r', '\n']).map(str::trim_end).filter(|line| !line.is_empty());
        let mut masked: Vec<_> = lines
            .map(|line| {
                is_in_sdp = line == "v=0" || (is_in_sdp && !line.starts_with("--"));
                is_in_sdp.then(|| self.sdp_line(line)).flatten().unwrap_or_else(|| REMOVED.to_owned())
            })
            .collect();
        masked.dedup_by(|next, line| next == line && line == REMOVED);
        masked
    }

    fn sdp_line(&self, line: &str) -> Option<String> {
        let (kind, value) = line.split_once('=').filter(|(kind, _)| kind.len() == 1)?;
        Some(match (kind, value.split_once(':')) {
            ("v" | "c" | "t" | "m" | "b", _) => line.to_owned(),
            ("o", _) => format!("o=- {}", self.identifier(value.split_once(' ')?.1)),
            ("a", Some((name, _))) if is_among(&ATTRIBUTES, name) => line.to_owned(),
            ("a", Some(("crypto", rest))) => {
                let tag_and_suite: Vec<_> = rest.split(' ').take(2).filter(|word| is_token(word)).collect();
                // The lifetime and the key's identifier follow the key, and are a common cause of refusals.
                let options = rest.split(['|', ';', ' ']).skip(3).filter(|option| {
                    !option.is_empty()
                        && option.bytes().all(|byte| byte.is_ascii_digit() || b"^:".contains(&byte))
                });
                let options: String = options.flat_map(|option| ["|", option]).collect();
                format!("a=crypto:{} inline:{REMOVED}{options}", tag_and_suite.join(" "))
            }
            ("a", Some((name, _))) if is_token(name) => format!("a={name}:{REMOVED}"),
            ("a", None) if is_token(value) => explanation(line),
            _ => format!("{kind}={REMOVED}"),
        })
    }
}

/// The parts of a URI but for its headers.
struct Uri<'a> {
    scheme: &'a str,
    user: &'a str,
    user_parameters: &'a str,
    host: &'a str,
    parameters: &'a str,
}

impl<'a> Uri<'a> {
    fn parse(text: &'a str) -> Self {
        let (scheme, rest) = text.split_once(':').unwrap_or_default();
        let rest = rest.split('?').next().unwrap_or_default();
        let without_at = if scheme.eq_ignore_ascii_case("tel") { (rest, "") } else { ("", rest) };
        let (user, host) = rest.rsplit_once('@').unwrap_or(without_at);
        let (user, user_parameters) = user.split_once(';').unwrap_or((user, ""));
        let (host, parameters) = host.split_once(';').unwrap_or((host, ""));
        Self { scheme, user, user_parameters, host, parameters }
    }
}

/// The head has each header on one line.
fn head_and_body(bytes: &[u8]) -> (String, String) {
    let text = String::from_utf8_lossy(bytes).replace("\r\n", "\n");
    let (head, body) = text.split_once("\n\n").unwrap_or((&text, ""));
    (head.replace("\n ", " ").replace("\n\t", " "), body.to_owned())
}

fn decoded(user: &str) -> String {
    percent_decode_str(user).decode_utf8_lossy().into_owned()
}

fn is_among(names: &[&str], name: &str) -> bool {
    names.iter().any(|known| name.trim().eq_ignore_ascii_case(known))
}

fn is_token(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.!%*_+`'~".contains(&byte))
}

/// A text of the other side, which may quote a number or an address.
fn explanation(text: &str) -> String {
    let words = text.split(' ').map(|word| if word.contains('@') { REMOVED } else { word });
    without_digits(&words.collect::<Vec<_>>().join(" "), |_| true)
}

/// Masks the long runs of digits that are private.
fn without_digits(text: &str, is_private: impl Fn(&str) -> bool) -> String {
    let masked = text.split_inclusive(|sign: char| !sign.is_ascii_digit()).map(|part| {
        let rest = part.trim_start_matches(|sign: char| sign.is_ascii_digit());
        let digits = &part[..part.len() - rest.len()];
        if digits.len() >= NUMBER_DIGITS && is_private(digits) {
            "x".repeat(digits.len()) + rest
        } else {
            part.to_owned()
        }
    });
    masked.collect()
}
