//! Start counts. Peers remember how often a node has started, which reveals an outdated data folder and restricts the
//! node's votes.
//!
//! Raft rests on members that keep what they confirmed. One that comes back with less (an old copy of its folder, an
//! emptied folder, a disk that lost what it had flushed) could vote for a leader that lacks acknowledged entries. So
//! each start is numbered, peers remember the last one, and a member that is found out is *reduced*: it votes for
//! nobody, and stands for no election, until a leader has brought it up to date. A running node counts on, so that a
//! copy from that time is found out too. See docs/contribute/decisions/0045.

mod record;

pub use record::Start;

use crate::api::{GroupId, NodeId};
use crate::config::Config;
use crate::disk::{OpenMode, SharedDisk};
use crate::env::SharedEntropy;
use crate::injected_bugs::{Seeded, SeededBug};
use crate::type_config::types::LogId;
use bytes::Bytes;
use record::Record;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

/// What to do about a member's damaged folder. A copy of it would bring back a member that has less than it had
/// confirmed.
pub const REMEDY: &str = "Remove this member from the cluster, empty its folder and let it join anew. Put back no copy of \
                          a single folder; where no other member is left, restore the cluster from a backup";

/// Name of the file in the data folder. Folders of earlier releases have none: their starts count from here.
const FILE: &str = "starts";
const TEMPORARY: &str = "starts.tmp";
/// Largest file that is read.
const BYTES_MAX: usize = 1 << 20;
/// Part of a lease that is waited longer, for clocks that run at different speeds.
const MARGIN: u32 = 10;
/// A member that was made whole is named for this long: its disk may lose data again.
const NAMED_FOR: Duration = Duration::from_secs(600);

/// The start counts that the two sides of a new link exchange.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Introduction {
    /// The sender's present start; none of a release that does not count them.
    pub present: Option<Start>,
    /// The receiver's last start that the sender has heard of.
    pub known: Option<Start>,
    /// The sender takes news of later starts over this link. Release 126654f needs a new link for them.
    pub hears_starts: bool,
}

/// The starts of a node and of its peers, and the groups in which it may not vote.
pub struct Starts {
    node: NodeId,
    disk: SharedDisk,
    folder: PathBuf,
    entropy: SharedEntropy,
    groups: Vec<GroupId>,
    seeded: Seeded,
    /// Before this moment the node votes for nobody: a leader's lease may rest on its word of before the start.
    votes_from: Instant,
    state: Mutex<State>,
    /// The last change that is on the disk; held while one is written.
    written: tokio::sync::Mutex<u64>,
}

#[derive(Default)]
struct State {
    record: Record,
    /// The last own start that is on the disk. A peer that knew a later one would take this folder for a copy after a crash.
    durable: Option<Start>,
    /// Counts the changes of the record.
    change: u64,
    /// Where a reduced group is whole again: at the end that the log of a confirmed leader had.
    until: BTreeMap<GroupId, LogId>,
    /// When the last group was made whole.
    whole_since: Option<Instant>,
}

