//! A case's own subject and its fields. Choices are stored in plain text so that lists can filter by them. The rest is
//! encrypted with the contact's key, and erased with it.

use crate::base::limits::{self, Fields};
use crate::cases::row::Case;
use crate::customers::custom_fields::{self, Entity};
use crate::customers::{companies, contacts};
use crate::encryption::Key;
use crate::{Db, Result};
use serde::{Deserialize, Serialize};

/// What staff, rules and imports have entered for a case.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Content {
    /// It replaces the subject of the first conversation.
    pub subject: String,
    /// By the fields' names.
    pub fields: Fields,
}

async fn key(db: &Db, case: &Case) -> Result<Key> {
    contacts::get(db, &case.contact).await?.key(db)
}

/// Reads a case's content.
pub async fn read(db: &Db, case: &Case) -> Result<Content> {
    let key = if case.content.is_empty() { None } else { Some(key(db, case).await?) };
    decrypt(case, key.as_ref())
}

/// As [`read`]. The key is needed if the case has encrypted content.
pub(crate) fn decrypt(case: &Case, key: Option<&Key>) -> Result<Content> {
    let mut content = match key.filter(|_| !case.content.is_empty()) {
        Some(key) => key.decrypt_json(&case.id, case.content.clone())?,
        None => Content::default(),
    };
    content.fields.extend(case.choices.0.clone());
    Ok(content)
}

impl Content {
    /// Sets a subject and some fields as they were typed. An empty value removes its field.
    pub(crate) async fn change(
        &mut self,
        db: &Db,
        account: &str,
        subject: Option<&str>,
        fields: &Fields,
    ) -> Result {
        if let Some(subject) = subject {
            self.subject = limits::name("subject", subject)?;
        }
        self.fields.extend(custom_fields::read_values(db, account, Entity::Case, fields).await?);
        self.fields.retain(|_, value| !value.is_empty());
        Ok(())
    }
}

/// Puts the content into a case's row.
pub(crate) async fn write(db: &Db, case: &mut Case, mut content: Content) -> Result {
    case.choices.0.clear();
    for field in
        custom_fields::of(db, &case.account, Entity::Case).await?.iter().filter(|one| one.is_choice())
    {
        case.choices.0.extend(content.fields.remove_entry(&field.name));
    }
    case.content = match content == Content::default() {
        true => Vec::new(),
        false => key(db, case).await?.encrypt_json(&case.id, &content),
    };
    Ok(())
}

/// What flows and rules can read of a case and its company. An unverified sender learns nothing about the company.
pub(crate) async fn add_to_facts(
    db: &Db,
    case: &Case,
    is_verified: bool,
    facts: &mut flows::facts::Facts,
) -> Result {
    facts.case = flows::facts::Case {
        number: case.number.to_string(),
        state: case.state_at(db.now()).word().to_owned(),
        fields: read(db, case).await?.fields,
    };
    let company = if is_verified { companies::find(db, &case.company).await? } else { None };
    let companies::Company { name, fields, .. } = company.unwrap_or_default();
    facts.company = flows::facts::Company { name, fields };
    Ok(())
}
