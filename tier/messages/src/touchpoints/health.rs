//! A touchpoint's health and its request log. Neither holds customer data.

use crate::Store;
use crate::base::jobs::{self, JobError, Place};
use crate::base::signals::Topic;
use crate::delivery::outbox::Task;
use crate::sql::Json;
use crate::sql::Value;
use crate::touchpoints::health_evidence::{self, Evidence};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Patience, Result, Tx, Write};
use channels::Transport;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use outside::{Cause, Fault, Scope, Trace};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;
use std::sync::{Mutex, MutexGuard, PoisonError};
use store::cache::{Doubt, Memory};
use store::{Deferred, Replay};

/// Successes, and failures, that the log keeps in each direction.
pub(crate) const SUCCESS_SLOTS: i64 = 10;
pub(crate) const FAILURE_SLOTS: i64 = 100;
/// A failure that may pass by itself is lasting after this many attempts and so much time without a success.
const LASTING_FAILURES: i64 = 3;
const LASTING_MS: i64 = 300_000;
/// A provider that accepts each message and then reports its failure must not cause an e-mail for each.
const WARNED_EVERY_MS: i64 = 3_600_000;
/// Further successes are not recorded while the store takes none.
const UNSAVED_MAX: usize = 20_000;
const CLEAR_FAILURE: &str =
    "failing_since = NULL, failures_in_a_row = 0, is_lasting = 0, cause = '', detail = '',
    traffic_cause = '', awaited_since = NULL, warned_at = NULL";

words! {
    /// The side that starts a request.
    #[derive(ts_rs::TS)]
    pub enum Direction {
        In = "in",
        Out = "out",
        /// Neither direction: the account's status at its provider, which only an administrator can mark as resolved.
        AccountStatus = "standing",
    }
}

words! {
    /// The purpose of a request.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RequestKind")]
    pub enum Kind {
        /// A provider's webhook, or a look into a mailbox.
        Receive = "receive",
        /// A message to a provider or an app.
        Send = "send",
        /// The download of a file.
        Fetch = "fetch",
        /// The *Test* button.
        Test = "test",
        /// The automatic test that runs every hour.
        Check = "check",
        /// A provider's report of trouble.
        Alert = "alert",
        /// A registration at a PBX, or a check that it is reachable.
        Register = "register",
        /// The ringing of an agent's phone.
        Ring = "ring",
        /// The set-up of a call.
        Call = "call",
        /// An administrator's test message.
        RoundTrip = "round_trip",
        /// An action of a rule or flow, at a connection.
        Action = "action",
        /// A flow's look-up or a desk's search, at a connection.
        LookUp = "look_up",
    }
}

impl Kind {
    /// Whether it only tries the settings, and carries nothing.
    fn is_test(self) -> bool {
        matches!(self, Self::Test | Self::Check)
    }

    /// Whether an administrator has asked for it, and sees its outcome.
    pub(crate) fn is_manual(self) -> bool {
        matches!(self, Self::Test | Self::RoundTrip)
    }

    /// What its success shows.
    fn evidence(self, config: &TouchpointConfig) -> Evidence {
        match config.connector().map(|connector| connector.transport) {
            Ok(Transport::Provider(_)) if self.is_test() => Evidence::SignedIn,
            Ok(Transport::Calls(_)) if self.is_test() => Evidence::Nothing,
            _ if self == Self::RoundTrip => Evidence::TestMessage,
            // This includes an app's test, which is a real webhook.
            _ => Evidence::Traffic,
        }
    }
}

record! {
    /// A touchpoint's health in one direction.
    #[derive(ts_rs::TS)]
    pub struct Health in "health" {
        pub touchpoint: String,
        pub direction: Direction,
        #[serde(skip)]
        successes: i64,
        #[serde(skip)]
        failures: i64,
        pub succeeded_at: Option<i64>,
        pub failing_since: Option<i64>,
        #[serde(skip)]
        failures_in_a_row: i64,
        /// Whether the failure has lasted long enough to be shown to administrators.
        pub is_lasting: bool,
        pub cause: String,
        pub detail: String,
        /// The cause with which real messages or calls have failed; optional.
        pub traffic_cause: String,
        /// Tests have passed, but the provider has not accepted a message yet.
        pub is_only_tested: bool,
        #[serde(skip)]
        warned_at: Option<i64>,
    }
}

