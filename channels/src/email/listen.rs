//! The reading of new mails, from a cursor. A mail that is read twice is stored once.

use super::events::{self, Arrival};
use super::imap::Inbox;
use super::settings::Settings;
use crate::{Cause, Fault, Sink};
use serde::{Deserialize, Serialize};
use std::convert::Infallible;
use store::{Clock, DAY_MS};
use tokio::sync::Semaphore;

/// Mails whose sizes are asked for at once.
const PAGE: usize = 200;
/// Bytes of the mails that are fetched together.
const BATCH_BYTES_MAX: u32 = 4 << 20;
/// Of a larger mail only the beginning is fetched. Files of 25 MiB take 35 in a mail.
const MAIL_BYTES_MAX: u32 = 50 << 20;
const BEGINNING_BYTES: u32 = 256 << 10;
/// The mails that an instance reads at once, over all mailboxes. Each is in memory about three times.
static READING_MIB: Semaphore = Semaphore::const_new(64);
/// Mails do not get their UIDs in the exact order of their arrival.
const DISORDER_MS: i64 = 600_000;

/// The first connection follows the saving of its settings within this time. A mail from then is no backlog.
const CONNECTING_MS: i64 = 30_000;

/// The place in a mailbox.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Cursor {
    /// Its server and user: another mailbox begins anew.
    mailbox: String,
    /// The time of the first connection. Earlier mails get no automatic reply.
    began_at: i64,
    /// The latest arrival among the mails that were read. With new UIDs, reading goes on from here.
    read_until: i64,
    validity: u32,
    last_uid: u32,
    /// A mail below this UID counts only if it arrived since `old_since`. Any later one counts: it may have been moved here.
    first_new_uid: u32,
    old_since: i64,
}

impl Cursor {
    /// The cursor for a mailbox as it is now. A new mailbox begins with the present day, in UTC.
    fn resumed(mut self, mailbox: String, validity: u32, next_uid: u32, now: i64) -> Self {
        let is_new = self.mailbox != mailbox;
        if is_new {
            let today = now - now % DAY_MS;
            self = Self { mailbox, began_at: now, old_since: today, ..Self::default() };
        }
        if is_new || self.validity != validity {
            let first_new_uid = if next_uid == 0 { u32::MAX } else { next_uid };
            let old_since = self.old_since.max(self.read_until - DISORDER_MS);
            self = Self { validity, last_uid: 0, first_new_uid, old_since, ..self };
        }
        self
    }

    fn query(&self) -> String {
        let next = self.last_uid.saturating_add(1);
        if next >= self.first_new_uid {
            return format!("UID {next}:*");
        }
        // The server compares whole days, in its own zone.
        let day = jiff::Timestamp::from_millisecond(self.old_since - DAY_MS)
            .unwrap_or_default()
            .strftime("%d-%b-%Y");
        format!("UID {next}:* OR SINCE {day} UID {}:*", self.first_new_uid)
    }

    fn text(&self) -> String {
        serde_json::to_string(self).expect("a plain structure")
    }
}

/// A mail before it is fetched.
#[derive(Clone, Copy)]
struct Listed {
    uid: u32,
    bytes: u32,
    arrived_at: i64,
}

