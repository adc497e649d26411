//! The e-mail about replies that a chat's visitor has not read.
//!
//! Nobody has verified the visitor's address. So an e-mail carries only what agents wrote, and few go to one address.

use crate::content::message::{self, Draft, Message, View};
use crate::conversations::conversation::{self, Author};
use crate::conversations::threads::{self, Thread};
use crate::customers::address::{Address, Kind};
use crate::customers::contacts;
use crate::delivery::auto_reply_limits::{self, Limit};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{ConversationId, Db, Result, ThreadId, Tx};

/// The most replies in one e-mail.
const ANSWERS_MAX: usize = 20;
const PER_THREAD: Limit = Limit { of: "unread in thread ", hour_max: 2, day_max: 5 };
const PER_ADDRESS: Limit = Limit { of: "unread ", hour_max: 3, day_max: 10 };

/// The address in the visitor's form, or else the contact's.
pub async fn address(db: &Db, thread: &Thread) -> Result<Option<String>> {
    let typed = thread.details(db)?.form.remove(Kind::Email.word()).unwrap_or_default();
    if let Ok(address) = Address::read(Kind::Email, &typed, "") {
        return Ok(Some(address.normal));
    }
    let root = contacts::whole(db, &thread.contact).await?.id;
    let known = contacts::addresses(db, &root).await?.into_iter().find(|one| one.kind == Kind::Email);
    Ok(known.map(|address| address.normal))
}

/// Takes the replies from `first` on for one e-mail, and returns the last number. `None` if no e-mail may leave.
pub async fn claim(tx: &Tx, config: &TouchpointConfig, thread: &ThreadId, first: i64) -> Result<Option<i64>> {
    let thread = threads::lock(tx, thread).await?;
    let is_mailed = "SELECT id FROM thread WHERE id = $1 AND mailed_number >= $2";
    if first <= thread.read_number || tx.any(is_mailed, args![thread.id, first]).await? {
        return Ok(None);
    }
    let Some(address) = address(tx, &thread).await? else { return Ok(None) };
    if !auto_reply_limits::admit(tx, config, &thread.id, &PER_THREAD).await?
        || !auto_reply_limits::admit(tx, config, &mailbox(&address), &PER_ADDRESS).await?
    {
        return Ok(None);
    }
    tx.run_uncached("UPDATE thread SET mailed_number = last_number WHERE id = $1", args![thread.id]).await?;
    Ok(Some(thread.last_number))
}

/// One key for the spellings that many providers deliver to one person: with dots, or with a tag after `+`.
pub(crate) fn mailbox(address: &str) -> String {
    let (name, domain) = address.rsplit_once('@').unwrap_or_default();
    format!("{}@{domain}", name.split('+').next().unwrap_or_default().replace('.', ""))
}

/// The agents' replies between two numbers that are still unread.
pub async fn answers(db: &Db, thread: &Thread, first: i64, last: i64) -> Result<Vec<Message>> {
    let page = message::after(db, thread, View::Customer, thread.read_number.max(first - 1)).await?;
    let is_answer = |one: &Message| {
        one.head.number <= last && one.head.author == Author::Agent && !one.body.preview_text().is_empty()
    };
    Ok(page.into_iter().filter(is_answer).take(ANSWERS_MAX).collect())
}

/// Notifies staff that the e-mail has left.
pub async fn note_mailed(tx: &mut Tx, conversation: &ConversationId, address: &str) -> Result {
    let (thread, conversation) = conversation::lock(tx, conversation).await?;
    let event = Draft::event(message::Kind::Event, "mailed", "", address);
    message::append(tx, &thread, &conversation, event).await.map(drop)
}