record! {
    /// An entry of the log. Without a cause it succeeded.
    #[derive(ts_rs::TS)]
    pub struct LoggedRequest {
        pub made_at: i64,
        pub kind: Kind,
        pub cause: String,
        pub detail: String,
        #[ts(as = "Trace")]
        pub trace: Json<Trace>,
        pub duration_ms: Option<i64>,
    }
}

impl Health {
    const CHANGING: [&str; 11] = [
        "successes",
        "failures",
        "succeeded_at",
        "failing_since",
        "failures_in_a_row",
        "is_lasting",
        "cause",
        "detail",
        "traffic_cause",
        "warned_at",
        "is_only_tested",
    ];

    fn succeed(&mut self, kind: Kind, evidence: Evidence, at: i64) {
        self.successes += 1;
        let has_sent_nothing = self.is_only_tested || self.succeeded_at.is_none();
        let present = Cause::from_word(&self.cause);
        // A download does not show that messages leave, and a send does not show that they arrive.
        let is_about_webhook = matches!(present, Some(Cause::NotSubscribed | Cause::WrongWebhook));
        match kind {
            Kind::Fetch if present.is_some() => {}
            Kind::Send | Kind::RoundTrip if is_about_webhook => {
                self.succeeded_at = Some(at);
                if evidence.leaves(&self.traffic_cause).is_none() {
                    self.traffic_cause.clear();
                }
            }
            _ => match evidence.leaves(&self.traffic_cause) {
                Some(cause) => self.return_to(cause),
                None => self.recover(at),
            },
        }
        self.is_only_tested = has_sent_nothing && (evidence == Evidence::SignedIn || kind == Kind::Fetch);
    }

    fn recover(&mut self, at: i64) {
        let Self { touchpoint, direction, successes, failures, warned_at, .. } = std::mem::take(self);
        *self = Self {
            touchpoint,
            direction,
            successes,
            failures,
            warned_at,
            succeeded_at: Some(at),
            ..Self::default()
        };
    }

    fn needs_warning(&self, now: i64) -> bool {
        let is_of_earlier_failure = |at: i64| Some(at) < self.failing_since && now - at >= WARNED_EVERY_MS;
        self.is_lasting && self.warned_at.is_none_or(is_of_earlier_failure)
    }

    /// Shows the failure of real traffic again, if a later failure had replaced it.
    fn return_to(&mut self, cause: Cause) {
        if self.cause != cause.word() {
            cause.word().clone_into(&mut self.cause);
            self.detail.clear();
        }
    }

    fn fail(&mut self, kind: Kind, fault: &Fault, at: i64) {
        self.failures += 1;
        // One message, or one file, says nothing of the touchpoint.
        if (fault.cause.scope() != Scope::Account && !kind.is_test()) || kind == Kind::Fetch {
            return;
        }
        if self.direction == Direction::Out && !kind.is_test() {
            health_evidence::add_failure(&mut self.traffic_cause, fault.cause);
        }
        let since = *self.failing_since.get_or_insert(at);
        self.failures_in_a_row += 1;
        self.is_lasting |= fault.cause.alerts_at_once()
            || self.failures_in_a_row >= LASTING_FAILURES && at - since >= LASTING_MS;
        self.cause = fault.cause.word().to_owned();
        self.detail.clone_from(&fault.detail);
    }
}

static REQUESTS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Requests to and from providers and apps, by channel, kind and outcome.";
    meter.u64_counter("centralita.touchpoint.exchanges").with_description(about).build()
});

/// Records a request at the commit. Its error must not contain credentials.
pub fn record(tx: &mut Tx, config: &TouchpointConfig, kind: Kind, fault: Option<&Fault>) {
    record_measured(tx, config, kind, fault, Measurement::default());
}

