//! An identity provider's claims about a person, in the shapes that different providers use.

use messages::base::limits::NAME_MAX;
use serde::Deserialize;
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// The claims of an id token, apart from those that its verification reads.
#[derive(Deserialize)]
pub(crate) struct IdToken {
    pub(crate) iss: String,
    pub nonce: String,
    /// The client that the token was issued to.
    pub(crate) azp: Option<String>,
    #[serde(flatten)]
    pub person: Person,
}

/// The claims that an id token and UserInfo share.
#[derive(Deserialize)]
pub struct Person {
    /// The provider's lasting id.
    pub sub: String,
    email: Option<String>,
    email_verified: Option<Flag>,
    /// Entra ID's substitute: the owner of the address's domain is verified.
    xms_edov: Option<Flag>,
    /// Each account chooses the claim that lists groups.
    #[serde(flatten)]
    others: Map<String, Value>,
}

/// What a document says about a person's groups.
pub enum Groups {
    Listed(BTreeSet<String>),
    /// Entra ID leaves the claim out if there are too many, and says so in `_claim_names`.
    TooMany,
}

/// An e-mail address, and whether the same document calls it verified.
pub struct Email {
    pub address: String,
    pub is_verified: bool,
}

impl Person {
    /// The address, if it is known whether it is verified. `unstated` applies when the provider does not say.
    pub fn email(&self, unstated: Option<bool>) -> Option<Email> {
        let address = self.email.clone().filter(|address| !address.is_empty())?;
        let stated = [&self.email_verified, &self.xms_edov].into_iter().flatten().map(Flag::is_set);
        let is_verified = stated.reduce(|one, other| one && other).or(unstated)?;
        Some(Email { address, is_verified })
    }

    /// The groups in a claim, which is a list or one text. `None` if the document does not mention the claim.
    pub fn groups(&self, claim: &str) -> Option<Groups> {
        let listed = match self.others.get(claim) {
            Some(Value::Array(listed)) => listed.as_slice(),
            Some(single @ Value::String(_)) => std::slice::from_ref(single),
            _ => return self.others.get("_claim_names")?.get(claim).map(|_| Groups::TooMany),
        };
        let names = listed.iter().filter_map(Value::as_str);
        let usable = names.filter(|name| (1..=NAME_MAX).contains(&name.chars().count()));
        Some(Groups::Listed(usable.map(str::to_owned).collect()))
    }
}

/// Cognito and JumpCloud write a boolean as a text.
#[derive(Deserialize)]
#[serde(untagged, expecting = "email_verified or xms_edov is neither a boolean nor a text")]
enum Flag {
    Boolean(bool),
    Text(String),
}

impl Flag {
    fn is_set(&self) -> bool {
        match self {
            Self::Boolean(set) => *set,
            Self::Text(text) => text.eq_ignore_ascii_case("true"),
        }
    }
}
