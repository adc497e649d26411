//! Sends replies through a provider: the rules that forbid a reply, its content, and its outcome.

use crate::base::jobs::JobError;
use crate::content::message::{self, Author, Body, Mark, Message, View};
use crate::conversations::conversation;
use crate::conversations::threads::{self, Thread};
use crate::customers::opt_outs;
use crate::delivery::delivery_status::{self, Delivery, Source, State};
use crate::delivery::outbox::{self, Task};
use crate::delivery::provider_ids::{self, ProviderId};
use crate::touchpoints::provider_watch;
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{DAY_MS, Db, Result, Store, Tx};
use channels::incoming::Envelope;
use channels::{Outgoing, OutgoingFile, Quoted, SendRestrictions};
use outside::{Cause, Fault};

/// A status for an id that no send returns, such as one of another program's message, goes after this time.
const EARLY_STATUS_KEPT_MS: i64 = 3_600_000;

/// The rule that forbids a reply now.
pub async fn barrier(
    db: &Db,
    config: &TouchpointConfig,
    thread: &Thread,
    answer: &Body,
) -> Result<Option<Cause>> {
    barrier_for(db, config, thread, answer, answer.marks.contains(&Mark::Automatic)).await
}

async fn barrier_for(
    db: &Db,
    config: &TouchpointConfig,
    thread: &Thread,
    answer: &Body,
    is_automatic: bool,
) -> Result<Option<Cause>> {
    if !answer.marks.contains(&Mark::Keyword) && opt_outs::is_withheld(db, thread).await? {
        return Ok(Some(Cause::OptedOut));
    }
    let SendRestrictions { messages, files } = config.refusals(&thread.details(db)?.reply_to);
    let is_over = |window_ms| thread.customer_at.is_none_or(|at| at + window_ms <= db.now());
    let windows = ReplyWindows::of(config)?;
    let window_ms = if is_automatic { windows.standard_ms } else { windows.agents_ms };
    let is_closed = answer.template.is_none() && window_ms.is_some_and(is_over);
    Ok(messages.or(is_closed.then_some(Cause::WindowClosed)).or(files.filter(|_| !answer.files.is_empty())))
}

/// The times after a customer's message in which replies may be sent.
struct ReplyWindows {
    standard_ms: Option<i64>,
    /// Longer than the standard one where Messenger's Human Agent rule applies.
    agents_ms: Option<i64>,
}

impl ReplyWindows {
    fn of(config: &TouchpointConfig) -> Result<Self> {
        Ok(Self {
            standard_ms: config.connector()?.capabilities.reply_window_ms,
            agents_ms: config.capabilities()?.reply_window_ms,
        })
    }
}

fn is_automatic(message: &Message) -> bool {
    message.head.author == Author::Bot || message.body.marks.contains(&Mark::Automatic)
}

/// A reply, with the message that it quotes. Its files are not read yet.
pub struct Answer {
    message: Message,
    quoted: Option<Message>,
}

impl Answer {
    /// Reads it. A quoted message that retention has deleted is left out.
    pub async fn read(db: &Db, thread: &Thread, number: i64) -> Result<Self> {
        let message = message::get(db, thread, View::All, number).await?;
        let quoted = match message.body.about {
            Some(about) => message::after(db, thread, View::All, about - 1)
                .await?
                .into_iter()
                .find(|one| one.head.number == about),
            None => None,
        };
        Ok(Self { message, quoted })
    }

    /// Its content.
    #[must_use]
    pub fn body(&self) -> &Body {
        &self.message.body
    }

    /// The rule that forbids sending it now.
    pub async fn barrier(
        &self,
        db: &Db,
        config: &TouchpointConfig,
        thread: &Thread,
    ) -> Result<Option<Cause>> {
        barrier_for(db, config, thread, self.body(), is_automatic(&self.message)).await
    }

    /// Whether a status has shown that an earlier attempt arrived.
    #[must_use]
    pub fn has_left(&self) -> bool {
        let state = self.message.delivery.as_ref().map(|delivery| delivery.state);
        matches!(state, Some(State::Sent | State::Delivered | State::Read))
    }

