//! The tier's metrics, and the span of a message's delivery.

use crate::{Problem, Result};
use messages::accounts::domains;
use messages::automations::connections;
use messages::base::due_work::DueWork;
use messages::base::jobs::failures::{self, Selection};
use messages::base::jobs::{self, Backlog};
use messages::content::message::Message;
use messages::delivery::outbox::Lane;
use messages::organisation::api_keys;
use messages::organisation::provisioning::refused_deactivations;
use messages::touchpoints::health;
use messages::{Store, leases};
use opentelemetry::KeyValue;
use opentelemetry::metrics::{Counter, Gauge, Histogram, UpDownCounter};
use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};
use tracing::Span;

const DELIVERY_BOUNDS_S: [f64; 10] = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0];

pub struct Metrics {
    pending: Gauge<i64>,
    oldest: Gauge<f64>,
    late: Gauge<i64>,
    given_up: Gauge<i64>,
    /// The lanes and touchpoints of those two. A gauge keeps its last value, so they are set to 0 when their trouble ends.
    troubled: Mutex<BTreeSet<(String, String)>>,
    failing_touchpoints: Flags,
    failing_connections: Flags,
    reached_limits: Flags,
    failing_domains: Flags,
    expiring_keys: Flags,
    refused_deactivations: Flags,
    restored_at: Gauge<f64>,
    due_work: Gauge<f64>,
    backlogs: Flags,
    lag: Gauge<f64>,
    writable: Gauge<i64>,
    bucket_failing: Gauge<i64>,
    size: Gauge<i64>,
    delivery: Histogram<f64>,
    sockets: UpDownCounter<i64>,
    refusals: Counter<u64>,
}

/// A gauge that is 1 for some ids. It keeps its last value, so the previous ones are set to 0.
struct Flags {
    gauge: Gauge<i64>,
    label: &'static str,
    raised: Mutex<BTreeSet<String>>,
}

impl Flags {
    fn new(name: &'static str, label: &'static str, about: &'static str) -> Self {
        let gauge =
            opentelemetry::global::meter("centralita").i64_gauge(name).with_description(about).build();
        // Dashboards show 0 instead of no data.
        gauge.record(0, &[KeyValue::new(label, "")]);
        Self { gauge, label, raised: Mutex::default() }
    }

    fn set(&self, present: BTreeSet<String>) {
        let mut former = self.raised.lock().unwrap_or_else(PoisonError::into_inner);
        for id in former.union(&present) {
            self.gauge.record(present.contains(id).into(), &[KeyValue::new(self.label, id.clone())]);
        }
        *former = present;
    }
}

fn seconds(ms: i64) -> f64 {
    ms.max(0) as f64 / 1e3
}

