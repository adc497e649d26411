//! The comparison of the ledger with the store, at the end of a run.

use super::http::{Caller, Fault};
use super::message_marker::{Marker, Side};
use super::requests::Order;
use super::responses::{Kind, Live, Message, Page, Row};
use super::socket::Socket;
use super::stage::CustomerTraffic;
use serde_json::{Value, json};
use std::time::Duration;

/// The tier takes 500 orders in three seconds from a socket.
const WATCH_EVERY: Duration = Duration::from_millis(20);

/// Reads one conversation after the other.
struct Reader {
    socket: Socket,
    last_tag: u64,
}

impl Reader {
    async fn open(admin: &Caller) -> Result<Self, Fault> {
        Ok(Self { socket: Socket::open(admin, "/api/socket").await?, last_tag: 0 })
    }

    /// The longest conversation of a profile fits into the first frame.
    async fn messages(&mut self, row: &Row) -> Result<Vec<Message>, Fault> {
        self.last_tag += 1;
        let tag = self.last_tag;
        self.socket.send(&Order::Watch { tag, conversation: &row.id, after: 0, change: 0 });
        let news = loop {
            let news = self.socket.next().await?;
            if news.kind == Kind::Thread && news.tag == tag {
                break news;
            }
        };
        self.socket.send(&Order::Unwatch { tag });
        tokio::time::sleep(WATCH_EVERY).await;
        Ok(news.messages)
    }
}

/// Looks for the messages that no desk has shown: those of conversations that still wait.
pub(super) async fn read_back(traffic: &CustomerTraffic, admin: &Caller) -> Result<(), Fault> {
    let ledger = &traffic.shared.ledger;
    if ledger.delivery().missing == 0 {
        return Ok(());
    }
    let rows = live(traffic, admin).await?;
    let mut reader = Reader::open(admin).await?;
    for row in rows {
        for message in reader.messages(&row).await? {
            if let Some(mark) = Marker::find(&message.text).filter(|mark| mark.side == Side::Customer) {
                ledger.arrive(mark, Some(message.number));
            }
        }
    }
    Ok(())
}

/// Counts the acknowledged messages that the store lacks. A failover can lose one after it has arrived.
pub(super) async fn count_unstored(traffic: &CustomerTraffic, admin: &Caller) -> Result<usize, Fault> {
    let ledger = &traffic.shared.ledger;
    // The live ones come first, so that one which ends meanwhile is in the history.
    let mut rows = live(traffic, admin).await?;
    let mut reader = Reader::open(admin).await?;
    let mut next_page = Some(Value::Null);
    loop {
        for row in &rows {
            let messages = reader.messages(row).await?;
            let marks = messages.iter().filter_map(|message| Marker::find(&message.text));
            marks.for_each(|mark| ledger.note_stored(mark));
        }
        let unstored = ledger.unstored_count();
        let Some(after) = next_page.filter(|_| unstored > 0) else { return Ok(unstored) };
        let page: Page =
            admin.call("/api/conversations/history", json!({ "filter": { "after": after } })).await?;
        (rows, next_page) = (page.rows, page.next);
    }
}

/// The conversations at the street's touchpoints that have not ended.
pub(super) async fn live(traffic: &CustomerTraffic, admin: &Caller) -> Result<Vec<Row>, Fault> {
    let mut rows = Vec::new();
    for touchpoint_load in &traffic.touchpoint_loads {
        rows.extend(live_at(admin, touchpoint_load.touchpoint()).await?);
    }
    Ok(rows)
}

async fn live_at(admin: &Caller, touchpoint: &str) -> Result<Vec<Row>, Fault> {
    let (mut rows, mut after) = (Vec::new(), Value::Null);
    loop {
        let filter = json!({ "touchpoint": touchpoint, "after": after });
        let Live { conversations } = admin.call("/api/live", json!({ "filter": filter })).await?;
        rows.extend(conversations.rows);
        let Some(next) = conversations.next else { return Ok(rows) };
        after = next;
    }
}
