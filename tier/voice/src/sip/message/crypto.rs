//! The `crypto` attribute of SDP, which carries the key for SRTP (RFC 4568).

use audio::SrtpKey;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// The suite that every implementation must have.
const SUITE: &str = "AES_CM_128_HMAC_SHA1_80";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Crypto {
    /// An answer repeats the tag of the attribute that it accepts.
    pub tag: u32,
    pub key: SrtpKey,
}

impl Crypto {
    /// `None` for another attribute or suite, and for options that would change the packets.
    pub fn parse(attribute: &str) -> Option<Self> {
        let mut words = attribute.strip_prefix("crypto:")?.split_whitespace();
        let tag = words.next()?.parse().ok()?;
        let has_our_suite = words.next()?.eq_ignore_ascii_case(SUITE);
        let keys = words.next()?.strip_prefix("inline:")?;
        let (key, options) = keys.split_once('|').unwrap_or((keys, ""));
        // A lifetime has no colon. A key identifier (MKI) and a second key have one.
        let has_identifier = options.contains(':');
        let has_only_hints =
            words.all(|parameter| parameter.starts_with("WSH=") || parameter.starts_with('-'));
        let key = SrtpKey(STANDARD.decode(key).ok()?.try_into().ok()?);
        (has_our_suite && has_only_hints && !has_identifier).then_some(Self { tag, key })
    }

    pub fn attribute(&self) -> String {
        format!("crypto:{} {SUITE} inline:{}", self.tag, STANDARD.encode(self.key.0))
    }
}