    /// The bytes of the files that go with it.
    #[must_use]
    pub fn file_bytes(&self) -> usize {
        let forwarded = self.quoted.iter().filter(|_| self.message.body.is_forward);
        forwarded.chain([&self.message]).flat_map(|message| &message.body.files).map(|file| file.size).sum()
    }

    /// Reads its files.
    pub async fn load(self, db: &Db, thread: &Thread) -> Result<Outgoing> {
        let Self { message, quoted } = self;
        let (html, files) = (html(db, thread, &message).await?, files(db, thread, &message).await?);
        let is_automatic = is_automatic(&message);
        let Message { head, body, .. } = message;
        let details = thread.details(db)?;
        let mut envelope = body.envelope.unwrap_or_else(|| Envelope {
            id: message::place(&thread.id, head.number),
            to: vec![details.reply_to],
            subject: details.subject,
            ..Envelope::default()
        });
        if let Some(alias) = details.data.get(crate::conversations::thread_details::MAILBOX) {
            envelope.from.clone_from(alias);
        }
        let quoted = match quoted {
            Some(quoted) => Some(quote(db, thread, quoted, body.is_forward).await?),
            None => None,
        };
        Ok(Outgoing {
            envelope,
            text: body.text,
            html,
            files,
            quoted,
            buttons: body.buttons,
            is_automatic,
            since_customer_ms: thread.customer_at.map(|at| db.now() - at),
            template: body.template,
        })
    }
}

async fn quote(db: &Db, thread: &Thread, message: Message, is_forward: bool) -> Result<Quoted> {
    let mut quoted = Quoted { is_forward, ..Quoted::default() };
    if is_forward {
        quoted.html = html(db, thread, &message).await?;
        quoted.files = files(db, thread, &message).await?;
    }
    let Message { head, body, .. } = message;
    Ok(Quoted {
        envelope: body.envelope.unwrap_or_default(),
        written_at: body.written_at.unwrap_or(head.sent_at),
        text: if body.quote.is_empty() { body.text } else { format!("{}\n\n{}", body.text, body.quote) },
        ..quoted
    })
}

