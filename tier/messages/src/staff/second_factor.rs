//! A second factor for sign-ins by password: the codes of an authenticator app (TOTP, RFC 6238), and recovery codes.

use crate::{Db, Error, Result, Tx, Write, encryption, master_key};
use totp_rs::{Builder, Secret, Totp};

const RECOVERY_CODES: usize = 10;
/// Without the characters that are easily mistaken for each other.
const RECOVERY_ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
/// They hold 80 bits, so a stolen hash cannot be guessed.
const RECOVERY_CHARS: usize = 16;

/// A user's second factor, as the user's own page shows it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "SecondFactorState")]
pub struct State {
    /// Whether sign-ins need a code.
    pub is_on: bool,
    /// The number of unused recovery codes.
    pub recovery_codes: i64,
}

/// The state of a user's second factor.
pub async fn state(db: &Db, user: &str) -> Result<State> {
    let sql = "SELECT (SELECT COUNT(*) FROM recovery_code WHERE staff = $1) FROM second_factor
        WHERE staff = $1 AND confirmed_at IS NOT NULL";
    let codes: Option<i64> = db.one(sql, args![user]).await?;
    Ok(State { is_on: codes.is_some(), recovery_codes: codes.unwrap_or(0) })
}

/// Six digits, SHA-1 and 30 seconds, which every app supports. The codes before and after the current one count too.
fn generator(secret: Vec<u8>) -> Result<Totp> {
    Builder::new()
        .with_secret(Secret::new(secret.into()))
        .with_skew(1)
        .build()
        .map_err(|error| Error::Unusable(format!("a second factor cannot be read: {error}")))
}

/// Starts to set up an app, and returns its secret in base32. It counts once [`confirm`] has had a code.
pub async fn start(tx: &Tx, user: &str) -> Result<String> {
    let plain = encryption::random::<20>();
    let secret = master_key::current(tx).await?.encrypt(user, &plain);
    let upsert = Write::insert("second_factor", values![staff = user, secret, last_step = 0])
        .on_conflict_update("staff", &["secret"])
        .only_if("second_factor.confirmed_at IS NULL")
        .returning("staff");
    if !upsert.any(tx).await? {
        return Err(Error::conflict(wording!(
            "second_factor_is_on",
            "an authenticator app is set up already: remove it first"
        )));
    }
    Ok(Secret::new_stack(plain).to_base32())
}

/// A code as people type and paste it, without its spaces and hyphens.
fn normalise(code: &str) -> String {
    let kept = code.chars().filter(char::is_ascii_alphanumeric).take(2 * RECOVERY_CHARS);
    let unambiguous = kept.map(|character| match character.to_ascii_lowercase() {
        'o' => '0',
        'i' | 'l' => '1',
        other => other,
    });
    unambiguous.collect()
}

/// Uses up the app's code and all before it. Of two who send one code at once, one is refused.
async fn use_app_code(tx: &Tx, user: &str, code: &str) -> Result<bool> {
    let sql = "SELECT secret FROM second_factor WHERE staff = $1";
    let Some(encrypted) = tx.one::<Vec<u8>>(sql, args![user]).await? else { return Ok(false) };
    let secret = tx.keys.with_any(|key| key.decrypt(user, encrypted.clone()))?;
    let Some(step) = generator(secret)?.check(code, tx.now().cast_unsigned() / 1_000) else {
        return Ok(false);
    };
    let sql = "UPDATE second_factor SET last_step = $2 WHERE staff = $1 AND last_step < $2 RETURNING staff";
    tx.any(sql, args![user, step.cast_signed()]).await
}

/// Finishes the set-up with the app's first code, and returns the recovery codes. `None` if the code is wrong.
pub async fn confirm(tx: &Tx, user: &str, code: &str) -> Result<Option<Vec<String>>> {
    if state(tx, user).await?.is_on || !use_app_code(tx, user, &normalise(code)).await? {
        return Ok(None);
    }
    tx.run("UPDATE second_factor SET confirmed_at = $2 WHERE staff = $1", args![user, tx.now()]).await?;
    renew_recovery_codes(tx, user).await.map(Some)
}

/// The kind of a code that was accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Accepted {
    /// The app's.
    AppCode,
    /// A recovery code.
    RecoveryCode,
}

/// Uses up a code of a user whose second factor is on. `None` if it is wrong or was used.
pub async fn use_code(tx: &Tx, user: &str, code: &str) -> Result<Option<Accepted>> {
    let code = normalise(code);
    if code.len() != RECOVERY_CHARS {
        return Ok(use_app_code(tx, user, &code).await?.then_some(Accepted::AppCode));
    }
    let sql = "DELETE FROM recovery_code WHERE staff = $1 AND hash = $2 RETURNING staff";
    Ok(tx.any(sql, args![user, encryption::hash(code)]).await?.then_some(Accepted::RecoveryCode))
}

/// Replaces a user's recovery codes, and returns the new ones. The store keeps only their hashes.
pub async fn renew_recovery_codes(tx: &Tx, user: &str) -> Result<Vec<String>> {
    tx.run("DELETE FROM recovery_code WHERE staff = $1", args![user]).await?;
    let mut codes = Vec::new();
    for _ in 0..RECOVERY_CODES {
        let pick = |byte: u8| RECOVERY_ALPHABET[usize::from(byte) % RECOVERY_ALPHABET.len()];
        let code = encryption::random::<RECOVERY_CHARS>().map(pick);
        Write::insert("recovery_code", values![staff = user, hash = encryption::hash(code)]).run(tx).await?;
        codes.push(code.chunks(4).map(String::from_utf8_lossy).collect::<Vec<_>>().join("-"));
    }
    Ok(codes)
}

/// Removes a user's app and recovery codes.
pub async fn remove(tx: &Tx, user: &str) -> Result {
    tx.run("DELETE FROM recovery_code WHERE staff = $1", args![user]).await?;
    tx.run("DELETE FROM second_factor WHERE staff = $1", args![user]).await
}
