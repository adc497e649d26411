//! The check that a leader makes before it replicates to a returning member.
//!
//! The leader names the last entry that the member has confirmed to it. One that lacks it, or is known to lack
//! something, is reduced ([`Starts`]). Its vote may be forgotten too, so its word for this leader proves nothing: first
//! so many others must confirm the leader that no majority is left without one of them. No later leader can have been
//! elected then, so this one has all that was ever committed, and the member may be brought up to date from it:
//! openraft is asked to let the member's log go back, once.

use super::frame::Kind;
use super::link::{Lane, Link, Reply};
use super::wire::{RaftAnswer, RaftRequest};
use crate::api::{GroupId, NodeId};
use crate::start_counts::Starts;
use crate::store::LogStore;
use crate::type_config::TypeConfig;
use crate::type_config::types::{LogId, Raft, Vote};
use bytes::Bytes;
use openraft::rt::WatchReceiver;
use openraft::{Instant as _, RaftMetrics, ServerState};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, OnceLock, PoisonError, Weak};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;

/// Longest wait for an answer of the member, which may have to write to its disk first.
const ANSWER: Duration = Duration::from_secs(2);
/// First pause between looks at who has confirmed the leader, and at how far the member is; it doubles.
const LOOK_MIN: Duration = Duration::from_millis(20);
/// Longest such pause.
const LOOK_MAX: Duration = Duration::from_secs(1);
/// Longest time that a message waits for the member to be ready; then it counts as not sent.
const PATIENCE: Duration = Duration::from_secs(1);

/// A leader's request to a member over a new link.
#[derive(Debug, Serialize, Deserialize)]
pub struct Rejoin {
    /// The leader's vote.
    pub vote: Vote,
    /// The last entry that the member has confirmed to it.
    pub confirmed: Option<LogId>,
    /// Once others have confirmed the leader: the end of its log, with which the member is whole.
    pub until: Option<LogId>,
}

/// The member's answer: whether entries may come, or the leader must be confirmed by others first.
///
/// # Errors
/// A damaged log, or the disk's.
pub async fn answer(asked: Rejoin, raft: &Raft, log: &LogStore, starts: &Starts) -> io::Result<bool> {
    let group = log.group();
    if let Some(until) = asked.until {
        starts.follow(group, until);
        return Ok(true);
    }
    if starts.is_reduced(group) {
        return Ok(false);
    }
    let Some(confirmed) = asked.confirmed else { return Ok(true) };
    // A later leader may have had it removed: it was not committed, and this leader is none any more.
    let own = raft.metrics().borrow_watched().vote;
    if own > asked.vote || log.has(&confirmed).await? {
        return Ok(true);
    }
    starts.reduce(group, confirmed).await?;
    Ok(false)
}

/// The members of a group that its leader has asked.
pub struct Rejoins {
    group: GroupId,
    /// The most by which a confirmation is older than openraft takes it for.
    credit_error: Duration,
    raft: OnceLock<Raft>,
    asked: Mutex<BTreeMap<NodeId, Asked>>,
}

/// A member that was asked, over this link and by this leader.
struct Asked {
    link: Weak<Link>,
    vote: Vote,
    ready: watch::Receiver<bool>,
}

impl Rejoins {
    /// Of a group that is about to be opened.
    pub fn new(group: GroupId, credit_error: Duration) -> Arc<Rejoins> {
        Arc::new(Rejoins { group, credit_error, raft: OnceLock::new(), asked: Mutex::default() })
    }

    /// The group is open.
    pub fn open(&self, raft: Raft) {
        let _ = self.raft.set(raft);
    }

    /// Waits until a member may be sent what the leader with this vote has for it; false when it is not that far.
    pub async fn ready(self: &Arc<Self>, link: &Arc<Link>, vote: Vote) -> bool {
        let mut ready = self.ask(link, vote);
        let ready = tokio::time::timeout(PATIENCE, ready.wait_for(|ready| *ready)).await;
        matches!(ready, Ok(Ok(_)))
    }

    fn ask(self: &Arc<Self>, link: &Arc<Link>, vote: Vote) -> watch::Receiver<bool> {
        let mut asked = self.asked.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(present) = asked.get(&link.peer())
            && std::ptr::eq(present.link.as_ptr(), Arc::as_ptr(link))
            && present.vote == vote
            // Given up: it is asked again.
            && (*present.ready.borrow() || present.ready.has_changed().is_ok())
        {
            return present.ready.clone();
        }
        let (tell, ready) = watch::channel(false);
        let member = Asked { link: Arc::downgrade(link), vote, ready: ready.clone() };
        asked.insert(link.peer(), member);
        let (rejoins, link) = (Arc::clone(self), Arc::clone(link));
        tokio::spawn(async move {
            tokio::select! {
                biased;
                () = link.closed() => {}
                () = rejoins.bring_back(&link, vote, tell) => {}
            }
        });
        ready
    }