async fn html(db: &Db, thread: &Thread, message: &Message) -> Result<String> {
    if message.body.html.is_none() {
        return Ok(String::new());
    }
    let bytes = message::html(db, thread, View::All, message.head.number).await?.whole().await?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

async fn files(db: &Db, thread: &Thread, message: &Message) -> Result<Vec<OutgoingFile>> {
    let mut files = Vec::new();
    for (position, file) in (0..).zip(&message.body.files).filter(|(_, file)| file.missing.is_none()) {
        let bytes =
            message::file(db, thread, View::All, message.head.number, position).await?.whole().await?;
        files.push(OutgoingFile {
            position,
            name: file.name.clone(),
            media_type: file.media_type.clone(),
            bytes,
            link: String::new(),
        });
    }
    Ok(files)
}

/// Records that an attempt starts.
pub async fn record_attempt(tx: &mut Tx, thread: &Thread, number: i64) -> Result {
    let thread = threads::lock(tx, &thread.id).await?;
    delivery_status::note_attempt(tx, &thread, number).await
}

/// Records that the provider has taken a reply under these ids. A status may have come before.
pub async fn accept(tx: &mut Tx, thread: &Thread, number: i64, ids: &[String]) -> Result {
    let mut locked = Vec::new();
    for id in ids {
        locked.push(ProviderId::lock(tx, &thread.touchpoint, id).await?);
    }
    let thread = threads::lock(tx, &thread.id).await?;
    // Retention may have deleted it meanwhile.
    message::get(tx, &thread, View::All, number).await?;
    delivery_status::record(tx, &thread, number, &Delivery::of(State::Sent), Source::Provider).await?;
    for id in locked {
        id.bind(tx, &thread.id, number).await?;
        for status in id.take_early(tx).await? {
            report(tx, &thread, number, &status).await?;
        }
    }
    let sql = "SELECT left_at FROM delivery WHERE thread = $1 AND number = $2 AND left_at IS NOT NULL";
    if !ids.is_empty()
        && let Some(left_at) = tx.one(sql, args![thread.id, number]).await?
    {
        provider_watch::expect_webhook(tx, &thread.touchpoint, left_at);
    }
    Ok(())
}

/// Records the provider's refusal of an attempt, and what it says of the customer.
pub async fn refuse(tx: &mut Tx, thread: &Thread, number: i64, state: State, fault: &Fault) -> Result {
    settle(tx, thread, number, &Delivery::after(state, fault)).await?;
    let refused = message::get(tx, thread, View::All, number).await?;
    match fault.cause {
        Cause::OptedOut => opt_outs::set(tx, &thread.address, false, refused.head.sent_at).await,
        Cause::WindowClosed => close_window(tx, thread, &refused).await,
        _ => Ok(()),
    }
}

/// The provider's count of the window overrules ours, unless the customer has written since.
///
/// A message that was sent under the standard window says nothing about the agents' longer one. Its refusal only shows
/// that the customer's last message is at least as old as the standard window.
async fn close_window(tx: &Tx, thread: &Thread, refused: &Message) -> Result {
    let Some(config) = touchpoint_configs::get(tx, &thread.touchpoint).await? else {
        return Ok(());
    };
    let ReplyWindows { standard_ms, agents_ms } = ReplyWindows::of(&config)?;
    let written_at = refused.head.sent_at;
    let customer_at = match (thread.customer_at, standard_ms) {
        (Some(at), Some(window_ms)) if agents_ms > standard_ms => {
            let was_standard = is_automatic(refused) || written_at < at + window_ms;
            was_standard.then_some(at.min(tx.now() - window_ms))
        }
        _ => None,
    };
    let sql = "UPDATE thread SET customer_at = $3 WHERE id = $1 AND customer_at < $2";
    tx.run(sql, args![thread.id, written_at, customer_at]).await
}

/// Records a provider's status for a reply in a locked thread, and returns whether it is new. A failure that no agent
/// will see goes to the administrators.
pub(crate) async fn report(tx: &mut Tx, thread: &Thread, number: i64, status: &Delivery) -> Result<bool> {
    let is_news = delivery_status::record(tx, thread, number, status, Source::Provider).await?;
    if !is_news || status.state != State::Failed {
        return Ok(is_news);
    }
    let refused = message::get(tx, thread, View::All, number).await?;
    if status.cause == Cause::WindowClosed.word() {
        close_window(tx, thread, &refused).await?;
    }
    let head = &refused.head;
    if !thread.is_open_for(&head.conversation) && !is_automatic(&refused) {
        let job_error = JobError { cause: status.cause.clone(), detail: status.detail.clone() };
        outbox::fail(tx, &conversation::get(tx, &head.conversation).await?, Task::Send(number), &job_error)
            .await?;
    }
    Ok(true)
}

/// Records the outcome of an attempt.
pub async fn settle(tx: &mut Tx, thread: &Thread, number: i64, outcome: &Delivery) -> Result {
    let thread = threads::lock(tx, &thread.id).await?;
    // Retention may have deleted it meanwhile.
    message::get(tx, &thread, View::All, number).await?;
    delivery_status::record(tx, &thread, number, outcome, Source::Job).await.map(drop)
}

/// Deletes the statuses that have found no message, old ids, and the counts of old automatic replies.
pub async fn expire(store: &Store) -> Result {
    provider_ids::expire(store).await?;
    crate::accounts::daily_limits::expire(store).await?;
    store.write("DELETE FROM auto_reply WHERE sent_at < $1", args![store.now() - DAY_MS]).await?;
    store
        .write("DELETE FROM early_status WHERE came_at < $1", args![store.now() - EARLY_STATUS_KEPT_MS])
        .await
}
