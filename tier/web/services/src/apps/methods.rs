//! The methods of the API for apps; `apps.proto` describes them.

use super::v1;
use messages::base::limits;
use messages::base::signals::Topic;
use messages::content::card_pictures;
use messages::content::message::{self, Author, Draft, File, Message, View};
use messages::content::uploads::Upload;
use messages::conversations::customer_actions;
use messages::conversations::ratings::{self, Rating};
use messages::conversations::threads::{self, Details, Thread};
use messages::customers::contacts::Identity;
use messages::customers::contacts::trusted_identity::Customer;
use messages::delivery::app_updates::Updates;
use messages::delivery::ingest::Slot;
use messages::delivery::{app_updates, ingest};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::transact;
use messages::{Error, Patience, Tx};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};
use web_base::admission;
use web_base::http::Client;
use web_base::{Problem, Result, Tier};

const POLL_MAX: Duration = Duration::from_secs(25);
const STOPPING: &str = "this instance is stopping: continue from your cursor";

/// An app that has authenticated with its key.
#[derive(Clone)]
pub(super) struct App {
    tier: Arc<Tier>,
    key: String,
    touchpoint_config: TouchpointConfig,
}

impl App {
    /// Counts the request.
    pub(super) async fn admit(tier: &Arc<Tier>, key: &str) -> Result<Self> {
        let app = Self::of(tier, key).await?;
        tier.admit(
            &app.touchpoint_config.account,
            &app.touchpoint_config.touchpoint,
            tier.config.limits.app_calls,
        )?;
        Ok(app)
    }

    async fn of(tier: &Arc<Tier>, key: &str) -> Result<Self> {
        let touchpoint_config = touchpoint_configs::by_api_key(&tier.store, key).await?;
        let touchpoint_config = touchpoint_config
            .filter(|touchpoint_config| touchpoint_config.connector == channels::app::CONNECTOR.name);
        let touchpoint_config = touchpoint_config.ok_or_else(|| {
            Problem::unauthenticated("the API key is missing or wrong: send `authorization: Bearer KEY`")
        })?;
        Ok(Self { tier: Arc::clone(tier), key: key.to_owned(), touchpoint_config })
    }

    pub(super) fn client(&self) -> Client {
        Client::app(&self.touchpoint_config.account, &self.touchpoint_config.touchpoint)
    }

    fn own(&self, thread: Thread) -> Result<Thread> {
        if thread.touchpoint == self.touchpoint_config.touchpoint {
            Ok(thread)
        } else {
            Err(Problem::unknown("thread"))
        }
    }

    async fn lock(&self, tx: &Tx, id: &str) -> Result<Thread> {
        self.own(threads::lock(tx, &id.to_owned().into()).await?)
    }

    async fn identity(&self, customer: v1::Customer) -> Result<Identity> {
        let v1::Customer { id, name, email, phone } = &customer;
        Ok(Customer { id, name, email, phone }.identity(&self.tier.store, &self.touchpoint_config).await?)
    }

    pub(super) async fn start(&self, request: v1::StartRequest) -> Result<v1::Thread> {
        let v1::StartRequest { customer, interaction_id, subject, source_app, data, earlier: before } =
            request;
        let identity = self.identity(customer.unwrap_or_default()).await?;
        let before: Vec<Draft> = before.iter().map(earlier).collect::<Result<_>>()?;
        let customer_id = identity.addresses[0].normal.clone();
        let handle = match interaction_id.as_str() {
            "" => threads::handle(&self.touchpoint_config.touchpoint, "customer", &customer_id),
            id => threads::handle(&self.touchpoint_config.touchpoint, "interaction", id),
        };
        let details = Details {
            subject,
            source_app,
            interaction_id,
            customer_id,
            data: data.into_iter().collect(),
            ..Details::default()
        };
        let (store, config) = (&self.tier.store, &self.touchpoint_config);
        let is_open =
            threads::find(&store.with_cached_rows(), &handle).await?.is_some_and(|thread| thread.open);
        let admitted = admission::admit(&self.tier, config, is_open).await?;
        transact!(store, before_locking: admitted.before_locking(), |tx| {
            let slot = Slot::lock(tx, &handle).await?;
            if let Some(known) = &slot.known {
                if known.details(tx)?.customer_id != details.customer_id {
                    return Err(Error::conflict("this interaction id is another customer's: use a new one").into());
                }
                if known.open || !details.interaction_id.is_empty() {
                    return Ok(write_thread(known, 0));
                }
            }
            let mut thread = slot.enter(tx, config, &identity, &details).await?;
            thread.set_details(tx, &details).await?;
            customer_actions::begin(tx, config, &mut thread, before.clone()).await?;
            Ok(write_thread(&thread, 0))
        })
        .await
    }

    pub(super) async fn send(&self, request: v1::SendRequest) -> Result<v1::Thread> {
        // Some clients write `"file": {}` for none.
        let file = request.file.filter(|file| *file != v1::File::default());
        let mut uploads = Vec::new();
        if let Some(file) = file {
            let rules = self.touchpoint_config.settings.file_rules();
            let upload = Upload::of(&self.tier.store, &rules, &file.name, &file.data).await?;
            uploads.push(upload.declaring(&file.media_type));
        }
        let draft = Draft::new(&request.id, &request.text, uploads)?;
        let (store, config) = (&self.tier.store, &self.touchpoint_config);
        let known =
            self.own(threads::get(&store.with_cached_rows(), &request.thread.clone().into()).await?)?;
        let admitted = admission::admit(&self.tier, config, known.open).await?;
        transact!(store, before_locking: admitted.before_locking(), |tx| {
            let mut thread = self.lock(tx, &request.thread).await?;
            let number = ingest::write(tx, config, &mut thread, draft.clone()).await?;
            Ok(write_thread(&thread, number))
        })
        .await
    }