/// What diagnostics keep of a request besides its error.
#[derive(Debug, Clone, Default)]
pub struct Measurement {
    /// Its identifiers. An error's own replace them.
    pub trace: Trace,
    /// The time that it took.
    pub duration_ms: Option<i64>,
}

impl Measurement {
    /// The measurement of a request that ends now.
    #[must_use]
    pub fn since(db: &Db, began_at: i64) -> Self {
        Self { duration_ms: Some(db.now() - began_at), ..Self::default() }
    }

    /// Takes the identifiers of an error. If it has none, the status at the start of its detail is kept.
    pub(crate) fn with_trace_of(mut self, fault: Option<&Fault>) -> Self {
        let Some(fault) = fault else { return self };
        if fault.trace != Trace::default() {
            self.trace = fault.trace.clone();
        } else if self.trace.status.is_none() {
            let first_word = fault.detail.split([' ', ':']).next().unwrap_or_default();
            self.trace.status = first_word.parse().ok().filter(|status| (200..700).contains(status));
        }
        self
    }
}

/// As [`record`], with a measurement.
pub fn record_measured(
    tx: &mut Tx,
    config: &TouchpointConfig,
    kind: Kind,
    fault: Option<&Fault>,
    measurement: Measurement,
) {
    let request = Request::new(tx, config, kind, fault, measurement);
    let labels = request.labels(config);
    tx.after_commit(move || REQUESTS.add(1, &labels));
    tx.defer(request);
}

/// Records a request that has succeeded with the next [`save_successes`]. A message's own commit then does not wait for
/// its touchpoint's row.
pub fn count_success(store: &Store, config: &TouchpointConfig, kind: Kind, measurement: Measurement) {
    let request = Request::new(store, config, kind, None, measurement);
    REQUESTS.add(1, &request.labels(config));
    let successes = store.memory::<Successes>();
    let mut unsaved = successes.unsaved();
    if unsaved.len() < UNSAVED_MAX {
        unsaved.push(request);
    }
}

/// Stores the successes that were counted since the last call, and returns their number. It first waits for a call that
/// is under way, so a read that follows has every success of this instance.
pub async fn save_successes(store: &Store) -> Result<usize> {
    let successes = store.memory::<Successes>();
    let _saving = successes.saving.lock().await;
    let unsaved = std::mem::take(&mut *successes.unsaved());
    if unsaved.is_empty() {
        return Ok(0);
    }
    transact!(store, |tx| {
        tx.patience = Patience::Long;
        unsaved.iter().for_each(|request| tx.defer(request.clone()));
        Ok(unsaved.len())
    })
    .await
}

#[derive(Default)]
struct Successes {
    unsaved: Mutex<Vec<Request>>,
    saving: tokio::sync::Mutex<()>,
}

impl Memory for Successes {
    const FORGOTTEN_AFTER: Option<Doubt> = None;
}

impl Successes {
    fn unsaved(&self) -> MutexGuard<'_, Vec<Request>> {
        self.unsaved.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A request that is to be recorded.
#[derive(Clone)]
struct Request {
    /// That of the e-mail to administrators. Its destination is the touchpoint.
    place: Place,
    made_at: i64,
    kind: Kind,
    evidence: Evidence,
    fault: Option<Fault>,
    measurement: Measurement,
    replay: Option<Replay>,
}

impl Request {
    fn new(
        db: &Db,
        config: &TouchpointConfig,
        kind: Kind,
        fault: Option<&Fault>,
        measurement: Measurement,
    ) -> Self {
        let is_about_message = matches!(kind, Kind::Send | Kind::Fetch | Kind::RoundTrip);
        Self {
            place: Task::Warn.place_at(config),
            made_at: db.now(),
            kind,
            evidence: kind.evidence(config),
            measurement: measurement.with_trace_of(fault),
            fault: fault.map(if is_about_message { Fault::codes_only } else { Fault::anonymous }),
            replay: db.replay(),
        }
    }

    fn labels(&self, config: &TouchpointConfig) -> [KeyValue; 3] {
        let outcome = self.fault.as_ref().map_or("ok", |fault| fault.cause.word());
        let labels = [("channel", config.channel.word()), ("kind", self.kind.word()), ("outcome", outcome)];
        labels.map(|(name, value)| KeyValue::new(name, value))
    }

