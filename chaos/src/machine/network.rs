//! The network between the members: every connection passes a relay, which delays or holds its bytes by the rules.

use crate::scenario::{Member, Targets};
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::io::{self, AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{broadcast, mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, sleep_until};

const CHUNK_BYTES: usize = 16 << 10;
/// Chunks on their way in one direction. Beyond them the sender waits, as for a full window.
const CHUNKS_MAX: usize = 256;
/// The message of PostgreSQL's protocol that commits.
const COMMIT: &[u8] = b"Q\0\0\0\x0bCOMMIT\0";
const COMMITS_PER_LOSS: u64 = 10;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    Cut,
    /// Only the connections that the target opens.
    CutOutgoing,
    /// Only the connections that were open at this moment.
    CutOlderThan(Instant),
    Delay(Duration),
    /// Ends a connection at some of PostgreSQL's commits.
    LoseCommits,
}

#[derive(Debug, Clone)]
pub struct Rule {
    pub target: Targets,
    pub peers: Targets,
    pub effect: Effect,
}

#[derive(Debug, Clone, Copy)]
struct Link {
    client: Member,
    server: Member,
    opened: Instant,
}

impl Rule {
    fn covers(&self, link: Link) -> bool {
        let is_outgoing = self.target.has(link.client) && self.peers.has(link.server);
        let is_incoming = self.target.has(link.server) && self.peers.has(link.client);
        match self.effect {
            Effect::CutOutgoing => is_outgoing,
            Effect::CutOlderThan(moment) => (is_outgoing || is_incoming) && link.opened <= moment,
            Effect::Cut | Effect::Delay(_) | Effect::LoseCommits => is_outgoing || is_incoming,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Loss {
    OfCommit,
    OfAnswer,
}

type Rules = BTreeMap<u64, Rule>;

fn is_cut(rules: &Rules, link: Link) -> bool {
    rules
        .values()
        .any(|rule| rule.covers(link) && !matches!(rule.effect, Effect::Delay(_) | Effect::LoseCommits))
}

fn delay(rules: &Rules, link: Link) -> Duration {
    let delay_of = |rule: &Rule| if let Effect::Delay(delay) = rule.effect { delay } else { Duration::ZERO };
    rules.values().filter(|rule| rule.covers(link)).map(delay_of).sum()
}

/// A member's port.
#[derive(Debug, Clone, Copy)]
pub struct Server {
    pub member: Member,
    pub address: SocketAddr,
}

pub struct Network {
    /// Connections from other addresses are the callers'.
    sources: BTreeMap<IpAddr, Member>,
    rules: watch::Sender<Rules>,
    last_rule: AtomicU64,
    /// The commits that have passed while some were to be lost.
    commits: AtomicU64,
    resets: broadcast::Sender<Member>,
}

impl Network {
    pub fn new(sources: BTreeMap<IpAddr, Member>) -> Arc<Self> {
        let (rules, resets) = (watch::Sender::default(), broadcast::Sender::new(16));
        Arc::new(Self { sources, rules, last_rule: AtomicU64::new(0), commits: AtomicU64::new(0), resets })
    }

    /// Applies a rule until `work` is done.
    pub async fn under(&self, rule: Rule, work: impl Future<Output = ()>) {
        let number = self.last_rule.fetch_add(1, Ordering::Relaxed);
        self.rules.send_modify(|rules| drop(rules.insert(number, rule)));
        work.await;
        self.rules.send_modify(|rules| drop(rules.remove(&number)));
    }

    /// Ends all connections of a member.
    pub fn reset(&self, member: Member) {
        self.resets.send(member).ok();
    }

    /// Whether a new connection would carry bytes.
    pub fn is_open(&self, client: Member, server: Member) -> bool {
        !is_cut(&self.rules.borrow(), Link { client, server, opened: Instant::now() })
    }

    /// Opens a port that leads each connection to the server that `choose` gives.
    pub async fn relay(
        self: &Arc<Self>,
        tasks: &mut JoinSet<()>,
        choose: impl Fn() -> Option<Server> + Send + 'static,
    ) -> io::Result<SocketAddr> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let (address, network) = (listener.local_addr()?, Arc::clone(self));
        tasks.spawn(async move {
            let mut connections = JoinSet::new();
            loop {
                while connections.try_join_next().is_some() {}
                let Ok((client, source)) = listener.accept().await else {
                    // Files are used up: some will be closed.
                    sleep(Duration::from_millis(100)).await;
                    continue;
                };
                if let Some(server) = choose() {
                    connections.spawn(Arc::clone(&network).connect(client, source.ip(), server));
                }
            }
        });
        Ok(address)
    }

    async fn connect(self: Arc<Self>, client: TcpStream, source: IpAddr, server: Server) {
        let member = self.sources.get(&source).copied().unwrap_or(Member::Callers);
        let link = Link { client: member, server: server.member, opened: Instant::now() };
        let mut resets = self.resets.subscribe();
        let reset =
            async { while resets.recv().await.is_ok_and(|one| one != link.client && one != link.server) {} };
        tokio::select! {
            _ = self.carry(link, client, server.address) => {}
            () = reset => {}
        }
    }

    async fn carry(&self, link: Link, mut client: TcpStream, address: SocketAddr) -> io::Result<()> {
        self.await_open(link).await;
        let mut server = TcpStream::connect(address).await?;
        client.set_nodelay(true)?;
        server.set_nodelay(true)?;
        let ((from_client, to_client), (from_server, to_server)) = (client.split(), server.split());
        tokio::try_join!(self.pump(link, from_client, to_server), self.pump(link, from_server, to_client))?;
        Ok(())
    }

    async fn pump(&self, link: Link, mut from: ReadHalf<'_>, mut to: WriteHalf<'_>) -> io::Result<()> {
        let (sender, mut chunks) = mpsc::channel(CHUNKS_MAX);
        let read = async move {
            let mut buffer = vec![0; CHUNK_BYTES];
            while let Ok(size @ 1..) = from.read(&mut buffer).await {
                let due = Instant::now() + delay(&self.rules.borrow(), link);
                if sender.send((due, buffer[..size].to_vec())).await.is_err() {
                    break;
                }
            }
            Ok(())
        };
        let write = async {
            while let Some((due, chunk)) = chunks.recv().await {
                if due > Instant::now() {
                    sleep_until(due).await;
                }
                self.await_open(link).await;
                let loss = self.loss_of(link, &chunk);
                if loss != Some(Loss::OfCommit) {
                    to.write_all(&chunk).await?;
                }
                if loss.is_some() {
                    return Err(io::ErrorKind::ConnectionReset.into());
                }
            }
            self.await_open(link).await;
            to.shutdown().await
        };
        tokio::try_join!(read, write).map(drop)
    }

    fn loss_of(&self, link: Link, chunk: &[u8]) -> Option<Loss> {
        let loses_commits = |rule: &Rule| rule.effect == Effect::LoseCommits && rule.covers(link);
        if !chunk.ends_with(COMMIT) || !self.rules.borrow().values().any(loses_commits) {
            return None;
        }
        match self.commits.fetch_add(1, Ordering::Relaxed) % (2 * COMMITS_PER_LOSS) {
            0 => Some(Loss::OfAnswer),
            COMMITS_PER_LOSS => Some(Loss::OfCommit),
            _ => None,
        }
    }

    async fn await_open(&self, link: Link) {
        self.rules.subscribe().wait_for(|rules| !is_cut(rules, link)).await.ok();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::time::timeout;

    const NODE: Member = Member::Node(1);

    /// A relay to a server that repeats its input.
    async fn echo(network: &Arc<Network>, tasks: &mut JoinSet<()>) -> SocketAddr {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let server = Server { member: NODE, address: listener.local_addr().unwrap() };
        tasks.spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                tokio::spawn(async move {
                    let (mut from, mut to) = stream.split();
                    io::copy(&mut from, &mut to).await
                });
            }
        });
        network.relay(tasks, move || Some(server)).await.unwrap()
    }

