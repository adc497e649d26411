//! A customer's "thanks, bye" right after the end, which needs no agent.

use crate::accounts::domains;
use crate::cases::locking;
use crate::content::message::{self, Body, View};
use crate::content::thanks_detection::{self, Names, reaction};
use crate::conversations::conversation::{self, Author, Conversation};
use crate::conversations::threads::Thread;
use crate::{Db, Result};

/// A reaction must quote one of this many last messages.
const RECENT_MESSAGES: i64 = 30;

/// The conversation to which a message only says goodbye, if an agent solved its case within the domain's grace period.
pub(super) async fn answered(db: &Db, thread: &Thread, body: &Body) -> Result<Option<Conversation>> {
    let approved = reaction::approved_text(&body.text);
    let is_candidate = approved.is_some() || thanks_detection::may_be_thanks(&body.text);
    if !is_candidate || thanks_detection::has_own_files(body) || !body.cards.is_empty() {
        return Ok(None);
    }
    let former = conversation::find(db, &thread.conversation).await?;
    let Some(former) = former.filter(|former| !former.agent.is_empty()) else { return Ok(None) };
    // To a case that still waits, "Ok, thanks" may be the answer to a question.
    if locking::find(db, &former.case_id).await?.is_some_and(|case| !case.state.is_finished()) {
        return Ok(None);
    }
    let grace_ms = 1_000 * i64::from(domains::get(db, &former.domain).await?.settings.farewell_seconds);
    let sql = "SELECT sent_at FROM message
        WHERE thread = $1 AND conversation = $2 AND kind = 'notice' ORDER BY number DESC LIMIT 1";
    let ended_at: Option<i64> = db.one(sql, args![thread.id, former.id]).await?;
    if ended_at.is_none_or(|at| db.now() >= at + grace_ms) {
        return Ok(None);
    }
    let is_farewell = match approved {
        Some(quotation) => is_ours(db, thread, quotation).await?,
        None => thanks_detection::is_thanks(&body.text, &Names::of(db, &former, body).await?),
    };
    Ok(is_farewell.then_some(former))
}

async fn is_ours(db: &Db, thread: &Thread, quotation: &str) -> Result<bool> {
    let recent = message::after(db, thread, View::Customer, thread.last_number - RECENT_MESSAGES).await?;
    Ok(recent
        .iter()
        .any(|one| one.head.author != Author::Customer && reaction::is_quoted(&one.body.text, quotation)))
}

#[cfg(test)]
mod tests {
    use crate::content::thanks_detection::{Names, is_thanks, may_be_thanks};

    fn is_farewell(text: &str) -> bool {
        may_be_thanks(text) && is_thanks(text, &Names::new(&[]))
    }

    #[test]
    fn only_thanks_and_goodbyes_are_farewells() {
        for text in ["Thanks, bye!", "thank you so much :)", "¡Muchas gracias, adiós!", "Tschüß", "ok 👍🏽"]
        {
            assert!(is_farewell(text), "{text}");
        }
        for text in
            ["thanks, but it is still broken", "help", "ok", "thanks?", "thanks 58213", "no thanks", ""]
        {
            assert!(!is_farewell(text), "{text}");
        }
    }
}
