//! A visitor's socket. The widget sends its token, its thread and its last number once; then messages flow to it.

use super::agent_pictures::{self, ChatAgentPicture};
use super::visitor_presence::VisitorPresence;
use super::{REQUESTS_PER_CLIENT, VisitorToken};
use axum::extract::Path;
use axum::response::Response;
use futures::FutureExt;
use messages::ThreadId;
use messages::base::limits::PAGE;
use messages::base::signals::{Subscription, Topic};
use messages::content::message::{self, Message, View};
use messages::conversations::threads;
use tokio::sync::Semaphore;
use web_base::api::{answers, requests};
use web_base::http::Request;
use web_base::http::socket::{self, Socket, SocketEvent};
use web_base::{Problem, Result, Tier};

/// Apart from the staff's, so that visitors cannot lock agents out.
static VISITORS: Semaphore = Semaphore::const_new(50_000);

/// Text in one update, unless a single message has more.
const FRAME_TEXT_BYTES_MAX: usize = 32 << 10;

requests! {
    /// The widget's first message.
    struct Hello {
        ticket: String,
        /// The thread that it shows, and the last number that it has.
        thread: ThreadId,
        after: i64,
    }
}

answers! {
    #[serde(tag = "type", rename_all = "lowercase")]
    pub(super) enum ChatNews {
        Thread {
            thread: ThreadId,
            anew: bool,
            messages: Vec<Message>,
            agent_pictures: Vec<ChatAgentPicture>,
            open: bool,
            read: i64,
        },
        /// An agent types.
        Typing,
    }
}

/// A later message of the widget.
#[derive(serde::Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum ClientMessage {
    Typing,
    #[serde(other)]
    Unknown,
}

pub async fn open(Path(key): Path<String>, request: Request) -> Result<Response> {
    request.tier.limiter.take(REQUESTS_PER_CLIENT, &request.client())?;
    let tier = std::sync::Arc::clone(&request.tier);
    let touchpoint_config = super::find(&tier.store, &key).await?;
    let slot =
        tier.limiter.hold(tier.config.limits.account_streams, "visitors", &touchpoint_config.account)?;
    let run = async move |mut socket: Socket| {
        let mut visit = None;
        let outcome =
            serve(&mut socket, &tier, &touchpoint_config.domain, &touchpoint_config.public_key, &mut visit)
                .await;
        if let Some(visit) = visit {
            visit.end().await;
        }
        socket.close(outcome).await;
    };
    socket::upgrade(request, "visitor", vec![slot], &VISITORS, |socket| {
        async move { run(socket).await }.boxed()
    })
    .await
}

async fn serve(
    socket: &mut Socket,
    tier: &Tier,
    domain: &str,
    key: &str,
    visit: &mut Option<VisitorPresence>,
) -> Result {
    let store = &tier.store;
    let SocketEvent::Message(hello) = socket.receive().await? else {
        return Err(Problem::unavailable("no ticket came"));
    };
    let Hello { ticket, thread, after } = hello.read()?;
    let valid_token = || read_token(tier, key, &ticket);
    let mut settings = store.subscribe(Topic::Directory(domain)).one_of_many();
    let mut settings_changes = store.settings_changes();
    let ticket = valid_token().await?;
    let mut shown = Shown { thread, after, change: 0, is_open: false, since: tier.store.now() };
    let mut changes = store.subscribe(Topic::Thread(&ticket.handle)).one_of_many();
    loop {
        tokio::select! {
            socket_event = socket.receive() => match (socket_event?, &mut *visit) {
                (SocketEvent::Silence, _) => socket.ping().await?,
                (SocketEvent::Message(client_message), Some(visit)) => if matches!(client_message.read(), Ok(ClientMessage::Typing)) { visit.note_typing() },
                _ => {}
            },
            () = agent_types(visit) => socket.send(ChatNews::Typing).await?,
            signalled = settings.changed() => if signalled { valid_token().await?; },
            _ = changes.changed() => {
                let news = shown.advance(tier, &ticket, &mut changes).await?;
                // After the reading, so that no message from after a token's end goes out.
                let changes_now = store.settings_changes();
                if std::mem::replace(&mut settings_changes, changes_now) != changes_now || ticket.has_expired(store) {
                    valid_token().await?;
                }
                socket.send(news).await?;
                follow(visit, tier, &shown).await;
            }
        }
    }
}

async fn agent_types(visit: &mut Option<VisitorPresence>) {
    match visit {
        Some(visit) => visit.agent_types().await,
        None => std::future::pending().await,
    }
}

/// A visit lasts while the shown thread is open.
async fn follow(visit: &mut Option<VisitorPresence>, tier: &Tier, shown: &Shown) {
    if let Some(ended) = visit.take_if(|visit| !shown.is_open || !visit.is_of(&shown.thread)) {
        ended.end().await;
    }
    if visit.is_none() && shown.is_open {
        *visit = Some(VisitorPresence::begin(&tier.store, &shown.thread).await);
    }
}

/// Reads the touchpoint again: new secrets, other settings and the touchpoint's deletion each end a token.
async fn read_token(tier: &Tier, key: &str, text: &str) -> Result<VisitorToken> {
    VisitorToken::read(&tier.store, &super::find(&tier.store, key).await?, text)
}

/// The number of messages from the start that go into one frame.
fn fitting(messages: &[Message]) -> usize {
    let mut bytes = 0;
    let too_much = messages.iter().position(|message| {
        bytes += message.body.text.len();
        bytes > FRAME_TEXT_BYTES_MAX
    });
    too_much.map_or(messages.len(), |count| count.max(1))
}

/// The messages that the widget has.
struct Shown {
    thread: ThreadId,
    after: i64,
    change: i64,
    is_open: bool,
    since: i64,
}

impl Shown {
    async fn advance(
        &mut self,
        tier: &Tier,
        ticket: &VisitorToken,
        changes: &mut Subscription,
    ) -> Result<ChatNews> {
        let store = &tier.store.with_cached_rows();
        let mut thread = threads::find(store, &ticket.handle).await?.unwrap_or_default();
        // The widget may come from an instance that was ahead of this one's cache.
        if thread.id == self.thread && thread.last_number < self.after {
            thread = threads::find(&tier.store, &ticket.handle).await?.unwrap_or_default();
        }
        // The thread was erased, handed to a signed-in customer, or restored from a backup; or a message was redacted.
        let anew =
            thread.id != self.thread || thread.last_number < self.after || thread.last_change != self.change;
        if anew {
            self.thread = thread.id.clone();
            self.after = 0;
            self.change = thread.last_change;
        }
        self.is_open = thread.open;
        let mut messages = if thread.last_number > self.after {
            message::after(store, &thread, View::Customer, self.after).await?
        } else {
            Vec::new()
        };
        let count = fitting(&messages);
        if count < messages.len() || count == PAGE {
            changes.again();
        }
        messages.truncate(count);
        let agent_pictures = agent_pictures::take(&tier.store, &thread.touchpoint, &mut messages).await?;
        tier.metrics.delivered(&messages, self.since, tier.store.now());
        self.after = messages.last().map_or(self.after, |last| last.head.number);
        Ok(ChatNews::Thread {
            thread: thread.id,
            anew,
            messages,
            agent_pictures,
            open: thread.open,
            read: thread.read_number,
        })
    }
}
