//! Reads the caller ID and the dialled number from the headers of an INVITE.

use percent_encoding::percent_decode_str;
use rsipstack::sip::{Headers, Request};

use super::address::{self, Address};
use super::parser::{value, values};
use crate::{Arrival, Caller, Header, Name, Number, Party};

const HEADERS_MAX: usize = 16;
const HEADER_NAME_BYTES_MAX: usize = 64;
const HEADER_VALUE_CHARS_MAX: usize = 256;
/// Networks' words for a withheld number.
const WITHHELD: [&str; 6] = ["anonymous", "unknown", "unavailable", "restricted", "private", "withheld"];
/// ANONYMOUS, RESTRICTED, UNAVAILABLE, BLOCKED and UNKNOWN on a keypad. Without the plus, all but the first can be
/// somebody's number.
const WITHHELD_DIGITS: [&str; 6] =
    ["266696687", "+266696687", "+7378742833", "+86282452253", "+2562533", "+8656696"];
/// So many zeros, and nothing else, are no extension either.
const WITHHELD_ZEROS_MIN: usize = 6;

/// Reads an INVITE to the account `user`.
pub fn arrival(party: Party, invite: &Request, user: &Number) -> Arrival {
    let headers = &invite.headers;
    Arrival {
        party,
        call_id: Some(value(headers, "Call-ID").to_owned()),
        caller: caller(headers),
        dialled: dialled(invite, user),
        headers: standard_context(headers).chain(extra_headers(headers)).collect(),
    }
}

/// The network's assertion goes before `From`, which the caller writes. A number that the caller wants private is not read.
pub fn caller(headers: &Headers) -> Caller {
    if is_number_withheld(headers) {
        return Caller::default();
    }
    let addresses: Vec<_> = identities(headers).collect();
    let mut numbers = addresses.iter().filter_map(|address| number(address.uri));
    let mut names = addresses.iter().filter_map(|address| Name::new(address.name));
    let is_told = |text: &str| !WITHHELD.iter().any(|word| text.eq_ignore_ascii_case(word));
    let is_number =
        |name: &Name| name.as_str().chars().all(|sign| sign.is_ascii_digit() || "+ -".contains(sign));
    let is_name_withheld = has_party_privacy(headers, "name");
    Caller {
        number: numbers.find(|number| is_told(number.as_str()) && !stands_for_withheld(number)),
        name: names.find(|name| !is_name_withheld && is_told(name.as_str()) && !is_number(name)),
    }
}

fn identities(headers: &Headers) -> impl Iterator<Item = Address<'_>> {
    let asserted = values(headers, "P-Asserted-Identity").flat_map(address::list);
    asserted.chain([value(headers, "From")]).map(Address::parse)
}

fn stands_for_withheld(number: &Number) -> bool {
    let digits = number.as_str().trim_start_matches('+');
    WITHHELD_DIGITS.contains(&number.as_str())
        || (digits.len() >= WITHHELD_ZEROS_MIN && digits.bytes().all(|digit| digit == b'0'))
}

fn has_privacy(headers: &Headers, kinds: &[&str]) -> bool {
    let mut wishes = values(headers, "Privacy").flat_map(|wishes| wishes.split([';', ',']));
    wishes.any(|wish| kinds.iter().any(|kind| wish.trim().eq_ignore_ascii_case(kind)))
}

fn is_number_withheld(headers: &Headers) -> bool {
    has_privacy(headers, &["id", "user"])
        || has_party_privacy(headers, "full")
        || has_party_privacy(headers, "uri")
}

/// Reads `Remote-Party-ID`, which is older than `Privacy`. A level may have a suffix, as in `full-network`.
fn has_party_privacy(headers: &Headers, level: &str) -> bool {
    let parties = values(headers, "Remote-Party-ID").flat_map(address::list).map(Address::parse);
    let mut levels = parties.filter_map(|party| party.parameter("privacy"));
    levels.any(|asked| asked.to_ascii_lowercase().contains(level))
}

