//! What an account requires of a sign-in.

use crate::{Db, Result, Tx};

words! {
    /// The sign-ins that an account accepts. Single sign-on and the operator's links always work.
    #[derive(ts_rs::TS)]
    pub enum SignInRule {
        /// A password is enough, unless the user has set up a second factor.
        Any = "any",
        /// A password needs a second factor.
        SecondFactor = "second_factor",
        /// Passwords are refused, except those of administrators with a second factor.
        SingleSignOn = "single_sign_on",
    }
}

/// An account's rule.
pub async fn get(db: &Db, account: &str) -> Result<SignInRule> {
    Ok(db.one("SELECT sign_in_rule FROM account WHERE id = $1", args![account]).await?.unwrap_or_default())
}

/// Replaces an account's rule. It applies from each user's next sign-in.
pub async fn set(tx: &Tx, account: &str, rule: SignInRule) -> Result {
    tx.run("UPDATE account SET sign_in_rule = $2 WHERE id = $1", args![account, rule]).await
}

record! {
    /// How an account's enabled users could sign in.
    #[derive(ts_rs::TS)]
    #[ts(rename = "SignInCounts")]
    pub struct Counts { pub users: i64, pub with_second_factor: i64, pub with_single_sign_on: i64 }
}

/// Counts the users whom a stricter rule would affect.
pub async fn counts(db: &Db, account: &str) -> Result<Counts> {
    let sql = "SELECT COUNT(*),
            COUNT(*) FILTER (WHERE id IN (SELECT staff FROM second_factor WHERE confirmed_at IS NOT NULL)),
            COUNT(*) FILTER (WHERE id IN (SELECT staff FROM provider_subject))
        FROM staff WHERE account = $1 AND disabled = 0";
    Ok(db.one(sql, args![account]).await?.unwrap_or_default())
}
