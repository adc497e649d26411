//! The effects of STOP, START and HELP.

use crate::accounts::daily_limits::{self, Kind, Spending};
use crate::content::message::{self, Body, Draft, Mark};
use crate::conversations::conversation;
use crate::conversations::threads::Thread;
use crate::customers::opt_outs;
use crate::delivery::auto_reply_limits::{self, Limit};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Tx};
use channels::incoming::{Keyword, KeywordIntent};

const HELP_ANSWERS: Limit = Limit { of: "help ", hour_max: 3, day_max: 5 };
const START_ANSWERS: Limit = Limit { of: "start ", ..HELP_ANSWERS };
const STOP_ANSWERS: Limit = Limit { of: "stop ", ..HELP_ANSWERS };

/// What a keyword has done.
#[derive(Default)]
pub(super) struct Effect {
    /// Set if it was about consent. Then it needs no agent.
    pub(super) mark: Option<Mark>,
    reply: String,
}

/// Stores an opt-in or opt-out. It always takes effect, even if a limit stops its confirmation.
pub(super) async fn apply(
    tx: &mut Tx,
    config: &TouchpointConfig,
    address: &str,
    keyword: Keyword,
    at: i64,
) -> Result<Effect> {
    let limit = match keyword.wish {
        KeywordIntent::Help => &HELP_ANSWERS,
        KeywordIntent::Start => &START_ANSWERS,
        KeywordIntent::Stop => &STOP_ANSWERS,
    };
    let mut effect = store_wish(tx, config, address, keyword, at).await?;
    if !effect.reply.is_empty() && !admit_answer(tx, config, address, limit).await? {
        effect.reply.clear();
    }
    Ok(effect)
}

/// Carriers require these answers, so the customer's other automatic messages do not count against them.
async fn admit_answer(tx: &mut Tx, config: &TouchpointConfig, address: &str, limit: &Limit) -> Result<bool> {
    Ok(config.refusals(address).messages.is_none()
        && auto_reply_limits::admit(tx, config, address, limit).await?
        && daily_limits::spend(tx, Spending::at(config, Kind::automatic(config), &[], 1)).await?)
}

/// A second STOP gets no second confirmation.
async fn store_wish(
    tx: &mut Tx,
    config: &TouchpointConfig,
    address: &str,
    keyword: Keyword,
    at: i64,
) -> Result<Effect> {
    let Keyword { wish, reply, .. } = keyword;
    let key = opt_outs::key(tx, config, address);
    tx.exclusively(&key).await?;
    let was_stopped = opt_outs::forbids(tx, &key).await?;
    let mark = match wish {
        KeywordIntent::Help => return Ok(Effect { mark: None, reply }),
        KeywordIntent::Start if !was_stopped => return Ok(Effect::default()),
        KeywordIntent::Start => Mark::Start,
        KeywordIntent::Stop => Mark::Stop,
    };
    opt_outs::set(tx, &key, wish == KeywordIntent::Start, at).await?;
    let has_changed = opt_outs::forbids(tx, &key).await? != was_stopped;
    Ok(Effect { mark: Some(mark), reply: if has_changed { reply } else { String::new() } })
}

impl Effect {
    /// Queues its reply, if it has one.
    pub(super) async fn answer(self, tx: &mut Tx, thread: &Thread) -> Result {
        if self.reply.is_empty() {
            return Ok(());
        }
        let body = Body { text: self.reply, marks: vec![Mark::Automatic, Mark::Keyword], ..Body::default() };
        let conversation = conversation::get(tx, &thread.conversation).await?;
        message::append(tx, thread, &conversation, Draft { body, ..Draft::default() }).await.map(drop)
    }
}