    async fn bring_back(&self, link: &Arc<Link>, vote: Vote, tell: watch::Sender<bool>) {
        let Some(raft) = self.raft.get() else { return };
        let member = link.peer();
        let confirmed = {
            let metrics = raft.metrics();
            let metrics = metrics.borrow_watched();
            metrics.replication.as_ref().and_then(|all| all.get(&member.0)).copied().flatten()
        };
        match self.question(link, Rejoin { vote, confirmed, until: None }).await {
            Some(true) => {
                tell.send_replace(true);
                return;
            }
            Some(false) => {}
            None => return,
        }
        tracing::info!(
            group = %self.group, %member,
            "a member is back with less than it had confirmed: it votes for nobody until it is brought up to date"
        );
        let since = Instant::now();
        let mut pause = LOOK_MIN;
        let until = loop {
            // The group may rest, and then nobody confirms anything.
            let _ = raft.trigger().heartbeat().await;
            tokio::time::sleep(pause).await;
            pause = (pause * 2).min(LOOK_MAX);
            let confirmed = {
                let metrics = raft.metrics();
                let metrics = metrics.borrow_watched();
                if metrics.state != ServerState::Leader || metrics.vote != vote {
                    return;
                }
                confirmed_since(&metrics, member, since + self.credit_error)
            };
            // What is last now cannot be older than what was committed before.
            let last = raft.data_metrics().borrow_watched().last_log;
            if let Some(last) = last.filter(|_| confirmed) {
                break last;
            }
        };
        if !self.may_go_back(raft, member, true).await
            || self.question(link, Rejoin { vote, confirmed: None, until: Some(until) }).await != Some(true)
        {
            return;
        }
        tell.send_replace(true);
        // A heartbeat finds the conflict and uses the permission up, while another one may be on its way.
        pause = LOOK_MIN;
        loop {
            let _ = raft.trigger().heartbeat().await;
            tokio::time::sleep(pause).await;
            pause = (pause * 2).min(LOOK_MAX);
            match self.question(link, Rejoin { vote, confirmed: None, until: None }).await {
                Some(true) => break,
                Some(false) if self.may_go_back(raft, member, true).await => {}
                _ => return,
            }
        }
        self.may_go_back(raft, member, false).await;
        tracing::info!(
            group = %self.group, %member, until = until.index, after = ?since.elapsed(),
            "the member is up to date"
        );
    }

    async fn may_go_back(&self, raft: &Raft, member: NodeId, allow: bool) -> bool {
        matches!(raft.trigger().allow_next_revert(&member.0, allow).await, Ok(Ok(())))
    }

    async fn question(&self, link: &Arc<Link>, question: Rejoin) -> Option<bool> {
        let mut expected = link.expect(Kind::RaftAnswer).ok()?;
        let body = Bytes::from(codec::encode(&RaftRequest::Rejoin(question)));
        let exchange = async {
            link.send(Lane::Urgent, Kind::Raft, self.group, expected.id, body).await.ok()?;
            expected.answer().await.ok()
        };
        let Ok(Some(Reply::Body(body))) = tokio::time::timeout(ANSWER, exchange).await else { return None };
        match codec::decode(&body) {
            Ok(RaftAnswer::Rejoin(ready)) => Some(ready),
            _ => None,
        }
    }
}

/// Whether so many others have confirmed a leader since a moment that no majority is left without one of them.
fn confirmed_since(metrics: &RaftMetrics<TypeConfig>, without: NodeId, since: Instant) -> bool {
    let since = since.elapsed();
    let confirmed = |voter: &u64| {
        let heard = metrics.heartbeat.as_ref().and_then(|all| all.get(voter)).copied().flatten();
        *voter == metrics.id || heard.is_some_and(|sent| sent.elapsed() < since)
    };
    let membership = metrics.membership_config.membership();
    membership.get_joint_config().iter().all(|voters| {
        let others = voters.iter().filter(|voter| **voter != without.0 && confirmed(voter)).count();
        voters.len() - others <= voters.len() / 2
    })
}
