//! The People screen's records. A person is a user together with their agent, or an agent without a user.

pub mod holdings;
pub mod list;
pub mod onboarding;
pub mod password_links;

pub use crate::base::name_comparison::fold;
pub use texts::Language;

use crate::{Db, Result, Tx};

record! {
    /// The details of a user that do not affect their rights.
    pub struct Profile {
        language: String,
        pub signed_in_at: Option<i64>,
    }
}

impl Profile {
    /// The language of e-mails, if it is known.
    #[must_use]
    pub fn language(&self) -> Option<Language> {
        Language::from_code(&self.language)
    }
}

/// A user's profile.
pub async fn profile(db: &Db, user: &str) -> Result<Profile> {
    let sql = format!("SELECT {} FROM staff WHERE id = $1", Profile::columns("staff"));
    Ok(db.one(&sql, args![user]).await?.unwrap_or_default())
}

/// Sets the language of a user's e-mails.
pub async fn set_language(tx: &Tx, user: &str, language: Language) -> Result {
    tx.run("UPDATE staff SET language = $2 WHERE id = $1", args![user, language.code()]).await
}

/// Records a sign-in, and the language of its page.
pub async fn note_sign_in(tx: &Tx, user: &str, language: Language) -> Result {
    let sql = "UPDATE staff SET signed_in_at = $2, language = $3 WHERE id = $1";
    tx.run_uncached(sql, args![user, tx.now(), language.code()]).await
}
