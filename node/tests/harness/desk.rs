//! An agent's desk on a stream.

use super::{Client, PATIENCE, mutation};
use proto::v1;
use proto::v1::desk_request::Message as Ask;
use proto::v1::desk_response::Message as DeskMessage;
use proto::v1::notice::Notice as Kind;
use proto::v1::reply::Result as Outcome;
use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::metadata::MetadataMap;
use tonic::{Status, Streaming};

/// Well within any lease that is not set for a test.
const BEAT: Duration = Duration::from_secs(2);

fn offers_of(welcome: &v1::Welcome) -> impl Iterator<Item = &v1::Offer> {
    welcome.agent.iter().flat_map(|agent| &agent.offers)
}

/// A desk with an open session, which it keeps by heartbeats until it is dropped.
pub struct Desk {
    agent: String,
    to: mpsc::Sender<v1::DeskRequest>,
    from: Streaming<v1::DeskResponse>,
    tag: u64,
    unread: VecDeque<v1::Notice>,
    /// The offers received in notices and welcomes.
    rang: BTreeSet<String>,
    /// The last welcome.
    pub welcome: v1::Welcome,
    /// How many welcomes there were.
    pub welcomes: usize,
    /// The last cursor.
    pub cursor: u64,
}

impl Desk {
    /// Opens a session, trying again while no leader is known.
    pub async fn open(client: &Client, agent: &str) -> Self {
        let hello = v1::Hello {
            agent: agent.to_owned(),
            request_id: uuid::Uuid::now_v7().to_string(),
            cursor: None,
            epoch: None,
        };
        super::until("a session", || async { Self::try_open(client, hello.clone()).await.ok() }).await
    }

    /// Opens a session with this hello.
    ///
    /// # Errors
    /// The status of the stream.
    pub async fn try_open(client: &Client, hello: v1::Hello) -> Result<Self, Status> {
        Self::try_open_with(client, hello, MetadataMap::new()).await
    }

    /// The same with headers.
    ///
    /// # Errors
    /// The status of the stream.
    pub async fn try_open_with(
        client: &Client,
        hello: v1::Hello,
        headers: MetadataMap,
    ) -> Result<Self, Status> {
        let agent = hello.agent.clone();
        let (to, requests) = mpsc::channel(64);
        let first = v1::DeskRequest { tag: 1, message: Some(Ask::Hello(hello)) };
        to.send(first).await.expect("room");
        let request = tonic::Request::from_parts(headers, Default::default(), ReceiverStream::new(requests));
        let mut from = client.desk().session(request).await?.into_inner();
        let told = from.message().await?.ok_or_else(|| Status::unavailable("the stream ended"))?;
        let Some(DeskMessage::Welcome(welcome)) = told.message else { panic!("no welcome but {told:?}") };
        let cursor = welcome.cursor;
        let rang = offers_of(&welcome).map(|offer| offer.id.clone()).collect();
        let weak = to.downgrade();
        tokio::spawn(async move {
            loop {
                tokio::time::sleep(BEAT).await;
                let Some(to) = weak.upgrade() else { return };
                let message = Some(Ask::Heartbeat(v1::Heartbeat::default()));
                if to.send(v1::DeskRequest { tag: 0, message }).await.is_err() {
                    return;
                }
            }
        });
        Ok(Self { agent, to, from, tag: 1, unread: VecDeque::new(), rang, welcome, welcomes: 1, cursor })
    }

    /// The hello that resumes this session.
    pub fn resume(&self) -> v1::Hello {
        v1::Hello {
            agent: self.agent.clone(),
            request_id: uuid::Uuid::now_v7().to_string(),
            cursor: Some(self.cursor),
            epoch: Some(self.welcome.epoch),
        }
    }

    /// The next message, skipping heartbeat responses.
    async fn told(&mut self) -> Result<Option<DeskMessage>, Status> {
        let until = tokio::time::Instant::now() + PATIENCE;
        loop {
            let told = tokio::time::timeout_at(until, self.from.message()).await;
            let Some(told) = told.expect("the desk is told something")? else { return Ok(None) };
            self.note(&told);
            if !matches!(told.message, Some(DeskMessage::HeartbeatAck(_))) {
                return Ok(told.message);
            }
        }
    }

