//! The effects of STOP, START and HELP.

use crate::entrances::Entrance;
use crate::message::{self, Body, Draft, Mark};
use crate::threads::Thread;
use crate::{Result, Tx, consent, conversations};
use channels::incoming::{Keyword, Wish};

/// What a keyword has done.
#[derive(Default)]
pub(super) struct Effect {
    /// Set if it was about consent. Then it needs no agent.
    pub(super) mark: Option<Mark>,
    reply: String,
}

/// Stores an address's wish. A second STOP gets no second confirmation.
pub(super) async fn apply(
    tx: &mut Tx,
    entrance: &Entrance,
    address: &str,
    keyword: Keyword,
    at: i64,
) -> Result<Effect> {
    let Keyword { wish, reply, .. } = keyword;
    let key = consent::key(tx, entrance, address);
    tx.exclusively(&key).await?;
    let was_stopped = consent::forbids(tx, &key).await?;
    let mark = match wish {
        Wish::Help => return Ok(Effect { mark: None, reply }),
        Wish::Start if !was_stopped => return Ok(Effect::default()),
        Wish::Start => Mark::Start,
        Wish::Stop => Mark::Stop,
    };
    consent::set(tx, &key, wish == Wish::Start, at).await?;
    let has_changed = consent::forbids(tx, &key).await? != was_stopped;
    Ok(Effect { mark: Some(mark), reply: if has_changed { reply } else { String::new() } })
}

impl Effect {
    /// Queues its answer, if it has one.
    pub(super) async fn answer(self, tx: &mut Tx, thread: &Thread) -> Result {
        if self.reply.is_empty() {
            return Ok(());
        }
        let body = Body { text: self.reply, marks: vec![Mark::Automatic, Mark::Keyword], ..Body::default() };
        let conversation = conversations::get(tx, &thread.conversation).await?;
        message::append(tx, thread, &conversation, Draft { body, ..Draft::default() }).await.map(drop)
    }
}
