//! What a call's switchboard writes about a browser.

use super::party::{self, NewParty, PartyId, StoredParty};
use crate::base::signals::Topic;
use crate::{Result, Store, Write};

/// Lets a browser ring. It also deletes the user's parties that a failed instance has left in calls that are over.
pub async fn ring(store: &Store, id: &PartyId, new_party: NewParty, holder: &str) -> Result {
    let NewParty { user, purpose, colleague } = new_party;
    let tx = store.begin().await?;
    let sql = "DELETE FROM browser_party WHERE staff = $1 AND NOT EXISTS
        (SELECT 1 FROM call k WHERE k.conversation = browser_party.conversation AND k.ended_at IS NULL)";
    tx.run(sql, args![user]).await?;
    tx.wake(Topic::Phone(&user));
    let row = StoredParty {
        conversation: id.conversation.clone(),
        party: id.party,
        user,
        holder: holder.to_owned(),
        purpose,
        colleague,
        ..StoredParty::default()
    };
    Write::insert_record(&row).on_conflict_ignore().run(&tx).await?;
    tx.commit().await
}

/// Makes a party this switchboard's.
pub async fn adopt(store: &Store, id: &PartyId, holder: &str) -> Result {
    write_and_tell_user(store, id.update(values![holder])).await
}

/// Asks the page for a new connection.
pub async fn note_move(store: &Store, id: &PartyId) -> Result {
    write_and_tell_user(store, id.update(values![sdp_answer = ""]).set("moves = moves + 1")).await
}

/// Ends a party.
pub async fn remove(store: &Store, id: &PartyId) -> Result {
    write_and_tell_user(store, Write::delete("browser_party", id.key())).await
}

/// Stores the media server's answer, unless a newer offer has come. An empty answer means that there is none.
pub async fn answer_offer(store: &Store, id: &PartyId, offer_number: i64, sdp_answer: &str) -> Result {
    let tx = store.begin().await?;
    let key = values![conversation = id.conversation, party = id.party, offer_number];
    Write::update("browser_party", key, values![sdp_offer = "", sdp_answer]).run(&tx).await?;
    tx.wake(Topic::Browsers(&id.conversation));
    tx.commit().await
}

/// Returns the keys that were pressed, and deletes them.
pub async fn take_keys(store: &Store, id: &PartyId) -> Result<String> {
    let tx = store.begin().await?;
    let stored = party::lock(&tx, id).await?.unwrap_or_default();
    let keys = id.decrypt_keys(&tx, stored.pressed_keys);
    id.update(values![pressed_keys = Vec::<u8>::new()]).run(&tx).await?;
    tx.commit().await?;
    Ok(keys)
}

async fn write_and_tell_user(store: &Store, write: Write) -> Result {
    let tx = store.begin().await?;
    if let Some(user) = write.returning("staff").one::<String>(&tx).await? {
        tx.wake(Topic::Phone(&user));
    }
    tx.commit().await
}
