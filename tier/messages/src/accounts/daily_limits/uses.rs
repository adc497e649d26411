//! How messages, calls, uploads and actions count. `admit_…` returns false at a limit, and `require_…` a refusal.

use super::counting::{add_to_total, has_room, spend_for_customer};
use super::{Kind, Spending, spend, spend_now};
use crate::automations::connections::Connection;
use crate::conversations::threads::Thread;
use crate::delivery::unread_reminders;
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::voice::call_record::{Call, Direction};
use crate::{Error, Result, Store, Tx};
use channels::email::smtp::sender;
use channels::voice::{Dialable, Settings};
use channels::{Channel, Connector, registry};
use flows::rule::Context;

/// The only placeholder for an address that a customer cannot choose.
const AGENTS_ADDRESS: &str = "{agent.email}";
const MINUTE_MS: usize = 60_000;

/// One key for all spellings of an address.
fn recipient(address: &str) -> String {
    if address.contains('@') {
        unread_reminders::mailbox(&address.to_lowercase())
    } else {
        address.to_owned()
    }
}

/// Counts automatic messages to an address. Those that need no provider are free.
pub(crate) async fn admit_automatic(
    tx: &mut Tx,
    config: &TouchpointConfig,
    address: &str,
    count: usize,
) -> Result<bool> {
    if !config.connector()?.has_provider() {
        return Ok(true);
    }
    if config.refusals(address).messages.is_some() {
        return Ok(false);
    }
    spend(tx, Spending::at(config, Kind::automatic(config), &[&recipient(address)], count)).await
}

/// Counts the messages of one step of a flow.
pub(crate) async fn admit_flow_messages(
    tx: &mut Tx,
    thread: &Thread,
    channel: Channel,
    count: usize,
) -> Result<bool> {
    if count == 0 || !registry::of_channel(channel, "").is_some_and(Connector::has_provider) {
        return Ok(true);
    }
    let Some(config) = touchpoint_configs::get(tx, &thread.touchpoint).await? else {
        return Ok(true);
    };
    // By e-mail, they leave as one.
    let count = if config.connector()?.capabilities.has_letters { 1 } else { count };
    let address = thread.details(tx)?.reply_to;
    admit_automatic(tx, &config, &address, count).await
}

/// Counts an agent's messages, if the touchpoint has a limit for them.
pub(crate) async fn require_agent_messages(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &Thread,
    count: usize,
) -> Result {
    if !config.limits_agents {
        return Ok(());
    }
    let customer = recipient(&thread.details(tx)?.reply_to);
    require(spend(tx, Spending::at(config, Kind::AgentMessages, &[&customer], count)).await?)
}

/// Counts an outgoing call or a callback, unless the day's calls or their minutes are used up.
pub(crate) async fn admit_call(tx: &mut Tx, config: &TouchpointConfig, number: &Dialable) -> Result<bool> {
    admit_call_to(tx, config, &[number.as_str()]).await
}

/// The same for a call to an agent's phone, or to the number of a Forward step. Neither is a customer's.
pub async fn admit_own_call(tx: &mut Tx, config: &TouchpointConfig, _: &Dialable) -> Result<bool> {
    admit_call_to(tx, config, &[]).await
}

async fn admit_call_to(tx: &mut Tx, config: &TouchpointConfig, customers: &[&str]) -> Result<bool> {
    Ok(has_room(tx, &config.touchpoint, Kind::CallMinutes).await?
        && spend(tx, Spending::at(config, Kind::Calls, customers, 1)).await?)
}

/// Counts the minutes of an outgoing call or a callback that has ended.
pub(crate) async fn count_call_minutes(tx: &mut Tx, call: &Call) -> Result {
    let Some((answered_at, ended_at)) = call.answered_at.zip(call.ended_at) else { return Ok(()) };
    if call.direction == Direction::Inbound {
        return Ok(());
    }
    count_minutes(tx, &call.touchpoint, ended_at - answered_at).await
}

/// Counts the time for which a dialled number was connected. As on a bill, a minute that has started counts.
pub async fn count_minutes(tx: &mut Tx, touchpoint: &str, connected_ms: i64) -> Result {
    if let Some(config) = touchpoint_configs::get(tx, touchpoint).await? {
        let minutes = (connected_ms.max(1) as usize).div_ceil(MINUTE_MS);
        add_to_total(tx, Spending::at(&config, Kind::CallMinutes, &[], minutes));
    }
    Ok(())
}

/// Counts a number that an agent has chosen, also towards that agent's own limit. An emergency call is not counted.
pub(crate) async fn require_agents_call(
    tx: &mut Tx,
    config: &TouchpointConfig,
    number: &Dialable,
    agent: &str,
) -> Result {
    if number.is_emergency() {
        return Ok(());
    }
    let max = config.settings.own::<Settings>()?.calls_per_agent;
    let key = tx.fingerprint(&format!("daily calls {} {agent}", config.touchpoint));
    if !spend_for_customer(tx, &key, 1, max.into()).await? {
        return Err(Error::conflict(wording!(
            "agent_call_limit",
            "you have reached this line's daily limit of calls for one agent, which is {max}: ask an administrator to raise it",
            max
        )));
    }
    require_call(tx, config, number).await
}

/// Counts a call that somebody is waiting for.
pub(crate) async fn require_call(tx: &mut Tx, config: &TouchpointConfig, number: &Dialable) -> Result {
    require(admit_call(tx, config, number).await?)
}

fn require(is_admitted: bool) -> Result {
    if is_admitted {
        return Ok(());
    }
    Err(Error::conflict(wording!(
        "daily_limit",
        "a daily limit of this touchpoint is reached: ask an administrator to raise it"
    )))
}

/// Counts a visitor's file before it is stored. Anyone can become a new visitor, so the network address counts.
pub async fn require_upload(
    store: &Store,
    config: &TouchpointConfig,
    network_address: &str,
    bytes: usize,
) -> Result {
    if spend_now(store, Spending::at(config, Kind::Uploads, &[network_address], bytes)).await? {
        return Ok(());
    }
    let message = "no more files can be taken today: send the message without its files";
    Err(Error::Refused { reason: "UPLOAD_LIMIT", about: String::new(), message })
}

/// Counts the e-mail of a rule or flow. It also counts for each recipient whose address a customer may have chosen.
pub(crate) async fn admit_mail(
    tx: &mut Tx,
    connection: &Connection,
    entries: &[String],
    context: &Context,
) -> Result<bool> {
    let mut recipients: Vec<String> = entries
        .iter()
        .filter(|entry| entry.contains('{') && entry.trim() != AGENTS_ADDRESS)
        .filter_map(|entry| sender::recipient(&context.text(entry)))
        .map(|address| recipient(&address))
        .collect();
    recipients.sort();
    recipients.dedup();
    let customers: Vec<&str> = recipients.iter().map(String::as_str).collect();
    let Connection { id, domain, .. } = connection;
    spend(tx, Spending { subject: id, domain, kind: Kind::Mails, customers: &customers, amount: 1 }).await
}
