//! The start of a call, by a customer or by an agent.

use crate::accounts::{cluster_config, daily_limits};
use crate::base::limits::{self, FIELDS_MAX, Fields, NAME_MAX};
use crate::base::signals::Topic;
use crate::content::message::{self, Draft};
use crate::conversations::conversation::{self, Conversation, Stage};
use crate::conversations::lifecycle;
use crate::conversations::threads::{self, Details};
use crate::customers::address::{Address, Kind, phone};
use crate::customers::blocks;
use crate::customers::contacts::{self, Identity, trusted_identity};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::voice::call_record::{self, Call};
use crate::voice::emergency_notice;
use crate::{ContactId, ConversationId, Db, Error, Result, Tx, new_id};
use channels::Channel;
use channels::voice::{Dialable, Settings};

/// The field of the data that has the number which the caller has dialled.
pub(super) const DIALLED: &str = "dialled";

/// A call from the PBX. None of its data is verified.
#[derive(Debug, Clone, Default)]
pub struct Incoming {
    /// A name that no other call of the touchpoint has ever had. An arrival that is repeated with it adds nothing.
    pub key: String,
    /// The caller's number; empty if it is withheld.
    pub number: String,
    /// The caller's name; optional.
    pub name: String,
    /// The number that the caller has dialled.
    pub dialled: String,
    /// The PBX's headers, by name and value. `X-Menu-Choice` becomes the field `menu_choice`.
    pub headers: Vec<(String, String)>,
}

impl Incoming {
    fn details(&self, address: Option<&Address>) -> Details {
        let reply_to = address.map_or_else(|| line(&self.number), |address| address.normal.clone());
        let headers = self.headers.iter().take(FIELDS_MAX - 1);
        let mut data: Fields = headers.map(|(name, value)| (field_name(name), line(value))).collect();
        data.insert(DIALLED.to_owned(), line(&self.dialled));
        let mut form = Fields::new();
        // PBXs repeat the number where they have no name.
        if self.name.contains(char::is_alphabetic) {
            form.insert("name".to_owned(), line(&self.name));
        } else if address.is_none() && !reply_to.is_empty() {
            form.insert("name".to_owned(), reply_to.clone());
        }
        Details { reply_to, form, data, ..Details::default() }
    }
}

fn line(text: &str) -> String {
    limits::name("name", &format!("{text:.NAME_MAX$}")).unwrap_or_default()
}

fn field_name(header: &str) -> String {
    let name = line(&header.to_ascii_lowercase());
    name.strip_prefix("x-").unwrap_or(&name).replace('-', "_")
}

/// A caller's whole number. An extension has none.
fn address_of(number: &str, country: &str) -> Option<Address> {
    // Trunks send international numbers without their plus.
    let international = || phone::read(&format!("+{}", phone::dialled(number)?), None);
    let read = phone::guess(number, phone::region(country)).map(|number| number.to_string());
    // In Germany, 4915112345678 is no national number, because it lacks the 0 that all of those start with.
    let national = read.clone().filter(|normal| phone::national_digits(normal) == phone::dialled(number));
    let valid = || international().filter(|number| number.is_valid()).map(|number| number.to_string());
    let normal = national.or_else(valid).or(read)?;
    Some(Address { kind: Kind::Phone, typed: normal.clone(), normal })
}

/// Starts an incoming call, in its touchpoint's flow or at the cluster. A blocked caller is refused as
/// `CONTACT_BLOCKED`. Plan its transaction: with locks, all new callers of an account take turns.
pub async fn arrive(
    tx: &mut Tx,
    config: &TouchpointConfig,
    incoming: Incoming,
    holder: &str,
) -> Result<Conversation> {
    let handle = threads::handle(&config.touchpoint, "call", &incoming.key);
    if let Some(thread) = threads::find(tx, &handle).await? {
        return conversation::get(tx, &thread.conversation).await;
    }
    let country = trusted_identity::country(tx, config).await?;
    let address = address_of(&incoming.number, &country);
    let mut details = incoming.details(address.as_ref());
    let settings: Settings = config.settings.own()?;
    let dialled = address_of(&incoming.dialled, &country).map(|one| one.normal).unwrap_or_default();
    if let Some(label) = settings.label_of(&dialled) {
        label.clone_into(&mut details.subject);
        details.data.insert(DIALLED.to_owned(), dialled);
    }
    let is_known = match &address {
        Some(address) => contacts::holder(tx, &config.account, address).await?.is_some(),
        None => false,
    };
    // A whole number is the name of a new contact alone. Without one the contact is anonymous, and goes with its call.
    let name = address.iter().filter(|_| !is_known).map(|address| address.normal.clone()).collect();
    let identity = Identity { name, addresses: address.into_iter().collect() };
    let contact = contacts::resolve(tx, &config.account, &identity).await?;
    if is_known {
        blocks::refuse(tx, &contact).await?;
    }
    let mut thread = threads::create(tx, &handle, &config.touchpoint, &contact, &details).await?;
    contacts::note_address(tx, &thread.id, &config.account, &identity).await?;
    let conversation = lifecycle::begin(tx, config, &mut thread).await?;
    call_record::change(tx, &conversation.id, |call| {
        holder.clone_into(&mut call.holder);
        call.has_new_contact = !is_known;
    })
    .await?;
    Ok(conversation)
}

