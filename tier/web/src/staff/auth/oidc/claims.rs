//! An identity provider's claims about a person, in the shapes that different providers use.

use serde::Deserialize;

/// The claims of an id token, apart from those that its verification reads.
#[derive(Deserialize)]
pub(super) struct IdToken {
    pub(super) iss: String,
    pub(super) nonce: String,
    /// The client that the token was issued to.
    pub(super) azp: Option<String>,
    #[serde(flatten)]
    pub(super) person: Person,
}

/// The claims that an id token and UserInfo share.
#[derive(Deserialize)]
pub(super) struct Person {
    /// The provider's lasting id.
    pub(super) sub: String,
    email: Option<String>,
    email_verified: Option<Flag>,
    /// Entra ID's substitute: the owner of the address's domain is verified.
    xms_edov: Option<Flag>,
}

/// An e-mail address, and whether the same document calls it verified.
pub(super) struct Email {
    pub(super) address: String,
    pub(super) is_verified: bool,
}

impl Person {
    /// The address, if it is known whether it is verified. `unstated` applies when the provider does not say.
    pub(super) fn email(&self, unstated: Option<bool>) -> Option<Email> {
        let address = self.email.clone().filter(|address| !address.is_empty())?;
        let stated = [&self.email_verified, &self.xms_edov].into_iter().flatten().map(Flag::is_set);
        let is_verified = stated.reduce(|one, other| one && other).or(unstated)?;
        Some(Email { address, is_verified })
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