    fn direction(&self) -> Direction {
        match self.kind {
            _ if self.fault.as_ref().is_some_and(|fault| fault.cause.needs_confirmation()) => {
                Direction::AccountStatus
            }
            // A test does not show that calls arrive, so the two are kept apart.
            Kind::Receive | Kind::Register => Direction::In,
            _ => Direction::Out,
        }
    }

    /// Applies it to its touchpoint's health, and returns the write for the log.
    async fn apply(self, tx: &mut Tx, health: &mut Health) -> Result<Write> {
        let Self { place, made_at, kind, evidence, fault, measurement, replay } = self;
        let was_lasting = health.is_lasting;
        match &fault {
            Some(fault) => health.fail(kind, fault, made_at),
            // Another instance has recorded a later failure meanwhile.
            None if health.failing_since > Some(made_at) && !kind.is_test() => health.successes += 1,
            None => health.succeed(kind, evidence, made_at),
        }
        if health.is_lasting != was_lasting {
            tx.wake(Topic::Directory(&place.domain));
        }
        // After a test the administrator is looking already.
        if health.needs_warning(made_at) && !kind.is_manual() {
            health.warned_at = Some(made_at);
            tx.set_replay(replay);
            jobs::push(tx, &place, &Task::Warn, None).await?;
            tx.set_replay(None);
        }
        let slot =
            if fault.is_some() { health.failures % FAILURE_SLOTS } else { health.successes % SUCCESS_SLOTS };
        let job_error = fault.as_ref().map(Fault::job_error).unwrap_or_default();
        let row = values![
            touchpoint = health.touchpoint,
            direction = health.direction,
            has_failed = fault.is_some(),
            slot,
            made_at,
            kind,
            cause = job_error.cause,
            detail = job_error.detail,
            trace = Json(measurement.trace),
            duration_ms = measurement.duration_ms
        ];
        let changed = ["made_at", "kind", "cause", "detail", "trace", "duration_ms"];
        Ok(Write::insert("exchange", row)
            .on_conflict_update("touchpoint, direction, has_failed, slot", &changed))
    }
}

impl Deferred for Request {
    async fn write_all(requests: Vec<Self>, tx: &mut Tx) -> Result {
        let touchpoints: BTreeSet<String> =
            requests.iter().map(|one| one.place.destination.clone()).collect();
        // The successes that wait in memory came first.
        let is_concerned = |success: &mut Self| touchpoints.contains(&success.place.destination);
        let mut all: Vec<Self> = tx.memory::<Successes>().unsaved().extract_if(.., is_concerned).collect();
        all.extend(requests);
        all.sort_by_key(|request| request.made_at);
        let mut groups: BTreeMap<(String, Direction), Vec<Self>> = BTreeMap::new();
        for request in all {
            if request.kind == Kind::Register && request.fault.is_none() {
                clear_failed_test(tx, &request.place).await?;
            }
            groups.entry((request.place.destination.clone(), request.direction())).or_default().push(request);
        }
        let mut stored = lock_all(tx, &touchpoints).await?;
        let mut writes = Vec::new();
        for ((touchpoint, direction), requests) in groups {
            let position =
                stored.iter().position(|one| one.touchpoint == touchpoint && one.direction == direction);
            let mut health = match position {
                Some(position) => stored.swap_remove(position),
                None => create(tx, &touchpoint, direction).await?,
            };
            // The log has no room for the earlier ones.
            let logged_from = requests.len().saturating_sub(SUCCESS_SLOTS as usize);
            for (position, request) in requests.into_iter().enumerate() {
                let is_logged = position >= logged_from || request.fault.is_some();
                let entry = request.apply(tx, &mut health).await?;
                writes.extend(is_logged.then_some(entry));
            }
            writes.push(Write::update_record(&health, &["touchpoint", "direction"], &Health::CHANGING));
        }
        tx.apply_all(writes).await
    }
}

/// Nothing else would clear a test that failed before the PBX was fixed.
async fn clear_failed_test(tx: &Tx, place: &Place) -> Result {
    let sql = format!(
        "UPDATE health SET {CLEAR_FAILURE} WHERE touchpoint = $1 AND direction = 'out' AND cause <> ''
        AND traffic_cause = '' RETURNING touchpoint"
    );
    if tx.any(&sql, args![place.destination]).await? {
        tx.wake(Topic::Directory(&place.domain));
    }
    Ok(())
}

async fn lock_all(tx: &Tx, touchpoints: &BTreeSet<String>) -> Result<Vec<Health>> {
    let sql = format!(
        "SELECT {} FROM health WHERE touchpoint {} ORDER BY touchpoint, direction {}",
        Health::columns("health"),
        tx.dialect.is_in("$1"),
        tx.dialect.locking("FOR UPDATE")
    );
    tx.all(&sql, vec![Value::array(touchpoints)]).await
}

/// Creates and locks a row, unless another transaction has just created it.
async fn create(tx: &Tx, touchpoint: &str, direction: Direction) -> Result<Health> {
    let upsert = Write::insert("health", values![touchpoint, direction])
        .on_conflict_update("touchpoint, direction", &["direction"])
        .returning(&Health::columns("health"));
    Ok(upsert.one(tx).await?.unwrap_or_default())
}

/// Forgets a touchpoint's current failures: new settings may have fixed them.
pub async fn reset(tx: &Tx, touchpoint: &str) -> Result {
    let sql = format!("UPDATE health SET {CLEAR_FAILURE} WHERE touchpoint = $1 AND direction <> 'standing'");
    tx.run(&sql, args![touchpoint]).await
}

/// Marks a touchpoint's failures as resolved, when an administrator confirms that its messages or calls can succeed
/// again.
pub async fn settle(tx: &mut Tx, config: &TouchpointConfig) -> Result {
    tx.wake(Topic::Directory(&config.domain));
    let sql = format!(
        "UPDATE health SET {CLEAR_FAILURE} WHERE touchpoint = $1 AND (direction = 'standing' OR traffic_cause <> '')"
    );
    tx.run(&sql, args![config.touchpoint]).await
}

async fn select(db: &Db, condition: &str, value: &str) -> Result<Vec<Health>> {
    let sql = format!(
        "SELECT {} FROM health h JOIN entrance e ON e.touchpoint = h.touchpoint
        WHERE {condition} ORDER BY h.touchpoint, direction",
        Health::columns("h")
    );
    db.all(&sql, args![value]).await
}

/// The health of a domain's touchpoints.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Health>> {
    select(db, "e.domain = $1", domain).await
}

