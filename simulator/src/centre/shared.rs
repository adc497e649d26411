//! The state that all people of a run share.

use super::channels::sms::ProviderState;
use super::figures::Measure;
use super::http::Fault;
use super::ledger::{Ledger, Place, Timing};
use super::message_marker::{Customer, Marker, Side};
use super::meter::Meter;
use super::profile::Profile;
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

/// The question of every flow.
pub(super) const QUESTION: &str = "How can we help you?";
/// Pages send a sign of typing this often.
const TYPING_SIGN_EVERY: Duration = Duration::from_secs(3);

/// The timing of the current stage.
#[derive(Debug, Clone, Copy)]
pub(super) struct Pace {
    pub(super) speed: f64,
    /// Arrivals have ended, so each customer's next turn is the last.
    pub(super) is_closing: bool,
}

pub(super) struct Shared {
    pub(super) profile: Profile,
    pub(super) ledger: Ledger,
    pub(super) meter: Arc<Meter>,
    pub(super) pace: watch::Sender<Pace>,
    pub(super) provider: watch::Sender<ProviderState>,
}

impl Shared {
    pub(super) fn new(profile: Profile, meter: Arc<Meter>) -> Self {
        let pace = watch::Sender::new(Pace { speed: 1.0, is_closing: false });
        let provider = watch::Sender::new(ProviderState::Well);
        Self { profile, ledger: Ledger::default(), meter, pace, provider }
    }

    /// The end of a pause that starts now: a half to one and a half times its mean.
    pub(super) fn after(&self, mean: Duration, random: &mut ChaCha8Rng) -> Instant {
        Instant::now() + mean.mul_f64(random.random_range(0.5..1.5) / self.pace.borrow().speed)
    }

    /// Sends a message that is due, and notes its acknowledgement or its failure.
    pub(super) async fn send(
        &self,
        mark: Marker,
        due: Instant,
        sending: impl Future<Output = Result<(), Fault>>,
    ) -> Result<(), Fault> {
        sending.await?;
        self.ledger.acknowledge(mark);
        self.meter.record(Measure::Acknowledged, due);
        Ok(())
    }

    pub(super) fn arrive(&self, mark: Marker, place: Place) {
        if let Some(Timing { measure, since }) = self.ledger.arrive(mark, place) {
            self.meter.record(measure, since);
        }
    }

    /// Takes a text that has reached a customer.
    pub(super) fn hear(&self, customer: Customer, text: &str, place: Place) {
        match Marker::find(text) {
            Some(mark) if mark.customer != customer => {
                self.meter.note_failure("a message reached another customer")
            }
            Some(mark) if mark.side == Side::Agent => self.arrive(mark, place),
            None if text.contains(QUESTION) => self.ledger.note_question(customer),
            _ => {}
        }
    }
}

/// Waits until a message is due, and shows typing meanwhile.
pub(super) async fn type_until(due: Instant, show_typing: impl Fn()) {
    while Instant::now() < due {
        show_typing();
        sleep_until(due.min(Instant::now() + TYPING_SIGN_EVERY)).await;
    }
}