/// A PBX sends a registered account's calls to the account's name, and leaves what was dialled in `To`.
fn dialled(invite: &Request, user: &Number) -> Option<Number> {
    let target = match invite.uri.user() {
        Some(target) => user_number(target),
        None => number(&invite.uri.to_string()),
    };
    target
        .filter(|target| target != user)
        .or_else(|| number(Address::parse(value(&invite.headers, "To")).uri))
}

fn number(uri: &str) -> Option<Number> {
    let (scheme, rest) = uri.split_once(':')?;
    user_number(if scheme.eq_ignore_ascii_case("tel") { rest } else { rest.split_once('@')?.0 })
}

fn user_number(user: &str) -> Option<Number> {
    let user = percent_decode_str(user.split([';', ':']).next()?).decode_utf8().ok()?;
    let is_separator = |sign: char| "-.() ".contains(sign);
    let is_phone = user.chars().all(|sign| sign.is_ascii_digit() || sign == '+' || is_separator(sign));
    Number::new(&if is_phone { user.replace(is_separator, "") } else { user.into_owned() }).ok()
}

/// The way that a forwarded call has taken (RFC 5806, RFC 7044), the data of the caller's system (RFC 7433), and the
/// network's verdict on the caller's number. A number whose owner has asked for privacy is left out.
fn standard_context(headers: &Headers) -> impl Iterator<Item = Header> {
    let entries = |name| values(headers, name).flat_map(address::list).collect::<Vec<_>>();
    let (diversions, history) = (entries("Diversion"), entries("History-Info"));
    let is_public = |entry: &&str| {
        let entry = Address::parse(entry);
        let level = entry.parameter("privacy").unwrap_or("off").trim_matches('"');
        level.eq_ignore_ascii_case("off") && !entry.uri.to_ascii_lowercase().contains("privacy=history")
    };
    let history = if has_privacy(headers, &["history"]) { Vec::new() } else { history };
    let number_of = |entry: &&str| number(Address::parse(entry).uri);
    // The first number that was called is the last diversion, and the first entry of a history that leads elsewhere.
    let first_in_history =
        history.first().filter(|first| history.last().and_then(number_of) != number_of(first));
    let first_called = diversions.last().or(first_in_history).copied().filter(is_public);
    let forwarded_from = first_called.as_ref().and_then(number_of);
    let public = |entries: Vec<&str>| entries.into_iter().filter(is_public).collect::<Vec<_>>().join(", ");
    let context = [
        ("forwarded-from", forwarded_from.map(|number| number.to_string()).unwrap_or_default()),
        ("diversion", public(diversions)),
        ("history-info", public(history)),
        ("user-to-user", entries("User-to-User").join(", ")),
        (
            "verstat",
            identities(headers).find_map(|identity| verstat(&identity)).unwrap_or_default().to_owned(),
        ),
    ];
    context
        .into_iter()
        .filter(|(_, value)| !value.is_empty())
        .map(|(name, value)| bounded(name.to_owned(), &value))
}

/// Networks put it after the number, after the host, or after the address.
fn verstat<'a>(identity: &Address<'a>) -> Option<&'a str> {
    let mut parameters =
        identity.uri.split([';', '@', '?']).filter_map(|parameter| parameter.split_once('='));
    let in_uri = parameters.find(|(name, _)| name.eq_ignore_ascii_case("verstat")).map(|(_, value)| value);
    in_uri.or_else(|| identity.parameter("verstat"))
}

fn extra_headers(headers: &Headers) -> impl Iterator<Item = Header> {
    let is_sign = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    let extra = headers.iter().filter_map(move |header| {
        let name = header.name().to_ascii_lowercase();
        let is_extra =
            name.starts_with("x-") && name.len() <= HEADER_NAME_BYTES_MAX && name.bytes().all(is_sign);
        is_extra.then(|| bounded(name, header.value()))
    });
    extra.take(HEADERS_MAX)
}

fn bounded(name: String, value: &str) -> Header {
    let signs = value.chars().filter(|sign| !sign.is_control());
    Header { name, value: signs.take(HEADER_VALUE_CHARS_MAX).collect() }
}
