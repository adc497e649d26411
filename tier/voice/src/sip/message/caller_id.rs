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

/// Reads an INVITE to the account `user`.
pub fn arrival(party: Party, invite: &Request, user: &Number) -> Arrival {
    let headers = &invite.headers;
    Arrival {
        party,
        call_id: Some(value(headers, "Call-ID").to_owned()),
        caller: caller(headers),
        dialled: dialled(invite, user),
        headers: extra_headers(headers),
    }
}

/// The network's assertion goes before `From`, which the caller writes. A number that the caller wants private is not read.
fn caller(headers: &Headers) -> Caller {
    if is_number_withheld(headers) {
        return Caller::default();
    }
    let asserted = values(headers, "P-Asserted-Identity").flat_map(address::list);
    let addresses: Vec<_> = asserted.chain([value(headers, "From")]).map(Address::parse).collect();
    let mut numbers = addresses.iter().filter_map(|address| number(address.uri));
    let mut names = addresses.iter().filter_map(|address| Name::new(address.name));
    let is_told = |text: &str| !WITHHELD.iter().any(|word| text.eq_ignore_ascii_case(word));
    let is_number =
        |name: &Name| name.as_str().chars().all(|sign| sign.is_ascii_digit() || "+ -".contains(sign));
    let is_name_withheld = has_party_privacy(headers, "name");
    Caller {
        number: numbers.find(|number| is_told(number.as_str())),
        name: names.find(|name| !is_name_withheld && is_told(name.as_str()) && !is_number(name)),
    }
}

fn is_number_withheld(headers: &Headers) -> bool {
    let mut wishes = values(headers, "Privacy").flat_map(|wishes| wishes.split([';', ',']));
    wishes.any(|wish| ["id", "user"].iter().any(|private| wish.trim().eq_ignore_ascii_case(private)))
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

fn extra_headers(headers: &Headers) -> Vec<Header> {
    let is_sign = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    let extra = headers.iter().filter_map(|header| {
        let name = header.name().to_ascii_lowercase();
        let is_extra =
            name.starts_with("x-") && name.len() <= HEADER_NAME_BYTES_MAX && name.bytes().all(is_sign);
        let signs = header.value().chars().filter(|sign| !sign.is_control());
        is_extra.then(|| Header { name, value: signs.take(HEADER_VALUE_CHARS_MAX).collect() })
    });
    extra.take(HEADERS_MAX).collect()
}
