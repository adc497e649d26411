//! The phones at which agents are rung, and numbers as people type them.

use crate::base::limits;
use crate::base::signals::Topic;
use crate::customers::address::{Address, Kind, phone};
use crate::{Db, Error, Result, Tx};
use std::collections::HashMap;

/// Fewer digits than a whole number has.
const EXTENSION_DIGITS_MAX: usize = 6;
/// The most characters of a name at the PBX.
const USER_MAX: usize = 64;

record! {
    /// An extension, a name at the PBX, or a whole number. An empty one is none.
    pub struct Phone {
        /// As it is dialled; a whole number has its plus.
        pub normal: String,
        pub typed: String,
    }
}

impl Phone {
    /// Reads a typed phone. `country` (`ES`) completes national numbers, and may be empty.
    pub fn read(text: &str, country: &str) -> Result<Self> {
        let typed = limits::name("phone", text)?;
        let is_user = |c: char| c.is_ascii_alphanumeric() || "*#._-".contains(c);
        let normal = match (number(&typed, country), phone::dialled(&typed)) {
            (Ok(normal), _) => normal,
            (Err(refusal), Some(dialled)) if dialled.starts_with('+') => return Err(refusal),
            (_, Some(digits)) if digits.len() <= USER_MAX => digits,
            _ if typed.len() <= USER_MAX && typed.chars().all(is_user) => typed.clone(),
            _ => {
                return Err(Error::invalid(wording!(
                    "no_extension",
                    "'{typed}' is no extension or phone number: it looks like 201 or +34 600 111 222",
                    typed
                )));
            }
        };
        Ok(Self { normal, typed })
    }
}

/// A typed extension, or the normal form of a whole number.
pub fn number(text: &str, country: &str) -> Result<String> {
    match phone::dialled(text) {
        Some(digits) if !digits.starts_with('+') && digits.len() <= EXTENSION_DIGITS_MAX => Ok(digits),
        _ => match phone::guess(text, phone::region(country)) {
            Some(number) => Ok(number.to_string()),
            None => Address::read(Kind::Phone, text, country).map(|address| address.normal),
        },
    }
}

/// An agent's phone, if its user has one.
pub async fn get(db: &Db, agent: &str) -> Result<Option<Phone>> {
    let sql = "SELECT phone, typed_phone FROM staff WHERE agent = $1 AND agent <> '' AND phone <> ''";
    db.one(sql, args![agent]).await
}

/// A user's phone; an empty one if there is none.
pub async fn of_user(db: &Db, user: &str) -> Result<Phone> {
    Ok(db
        .cached()
        .one("SELECT phone, typed_phone FROM staff WHERE id = $1", args![user])
        .await?
        .unwrap_or_default())
}

/// The phones of an account, by user.
pub async fn of_account(db: &Db, account: &str) -> Result<HashMap<String, Phone>> {
    let sql = "SELECT id, phone, typed_phone FROM staff WHERE account = $1 AND phone <> ''";
    Ok(db.all::<(String, Phone)>(sql, args![account]).await?.into_iter().collect())
}

/// Replaces a user's phone.
pub async fn set(tx: &mut Tx, user: &str, phone: &Phone) -> Result {
    tx.wake(Topic::User(user));
    tx.run(
        "UPDATE staff SET phone = $2, typed_phone = $3 WHERE id = $1",
        args![user, phone.normal, phone.typed],
    )
    .await
}

#[cfg(test)]
mod tests {
    use super::Phone;

    #[test]
    fn a_phone_is_read_as_people_type_it() {
        for (typed, normal) in [
            ("", ""),
            (" 2 01 ", "201"),
            ("600 111 222", "+34600111222"),
            ("0034 600-111-222", "+34600111222"),
            ("tel:+34600111222", "+34600111222"),
            ("7001234", "7001234"),
            ("ana.desk", "ana.desk"),
            ("*97#", "*97#"),
        ] {
            assert_eq!(Phone::read(typed, "ES").unwrap().normal, normal, "{typed}");
        }
        for typed in ["sip:201@pbx", "201\r\nX-Evil: 1", "+34 600", "ext. 201", "201;a=b"] {
            assert!(Phone::read(typed, "ES").is_err(), "{typed}");
        }
    }
}
