//! The addresses by which a service may look for a conversation's customer.

use crate::conversations::conversations::{Conversation, Origin};
use crate::conversations::threads;
use crate::customers::address::{Address, Kind};
use crate::customers::contacts;
use crate::{Db, Result};
use automations::Proven;

/// [`contacts::proven_addresses`], by kind. An agent can write to anybody, so an outbound conversation has none until its
/// customer answers. A call has none, since anybody can show any number.
pub async fn proven(db: &Db, conversation: &Conversation) -> Result<Proven> {
    let mut proven = Proven::default();
    let answers =
        "SELECT number FROM message WHERE thread = $1 AND conversation = $2 AND author = 'customer' LIMIT 1";
    if conversation.is_call
        || conversation.origin == Origin::Outbound
            && !db.any(answers, args![conversation.thread, conversation.id]).await?
    {
        return Ok(proven);
    }
    let details = threads::get(db, &conversation.thread).await?.details(db)?;
    for Address { kind, normal, .. } in
        contacts::proven_addresses(db, &conversation.contact, &conversation.thread, &details).await?
    {
        match kind {
            Kind::Id => proven.ids.push(normal),
            Kind::Email => proven.emails.push(normal),
            Kind::Phone => proven.phones.push(normal),
            // It means something only to the channel's provider.
            Kind::User => {}
        }
    }
    Ok(proven)
}