/// The call that an agent asks for.
#[derive(Debug, Clone)]
pub struct Outgoing {
    /// A root contact. Without one the contact is anonymous, and goes with its call.
    pub contact: ContactId,
    /// The number, in its normal form. The contact need not have it.
    pub number: Dialable,
    /// The line's number that it shows. Empty stands for its main number.
    pub caller_id: String,
    /// The agent, and its session's epoch.
    pub desk: (String, u64),
    /// The conversation from which the agent calls. It stays open.
    pub continues: Option<Conversation>,
}

/// An agent's call that has started.
#[derive(Debug, Clone)]
#[allow(missing_docs)]
pub struct StartedCall {
    pub conversation: Conversation,
    /// False for a repeated request.
    pub is_new: bool,
}

/// Whether a contact has a live call in a channel. An offer may come before the store knows its conversation by the cluster's id.
pub async fn is_calling(db: &Db, contact: &str, channel: Channel) -> Result<bool> {
    let sql = "SELECT id FROM conversation WHERE contact = $1 AND channel = $2 AND is_call = 1 AND stage <> 'ended'";
    db.any(sql, args![contact, channel]).await
}

/// A call that an agent has started or owns, while it is live.
pub async fn live_of(db: &Db, agent: &str) -> Result<Option<Call>> {
    Ok(all_live_of(db, agent).await?.pop())
}

async fn all_live_of(db: &Db, agent: &str) -> Result<Vec<Call>> {
    let sql = format!(
        "SELECT {} FROM call k WHERE ended_at IS NULL AND conversation IN (
            SELECT id FROM conversation WHERE owner = $1 AND owner <> '' AND is_call = 1
            UNION ALL SELECT own.conversation FROM call own JOIN conversation c ON c.id = own.conversation
            WHERE own.begun_by = $1 AND own.ended_at IS NULL AND c.agent = '')",
        Call::columns("k")
    );
    db.all(&sql, args![agent]).await
}

/// Starts an agent's call. While that one is still being set up, the same request gives it again.
///
/// Only an emergency number can be dialled during another call, which is then put on hold. It is no consultation of
/// that call, because the customer could end it by hanging up.
pub async fn begin_outbound(
    tx: &mut Tx,
    config: &TouchpointConfig,
    outgoing: Outgoing,
) -> Result<StartedCall> {
    let Outgoing { mut contact, number, caller_id, desk, continues } = outgoing;
    tx.exclusively(&format!("calls {}", desk.0)).await?;
    let mut other_calls = Vec::new();
    for live in all_live_of(tx, &desk.0).await? {
        let conversation = conversation::get(tx, &live.conversation).await?;
        let dialled = threads::get(tx, &conversation.thread).await?.details(tx)?.reply_to;
        let is_answered = live.answered_at.is_some();
        if live.begun_by == desk.0 && dialled == number.as_str() && (!is_answered || number.is_emergency()) {
            return Ok(StartedCall { conversation, is_new: false });
        }
        other_calls.push((conversation, is_answered));
    }
    if !other_calls.is_empty() && !number.is_emergency() {
        return Err(Error::conflict(wording!(
            "on_a_call",
            "you are on a call: hang up before you make another"
        )));
    }
    for (conversation, is_answered) in other_calls {
        if is_answered && conversation.stage == Stage::Assigned {
            super::hold(tx, &conversation.id, &desk.0, true).await?;
        }
    }
    daily_limits::require_agents_call(tx, config, &number, &desk.0).await?;
    let (reply_to, is_emergency) = (number.as_str().to_owned(), number.is_emergency());
    let mut details = Details { reply_to, caller_id, is_emergency, ..Details::default() };
    if is_emergency {
        emergency_notice::raise(tx, config, &desk.0).await?;
    }
    if contact.is_empty() {
        contact = contacts::resolve(tx, &config.account, &Identity::default()).await?;
        details.form.insert("name".to_owned(), details.reply_to.clone());
    }
    // A visitor stays listed under the name of the form.
    if let Some(former) = &continues {
        let mut form = former.details(tx, &threads::get(tx, &former.thread).await?)?.form;
        details.form.extend(form.remove_entry("name"));
    }
    let mut thread = threads::create(tx, &new_id(), &config.touchpoint, &contact, &details).await?;
    let conversation = lifecycle::begin_outbound(tx, config, &mut thread, desk, continues).await?;
    tx.wake(Topic::Calls(&config.touchpoint));
    Ok(StartedCall { conversation, is_new: true })
}

/// Records in a conversation that this call has started from it.
pub async fn note_called(tx: &mut Tx, id: &ConversationId, call: &ConversationId) -> Result {
    let agent = cluster_config::name(tx, &call_record::get(tx, call).await?.begun_by).await?;
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let event = Draft::event(message::Kind::Event, "called", &agent, "");
    message::append(tx, &thread, &conversation, event).await.map(drop)
}

/// Counts an administrator's test call, or refuses it if a daily limit is reached.
pub async fn count_test_call(tx: &mut Tx, config: &TouchpointConfig, number: &Dialable) -> Result {
    daily_limits::require_call(tx, config, number).await
}