pub(super) async fn run(
    mut inbox: Inbox,
    settings: &Settings,
    cursor: &str,
    sink: &dyn Sink,
) -> Result<Infallible, Fault> {
    let mailbox = format!("{} {}", inbox.server.host, settings.user());
    let cursor: Cursor = serde_json::from_str(cursor).unwrap_or_default();
    let mut cursor = cursor.resumed(mailbox, inbox.validity, inbox.next_uid, Clock::system().now());
    loop {
        inbox.has_news();
        // `*` always matches the newest mail, also a known one.
        let mut uids = inbox.search(&cursor.query()).await?;
        uids.retain(|uid| *uid > cursor.last_uid);
        for page in uids.chunks(PAGE) {
            read_page(&mut inbox, settings, page, &mut cursor, sink).await?;
        }
        if uids.is_empty() && !inbox.has_news() {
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
    let mut listed = Vec::new();
    for one in inbox.fetch(uids, "(UID RFC822.SIZE INTERNALDATE)").await? {
        if let (Some(uid), Some(bytes), Some(date)) = (one.uid, one.size, one.internal_date()) {
            listed.push(Listed { uid, bytes, arrived_at: date.timestamp_millis() });
        }
    }
    require_all(inbox, uids, |uid| listed.iter().any(|one| one.uid == uid)).await?;
    listed.retain(|one| one.uid >= cursor.first_new_uid || one.arrived_at >= cursor.old_since);

    let mut rest = &listed[..];
    while !rest.is_empty() {
        let (batch, later) = rest.split_at(batch_length(rest));
        let mib = batch.iter().map(|one| one.bytes.min(MAIL_BYTES_MAX)).sum::<u32>().div_ceil(1 << 20);
        let _room = READING_MIB.acquire_many(mib).await;
        let (arrivals, settings) = (fetch(inbox, batch, cursor.began_at).await?, settings.clone());
        let read = move || arrivals.into_iter().flat_map(|arrival| events::of(&settings, arrival)).collect();
        let events =
            tokio::task::spawn_blocking(read).await.map_err(|error| Cause::Unreadable.with(error))?;
        for one in batch {
            cursor.last_uid = one.uid;
            cursor.read_until = cursor.read_until.max(one.arrived_at.min(Clock::system().now()));
        }
        sink.take(events, cursor.text()).await?;
        rest = later;
    }
    cursor.last_uid = uids[uids.len() - 1];
    Ok(())
}

/// The number of mails from the start that are fetched together: at least one.
fn batch_length(mails: &[Listed]) -> usize {
    let mut bytes = 0_u32;
    let too_many = mails.iter().position(|one| {
        bytes = bytes.saturating_add(one.bytes);
        bytes > BATCH_BYTES_MAX
    });
    too_many.map_or(mails.len(), |count| count.max(1))
}

async fn fetch(inbox: &mut Inbox, batch: &[Listed], began_at: i64) -> Result<Vec<Arrival>, Fault> {
    let is_cut = batch[0].bytes > MAIL_BYTES_MAX;
    let items = if is_cut {
        format!("(UID BODY.PEEK[]<0.{BEGINNING_BYTES}>)")
    } else {
        "(UID BODY.PEEK[])".to_owned()
    };
    let uids: Vec<u32> = batch.iter().map(|one| one.uid).collect();
    let fetched = inbox.fetch(&uids, &items).await?;
    let body = |uid| fetched.iter().filter(|one| one.uid == Some(uid)).find_map(|one| one.body());
    let arrivals = batch.iter().filter_map(|one| {
        let is_backlog = one.arrived_at < began_at - CONNECTING_MS;
        Some(Arrival { raw: body(one.uid)?.to_vec(), arrived_at: one.arrived_at, is_cut, is_backlog })
    });
    let arrivals = arrivals.collect();
    require_all(inbox, &uids, |uid| body(uid).is_some()).await?;
    Ok(arrivals)
}

/// Fails if the server has left out a mail that it still has, so that the cursor does not pass it.
async fn require_all(inbox: &mut Inbox, uids: &[u32], has_come: impl Fn(u32) -> bool) -> Result<(), Fault> {
    let missing: Vec<u32> = uids.iter().copied().filter(|uid| !has_come(*uid)).collect();
    for uid in missing {
        if !inbox.search(&format!("UID {uid}")).await?.is_empty() {
            let detail = format!(
                "the server withholds the mail with the UID {uid}; if this lasts, move it out of the inbox"
            );
            return Err(inbox.server.fault(Cause::ProviderDown, "reading", detail));
        }
    }
    Ok(())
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