impl Metrics {
    pub(crate) fn new() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let age = |name: &'static str, about: &'static str| {
            meter.f64_gauge(name).with_unit("s").with_description(about).build()
        };
        let metrics = Self {
            pending: meter
                .i64_gauge("centralita.outbox.pending")
                .with_description("Calls in the outbox.")
                .build(),
            oldest: age("centralita.outbox.oldest", "Age of the oldest call in the outbox."),
            late: meter
                .i64_gauge("centralita.jobs.late")
                .with_description("Jobs that have waited over 10 s, by lane and touchpoint.")
                .build(),
            given_up: meter
                .i64_gauge("centralita.jobs.given_up")
                .with_description(
                    "Jobs that were given up and await an administrator, by lane and touchpoint.",
                )
                .build(),
            troubled: Mutex::default(),
            failing_touchpoints: Flags::new(
                "centralita.touchpoint.failing",
                "touchpoint",
                "1 while a touchpoint has a lasting failure.",
            ),
            failing_connections: Flags::new(
                "centralita.connection.failing",
                "connection",
                "1 while a connection has a lasting failure.",
            ),
            backlogs: Flags::new(
                "centralita.rate_limit.backlog",
                "destination",
                "1 while work has waited over 15 minutes for the rate limit of a touchpoint or connection.",
            ),
            reached_limits: Flags::new(
                "centralita.daily_limit.reached",
                "subject",
                "1 while a touchpoint, bot, connection or domain has reached a daily limit.",
            ),
            failing_domains: Flags::new(
                "centralita.new_conversations.failing",
                "domain",
                "1 while this instance keeps failing to store a domain's new conversations.",
            ),
            expiring_keys: Flags::new(
                "centralita.api_key.expiring",
                "key",
                "1 while an API key that is in use is about to expire, or has just expired.",
            ),
            refused_deactivations: Flags::new(
                "centralita.deactivation.refused",
                "account",
                "1 while an identity provider's request to deactivate a user stays refused, in whole or in part.",
            ),
            due_work: age(
                "centralita.due_work.late",
                "How long the oldest timer or planning job has been due, by kind.",
            ),
            restored_at: age(
                "centralita.store.restored.timestamp",
                "Unix time at which the store last went back in time, or 0.",
            ),
            lag: age("centralita.follower.lag", "Delay of the store behind the cluster's events."),
            writable: meter
                .i64_gauge("centralita.store.writable")
                .with_description("1 if this instance's last trial write to the store succeeded.")
                .build(),
            bucket_failing: meter
                .i64_gauge("centralita.bucket.failing")
                .with_description("1 if this instance's last check of the files' bucket failed.")
                .build(),
            size: meter
                .i64_gauge("centralita.store.size")
                .with_unit("By")
                .with_description("Size of the store's database, without its log.")
                .build(),
            delivery: meter
                .f64_histogram("centralita.message.delivery")
                .with_unit("s")
                .with_description("Time from storing a message to writing it to an open socket.")
                .with_boundaries(DELIVERY_BOUNDS_S.into())
                .build(),
            sockets: meter
                .i64_up_down_counter("centralita.web.sockets")
                .with_description("Open sockets of browsers.")
                .build(),
            refusals: meter
                .u64_counter("centralita.web.refusals")
                .with_description("Refused requests, by reason.")
                .build(),
        };
        metrics.socket("staff", 0);
        metrics.socket("visitor", 0);
        // A rate misses the first increase of a series that did not exist.
        for reason in ["TOO_MANY", "UNAVAILABLE", "BUSY"] {
            metrics.refusals.add(0, &[KeyValue::new("reason", reason)]);
        }
        // Dashboards show 0 instead of no data.
        for gauge in [&metrics.late, &metrics.given_up] {
            gauge.record(0, &[KeyValue::new("lane", Lane::Webhook.word()), KeyValue::new("touchpoint", "")]);
        }
        metrics
    }

    /// Reads the figures of the store, which are the same at all instances.
    pub async fn sample(&self, store: &Store) -> Result {
        let mut backlogs = BTreeMap::from_iter(jobs::backlogs(store).await?);
        for lane in Lane::ALL {
            let Backlog { count, oldest_at } = backlogs.remove(lane.word()).unwrap_or_default();
            let labels = [KeyValue::new("lane", lane.word())];
            self.pending.record(count, &labels);
            self.oldest.record(oldest_at.map_or(0.0, |at| seconds(store.now() - at)), &labels);
        }
        self.restored_at.record(seconds(store.restored_at().unwrap_or(0)), &[]);
        self.lag.record(seconds(leases::lag(store, domains::EVENTS, None).await?), &[]);
        Ok(())
    }

    pub async fn sample_failures(&self, store: &Store) -> Result {
        let troubles = failures::troubles(store, Selection::default()).await?;
        let record = |(lane, touchpoint): &(String, String), late, given_up| {
            let labels =
                [KeyValue::new("lane", lane.clone()), KeyValue::new("touchpoint", touchpoint.clone())];
            self.late.record(late, &labels);
            self.given_up.record(given_up, &labels);
        };
        let mut present = BTreeSet::new();
        for trouble in troubles {
            let series = (trouble.lane, trouble.destination);
            record(&series, trouble.late, trouble.given_up);
            present.insert(series);
        }
        let mut troubled = self.troubled.lock().unwrap_or_else(PoisonError::into_inner);
        troubled.difference(&present).for_each(|series| record(series, 0, 0));
        *troubled = present;
        Ok(())
    }

    pub async fn sample_health(&self, store: &Store) -> Result {
        let touchpoints = health::lasting(store, None).await?.into_iter();
        self.failing_touchpoints.set(touchpoints.map(|health| health.touchpoint).collect());
        let notices = connections::health::lasting(store, None).await?.into_iter();
        let failing = notices.filter(|notice| notice.kind == connections::health::Kind::Connection);
        self.failing_connections.set(failing.map(|notice| notice.id).collect());
        self.expiring_keys.set(api_keys::expiring(store).await?.into_iter().collect());
        self.refused_deactivations.set(refused_deactivations::accounts(store).await?.into_iter().collect());
        self.backlogs.set(jobs::throttle::backlogged(store).await?.into_iter().collect());
        self.reached_limits
            .set(messages::accounts::daily_limits::reached(store).await?.into_iter().collect());
        Ok(())
    }

    pub(crate) fn store_writable(&self, is_writable: bool) {
        self.writable.record(is_writable.into(), &[]);
    }

    pub(crate) fn new_conversations_failing(&self, domains: BTreeSet<String>) {
        self.failing_domains.set(domains);
    }

    pub fn due_work(&self, due: &DueWork) {
        for (source, late_ms) in &due.late_ms {
            self.due_work.record(seconds(*late_ms), &[KeyValue::new("kind", source.word())]);
        }
    }

    pub(crate) fn bucket_failing(&self, is_failing: bool) {
        self.bucket_failing.record(is_failing.into(), &[]);
    }

    pub fn store_size(&self, bytes: i64) {
        self.size.record(bytes, &[]);
    }

    pub fn socket(&self, kind: &'static str, change: i64) {
        self.sockets.add(change, &[KeyValue::new("kind", kind)]);
    }

    pub fn refused(&self, problem: &Problem) {
        self.refusals.add(1, &[KeyValue::new("reason", problem.reason.clone())]);
    }

    /// Messages from before the reader came, at `since`, are history and are left out.
    pub fn delivered(&self, messages: &[Message], since: i64, now: i64) {
        for message in messages.iter().filter(|message| message.head.sent_at >= since) {
            self.delivery.record(seconds(now - message.head.sent_at), &[]);
        }
    }
}

/// The span of a delivery to a desk, named by its last message. `routing` is the cluster's id of the conversation.
pub fn delivery_span(routing: &str, messages: &[Message]) -> Span {
    let Some(last) = messages.last().filter(|_| !routing.is_empty()) else { return Span::none() };
    tracing::debug_span!(target: "conversation", "message.deliver", conversation = %routing, message_id = last.head.number)
}