    /// Sends a byte, and waits for it: long if it is expected.
    async fn check(stream: &mut TcpStream, passes: bool, what: &str) {
        stream.write_u8(1).await.unwrap();
        let patience = Duration::from_millis(if passes { 60_000 } else { 100 });
        assert_eq!(timeout(patience, stream.read_u8()).await.is_ok(), passes, "{what}");
    }

    fn rule(target: Member, peer: Member, effect: Effect) -> Rule {
        Rule { target: Targets::from_iter([target]), peers: Targets::from_iter([peer]), effect }
    }

    #[tokio::test]
    async fn a_rule_holds_its_connections_until_it_is_lifted() {
        let (network, mut tasks) = (Network::new(BTreeMap::new()), JoinSet::new());
        let address = echo(&network, &mut tasks).await;
        type Case = (&'static str, fn() -> Rule, [bool; 2]);
        let cases: [Case; 5] = [
            ("a cut", || rule(NODE, Member::Callers, Effect::Cut), [false, false]),
            ("a cut of others", || rule(NODE, Member::Node(2), Effect::Cut), [true, true]),
            ("the client's way out", || rule(Member::Callers, NODE, Effect::CutOutgoing), [false, false]),
            ("the server's way out", || rule(NODE, Member::Callers, Effect::CutOutgoing), [true, true]),
            ("silence", || rule(NODE, Member::Callers, Effect::CutOlderThan(Instant::now())), [false, true]),
        ];
        for (what, rule, [old_passes, new_passes]) in cases {
            let mut old = TcpStream::connect(address).await.unwrap();
            check(&mut old, true, what).await;
            let under_rule = async {
                check(&mut old, old_passes, what).await;
                check(&mut TcpStream::connect(address).await.unwrap(), new_passes, what).await;
            };
            network.under(rule(), under_rule).await;
            if !old_passes {
                assert_eq!(old.read_u8().await.unwrap(), 1, "{what}: the held byte arrives");
            }
        }
    }

    #[tokio::test]
    async fn every_tenth_commit_is_lost_and_half_of_those_take_effect() {
        let network = Network::new(BTreeMap::new());
        let link = Link { client: Member::Callers, server: NODE, opened: Instant::now() };
        assert_eq!(network.loss_of(link, COMMIT), None);
        let commit = async {
            assert_eq!(network.loss_of(link, b"a statement"), None);
            let losses = (0..25).filter_map(|number| Some((number, network.loss_of(link, COMMIT)?)));
            assert_eq!(
                Vec::from_iter(losses),
                [(0, Loss::OfAnswer), (10, Loss::OfCommit), (20, Loss::OfAnswer)]
            );
        };
        network.under(rule(NODE, Member::Callers, Effect::LoseCommits), commit).await;
    }

    #[tokio::test]
    async fn a_delay_counts_in_each_direction_and_a_reset_ends_a_connection() {
        let (network, mut tasks) = (Network::new(BTreeMap::new()), JoinSet::new());
        let mut stream = TcpStream::connect(echo(&network, &mut tasks).await).await.unwrap();
        let (delay, began) = (Duration::from_millis(100), Instant::now());
        network
            .under(rule(NODE, Member::Callers, Effect::Delay(delay)), check(&mut stream, true, "a delay"))
            .await;
        assert!(began.elapsed() >= delay * 2);
        network.reset(NODE);
        assert!(stream.read_u8().await.is_err());
    }
}