impl Starts {
    /// Counts a start, durably. `began`: when the process did. `fresh`: its log is empty.
    ///
    /// # Errors
    /// A damaged file, a barred folder, or the disk's.
    pub async fn open(
        config: &Config,
        disk: &SharedDisk,
        entropy: &SharedEntropy,
        (began, fresh): (Instant, bool),
    ) -> io::Result<Arc<Starts>> {
        let mut record = read(disk, &config.data).await?;
        if let Some(why) = record.barred() {
            return Err(io::Error::other(format!("this node has stopped for good: {why}")));
        }
        record.begin(entropy.next_u64());
        let lease = Duration::from_millis(config.timing.election_max_ms);
        // Before its first start it gave nobody its word. If the folder was emptied, peers say so before they ask.
        let wait =
            if fresh && record.present().number == 1 { Duration::ZERO } else { lease + lease / MARGIN };
        let starts = Starts {
            node: config.node,
            disk: Arc::clone(disk),
            folder: config.data.clone(),
            entropy: Arc::clone(entropy),
            groups: config.groups().collect(),
            seeded: Seeded::of(config),
            votes_from: began + wait,
            state: Mutex::new(State { record, change: 1, ..State::default() }),
            written: tokio::sync::Mutex::new(0),
        };
        starts.flush().await?;
        Ok(Arc::new(starts))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Makes the record durable as it is now; changes that come together are written together.
    async fn flush(&self) -> io::Result<()> {
        let change = self.state().change;
        let mut written = self.written.lock().await;
        if *written >= change {
            return Ok(());
        }
        let (change, present, bytes) = {
            let state = self.state();
            (state.change, state.record.present(), codec::encode(&state.record))
        };
        let (temporary, path) = (self.folder.join(TEMPORARY), self.folder.join(FILE));
        if self.disk.list(&self.folder).await?.iter().any(|name| name == TEMPORARY) {
            self.disk.remove(&temporary).await?;
        }
        let file = self.disk.open(&temporary, OpenMode::CreateNew).await?;
        file.write_at_and_sync(0, Bytes::from(bytes)).await?;
        self.disk.rename(&temporary, &path).await?;
        self.disk.sync_dir(&self.folder).await?;
        *written = change;
        self.state().durable = Some(present);
        Ok(())
    }

    /// Counts a start without a restart; it is durable when this returns.
    ///
    /// # Errors
    /// The disk's.
    pub async fn count_running(&self) -> io::Result<Start> {
        let start = {
            let mut state = self.state();
            state.record.count_running();
            state.change += 1;
            state.record.present()
        };
        self.flush().await?;
        Ok(start)
    }

    /// Bars further starts with this folder; durable when this returns.
    ///
    /// # Errors
    /// The disk's.
    pub async fn bar(&self, why: String) -> io::Result<()> {
        {
            let mut state = self.state();
            if state.record.bar(why) {
                state.change += 1;
            }
        }
        self.flush().await
    }

    /// The introduction that is sent to a peer over a new link.
    pub fn introduce(&self, peer: NodeId) -> Introduction {
        let state = self.state();
        Introduction { present: state.durable, known: state.record.peer(peer), hears_starts: true }
    }

    /// Checks this node's own folder by what a peer knows of its starts.
    ///
    /// # Errors
    /// When starts are missing: the node has counted on, is reduced in all groups, and must introduce itself again to
    /// everybody. Or the disk's.
    pub async fn judge(&self, peer: NodeId, known: Option<Start>) -> Result<(), String> {
        {
            let mut state = self.state();
            let Some(missing) = known.filter(|known| state.record.lacks(*known)) else { return Ok(()) };
            if self.seeded.has(SeededBug::OldCopyNotNoticed) {
                return Ok(());
            }
            let mark = self.entropy.next_u64();
            state.record.go_on_after(missing, mark, self.groups.iter().copied());
            state.until.clear();
            state.change += 1;
        }
        self.flush().await.map_err(|error| format!("the file {FILE} cannot be written: {error}"))?;
        tracing::error!(
            "the data folder of {} is older than what {peer} knows of it: an old copy was put back, or it was emptied. \
             The node votes for nobody until the others have brought it up to date",
            self.node
        );
        Err(format!("{} introduces itself anew: its data folder was older than known", self.node))
    }

    /// Remembers the present start of a peer that knows what was remembered of it; durable when this returns.
    ///
    /// # Errors
    /// The disk's.
    pub async fn remember(&self, peer: NodeId, present: Option<Start>) -> io::Result<()> {
        {
            let mut state = self.state();
            if !present.is_some_and(|start| state.record.remember(peer, start)) {
                return Ok(());
            }
            state.change += 1;
        }
        self.flush().await
    }

    /// These nodes were removed and never come back; written with the next change.
    pub fn forget(&self, peers: &BTreeSet<NodeId>) {
        let mut state = self.state();
        for peer in peers {
            if state.record.forget(*peer) {
                state.change += 1;
            }
        }
    }

    /// Whether this node may have less of a group than it had confirmed.
    pub fn is_reduced(&self, group: GroupId) -> bool {
        self.state().record.reduced().contains(&group)
    }

    /// This node lacks an entry of a group that it had confirmed to its leader; durable when this returns.
    ///
    /// # Errors
    /// The disk's.
    pub async fn reduce(&self, group: GroupId, missing: LogId) -> io::Result<()> {
        {
            let mut state = self.state();
            state.until.remove(&group);
            let first = state.record.reduced().is_empty();
            if !state.record.reduce(group) {
                return Ok(());
            }
            state.change += 1;
            // A log is cut for all groups at once.
            if first {
                tracing::error!(
                    %group, index = missing.index,
                    "this node had confirmed entries that its log lacks: its disk lost flushed data, or an old copy \
                     was put back. It votes for nobody there until the others have brought it up to date"
                );
            }
        }
        self.flush().await
    }

    /// A leader that others have confirmed since brings this node up to date: with this entry it is whole.
    pub fn follow(&self, group: GroupId, until: LogId) {
        let mut state = self.state();
        if state.record.reduced().contains(&group) {
            state.until.insert(group, until);
        }
    }

    /// So much of a group is applied here.
    pub fn applied(self: &Arc<Self>, group: GroupId, applied: Option<LogId>) {
        let mut state = self.state();
        // What is applied is committed: with a later leader's entry there is all that was committed before.
        if state.until.get(&group).is_none_or(|until| applied < Some(*until)) {
            return;
        }
        state.until.remove(&group);
        state.record.make_whole(group);
        state.change += 1;
        state.whole_since = Some(Instant::now());
        drop(state);
        tracing::info!(%group, "this node has all again that it had confirmed, and votes");
        let starts = Arc::clone(self);
        tokio::spawn(async move {
            // Otherwise the next start is reduced once more, which costs a round with the leader.
            if let Err(error) = starts.flush().await {
                tracing::warn!("the file {FILE} cannot be written: {error}");
            }
        });
    }

    /// Whether this node may vote for another. `handed_over`: the leader itself asks for the election.
    pub fn may_vote(&self, group: GroupId, handed_over: bool) -> bool {
        let waits =
            !handed_over && Instant::now() < self.votes_from && !self.seeded.has(SeededBug::VotesAtOnce);
        !waits && (!self.is_reduced(group) || self.seeded.has(SeededBug::ReducedVotes))
    }

    /// Whether this node may stand for election. `alone`: no other votes.
    pub fn may_stand(&self, group: GroupId, alone: bool) -> bool {
        (alone || self.may_vote(group, false)) && !self.is_reduced(group)
    }

    /// When this node votes at the earliest, while that is to come.
    pub fn waits_until(&self) -> Option<Instant> {
        Some(self.votes_from).filter(|from| Instant::now() < *from)
    }

    /// Of these groups, those in which this node is reduced; none when it is and was not for a while.
    pub fn reduced_of(&self, groups: impl Iterator<Item = GroupId>) -> Option<u32> {
        let state = self.state();
        let reduced = state.record.reduced();
        let count =
            if reduced.is_empty() { 0 } else { groups.filter(|group| reduced.contains(group)).count() };
        let named = state.whole_since.is_some_and(|since| since.elapsed() < NAMED_FOR);
        (count > 0 || named).then(|| u32::try_from(count).unwrap_or(u32::MAX))
    }
}

async fn read(disk: &SharedDisk, folder: &Path) -> io::Result<Record> {
    if !disk.list(folder).await?.iter().any(|name| name == FILE) {
        return Ok(Record::default());
    }
    let path = folder.join(FILE);
    let bytes = disk.open(&path, OpenMode::Existing).await?.read_at(0, BYTES_MAX).await?;
    codec::decode(&bytes).map_err(|error| {
        let text = format!("{} is damaged: {error}. {REMEDY}", path.display());
        io::Error::new(io::ErrorKind::InvalidData, text)
    })
}
