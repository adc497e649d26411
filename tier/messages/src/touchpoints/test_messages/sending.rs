//! Sends a test message. The administrator wants to see any error, so it is never retried.

use super::state::{Failure, Mode, RoundTrip};
use crate::accounts::daily_limits::{self, Spending};
use crate::accounts::domains;
use crate::automations::connections::{self, Connection};
use crate::base::jobs::{self, Place};
use crate::customers::opt_outs;
use crate::delivery::outbox::{Lane, Task};
use crate::touchpoints::health::{self, Kind, Measurement};
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{Db, Error, Result, Tx};
use outside::{Cause, Fault};
use texts::text;

/// The sender of a test message.
pub enum Origin {
    /// A mailbox, number or Page.
    Touchpoint(Box<TouchpointConfig>),
    /// An e-mail connection.
    Connection(Box<Connection>),
}

impl Origin {
    /// The touchpoint or connection with this ID.
    pub async fn find(db: &Db, id: &str) -> Result<Option<Self>> {
        if let Some(touchpoint_config) = touchpoint_configs::get(db, id).await? {
            return Ok(Some(Self::Touchpoint(Box::new(touchpoint_config))));
        }
        match connections::get(db, id).await {
            Err(Error::Unknown(_)) => Ok(None),
            found => Ok(Some(Self::Connection(Box::new(found?)))),
        }
    }

    pub(super) fn id(&self) -> &str {
        match self {
            Self::Touchpoint(touchpoint_config) => &touchpoint_config.touchpoint,
            Self::Connection(connection) => &connection.id,
        }
    }

    /// The ID of its domain.
    #[must_use]
    pub fn domain(&self) -> &str {
        match self {
            Self::Touchpoint(touchpoint_config) => &touchpoint_config.domain,
            Self::Connection(connection) => &connection.domain,
        }
    }

    /// Counts a message against the daily limits, or gives the reason why it must not be sent.
    async fn admit(&self, tx: &mut Tx, recipient: &str) -> Result<Option<Failure>> {
        let is_within_limits = match self {
            Self::Touchpoint(touchpoint_config) => {
                let has_opted_out =
                    opt_outs::forbids(tx, &opt_outs::key(tx, touchpoint_config, recipient)).await?;
                let restriction = has_opted_out
                    .then_some(Cause::OptedOut)
                    .or(touchpoint_config.refusals(recipient).messages);
                if let Some(cause) = restriction {
                    return Ok(Some(Failure::of(&cause.with(""))));
                }
                daily_limits::admit_automatic(tx, touchpoint_config, recipient, 1).await?
            }
            Self::Connection(connection) => {
                let mail = Spending { kind: daily_limits::Kind::Mails, ..Spending::request(connection) };
                daily_limits::spend(tx, mail).await?
            }
        };
        Ok((!is_within_limits).then(Failure::daily_limit))
    }

    fn record(&self, tx: &mut Tx, fault: Option<&Fault>, measurement: Measurement) {
        match self {
            Self::Touchpoint(touchpoint_config) => {
                health::record_measured(tx, touchpoint_config, Kind::RoundTrip, fault, measurement)
            }
            Self::Connection(connection) => {
                connections::health::record(tx, &connection.id, Kind::RoundTrip, fault, measurement);
            }
        }
    }
}

/// Its text is fixed, so that it cannot be used to write to customers.
#[allow(missing_docs, reason = "a plain record")]
pub struct TestMessage {
    /// Our ID, which statuses and replies return.
    pub id: String,
    pub to: String,
    /// Its subject, where the channel has one.
    pub subject: String,
    /// Its text, which fits one SMS segment.
    pub text: String,
}

impl RoundTrip {
    pub(super) async fn queue_send(&self, tx: &mut Tx, domain: &str, destination: &str) -> Result {
        let place = Place {
            lane: Lane::Media.word().to_owned(),
            account: domains::get(tx, domain).await?.account,
            domain: domain.to_owned(),
            destination: destination.to_owned(),
            ..Place::default()
        };
        jobs::push(tx, &place, &Task::RoundTrip(self.id.clone()), None).await
    }

    fn message(&self, to: String) -> TestMessage {
        let subject = text!("test_message.subject").in_language(self.language);
        let text = match self.progress.mode {
            Mode::SendFirst => text!("test_message.with_code"),
            Mode::ReceiveFirst | Mode::SendOnly => text!("test_message.without_code"),
        };
        let text = text.fill(self.language, &[("code", &self.progress.code)]);
        TestMessage { id: self.id.clone(), to, subject: subject.to_owned(), text }
    }
}

/// The message that may be sent after the commit. It is returned once at most.
pub async fn begin_send(tx: &mut Tx, origin: &Origin, id: &str) -> Result<Option<TestMessage>> {
    let Some(mut trip) = RoundTrip::lock(tx, origin.id(), id).await? else { return Ok(None) };
    let mut message = None;
    match trip.recipient.take() {
        Some(to) if !trip.progress.has_expired => match origin.admit(tx, &to).await? {
            Some(failure) => trip.progress.failure = Some(failure),
            None => {
                trip.sent_to = tx.fingerprint(&to);
                message = Some(trip.message(to));
            }
        },
        None if trip.progress.accepted_at.is_none() => {
            trip.progress
                .failure
                .get_or_insert(Failure::of(&Cause::NoAnswer.with("the attempt was cut short")));
        }
        _ => {}
    }
    trip.save(tx).await?;
    Ok(message)
}

/// Stores the provider's IDs for the message, or its error, which must not contain credentials.
pub async fn finish_send(
    tx: &mut Tx,
    origin: &Origin,
    id: &str,
    outcome: std::result::Result<Vec<String>, Fault>,
    measurement: Measurement,
) -> Result {
    let Some(mut trip) = RoundTrip::lock(tx, origin.id(), id).await? else { return Ok(()) };
    // A failure report may have arrived before the provider's response.
    if trip.progress.failure.is_none() {
        origin.record(tx, outcome.as_ref().err(), measurement);
    }
    match outcome {
        Ok(ids) => {
            trip.progress.accepted_at.get_or_insert(tx.now());
            trip.provider_ids = ids;
        }
        Err(fault) => trip.progress.failure = Some(Failure::of(&fault)),
    }
    trip.save(tx).await
}
