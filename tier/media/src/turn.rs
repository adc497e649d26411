//! TURN servers, which relay the audio of browsers whose network lets nothing through to a media server.
//!
//! A browser's password is derived from a secret that it never sees, as coturn's `use-auth-secret` expects.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use ring::hmac;
use std::str::FromStr;

/// Each connection gets new credentials, and coturn checks their age only when it starts.
const CREDENTIALS_LAST_S: i64 = 3_600;
const SECRET_CHARACTERS_MIN: usize = 16;

/// The address of a TURN server (RFC 7065).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TurnUrl(String);

impl FromStr for TurnUrl {
    type Err = String;

    /// A browser refuses to connect at all if one of its TURN addresses is malformed.
    fn from_str(text: &str) -> Result<Self, String> {
        let url = text.trim().to_ascii_lowercase().replacen("://", ":", 1);
        let (address, query) = url.split_once('?').unwrap_or((&url, "transport=tcp"));
        let authority = match (address.split_once(':'), query) {
            (Some(("turn", authority)), "transport=tcp" | "transport=udp") => authority,
            (Some(("turns", authority)), "transport=tcp") => authority,
            _ => "",
        };
        let (host, port) = match authority.rsplit_once(':') {
            Some((host, port)) if !authority.ends_with(']') => (host, port),
            _ => (authority, "3478"),
        };
        let is_name = !host.is_empty()
            && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-".contains(&byte));
        let ipv6 = host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
        let is_host = is_name || ipv6.is_some_and(|ip| ip.parse::<std::net::Ipv6Addr>().is_ok());
        if is_host && port.parse::<std::num::NonZeroU16>().is_ok() {
            Ok(Self(url))
        } else {
            Err(format!(
                "'{text}' is not the address of a TURN server: it looks like turns:turn.example.com:443"
            ))
        }
    }
}

/// The servers of an installation.
#[derive(Debug, Clone)]
pub struct TurnServers {
    urls: Vec<TurnUrl>,
    key: hmac::Key,
}

/// What a browser needs to use the servers.
#[derive(Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "they are the fields of a browser's RTCIceServer")]
pub struct TurnCredentials {
    pub urls: Vec<String>,
    pub username: String,
    pub credential: String,
}

impl TurnServers {
    /// `secret` is the text of the secret's file.
    ///
    /// # Errors
    /// If that is not one line, or is short enough to be guessed from a browser's credentials.
    pub fn new(urls: Vec<TurnUrl>, secret: &str) -> Result<Self, String> {
        let secret = secret.trim_start_matches('\u{feff}').trim();
        if secret.len() < SECRET_CHARACTERS_MIN || secret.contains('\n') {
            return Err(format!(
                "the secret must be one line of at least {SECRET_CHARACTERS_MIN} characters"
            ));
        }
        Ok(Self { urls, key: hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, secret.as_bytes()) })
    }

    /// The user's id appears in the TURN server's log, and its quotas count by it.
    #[must_use]
    pub fn credentials(&self, user: &str, now_ms: i64) -> TurnCredentials {
        let username = format!("{}:{user}", now_ms / 1_000 + CREDENTIALS_LAST_S);
        TurnCredentials {
            urls: self.urls.iter().map(|url| url.0.clone()).collect(),
            credential: BASE64_STANDARD.encode(hmac::sign(&self.key, username.as_bytes())),
            username,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_that_a_browser_takes_are_accepted() {
        for (typed, expected) in [
            ("turns:turn.example.com:443", Some("turns:turn.example.com:443")),
            (
                " TURNS://Turn.example.com:443?transport=tcp ",
                Some("turns:turn.example.com:443?transport=tcp"),
            ),
            ("turn:192.0.2.7?transport=udp", Some("turn:192.0.2.7?transport=udp")),
            ("turn:[2001:db8::1]", Some("turn:[2001:db8::1]")),
            ("turns:[2001:db8::1]:443", Some("turns:[2001:db8::1]:443")),
            ("turn.example.com:443", None),
            ("stun:turn.example.com", None),
            ("turns:turn.example.com?transport=udp", None),
            ("turns:user@turn.example.com", None),
            ("turns:turn.example.com:0", None),
            ("turns:turn.example.com:443/", None),
            ("turns:", None),
        ] {
            assert_eq!(typed.parse().ok(), expected.map(|url| TurnUrl(url.to_owned())), "{typed}");
        }
    }
}