    /// A leader that comes after an offer was made tells of it in its welcome alone: then that is a notice here.
    fn note(&mut self, told: &v1::DeskResponse) {
        self.cursor = told.cursor;
        match &told.message {
            Some(DeskMessage::Notice(v1::Notice { notice: Some(Kind::Offered(offer)), .. })) => {
                self.rang.insert(offer.id.clone());
            }
            Some(DeskMessage::Welcome(welcome)) => {
                for offer in offers_of(welcome) {
                    if self.rang.insert(offer.id.clone()) {
                        let notice = Some(Kind::Offered(offer.clone()));
                        self.unread.push_back(v1::Notice { notice, ..Default::default() });
                    }
                }
                self.welcome = welcome.clone();
                self.welcomes += 1;
            }
            _ => {}
        }
    }

    /// The next notice that is asked for; earlier ones are passed over.
    pub async fn notice<T>(&mut self, what: &str, mut pick: impl FnMut(&Kind) -> Option<T>) -> T {
        loop {
            while let Some(notice) = self.unread.pop_front() {
                if let Some(found) = notice.notice.as_ref().and_then(&mut pick) {
                    return found;
                }
            }
            match self.told().await {
                Ok(Some(DeskMessage::Notice(notice))) => self.unread.push_back(notice),
                Ok(Some(_)) => {}
                other => panic!("waited for {what}, but the stream ended: {other:?}"),
            }
        }
    }

    /// The next welcome after a change of leader.
    pub async fn welcomed_again(&mut self) -> v1::Welcome {
        let before = self.welcomes;
        while self.welcomes == before {
            let told = self.told().await.expect("the stream lives").expect("the stream goes on");
            if let DeskMessage::Notice(notice) = told {
                self.unread.push_back(notice);
            }
        }
        self.welcome.clone()
    }

    /// The next offer.
    pub async fn offer(&mut self) -> v1::Offer {
        self.notice("an offer", |kind| match kind {
            Kind::Offered(offer) => Some(offer.clone()),
            _ => None,
        })
        .await
    }

    /// Sends a message and does not wait.
    pub async fn send(&self, tag: u64, message: Ask) {
        // A stream that has ended shows when it is read.
        let _ = self.to.send(v1::DeskRequest { tag, message: Some(message) }).await;
    }

    /// Sends a message and waits for its reply; notices meanwhile are kept.
    pub async fn ask(&mut self, message: Ask) -> Outcome {
        self.tag += 1;
        let tag = self.tag;
        self.send(tag, message).await;
        loop {
            match self.told().await {
                Ok(Some(DeskMessage::Reply(reply))) if reply.tag == tag => {
                    return reply.result.expect("a result");
                }
                Ok(Some(DeskMessage::Notice(notice))) => self.unread.push_back(notice),
                Ok(Some(_)) => {}
                other => panic!("no reply, the stream ended: {other:?}"),
            }
        }
    }

    /// Becomes available.
    pub async fn available(&mut self) {
        let intent = v1::intent::Intent::Available(v1::intent::Available {});
        let intent = Some(v1::Intent { intent: Some(intent) });
        let request = v1::DeskSetPresenceRequest { mutation: mutation(), intent, ..Default::default() };
        let outcome = self.ask(Ask::SetPresence(request)).await;
        assert!(matches!(outcome, Outcome::Done(_)), "{outcome:?}");
    }

    /// Takes an offer.
    pub async fn accept(&mut self, offer: &str) -> Outcome {
        let request =
            v1::AcceptRequest { mutation: mutation(), offer: offer.to_owned(), ..Default::default() };
        self.ask(Ask::Accept(request)).await
    }

    /// The contact is over.
    pub async fn end_contact(&mut self, conversation: &str) -> Outcome {
        let conversation = conversation.to_owned();
        let request = v1::DeskEndContactRequest { mutation: mutation(), conversation, ..Default::default() };
        self.ask(Ask::EndContact(request)).await
    }
}
