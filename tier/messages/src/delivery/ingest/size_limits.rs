//! A provider's message, fitted to the store's limits. What does not fit is attached or marked.

use crate::base::limits::{self, NAME_MAX, TEXT_MAX};
use crate::content::attachments::Part;
use crate::content::message::{Draft, Mark};
use crate::content::uploads::{self, File, Missing, Rules, Upload};
use crate::delivery::email_replies;
use crate::delivery::prepared_message::Reference;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Store};
use channels::incoming::{Card, Envelope, Media, Message, Original, Source};

/// The most files, cards, and recipients of each kind, that are kept of a message.
const ENTRIES_MAX: usize = 100;
/// The most characters of a quote that lists and sockets carry.
const QUOTE_MAX: usize = 2 * TEXT_MAX;

pub(super) struct Fitted {
    pub(super) draft: Draft,
    /// Its files that are still at the provider.
    pub(super) references: Vec<Reference>,
}

/// The start of a text, on one line.
pub(crate) fn line(text: &str) -> String {
    limits::name("name", &format!("{text:.NAME_MAX$}")).unwrap_or_default()
}

/// Stores the files that came along, so call it outside any transaction.
pub(super) async fn message(store: &Store, config: &TouchpointConfig, message: Message) -> Result<Fitted> {
    let mut fitted = Fitted { draft: Draft::default(), references: Vec::new() };
    if !message.from.is_verified {
        fitted.mark(Mark::Unverified);
    }
    fitted.draft.body.written_at = message.written_at.map(|at| at.clamp(0, store.now()));
    fitted.draft.body.unsupported = line(&message.unsupported);
    fitted.draft.body.amendment = message.amendment;
    fitted.draft.body.takes_no_replies = message.takes_no_replies;
    fitted.add_cards(message.cards);
    if config.connector()?.capabilities.sends_receipts {
        fitted.draft.body.receipt_id = line(&message.id);
    }
    fitted.add_envelope(message.envelope);
    message.marks.into_iter().for_each(|mark| fitted.mark(mark));
    // First, so that they keep the positions by which the HTML names them.
    let rules = config.settings.file_rules();
    for media in fitted.first(message.media) {
        fitted.add_media(store, &rules, media).await?;
    }
    fitted.add_texts(store, &message.text, &message.quote, &message.html).await?;
    if let Some(Original { name, bytes }) = message.original.filter(|original| !original.bytes.is_empty()) {
        let Upload { file, blob } = Upload::of_part(store, name, &bytes).await?;
        fitted.draft.body.original = Some(file);
        fitted.draft.parts.push(Part { position: Part::ORIGINAL, blob });
    }
    Ok(fitted)
}

/// The content of a message from another system.
pub(crate) struct Imported<'a> {
    pub(crate) envelope: Option<Envelope>,
    pub(crate) text: &'a str,
    pub(crate) html: &'a str,
    pub(crate) files: Vec<Upload>,
    /// The names of the files that could not be had.
    pub(crate) missing_files: &'a [String],
}

/// As [`message`], for such a message.
pub(crate) async fn imported(store: &Store, content: Imported<'_>) -> Result<Draft> {
    let mut fitted = Fitted { draft: Draft::default(), references: Vec::new() };
    fitted.add_envelope(content.envelope.unwrap_or_default());
    fitted.first(content.files).into_iter().for_each(|upload| fitted.attach(upload));
    for name in fitted.first(content.missing_files.to_vec()) {
        fitted.draft.body.files.push(File::missing(file_name(&name), Missing::Lost));
    }
    fitted.add_texts(store, content.text, "", content.html).await?;
    Ok(fitted.draft)
}

/// Of a name that is too long, the end, which has its type.
fn file_name(given: &str) -> String {
    let surplus = given.chars().count().saturating_sub(NAME_MAX);
    uploads::safe_name(&given.chars().skip(surplus).collect::<String>()).unwrap_or_default()
}

