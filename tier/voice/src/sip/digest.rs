//! Digest authentication: responds to a PBX's challenges (RFC 3261, section 22).
//!
//! rsipstack's own gives up at `qop="auth,auth-int"` and at `SHA-256`, and forgets a proxy's challenge at the next one.

use rsipstack::dialog::authenticate::compute_digest;
use rsipstack::sip::headers::auth::{Algorithm, AuthQop};
use rsipstack::sip::headers::make_header;
use rsipstack::sip::typed::tokenizers::AuthTokenizer;
use rsipstack::sip::{Header, Method, Response};
use rsipstack::transaction::random_text;

use super::Account;
use super::message::parser::values;

/// A proxy's challenge, the server's behind it, and one more for a nonce that has grown stale.
const CHALLENGES_MAX: usize = 3;

/// The answers of one request to its challenges so far.
#[derive(Default)]
pub struct Credentials {
    headers: Vec<Header>,
    challenges: usize,
}

impl Credentials {
    pub fn headers(&self) -> &[Header] {
        &self.headers
    }

    /// Adds the answer to a response's challenge. `false` if there is none, or if the password was refused.
    pub fn answer(&mut self, account: &Account, method: Method, uri: &str, response: &Response) -> bool {
        let (asked, answered) = match response.status_code.code() {
            401 => ("WWW-Authenticate", "Authorization"),
            407 => ("Proxy-Authenticate", "Proxy-Authorization"),
            _ => return false,
        };
        let Some(challenge) = values(&response.headers, asked).find_map(Challenge::parse) else {
            return false;
        };
        let is_refused = !challenge.is_stale && self.headers.iter().any(|header| header.name() == answered);
        if is_refused || account.password.is_empty() || self.challenges == CHALLENGES_MAX {
            return false;
        }
        self.challenges += 1;
        self.headers.retain(|header| header.name() != answered);
        self.headers.push(make_header(answered, challenge.answer(account, method, uri)));
        true
    }
}

struct Challenge<'a> {
    realm: &'a str,
    nonce: &'a str,
    opaque: Option<&'a str>,
    algorithm: Algorithm,
    has_qop: bool,
    is_stale: bool,
}

impl<'a> Challenge<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let tokens =
            AuthTokenizer::parse(text).ok().filter(|tokens| tokens.scheme.eq_ignore_ascii_case("digest"))?;
        let get =
            |name| tokens.params.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|pair| pair.1);
        let algorithm = match get("algorithm").unwrap_or("MD5").to_ascii_uppercase().as_str() {
            "MD5" => Algorithm::Md5,
            "SHA-256" => Algorithm::Sha256,
            _ => return None,
        };
        Some(Self {
            realm: get("realm")?,
            nonce: get("nonce")?,
            opaque: get("opaque"),
            algorithm,
            has_qop: get("qop").is_some_and(|offered| offered.split(',').any(|qop| qop.trim() == "auth")),
            is_stale: get("stale").is_some_and(|stale| stale.eq_ignore_ascii_case("true")),
        })
    }

    fn answer(&self, account: &Account, method: Method, uri: &str) -> String {
        let Self { realm, nonce, .. } = self;
        let user = account.digest_user();
        let cnonce = random_text(16);
        let qop = self.has_qop.then(|| AuthQop::Auth { cnonce: cnonce.clone(), nc: 1 });
        let digest = compute_digest(
            &user,
            &account.password,
            realm,
            nonce,
            &method,
            uri,
            self.algorithm,
            qop.as_ref(),
        );
        let algorithm = if self.algorithm == Algorithm::Sha256 { "SHA-256" } else { "MD5" };
        let mut parts = vec![
            format!("Digest username=\"{user}\", realm=\"{realm}\", nonce=\"{nonce}\", uri=\"{uri}\""),
            format!("response=\"{digest}\", algorithm={algorithm}"),
        ];
        parts.extend(self.opaque.map(|opaque| format!("opaque=\"{opaque}\"")));
        parts.extend(self.has_qop.then(|| format!("qop=auth, nc=00000001, cnonce=\"{cnonce}\"")));
        parts.join(", ")
    }
}

/// A UUID that is the same for an account on every instance.
pub fn instance_of(account: &Account) -> String {
    let user = account.user.as_str();
    let hex = compute_digest(user, "", &account.host(), "", &Method::Register, "", Algorithm::Md5, None);
    format!("{}-{}-3{}-8{}-{}", &hex[..8], &hex[8..12], &hex[13..16], &hex[17..20], &hex[20..])
}
