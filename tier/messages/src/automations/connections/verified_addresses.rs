//! The addresses by which a service may look for a conversation's customer.

use crate::conversations::conversation::{Conversation, Origin};
use crate::conversations::threads;
use crate::customers::address::{Address, Kind};
use crate::customers::contacts;
use crate::{Db, Result};
use automations::VerifiedAddresses;

/// [`contacts::verified_addresses`], by kind. An agent can write to anyone, so an outbound conversation has none until
/// its customer answers. A call has none, since anyone can show any number.
pub async fn verified(db: &Db, conversation: &Conversation) -> Result<VerifiedAddresses> {
    let mut verified = VerifiedAddresses::default();
    let answers =
        "SELECT number FROM message WHERE thread = $1 AND conversation = $2 AND author = 'customer' LIMIT 1";
    if conversation.is_call
        || conversation.origin == Origin::Outbound
            && !db.any(answers, args![conversation.thread, conversation.id]).await?
    {
        return Ok(verified);
    }
    let details = threads::get(db, &conversation.thread).await?.details(db)?;
    for Address { kind, normal, .. } in
        contacts::verified_addresses(db, &conversation.contact, &conversation.thread, &details).await?
    {
        match kind {
            Kind::Id => verified.ids.push(normal),
            Kind::Email => verified.emails.push(normal),
            Kind::Phone => verified.phones.push(normal),
            // It means something only to the channel's provider.
            Kind::User => {}
        }
    }
    Ok(verified)
}
