//! Reads a stored reply, with its quote and files, into the form that a provider is given.

use crate::content::message::{self, Body, Message, View};
use crate::conversations::threads::Thread;
use crate::delivery::delivery_status::State;
use crate::delivery::reply_restrictions;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Result};
use channels::incoming::Envelope;
use channels::{Outgoing, OutgoingFile, Quoted};
use outside::Cause;

/// An e-mail with more HTML than this is quoted as plain text.
const QUOTED_HTML_BYTES_MAX: usize = 256 << 10;

/// A reply, with the message that it quotes. Its files are not read yet.
pub struct OutgoingReply {
    message: Message,
    quoted: Option<(Thread, Message)>,
}

impl OutgoingReply {
    /// Reads it. A quoted message that retention has deleted is left out.
    pub async fn read(db: &Db, thread: &Thread, number: i64) -> Result<Self> {
        let message = message::get(db, thread, View::All, number).await?;
        let source = match &message.body.about_thread {
            Some(other) => thread_cache::thread(db, Key::Id(other)).await?,
            None => Some(thread.clone()),
        };
        let quoted = match source.zip(message.body.about) {
            Some((source, about)) => {
                message::find(db, &source, View::All, about).await?.map(|one| (source, one))
            }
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
    pub async fn restriction(
        &self,
        db: &Db,
        config: &TouchpointConfig,
        thread: &Thread,
    ) -> Result<Option<Cause>> {
        reply_restrictions::find_for(db, config, thread, self.body(), self.message.is_automatic()).await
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
        let forwarded = self.quoted.iter().map(|(_, quoted)| quoted).filter(|_| self.message.body.is_forward);
        forwarded.chain([&self.message]).flat_map(|message| &message.body.files).map(|file| file.size).sum()
    }

    /// Reads its files.
    pub async fn load(self, db: &Db, thread: &Thread) -> Result<Outgoing> {
        let Self { message, quoted } = self;
        let (html, files) = (html(db, thread, &message).await?, files(db, thread, &message).await?);
        let is_automatic = message.is_automatic();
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
            Some((source, quoted)) => Some(quote(db, &source, quoted, body.is_forward).await?),
            None => None,
        };
        Ok(Outgoing {
            envelope,
            text: body.text,
            html,
            files,
            quoted,
            buttons: body.buttons,
            cards: body.rich_cards,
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
    } else if message.body.html.as_ref().is_some_and(|html| html.size <= QUOTED_HTML_BYTES_MAX) {
        // A reply must not wait for a file store that is away, so it then quotes the plain text.
        quoted.html = html(db, thread, &message).await.unwrap_or_default();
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
