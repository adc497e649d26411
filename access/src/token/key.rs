//! One public key of a JWKS.

use super::{Claims, Refusal, Role};
use crate::Error;
use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::{AlgorithmFamily, DecodingKey, Header, Validation};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::sync::Arc;

const KEYS_MAX: usize = 1_000;

/// The tokens that a key may sign: two optional members of its JWK.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Scope {
    /// The roles; `None`: all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub roles: Option<Vec<Role>>,
    /// The account; `None`: any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
}

impl Scope {
    /// Reads `roles=service+supervisor&account=acct_1`, the fragment of a JWKS address: providers write no scopes. Without
    /// `roles` their keys sign for all but operators.
    pub(super) fn of_address(fragment: &str) -> Result<Self, Error> {
        let mut roles: Vec<Role> = Role::ALL.iter().copied().filter(|role| *role != Role::Operator).collect();
        let mut account = None;
        for part in fragment.split_terminator('&') {
            match part.split_once('=') {
                Some(("roles", names)) => {
                    roles = names.split('+').map(str::parse).collect::<Result<_, _>>().map_err(Error)?
                }
                Some(("account", id)) => account = Some(id.to_owned()),
                _ => {
                    return Err(Error(format!(
                        "'#{part}' is no scope: it looks like #roles=service+agent&account=acct_1"
                    )));
                }
            }
        }
        Ok(Self { roles: Some(roles), account })
    }

    pub(super) fn covers(&self, claims: &Claims) -> bool {
        self.roles.as_ref().is_none_or(|roles| roles.contains(&claims.role))
            && (self.account.is_none() || self.account == claims.account)
    }
}

#[derive(Debug)]
pub(super) struct Key {
    pub(super) id: Option<String>,
    /// Of the whole JWK: a key with another scope is another key.
    pub(super) fingerprint: String,
    /// Its own, and that of its source.
    pub(super) scopes: [Scope; 2],
    public: DecodingKey,
}

pub(super) type KeySet = Vec<Arc<Key>>;

impl Key {
    /// The public signature keys of a JWKS. Providers list other keys too, which are skipped.
    pub(super) fn read_all(jwks: &[u8], source: &Scope) -> Result<KeySet, Error> {
        let bad = |why: &dyn std::fmt::Display| {
            Error(format!("not a JWKS ({why}): make one with `centralita token key`"))
        };
        let set: Value = serde_json::from_slice(jwks).map_err(|error| bad(&error))?;
        let listed = set["keys"].as_array().filter(|keys| keys.len() <= KEYS_MAX);
        let listed = listed.ok_or_else(|| bad(&format_args!("no list `keys` of up to {KEYS_MAX}")))?;
        let mut keys = Vec::new();
        for jwk in listed.iter().filter(|jwk| jwk["use"] != "enc") {
            let public = Deserialize::deserialize(jwk).ok().and_then(|jwk| DecodingKey::from_jwk(&jwk).ok());
            let Some(public) = public.filter(|key| key.family() != AlgorithmFamily::Hmac) else { continue };
            keys.push(Arc::new(Self {
                id: jwk["kid"].as_str().map(str::to_owned),
                fingerprint: super::fingerprint(jwk.to_string().as_bytes()),
                scopes: [Scope::deserialize(jwk).map_err(|error| bad(&error))?, source.clone()],
                public,
            }));
        }
        if keys.is_empty() && !listed.is_empty() {
            return Err(bad(&"no public key of type EC, OKP or RSA"));
        }
        Ok(keys)
    }

    /// The claims, if signature, audience and times hold.
    pub(super) fn open(&self, token: &str, header: &Header, audience: &str) -> Result<Value, Refusal> {
        super::crypto::install();
        let mut rules = Validation::new(header.alg);
        rules.set_audience(&[audience]);
        rules.set_required_spec_claims(&["aud", "exp"]);
        rules.validate_nbf = true;
        jsonwebtoken::decode(token, &self.public, &rules).map(|token| token.claims).map_err(|error| {
            match error.kind() {
                ErrorKind::ExpiredSignature => Refusal::Expired,
                _ => Refusal::Invalid,
            }
        })
    }
}
