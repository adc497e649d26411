//! The unsent reply of each author in a case. It is encrypted like a message, and erased with the customer.

use crate::base::ids::CaseId;
use crate::base::limits::{self, FILES_MAX, TEXT_MAX};
use crate::cases::row::Case;
use crate::content::redacted_passages::Passages;
use crate::customers::contacts;
use crate::delivery::email_replies::{EmailReply, HTML_MAX, RECIPIENTS_MAX};
use crate::{ContactId, Db, Result, Tx, Write};
use serde::{Deserialize, Serialize};

/// A reply as far as it is written.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct CaseDraft {
    /// Its text, unless it is an e-mail.
    pub text: String,
    /// Its header and its formatted text, if it is one.
    pub letter: Option<EmailReply>,
    /// The names of its files and images, which stay in the author's browser.
    pub file_names: Vec<String>,
    /// The id of the macro that wrote it, whose other actions follow the reply; optional.
    pub rule: String,
    /// The time of its last change, by the author's clock.
    pub changed_at: i64,
}

impl CaseDraft {
    fn check(&self) -> Result {
        limits::length("message", &self.text, TEXT_MAX)?;
        limits::count("files", self.file_names.len(), FILES_MAX)?;
        let letter = self.letter.clone().unwrap_or_default();
        limits::length("message", &letter.html, HTML_MAX)?;
        let recipients = [letter.to, letter.cc, letter.bcc].concat();
        limits::count("recipients", recipients.len(), RECIPIENTS_MAX)?;
        let others = [letter.subject, letter.about_conversation.to_string(), self.rule.clone()];
        let mut lines = self.file_names.iter().chain(&recipients).chain(&others);
        lines.try_for_each(|line| limits::length("name", line, limits::VALUE_MAX))
    }

    fn append(&mut self, other: Self) {
        self.text = [self.text.as_str(), &other.text].join("\n\n").trim().to_owned();
        match (&mut self.letter, other.letter) {
            (Some(own), Some(theirs)) => own.html.push_str(&theirs.html),
            (own, theirs) => *own = own.take().or(theirs),
        }
        self.file_names.extend(other.file_names);
    }
}

/// What a draft's encryption is bound to.
fn context(case: &CaseId, user: &str) -> String {
    format!("draft {case} {user}")
}

/// A user's draft.
pub async fn get(db: &Db, case: &CaseId, user: &str) -> Result<Option<CaseDraft>> {
    let sql = "SELECT contact, content FROM case_draft WHERE case_id = $1 AND staff = $2";
    let Some((contact, content)) = db.one::<(ContactId, Vec<u8>)>(sql, args![case, user]).await? else {
        return Ok(None);
    };
    contacts::get(db, &contact).await?.key(db)?.decrypt_json(&context(case, user), content).map(Some)
}

/// Replaces a user's draft, or deletes it. It takes no lock, so it never holds up a message.
pub async fn save(tx: &Tx, case: &Case, user: &str, draft: Option<&CaseDraft>) -> Result {
    let Some(draft) = draft else {
        return Write::delete("case_draft", values![case_id = case.id, staff = user]).run(tx).await;
    };
    draft.check()?;
    put(tx, case, user, draft).await
}

async fn put(tx: &Tx, case: &Case, user: &str, draft: &CaseDraft) -> Result {
    let content =
        contacts::get(tx, &case.contact).await?.key(tx)?.encrypt_json(&context(&case.id, user), draft);
    let row = values![case_id = case.id, staff = user, contact = case.contact, content, saved_at = tx.now()];
    let changed = ["contact", "content", "saved_at"];
    Write::insert("case_draft", row).on_conflict_update("case_id, staff", &changed).run(tx).await
}

/// The ids of the users who have a draft in a case.
pub async fn authors(db: &Db, case: &CaseId) -> Result<Vec<String>> {
    db.all("SELECT staff FROM case_draft WHERE case_id = $1 ORDER BY saved_at", args![case]).await
}

/// Moves the drafts of a case that is merged into another. An author who has one in each gets them joined.
pub(crate) async fn move_to(tx: &Tx, source: &Case, target: &Case) -> Result {
    for user in authors(tx, &source.id).await? {
        let mut draft = get(tx, &target.id, &user).await?.unwrap_or_default();
        draft.append(get(tx, &source.id, &user).await?.unwrap_or_default());
        draft.changed_at = tx.now();
        put(tx, target, &user, &draft).await?;
        save(tx, source, &user, None).await?;
    }
    Ok(())
}

/// Removes the copies of a redacted passage from a case's drafts.
pub(crate) async fn redact(tx: &Tx, case: &Case, copies: &Passages) -> Result {
    for user in authors(tx, &case.id).await? {
        let mut draft = get(tx, &case.id, &user).await?.unwrap_or_default();
        let of_letter = draft.letter.iter_mut().flat_map(|letter| [&mut letter.subject, &mut letter.html]);
        if copies.remove_from(of_letter.chain([&mut draft.text])) {
            draft.changed_at = tx.now();
            put(tx, case, &user, &draft).await?;
        }
    }
    Ok(())
}
