//! Fetches new e-mails from a cursor onwards. An e-mail that is fetched twice is stored once.
//!
//! An e-mail that the server fails to return is called withheld. It is set aside and retried later, so that it does not
//! block the others.

use super::connection;
use super::inbox::{Inbox, Items};
use crate::email::events::{self, FetchedMail};
use crate::email::set_aside;
use crate::email::settings::Settings;
use crate::incoming::Event;
use crate::{Sink, memory_budget};
use outside::{Cause, Fault};
use serde::{Deserialize, Serialize};
use std::convert::Infallible;
use store::fair_pool::Pool;
use store::{Clock, DAY_MS};

/// The number of e-mails whose sizes are requested at once.
const PAGE: usize = 200;
/// Bytes of the e-mails that are fetched together.
const BATCH_BYTES_MAX: u32 = 4 << 20;
/// A larger e-mail is truncated. Attachments of 25 MiB take 35 MiB when encoded.
const MAIL_BYTES_MAX: u32 = 50 << 20;
const TRUNCATED_BYTES: u32 = 256 << 10;
/// The memory budget for fetching, shared by all mailboxes of an instance. Each e-mail is in memory about three times.
static READING_MIB: Pool = Pool::new(memory_budget::SHARES);
/// E-mails do not get their UIDs in the exact order of their arrival.
const DISORDER_MS: i64 = 600_000;

/// The first connection is made within this time after the settings are saved. E-mails from that interval are not
/// backlog.
const CONNECTING_MS: i64 = 30_000;

/// An e-mail counts as withheld when the connection has broken this often while it was fetched.
const BREAKS_MAX: u8 = 3;
/// With this many withheld e-mails, the server is considered broken, and fetching waits until it recovers.
const WITHHELD_MAX: usize = 200;
/// The pause before a withheld e-mail is asked for again doubles between these bounds.
const RETRY_PAUSE_MIN_MS: i64 = 1_000;
const RETRY_PAUSE_MAX_MS: i64 = 900_000;
const RETRY_FOR_MS: i64 = DAY_MS;

/// How far a mailbox has been read.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Cursor {
    /// The server and user. If they change, the cursor is reset.
    mailbox: String,
    /// The time of the first connection. Earlier e-mails get no automatic reply.
    began_at: i64,
    /// The latest arrival among the e-mails that were read. With new UIDs, reading goes on from here.
    read_until: i64,
    validity: u32,
    last_uid: u32,
    /// An e-mail below this UID counts only if it arrived since `old_since`. Any later one counts: it may have been
    /// moved here.
    first_new_uid: u32,
    old_since: i64,
    /// How often in a row the connection has broken while the next e-mail was fetched.
    breaks: u8,
    /// E-mails up to this UID are fetched one by one, to find the one that breaks the connection.
    singly_until: u32,
    withheld: Vec<Withheld>,
}

/// An e-mail behind the cursor that is still being retried.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
struct Withheld {
    mail: Listed,
    since: i64,
    retry_at: i64,
}

impl Cursor {
    /// The cursor for a mailbox as it is now. A new mailbox starts with the current day, in UTC.
    fn resumed(mut self, mailbox: String, validity: u32, next_uid: u32, now: i64) -> Self {
        let is_new = self.mailbox != mailbox;
        if is_new {
            let today = now - now % DAY_MS;
            self = Self { mailbox, began_at: now, old_since: today, ..Self::default() };
        }
        if is_new || self.validity != validity {
            let first_new_uid = if next_uid == 0 { u32::MAX } else { next_uid };
            let old_since = self.old_since.max(self.read_until - DISORDER_MS);
            let Self { mailbox, began_at, read_until, .. } = self;
            self =
                Self { mailbox, began_at, read_until, validity, first_new_uid, old_since, ..Self::default() };
        }
        self
    }

    fn query(&self) -> String {
        let next = self.last_uid.saturating_add(1);
        if next >= self.first_new_uid {
            return format!("UID {next}:*");
        }
        // The server compares whole days, in its own zone.
        let day = connection::day(self.old_since - DAY_MS);
        format!("UID {next}:* OR SINCE {day} UID {}:*", self.first_new_uid)
    }

    fn placeholder_id(&self, uid: u32) -> String {
        format!("withheld {} {} {uid}", self.mailbox, self.validity)
    }

    fn text(&self) -> String {
        serde_json::to_string(self).expect("a plain structure")
    }
}

/// An e-mail before it is fetched.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
struct Listed {
    uid: u32,
    bytes: u32,
    arrived_at: Option<i64>,
}