    pub(super) async fn close(&self, request: v1::CloseRequest) -> Result<v1::Thread> {
        transact!(self.tier.store, |tx| {
            let mut thread = self.lock(tx, &request.thread).await?;
            customer_actions::leave(tx, &mut thread).await?;
            Ok(write_thread(&thread, 0))
        })
        .await
    }

    pub(super) async fn acknowledge(&self, request: v1::AcknowledgeRequest) -> Result<v1::Thread> {
        transact!(self.tier.store, |tx| {
            tx.patience = Patience::Long;
            let thread = self.lock(tx, &request.thread).await?;
            threads::acknowledge(tx, &thread, request.number.into(), request.read).await?;
            Ok(write_thread(&thread, 0))
        })
        .await
    }

    pub(super) async fn rate(&self, request: v1::RateRequest) -> Result<v1::Thread> {
        let rating = Rating::new(request.score, &request.comment)?;
        let mut tx = self.tier.store.begin().await?;
        let thread = self.lock(&tx, &request.thread).await?;
        ratings::give(&mut tx, &thread, rating).await?;
        tx.commit().await?;
        Ok(write_thread(&thread, 0))
    }

    pub(super) async fn list_messages(&self, request: v1::ListMessagesRequest) -> Result<v1::Messages> {
        let thread = self.own(threads::get(&self.tier.store, &request.thread.into()).await?)?;
        let page = message::after(&self.tier.store, &thread, View::Customer, request.after.into()).await?;
        let mut messages = Vec::new();
        for message in page {
            messages.push(write_message(&self.tier, message).await?);
        }
        Ok(v1::Messages { messages })
    }

    pub(super) async fn get_file(&self, request: v1::GetFileRequest) -> Result<v1::File> {
        let thread = self.own(threads::get(&self.tier.store, &request.thread.into()).await?)?;
        let (store, number) = (&self.tier.store, i64::from(request.number));
        if let Some(message) = message::find(store, &thread, View::Customer, number).await?
            && let Some((file, data)) = card_pictures::read(store, &message.body).await?
        {
            return Ok(v1::File { data, ..write_file(file) });
        }
        let content = message::file(store, &thread, View::Customer, number, 0).await?;
        let file = write_file(content.file.clone());
        Ok(v1::File { data: content.whole().await?, ..file })
    }

    pub(super) async fn poll(&self, request: v1::UpdatesRequest) -> Result<v1::Updates> {
        let (touchpoint, deadline) = (&self.touchpoint_config.touchpoint, Instant::now() + POLL_MAX);
        let _slot = self.tier.limiter.hold(
            self.tier.config.limits.client_streams,
            "polls and streams",
            touchpoint,
        )?;
        let mut changes = self.tier.store.subscribe(Topic::Feed(touchpoint));
        loop {
            tokio::select! {
                _ = changes.changed() => {}
                () = sleep_until(deadline) => return Ok(v1::Updates::default()),
                () = self.tier.stop.cancelled() => return Err(Problem::unavailable(STOPPING)),
            }
            // The key may have been replaced meanwhile.
            Self::of(&self.tier, &self.key).await?;
            match app_updates::poll(&self.tier.store, touchpoint, request.after).await? {
                Updates::Ahead(last) => {
                    let message = format!(
                        "the cursor is beyond the last update, {last}, as after a restore: continue from an earlier one"
                    );
                    return Err(Problem::new(tonic::Code::OutOfRange, "CURSOR_AHEAD", message));
                }
                Updates::Entries(entries) if entries.is_empty() => {}
                Updates::Entries(entries) => {
                    let mut updates = Vec::new();
                    for entry in entries {
                        updates.push(update(&self.tier, entry).await?);
                    }
                    return Ok(v1::Updates { updates });
                }
            }
        }
    }
}

fn write_thread(thread: &Thread, number: i64) -> v1::Thread {
    v1::Thread { id: thread.id.to_string(), open: thread.open, number: number as u32 }
}

fn earlier(message: &v1::Earlier) -> Result<Draft> {
    let author = [Author::Customer, Author::Bot, Author::Agent]
        .into_iter()
        .find(|author| message.author.eq_ignore_ascii_case(author.word()));
    let author = author
        .ok_or_else(|| Problem::invalid("the author of an earlier message is customer, bot or agent"))?;
    Ok(Draft::new("earlier", &message.text, Vec::new())?
        .by(author, &limits::name("author's name", &message.name)?))
}

fn write_file(File { name, media_type, declared_type, size, .. }: File) -> v1::File {
    v1::File { name, media_type: declared_type.unwrap_or(media_type), size: size as u32, data: Vec::new() }
}

async fn write_message(tier: &Tier, Message { head, body, .. }: Message) -> Result<v1::Message> {
    let picture = card_pictures::describe(&tier.store, &body).await?;
    Ok(v1::Message {
        number: head.number as u32,
        sent_at_ms: head.sent_at,
        author: head.author.word().to_owned(),
        id: head.sender_id,
        name: body.name,
        text: body.text,
        file: body.file.or(picture).map(write_file),
        event: body.event,
    })
}

pub(super) async fn update(
    tier: &Tier,
    app_updates::Entry { position, thread, details, message }: app_updates::Entry,
) -> Result<v1::Update> {
    let Details { interaction_id, customer_id, subject, .. } = details;
    Ok(v1::Update {
        cursor: position,
        thread: thread.to_string(),
        interaction_id,
        customer_id,
        subject,
        message: Some(write_message(tier, message).await?),
    })
}
