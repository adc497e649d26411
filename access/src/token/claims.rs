//! A token's claims and their validation.

use crate::{Error, now_s};
use serde::{Deserialize, Serialize};
use std::time::Duration;

const DAY_S: u64 = 86_400;
/// How far an issuer's clock may be ahead.
const SKEW_MAX_S: u64 = 60;
const NAME_BYTES_MAX: usize = 256;

/// The role of a caller.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, strum::Display, strum::VariantArray,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Role {
    /// Runs the cluster: nodes, backups, logs, accounts.
    Operator,
    /// Reads metrics and the cluster's state.
    Monitor,
    /// Sets an account up.
    Administrator,
    /// Watches and intervenes.
    Supervisor,
    /// Works at one desk.
    Agent,
    /// A program that starts conversations and follows events.
    Service,
}

impl Role {
    /// All roles.
    pub const ALL: &[Self] = <Self as strum::VariantArray>::VARIANTS;

    /// The longest life of a token, in seconds: short for people, long for programs.
    #[must_use]
    pub const fn life_max_s(self) -> u64 {
        match self {
            Self::Administrator | Self::Supervisor | Self::Agent => DAY_S,
            Self::Operator | Self::Monitor | Self::Service => 400 * DAY_S,
        }
    }
}

impl std::str::FromStr for Role {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let role = Self::ALL.iter().find(|role| text.trim().eq_ignore_ascii_case(&role.to_string()));
        role.copied().ok_or_else(|| {
            format!(
                "'{text}' is not a role: use operator, monitor, administrator, supervisor, agent or service"
            )
        })
    }
}

/// The claims of a token, apart from `aud`: the cluster's name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claims {
    /// The holder's name, as events show it.
    pub sub: String,
    /// The token's id, by which it is revoked.
    #[serde(default)]
    pub jti: String,
    /// Time of issue, in Unix seconds.
    pub iat: u64,
    /// Time of expiry, in Unix seconds.
    pub exp: u64,
    /// The holder's role.
    pub role: Role,
    /// The account; required of all but operators and monitors.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
    /// The domains; empty: all of the account.
    #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "not_empty")]
    pub domains: Vec<String>,
    /// The queues of a supervisor or service; empty: all.
    #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "not_empty")]
    pub queues: Vec<String>,
    /// The id of an agent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub agent: Option<String>,
}

/// An issuer that writes an empty list means none, which must not become all.
fn not_empty<'de, D: serde::Deserializer<'de>>(list: D) -> Result<Vec<String>, D::Error> {
    let ids = Vec::deserialize(list)?;
    if ids.is_empty() {
        Err(serde::de::Error::custom("a list of domains or queues is empty"))
    } else {
        Ok(ids)
    }
}

impl Claims {
    /// Unbound claims with a new id, valid from now.
    #[must_use]
    pub fn new(role: Role, name: &str, valid: Duration) -> Self {
        let drawn = ring::rand::generate::<[u8; 16]>(&ring::rand::SystemRandom::new()).expect("entropy");
        let (sub, jti, iat) = (name.to_owned(), super::fingerprint(&drawn.expose()), now_s());
        let exp = iat.saturating_add(valid.as_secs());
        Self { sub, jti, iat, exp, role, account: None, domains: Vec::new(), queues: Vec::new(), agent: None }
    }

    /// A binding that the role would ignore is refused: its issuer would rely on it.
    pub(super) fn check(&self) -> Result<(), Error> {
        let role = self.role;
        let global = matches!(role, Role::Operator | Role::Monitor);
        let problem = if self.sub.is_empty()
            || self.sub.len() > NAME_BYTES_MAX
            || self.sub.contains(char::is_control)
        {
            format!("the name must be one line of 1 to {NAME_BYTES_MAX} bytes")
        } else if self.jti.len() > NAME_BYTES_MAX {
            format!("the id has {NAME_BYTES_MAX} bytes at most")
        } else if self.iat > now_s() + SKEW_MAX_S {
            "the time of issue is in the future: check the clocks".to_owned()
        } else if self.exp.saturating_sub(self.iat) > role.life_max_s() {
            format!("a token of role {role} is valid for {}d at most", role.life_max_s() / DAY_S)
        } else if global && (self.account.is_some() || !self.domains.is_empty()) {
            format!("role {role} cannot be bound to an account or to domains")
        } else if !global && self.account.is_none() {
            format!("role {role} needs an account")
        } else if !self.queues.is_empty() && !matches!(role, Role::Supervisor | Role::Service) {
            format!("role {role} cannot be bound to queues")
        } else if self.agent.is_some() != (role == Role::Agent) {
            "role agent needs an agent's id, and no other role has one".to_owned()
        } else {
            return Ok(());
        };
        Err(Error(problem))
    }
}
