//! A provider's message, fitted to the store's limits. What does not fit is attached or marked.

use super::media::Reference;
use crate::attachments::Part;
use crate::entrances::Entrance;
use crate::files::{self, File, Missing, Rules, Upload};
use crate::limits::{self, NAME_MAX, TEXT_MAX};
use crate::message::{Draft, Mark};
use crate::{Result, Store};
use channels::incoming::{Envelope, Media, Message, Source};

/// Files, and recipients of each kind, that are kept of a message.
const ENTRIES_MAX: usize = 100;

pub(super) struct Fitted {
    pub(super) draft: Draft,
    /// Its files that are still at the provider.
    pub(super) references: Vec<Reference>,
}

/// The beginning of a text, on one line.
pub(super) fn line(text: &str) -> String {
    limits::name("name", &format!("{text:.NAME_MAX$}")).unwrap_or_default()
}

/// Stores the files that came along, so call it outside any transaction.
pub(super) async fn message(store: &Store, entrance: &Entrance, message: Message) -> Result<Fitted> {
    let mut fitted = Fitted { draft: Draft::default(), references: Vec::new() };
    if !message.from.is_proven {
        fitted.mark(Mark::Unverified);
    }
    fitted.draft.body.written_at = message.written_at.map(|at| at.clamp(0, store.now()));
    fitted.draft.body.unsupported = line(&message.unsupported);
    fitted.add_envelope(message.envelope);
    fitted.add_text(store, &message.text).await?;
    fitted.add_html(store, &message.html).await?;
    let rules = entrance.settings.file_rules();
    for media in fitted.first(message.media) {
        fitted.add_media(store, &rules, media).await?;
    }
    Ok(fitted)
}

/// Stores a part of the message itself, which the touchpoint's rules for files do not bind.
async fn upload_own(store: &Store, name: &str, content: &str) -> Result<Upload> {
    Upload::of(store, &Rules { bytes_max: content.len(), types: Vec::new() }, name, content.as_bytes()).await
}

/// Of a name that is too long, the end, which has its type.
fn file_name(given: &str) -> String {
    let surplus = given.chars().count().saturating_sub(NAME_MAX);
    files::safe_name(&given.chars().skip(surplus).collect::<String>()).unwrap_or_default()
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

    fn add_envelope(&mut self, Envelope { subject, from, to, cc, bcc }: Envelope) {
        let [to, cc, bcc] = [to, cc, bcc].map(|list| self.first(list).iter().map(|one| line(one)).collect());
        let envelope = Envelope { subject: line(&subject), from: line(&from), to, cc, bcc };
        self.draft.body.envelope = Some(envelope).filter(|envelope| *envelope != Envelope::default());
    }

    async fn add_text(&mut self, store: &Store, text: &str) -> Result {
        let text = text.replace("\r\n", "\n");
        let text = text.trim_end().trim_start_matches('\n');
        self.draft.body.text = format!("{text:.TEXT_MAX$}");
        if self.draft.body.text.len() < text.len() {
            self.mark(Mark::Long);
            self.attach(upload_own(store, "message.txt", text).await?);
        }
        Ok(())
    }

    async fn add_html(&mut self, store: &Store, html: &str) -> Result {
        if html.trim().is_empty() {
            return Ok(());
        }
        let upload = upload_own(store, "message.html", html).await?;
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
                self.attach(Upload::of(store, rules, &name, &bytes).await?);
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
