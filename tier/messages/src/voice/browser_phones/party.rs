//! A browser's end of a call, as it is stored.

use crate::sql::NamedValues;
use crate::{ConversationId, Db, Result, Tx, Write};

const KEYS_PURPOSE: &str = "keypad";

words! {
    /// The reason why a browser rings.
    #[derive(ts_rs::TS)]
    #[ts(rename = "BrowserPurpose")]
    pub enum Purpose {
        /// The call is offered to the user, or is the user's own.
        Call = "call",
        Consultation = "consultation",
        /// A supervisor listens, whispers or joins.
        Monitoring = "monitoring",
    }
}

words! {
    /// The last thing that the user has done with the phone.
    pub enum Stage { Ringing = "ringing", Answered = "answered", HungUp = "hung_up" }
}

/// Names a party among those of all calls.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "BrowserPartyId")]
pub struct PartyId {
    /// The call.
    pub conversation: ConversationId,
    /// The party's id within the call.
    pub party: i64,
}

/// A browser to ring.
#[derive(Debug, Clone)]
#[allow(missing_docs)]
pub struct NewParty {
    pub user: String,
    pub purpose: Purpose,
    /// The agent who consults the user, or to whom the user listens; optional.
    pub colleague: String,
}

record! {
    /// A browser that rings or is in a call.
    pub struct StoredParty in "browser_party" {
        pub conversation: ConversationId,
        pub party: i64,
        pub user as "staff": String,
        pub holder: String,
        pub purpose: Purpose,
        pub colleague: String,
        pub stage: Stage,
        pub window_id: String,
        pub moves: i64,
        pub offer_number: i64,
        pub sdp_offer: String,
        pub sdp_answer: String,
        pub pressed_keys: Vec<u8>,
    }
}

impl PartyId {
    pub(super) fn key(&self) -> NamedValues {
        values![conversation = self.conversation, party = self.party]
    }

    pub(super) fn update(&self, changes: NamedValues) -> Write {
        Write::update("browser_party", self.key(), changes)
    }

    pub(super) fn encrypt_keys(&self, tx: &Tx, keys: &str) -> Vec<u8> {
        tx.key_for(KEYS_PURPOSE).encrypt_json(&self.party.to_string(), &keys)
    }

    /// Keys that were pressed just before a change of the master key are lost, so that the call can go on.
    pub(super) fn decrypt_keys(&self, tx: &Tx, encrypted: Vec<u8>) -> String {
        tx.key_for(KEYS_PURPOSE).decrypt_json(&self.party.to_string(), encrypted).unwrap_or_default()
    }
}

/// A party, unless it has ended.
pub async fn get(db: &Db, id: &PartyId) -> Result<Option<StoredParty>> {
    db.one(&select_sql(), args![id.conversation, id.party]).await
}

pub(super) async fn lock(tx: &Tx, id: &PartyId) -> Result<Option<StoredParty>> {
    let sql = format!("{} {}", select_sql(), tx.dialect.locking("FOR UPDATE"));
    tx.one(&sql, args![id.conversation, id.party]).await
}

fn select_sql() -> String {
    format!(
        "SELECT {} FROM browser_party p WHERE conversation = $1 AND party = $2",
        StoredParty::columns("p")
    )
}
