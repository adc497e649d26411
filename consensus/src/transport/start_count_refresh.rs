//! A running node counts a new start every minute, and its peers remember it.
//!
//! So a copy of its folder that was taken while it ran soon lacks a start that the peers know, as the copy of a stopped
//! node does ([`Starts`](crate::start_counts::Starts)).

use super::frame::Kind;
use super::hub::Hub;
use super::link::Lane;
use crate::api::NodeId;
use crate::start_counts::Start;
use bytes::Bytes;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// Pause after a link was renewed. The loss of two links at once would cost the groups their leaders.
const RENEWAL_PAUSE: Duration = Duration::from_secs(1);

/// Counts and announces starts, without end.
pub async fn run(hub: Arc<Hub>, every: Duration) {
    loop {
        sleep(every).await;
        match hub.starts.count_running().await {
            Ok(start) => {
                for peer in hub.peers.all_connected() {
                    announce(&hub, peer, start).await;
                }
            }
            Err(error) => tracing::warn!("a start cannot be counted, the next try is in {every:?}: {error}"),
        }
    }
}

async fn announce(hub: &Hub, peer: NodeId, start: Start) {
    // The next link starts with the start.
    let Some(link) = hub.peers.link(peer) else { return };
    if link.hears_starts() {
        let body = Bytes::from(codec::encode(&start));
        // Without room the peer hears the next one.
        let _ = link.try_send(Lane::Urgent, Kind::Start, link.new_id(), body);
    } else if link.counts_starts() {
        tracing::info!(%peer, "the link is renewed: the peer's release hears of starts only over a new one");
        link.close();
        sleep(RENEWAL_PAUSE).await;
    }
}
