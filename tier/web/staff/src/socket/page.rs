//! The page at the other end of a socket. Its pings and heartbeats go on while its window waits for the store.

use super::protocol::ClientMessage;
use messages::Clock;
use std::collections::VecDeque;
use tokio::sync::mpsc;
use web_base::http::socket::{Socket, SocketEvent};
use web_base::{Problem, Result};

/// Pings in a row that a page's script may leave unanswered.
const UNANSWERED_MAX: u32 = 3;
/// With this many messages that its window has not taken, the socket is not read.
const WAITING_MAX: usize = 64;

pub(super) struct Page {
    pub(super) socket: Socket,
    /// Takes the heartbeats of the window's desk.
    pub(super) beats: Option<mpsc::Sender<bool>>,
    /// Whether the user has used keyboard or mouse since the last heartbeat.
    is_active: bool,
    /// Pings since the script's last answer. A browser answers for a sleeping tab too, so its pongs count only for the
    /// pages of release 126654f, whose script never answers.
    unanswered: Option<u32>,
    waiting: VecDeque<ClientMessage>,
    /// From this time on, each ping wakes the window, which then checks its session.
    pub(super) session_end: i64,
    clock: Clock,
}

impl Page {
    pub(super) fn new(socket: Socket, clock: Clock) -> Self {
        let waiting = VecDeque::new();
        Self {
            socket,
            beats: None,
            is_active: false,
            unanswered: None,
            waiting,
            session_end: i64::MAX,
            clock,
        }
    }

    /// The next message for the window. Safe to cancel.
    pub(super) async fn next(&mut self) -> Result<ClientMessage> {
        loop {
            match self.waiting.pop_front() {
                Some(message) => return Ok(message),
                None => self.listen().await?,
            }
        }
    }

    /// Awaits the window's work. That runs to its end even if the page has gone.
    pub(super) async fn during<T>(&mut self, work: impl Future<Output = Result<T>>) -> Result<T> {
        let mut work = std::pin::pin!(work);
        loop {
            tokio::select! {
                biased;
                done = &mut work => return done,
                heard = self.listen(), if self.waiting.len() < WAITING_MAX => if let Err(problem) = heard {
                    return work.await.and(Err(problem));
                },
            }
        }
    }

    /// Takes one event of the socket. If it is cancelled, at most a ping is late.
    async fn listen(&mut self) -> Result {
        match self.socket.receive().await? {
            SocketEvent::Silence => return self.ping().await,
            SocketEvent::Pong if self.unanswered.is_none() => self.beat(),
            SocketEvent::Pong => {}
            SocketEvent::Message(input) => match input.read()? {
                ClientMessage::Awake => {
                    self.unanswered = Some(0);
                    self.beat();
                }
                ClientMessage::Active => self.is_active = true,
                message => self.waiting.push_back(message),
            },
        }
        Ok(())
    }

    fn beat(&mut self) {
        let is_active = std::mem::take(&mut self.is_active);
        if let Some(beats) = &self.beats {
            let _ = beats.try_send(is_active);
        }
    }

    async fn ping(&mut self) -> Result {
        if self.session_end <= self.clock.now() {
            self.waiting.push_back(ClientMessage::Awake);
        }
        self.unanswered = self.unanswered.map(|count| count + 1);
        if self.unanswered.is_some_and(|count| count > UNANSWERED_MAX) {
            return Err(Problem::unavailable("the page is asleep"));
        }
        self.socket.ping().await
    }
}