pub(in crate::email) async fn run(
    mut inbox: Inbox,
    settings: &Settings,
    cursor: &str,
    sink: &dyn Sink,
) -> Result<Infallible, Fault> {
    let mailbox = format!("{} {}", inbox.connection.server.host, settings.user());
    let cursor: Cursor = serde_json::from_str(cursor).unwrap_or_default();
    let mut cursor = cursor.resumed(mailbox, inbox.validity, inbox.next_uid, Clock::system().now());
    loop {
        retry_withheld(&mut inbox, settings, &mut cursor, sink).await?;
        inbox.connection.take_change_notice();
        // `*` always matches the newest e-mail, also a known one.
        let mut uids = inbox.search(&cursor.query()).await?;
        uids.retain(|uid| *uid > cursor.last_uid);
        for page in uids.chunks(PAGE) {
            read_page(&mut inbox, settings, page, &mut cursor, sink).await?;
        }
        if uids.is_empty() && !inbox.connection.take_change_notice() {
            sink.take(Vec::new(), cursor.text()).await?;
            inbox = inbox.wait().await?;
        }
    }
}

async fn read_page(
    inbox: &mut Inbox,
    settings: &Settings,
    uids: &[u32],
    cursor: &mut Cursor,
    sink: &dyn Sink,
) -> Result<(), Fault> {
    let mut listed = list(inbox, uids).await?;
    listed.retain(|one| {
        one.uid >= cursor.first_new_uid || one.arrived_at.is_none_or(|at| at >= cursor.old_since)
    });

    let mut rest = &listed[..];
    while !rest.is_empty() {
        if cursor.withheld.len() >= WITHHELD_MAX {
            let detail = "the server withholds too many e-mails; History, Set aside lists them";
            return Err(inbox.connection.server.fault(Cause::ProviderDown, "reading", detail));
        }
        let length = if rest[0].uid <= cursor.singly_until { 1 } else { batch_length(rest) };
        let (batch, later) = rest.split_at(length);
        let _room = READING_MIB.take(sink.account(), &cursor.mailbox, mib_of(batch)).await;
        let fetched = match fetch_batch(inbox, batch, cursor).await {
            Ok(fetched) => fetched,
            // Throttling says nothing about these e-mails.
            Err(fault) if fault.cause == Cause::ProviderBusy => return Err(fault),
            Err(fault) => {
                cursor.breaks = cursor.breaks.saturating_add(1);
                cursor.singly_until = cursor.singly_until.max(batch[length - 1].uid);
                sink.take(Vec::new(), cursor.text()).await?;
                return Err(fault);
            }
        };
        let mut events = read(settings, fetched.arrivals).await?;
        let now = Clock::system().now();
        for (mail, headers) in fetched.withheld {
            let id = cursor.placeholder_id(mail.uid);
            events.push(set_aside::placeholder(settings, id, headers, mail.arrived_at.unwrap_or(now)));
            cursor.withheld.push(Withheld { mail, since: now, retry_at: now + RETRY_PAUSE_MIN_MS });
        }
        cursor.breaks = 0;
        for one in batch {
            cursor.last_uid = one.uid;
            cursor.read_until = cursor.read_until.max(one.arrived_at.unwrap_or(0).min(now));
        }
        sink.take(events, cursor.text()).await?;
        rest = later;
    }
    cursor.last_uid = uids[uids.len() - 1];
    Ok(())
}

/// Asks again for the withheld e-mails that are due. One that comes replaces its placeholder.
async fn retry_withheld(
    inbox: &mut Inbox,
    settings: &Settings,
    cursor: &mut Cursor,
    sink: &dyn Sink,
) -> Result<(), Fault> {
    let now = Clock::system().now();
    while let Some(due) = cursor.withheld.iter_mut().find(|one| one.retry_at <= now) {
        let (mail, age) = (due.mail, now - due.since);
        due.retry_at = now + age.clamp(RETRY_PAUSE_MIN_MS, RETRY_PAUSE_MAX_MS);
        if age > RETRY_FOR_MS {
            cursor.withheld.retain(|one| one.mail != mail);
        }
        let _room = READING_MIB.take(sink.account(), &cursor.mailbox, mib_of(&[mail])).await;
        match fetch(inbox, &[mail], cursor.began_at).await.map(|mut arrivals| arrivals.pop().flatten()) {
            Ok(None) => {}
            Ok(Some(arrival)) => {
                sink.take(read(settings, vec![arrival]).await?, cursor.text()).await?;
                cursor.withheld.retain(|one| one.mail != mail);
                sink.take(vec![Event::Recovered(cursor.placeholder_id(mail.uid))], cursor.text()).await?;
            }
            Err(fault) => {
                // The next connection must not start with the e-mail that broke this one.
                for one in cursor.withheld.iter_mut().filter(|one| one.mail == mail) {
                    one.retry_at = now + RETRY_PAUSE_MAX_MS;
                }
                sink.take(Vec::new(), cursor.text()).await?;
                return Err(fault);
            }
        }
    }
    Ok(())
}

/// The sizes and times of some e-mails. An e-mail without a size counts as the largest that is fetched whole.
async fn list(inbox: &mut Inbox, uids: &[u32]) -> Result<Vec<Listed>, Fault> {
    const ITEMS: &str = "(UID RFC822.SIZE INTERNALDATE)";
    let mut fetched = inbox.fetch(uids, ITEMS).await?;
    let mut listed = Vec::new();
    for &uid in uids {
        if fetched.get(&uid).is_none_or(|items| items.size.is_none()) {
            fetched.extend(inbox.fetch(&[uid], ITEMS).await?);
        }
        let Items { size, arrived_at, .. } = fetched.remove(&uid).unwrap_or_default();
        listed.push(Listed { uid, bytes: size.unwrap_or(MAIL_BYTES_MAX), arrived_at });
    }
    Ok(listed)
}

