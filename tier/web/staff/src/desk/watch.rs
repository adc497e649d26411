//! A conversation that a window shows, and what the page lacks of it after each change.

use futures::FutureExt;
use messages::base::limits::PAGE;
use messages::base::signals::{DirectSignals, Subscription, Topic};
use messages::content::message::{self, Author, Message};
use messages::conversations::conversation::{self, Conversation, Stage};
use messages::conversations::follow_ups::Known;
use messages::conversations::threads::{self, Details};
use messages::customers::opt_outs;
use messages::lists::conversation_lists::Summary;
use messages::lists::desk_summaries;
use messages::touchpoints::touchpoint_configs;
use messages::voice::calls::{self, FollowUpConversation};
use messages::{ConversationId, Store, ThreadId};
use outside::Cause;
use tracing::Span;
use web_base::Caller;
use web_base::Result;
use web_base::api::answers;
use web_base::audit;
use web_base::auth::access::READING_RIGHTS;

answers! {
    /// A watched conversation, with the messages that the page lacks.
    pub(crate) struct ThreadView {
        summary: Summary,
        details: Details,
        /// The conversations that continue it.
        continued_by: Vec<FollowUpConversation>,
        messages: Vec<Message>,
        /// Those that the page has, and whose state or files have changed up to `change`.
        changed: Vec<Message>,
        change: i64,
        /// The time from which the reply window runs.
        customer_at: Option<i64>,
        is_opted_out: bool,
        /// Whether the user may change it, no matter who has it.
        is_supervised: bool,
        /// The reasons why no reply, or no file, can be sent to this customer's address.
        refusal: Option<Cause>,
        file_refusal: Option<Cause>,
        /// Whether replies can be sent.
        open: bool,
        /// The numbers up to which the customer's side has received and read.
        delivered: i64,
        read: i64,
    }
}

impl ThreadView {
    /// Whether the page will mark a message as seen.
    pub(crate) fn ends_with_customer(&self) -> bool {
        self.messages.last().is_some_and(|last| last.head.author == Author::Customer)
    }
}

pub(crate) struct Watch {
    /// The page's own number for it.
    pub(crate) tag: i64,
    pub(crate) conversation: ConversationId,
    after: i64,
    change: i64,
    since: i64,
    changes: Subscription,
    /// Whether the page has had an update about it.
    is_read: bool,
    customer_types: DirectSignals,
    /// Its thread, if the last update showed it open.
    pub(crate) open_thread: Option<ThreadId>,
    pub(crate) is_owned: bool,
}

/// What has happened in a watched conversation.
pub(crate) enum WatchEvent {
    Changed,
    Typing,
}

impl Watch {
    /// `after` and `change` are the last message and the last change that the page has.
    pub(crate) async fn new(
        store: &Store,
        tag: i64,
        conversation: ConversationId,
        after: i64,
        change: i64,
    ) -> Result<Self> {
        let cached = store.with_cached_rows();
        let thread = conversation::find(&cached, &conversation).await?.unwrap_or_default().thread;
        threads::catch_up(&cached, &thread, after, change).await?;
        Ok(Self {
            tag,
            conversation,
            after,
            change,
            since: store.now(),
            changes: store.subscribe(Topic::Thread(&thread)).one_of_many(),
            is_read: false,
            customer_types: store.subscribe_direct(Topic::CustomerTypes(&thread)),
            open_thread: None,
            is_owned: false,
        })
    }

    async fn watch_event(&mut self) -> WatchEvent {
        tokio::select! {
            // A typing indicator is older than a message that arrives with it.
            biased;
            () = self.customer_types.next() => WatchEvent::Typing,
            _ = self.changes.changed() => WatchEvent::Changed,
        }
    }

    /// Whether this counts as opening an ended conversation. It does not when a desk reconnects and finds its own one
    /// ended.
    fn opens_past(&self, caller: &Caller, conversation: &Conversation) -> bool {
        let is_resumed = self.after > 0 && caller.is(&conversation.agent);
        conversation.stage == Stage::Ended && !is_resumed
    }

    pub(crate) async fn read(&mut self, caller: &Caller) -> Result<(Box<ThreadView>, Span)> {
        self.open_thread = None;
        // Ahead of the lookup, whose refusal would tell whether the conversation exists.
        caller.require_any(&READING_RIGHTS)?;
        let store = &caller.store().with_cached_rows();
        let summary = match std::mem::take(&mut self.is_owned) {
            true => desk_summaries::followed(store, &self.conversation).await?,
            false => desk_summaries::one(store, &self.conversation).await?,
        };
        let summary = caller.check_readable(summary).await?;
        // History shows what the store has, and would only crowd the cache.
        let store =
            if !self.is_read && summary.conversation.stage == Stage::Ended { caller.store() } else { store };
        if !self.is_read && self.opens_past(caller, &summary.conversation) {
            audit::note_reading(caller, "conversations/read", &self.conversation).await?;
        }
        self.is_read = true;
        let thread = threads::get(store, &summary.conversation.thread).await?;
        self.open_thread = thread.is_open_for(&self.conversation).then(|| thread.id.clone());
        self.is_owned = caller.is(&summary.conversation.owner);
        let view = caller.view_of(&summary.conversation);
        let changed = message::changed(store, &thread, view, self.after, self.change).await?;
        self.change = changed.change;
        let messages = message::after(store, &thread, view, self.after).await?;
        self.after = messages.last().map_or(self.after, |last| last.head.number);
        if messages.len() == PAGE || self.change < thread.last_change {
            self.changes.again();
        }
        caller.tier.metrics.delivered(&messages, self.since, store.now());
        let span = web_base::metrics::delivery_span(&summary.conversation.routing, &messages);
        let address = &summary.details.reply_to;
        let touchpoint_config = if address.is_empty() {
            None
        } else {
            touchpoint_configs::get(store, &thread.touchpoint).await?
        };
        let refusals = touchpoint_config
            .map(|touchpoint_config| touchpoint_config.refusals(address))
            .unwrap_or_default();
        let view = ThreadView {
            refusal: refusals.messages,
            file_refusal: refusals.files,
            details: summary.details.clone(),
            continued_by: follow_ups(store, &summary.conversation).await?,
            is_supervised: caller.supervises(&summary.conversation),
            summary,
            messages,
            changed: changed.messages,
            change: self.change,
            customer_at: thread.customer_at,
            is_opted_out: opt_outs::is_withheld(store, &thread).await?,
            open: thread.is_open_for(&self.conversation),
            delivered: thread.delivered_number,
            read: thread.read_number,
        };
        Ok((Box::new(view), span))
    }
}

async fn follow_ups(store: &Store, conversation: &Conversation) -> Result<Vec<FollowUpConversation>> {
    let known = Known::of(store, &conversation.id);
    if known.has_none() {
        return Ok(Vec::new());
    }
    let follow_ups = calls::follow_ups(store, conversation).await?;
    if follow_ups.is_empty() {
        known.set_none();
    }
    Ok(follow_ups)
}

/// Waits for an event in any watched conversation, and returns it with that one's index. Safe to cancel.
pub(crate) async fn next_watch_event(watches: &mut [Watch]) -> (usize, WatchEvent) {
    if watches.is_empty() {
        return std::future::pending().await;
    }
    let (watch_event, index, _) =
        futures::future::select_all(watches.iter_mut().map(|watch| watch.watch_event().boxed())).await;
    (index, watch_event)
}