impl Fitted {
    fn mark(&mut self, mark: Mark) {
        if !self.draft.body.marks.contains(&mark) {
            self.draft.body.marks.push(mark);
        }
    }

    fn first<T>(&mut self, mut entries: Vec<T>) -> Vec<T> {
        if entries.len() > ENTRIES_MAX {
            entries.truncate(ENTRIES_MAX);
            self.mark(Mark::Crowded);
        }
        entries
    }

    fn add_cards(&mut self, given: Vec<Card>) {
        for Card { kind, title, lines, link } in self.first(given) {
            let lines = self.first(lines).iter().map(|one| line(one)).collect();
            let link = limits::link("link", &link).unwrap_or_default();
            self.draft.body.cards.push(Card { kind, title: line(&title), lines, link });
        }
    }

    fn add_envelope(&mut self, given: Envelope) {
        let lists = [given.reply_to, given.to, given.cc, given.bcc];
        let [reply_to, to, cc, bcc] =
            lists.map(|list| self.first(list).iter().map(|one| line(one)).collect());
        let [subject, from, from_name, id] =
            [given.subject, given.from, given.from_name, given.id].map(|one| line(&one));
        let references = email_replies::shortened(given.references).iter().map(|one| line(one)).collect();
        let envelope = Envelope { subject, from, from_name, reply_to, to, cc, bcc, id, references };
        self.draft.body.envelope = Some(envelope).filter(|envelope| *envelope != Envelope::default());
    }

    async fn add_texts(&mut self, store: &Store, text: &str, quote: &str, html: &str) -> Result {
        let has_only_html = text.trim().is_empty() && channels::html::fits(html);
        let text = if has_only_html { &channels::html::to_text(html) } else { text };
        self.add_text(store, text, quote).await?;
        self.add_html(store, html).await
    }

    async fn add_text(&mut self, store: &Store, text: &str, quote: &str) -> Result {
        let [text, quote] =
            [text, quote].map(|one| one.replace("\r\n", "\n").trim_end().trim_start_matches('\n').to_owned());
        let body = &mut self.draft.body;
        body.text = format!("{text:.TEXT_MAX$}");
        body.quote = format!("{quote:.QUOTE_MAX$}");
        if body.text.len() < text.len() || body.quote.len() < quote.len() {
            self.mark(Mark::Long);
            let whole = format!("{text}\n\n{quote}");
            self.attach(Upload::of_part(store, "message.txt", whole.trim_end().as_bytes()).await?);
        }
        Ok(())
    }

    async fn add_html(&mut self, store: &Store, html: &str) -> Result {
        if html.trim().is_empty() {
            return Ok(());
        }
        let upload = Upload::of_part(store, "message.html", html.as_bytes()).await?;
        if channels::html::fits(html) {
            self.draft.body.html = Some(upload.file);
            self.draft.parts.push(Part { position: Part::HTML, blob: upload.blob });
        } else {
            self.mark(Mark::Long);
            self.attach(upload);
        }
        Ok(())
    }

    async fn add_media(&mut self, store: &Store, rules: &Rules, Media { name, source }: Media) -> Result {
        let name = file_name(&name);
        let missing = match source {
            _ if rules.check_type(&name).is_err() => Missing::WrongType,
            Source::Bytes(bytes) if bytes.is_empty() => Missing::Empty,
            Source::Bytes(bytes) if bytes.len() > rules.bytes_max => Missing::TooLarge,
            Source::Bytes(bytes) => {
                self.attach(Upload::of_part(store, &name, &bytes).await?);
                return Ok(());
            }
            Source::Reference(reference) => {
                self.references.push(Reference { position: self.draft.body.files.len(), reference });
                Missing::Fetching
            }
        };
        self.draft.body.files.push(File::missing(name, missing));
        Ok(())
    }

    fn attach(&mut self, Upload { file, blob }: Upload) {
        self.draft.parts.push(Part { position: self.draft.body.files.len() as i64, blob });
        self.draft.body.files.push(file);
    }
}