/// A touchpoint's health in each direction that it has used.
pub async fn of(db: &Db, touchpoint: &str) -> Result<Vec<Health>> {
    select(db, "h.touchpoint = $1", touchpoint).await
}

/// The failures that remain after a test has passed, because it cannot verify them.
pub async fn unresolved(db: &Db, touchpoint: &str) -> Result<Vec<JobError>> {
    let is_beyond_test = |health: &Health| match Cause::from_word(&health.cause) {
        None => false,
        Some(Cause::Signature | Cause::Unreadable | Cause::Silent) => true,
        // The test has just signed in, so the listener or the registration is about to recover.
        Some(_) => health.direction != Direction::In,
    };
    let failing = of(db, touchpoint).await?.into_iter().filter(is_beyond_test);
    Ok(failing.map(|Health { cause, detail, .. }| JobError { cause, detail }).collect())
}

/// The lasting failures of a domain; without one, of all.
pub async fn lasting(db: &Db, domain: Option<&str>) -> Result<Vec<Health>> {
    select(db, "is_lasting = 1 AND $1 IN ('', e.domain)", domain.unwrap_or_default()).await
}

/// A touchpoint's log, newest first.
pub async fn log(db: &Db, touchpoint: &str) -> Result<Vec<LoggedRequest>> {
    let sql = format!(
        "SELECT {} FROM exchange e WHERE touchpoint = $1 ORDER BY made_at DESC",
        LoggedRequest::columns("e")
    );
    db.all(&sql, args![touchpoint]).await
}
