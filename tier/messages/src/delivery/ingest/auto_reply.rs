//! The automatic reply to a case's first message.

use crate::cases::{locking, tracking};
use crate::content::message::{self, Body, Draft, Mark};
use crate::conversations::conversation;
use crate::conversations::threads::Thread;
use crate::delivery::auto_reply_limits::{self, Limit};
use crate::delivery::email_replies;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Tx};
use channels::incoming::{AutoReply, Envelope};

const CASE_NUMBER: &str = "{case.number}";
const LIMIT: Limit = Limit { of: "", hour_max: 3, day_max: 10 };

/// Queues the reply, unless its recipient has reached the limit.
pub(super) async fn send(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &Thread,
    parent: &Envelope,
    reply: AutoReply,
) -> Result {
    let conversation = conversation::get(tx, &thread.conversation).await?;
    let case = locking::get(tx, &conversation.case_id).await?;
    if case.conversation_count > 1
        || !auto_reply_limits::admit(tx, config, &reply.to, &LIMIT).await?
        || !crate::accounts::daily_limits::admit_automatic(tx, config, &reply.to, 1).await?
    {
        return Ok(());
    }
    let envelope = Envelope {
        id: email_replies::new_id(),
        subject: tracking::numbered_subject(
            tx,
            &conversation,
            &email_replies::reply_subject(&parent.subject),
        )
        .await?,
        to: vec![reply.to],
        references: email_replies::references_to(parent),
        ..Envelope::default()
    };
    let text = reply.text.replace(CASE_NUMBER, &case.number.to_string());
    let body = Body { text, envelope: Some(envelope), marks: vec![Mark::Automatic], ..Body::default() };
    message::append(tx, thread, &conversation, Draft { body, ..Draft::default() }).await.map(drop)
}
