//! The rules that forbid a reply: the customer's opt-out, the touchpoint's restrictions, and a closed reply window.

use crate::content::message::{Body, Mark};
use crate::conversations::threads::Thread;
use crate::customers::opt_outs;
use crate::delivery::reply_window;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Result};
use channels::SendRestrictions;
use outside::Cause;

/// The rule that forbids a reply now.
pub async fn find(
    db: &Db,
    config: &TouchpointConfig,
    thread: &Thread,
    reply: &Body,
) -> Result<Option<Cause>> {
    find_for(db, config, thread, reply, reply.marks.contains(&Mark::Automatic)).await
}

pub(super) async fn find_for(
    db: &Db,
    config: &TouchpointConfig,
    thread: &Thread,
    reply: &Body,
    is_automatic: bool,
) -> Result<Option<Cause>> {
    // The confirmation of a STOP is still sent.
    if !reply.marks.contains(&Mark::Keyword) && opt_outs::is_withheld(db, thread).await? {
        return Ok(Some(Cause::OptedOut));
    }
    let SendRestrictions { messages, files } = config.refusals(&thread.details(db)?.reply_to);
    let is_closed = reply_window::is_closed(config, thread, is_automatic, db.now())?;
    let window = (is_closed && reply.template.is_none()).then_some(Cause::WindowClosed);
    let files = files.filter(|_| !reply.files.is_empty());
    Ok(messages.or(window).or(files))
}