fn mib_of(batch: &[Listed]) -> usize {
    memory_budget::mib(batch.iter().map(|one| one.bytes.min(MAIL_BYTES_MAX) as usize).sum())
}

async fn read(settings: &Settings, arrivals: Vec<FetchedMail>) -> Result<Vec<Event>, Fault> {
    let settings = settings.clone();
    let read = move || arrivals.into_iter().flat_map(|arrival| events::of(&settings, arrival)).collect();
    tokio::task::spawn_blocking(read).await.map_err(|error| Cause::Unreadable.with(error))
}

/// The number of e-mails from the start that are fetched together: at least one.
fn batch_length(mails: &[Listed]) -> usize {
    let mut bytes = 0_u32;
    let too_many = mails.iter().position(|one| {
        bytes = bytes.saturating_add(one.bytes);
        bytes > BATCH_BYTES_MAX
    });
    too_many.map_or(mails.len(), |count| count.max(1))
}

#[derive(Default)]
struct Fetched {
    arrivals: Vec<FetchedMail>,
    /// The e-mails that the server still has and did not hand over, with their headers as far as it gave them.
    withheld: Vec<(Listed, Vec<u8>)>,
}

async fn fetch_batch(inbox: &mut Inbox, batch: &[Listed], cursor: &Cursor) -> Result<Fetched, Fault> {
    let mut fetched = Fetched::default();
    if let [mail] = batch
        && cursor.breaks >= BREAKS_MAX
    {
        // One more break means that its headers cannot be fetched either.
        let headers = if cursor.breaks == BREAKS_MAX { inbox.headers(mail.uid).await? } else { Vec::new() };
        fetched.withheld.push((*mail, headers));
        return Ok(fetched);
    }
    for (mail, mut arrival) in batch.iter().zip(fetch(inbox, batch, cursor.began_at).await?) {
        // A server may end its response at the first e-mail that it cannot read.
        if arrival.is_none() {
            arrival = fetch(inbox, &[*mail], cursor.began_at).await?.pop().flatten();
        }
        if let Some(arrival) = arrival {
            fetched.arrivals.push(arrival);
        } else if !inbox.search(&format!("UID {}", mail.uid)).await?.is_empty() {
            fetched.withheld.push((*mail, inbox.headers(mail.uid).await?));
        }
    }
    Ok(fetched)
}

/// The content of each e-mail, or `None` where the server gave none.
async fn fetch(
    inbox: &mut Inbox,
    batch: &[Listed],
    began_at: i64,
) -> Result<Vec<Option<FetchedMail>>, Fault> {
    let is_cut = batch[0].bytes > MAIL_BYTES_MAX;
    let items = if is_cut {
        format!("(UID BODY.PEEK[]<0.{TRUNCATED_BYTES}>)")
    } else {
        "(UID BODY.PEEK[])".to_owned()
    };
    let uids: Vec<u32> = batch.iter().map(|one| one.uid).collect();
    let mut fetched = inbox.fetch(&uids, &items).await?;
    let arrivals = batch.iter().map(|one| {
        let raw = fetched.remove(&one.uid).map(|items| items.content).filter(|raw| !raw.is_empty())?;
        let is_backlog = one.arrived_at.is_none_or(|at| at < began_at - CONNECTING_MS);
        let arrived_at = one.arrived_at.unwrap_or_else(|| Clock::system().now());
        Some(FetchedMail { raw, arrived_at, is_cut, is_backlog })
    });
    Ok(arrivals.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_mailbox_begins_today_and_new_uids_go_on_from_the_last_arrival() {
        // Fri, 15 Jan 2027 08:00:00 GMT
        let now = 1_800_000_000_000;
        let first = Cursor::default().resumed("a".into(), 7, 500, now);
        assert_eq!(
            (first.query().as_str(), now - first.old_since),
            ("UID 1:* OR SINCE 14-Jan-2027 UID 500:*", 8 * 3_600_000)
        );
        let later = Cursor { last_uid: 600, read_until: now + 10 * DAY_MS, ..first };
        assert_eq!(later.clone().resumed("a".into(), 7, 900, now + 20 * DAY_MS).query(), "UID 601:*");
        let renumbered = later.clone().resumed("a".into(), 8, 90, now + 20 * DAY_MS);
        assert_eq!(
            (renumbered.query().as_str(), renumbered.began_at),
            ("UID 1:* OR SINCE 24-Jan-2027 UID 90:*", now)
        );
        assert_eq!(
            later.resumed("b".into(), 7, 3, now + 20 * DAY_MS).query(),
            "UID 1:* OR SINCE 03-Feb-2027 UID 3:*"
        );
    }
}
