//! Action runs: the stored state of each action of a rule run.

use super::encryption::LogCipher;
use super::rule_run::RuleRun;
use super::state::State;
use crate::base::jobs::{self, JobError};
use crate::delivery::outbox::Task;
use crate::sql::Json;
use crate::{ConversationId, Db, Result, Tx, Write, new_id};
use automations::{LoggedRequest, Request};
use flows::action::Action;

/// The last requests that an action run keeps.
const LOGGED_REQUESTS_MAX: usize = 12;
/// A post or e-mail that waits for another service holds up later ones no longer than this: they may be alerts.
const HOLDS_UP_MS_MAX: i64 = 60_000;

record! {
    /// One action of a rule run.
    pub struct ActionRun in "deed" {
        pub id: String,
        pub rule_run as "firing": String,
        pub position: i64,
        pub domain: String,
        pub rule: String,
        pub conversation: ConversationId,
        pub connection: String,
        pub kind: String,
        pub action: Json<Action>,
        pub state: State,
        pub cause: String,
        pub job: String,
        pub waits_for: String,
        pub(crate) edition: i64,
        pub(crate) request_key: String,
        pub tries: i64,
        pub queued_at: i64,
        pub ended_at: Option<i64>,
        detail: Vec<u8>,
        request: Vec<u8>,
        exchanges: Vec<u8>,
    }
}

impl ActionRun {
    /// Creates an action run without storing it.
    pub(crate) fn new(rule_run: &RuleRun, position: i64) -> Self {
        Self {
            id: new_id(),
            rule_run: rule_run.id.clone(),
            position,
            domain: rule_run.domain.clone(),
            rule: rule_run.rule.clone(),
            conversation: rule_run.conversation.clone(),
            ..Self::default()
        }
    }

    /// An action run by its id, unless it has expired or was erased.
    pub async fn find(db: &Db, id: &str) -> Result<Option<Self>> {
        db.one(&format!("SELECT {} FROM deed WHERE id = $1", Self::columns("deed")), args![id]).await
    }

    /// The action runs that wait for this one.
    pub(crate) async fn followers(&self, db: &Db) -> Result<Vec<Self>> {
        let columns = Self::columns("deed");
        let sql =
            format!("SELECT {columns} FROM deed WHERE firing = $1 AND waits_for = $2 ORDER BY position");
        db.all(&sql, args![self.rule_run, self.id]).await
    }

    /// The service's error text from the last failed attempt.
    pub fn detail(&self, cipher: &LogCipher) -> Result<String> {
        Ok(cipher.decrypt(&self.id, "detail", &self.detail)?.unwrap_or_default())
    }

    /// Its request, from its first attempt on.
    pub fn request(&self, cipher: &LogCipher) -> Result<Option<Request>> {
        cipher.decrypt(&self.id, "request", &self.request)
    }

    /// Its last requests, oldest first.
    pub fn exchanges(&self, cipher: &LogCipher) -> Result<Vec<LoggedRequest>> {
        Ok(cipher.decrypt(&self.id, "exchanges", &self.exchanges)?.unwrap_or_default())
    }

    /// Whether it needs no connection.
    pub(crate) fn is_local(&self) -> bool {
        self.action.connection().is_none()
    }

    /// Whether it is a post or an e-mail. Its service cannot recognise a repeat.
    pub(crate) fn is_announcement(&self) -> bool {
        matches!(*self.action, Action::Slack(_) | Action::Mail(_))
    }

    /// The idempotency key, by which a service recognises a repeat. It changes when the action is edited.
    pub(crate) fn request_id(&self) -> String {
        let key = if self.request_key.is_empty() { &self.id } else { &self.request_key };
        match self.edition {
            0 => key.clone(),
            edition => format!("{key}-{edition}"),
        }
    }

    pub(crate) fn has_request(&self) -> bool {
        !self.request.is_empty()
    }

    pub(crate) fn set_request(&mut self, cipher: &LogCipher, request: &Request) {
        self.request = cipher.encrypt(&self.id, "request", request);
    }

    pub(crate) fn set_job_error(&mut self, cipher: &LogCipher, JobError { cause, detail }: JobError) {
        self.cause = cause;
        self.detail =
            if detail.is_empty() { Vec::new() } else { cipher.encrypt(&self.id, "detail", &detail) };
    }

    pub(crate) fn log_requests(&mut self, cipher: &LogCipher, new: Vec<LoggedRequest>) -> Result {
        let mut all = self.exchanges(cipher)?;
        all.extend(new);
        self.exchanges =
            cipher.encrypt(&self.id, "exchanges", &&all[all.len().saturating_sub(LOGGED_REQUESTS_MAX)..]);
        Ok(())
    }

    /// Stores it as waiting to do an action, after another action run if `waits_for` has an id.
    ///
    /// A request gets its job at once, but held: so a connection gets a thread's requests in the order of their trigger
    /// events.
    pub(crate) async fn queue(
        &mut self,
        tx: &mut Tx,
        rule_run: &RuleRun,
        action: Action,
        waits_for: &str,
    ) -> Result {
        action.kind().clone_into(&mut self.kind);
        action.connection().unwrap_or_default().clone_into(&mut self.connection);
        waits_for.clone_into(&mut self.waits_for);
        self.action = Json(action);
        self.request.clear();
        (self.state, self.queued_at, self.ended_at) = (State::Waiting, tx.now(), None);
        (self.cause, self.detail) = Default::default();
        if !self.is_local() {
            let task = Task::RunRemoteAction(self.id.clone());
            let place = task.place_for(tx, &rule_run.trigger_event, &self.connection).await?;
            let yields_at = self.is_announcement().then(|| tx.now() + HOLDS_UP_MS_MAX);
            self.job = jobs::push_held(tx, &place, &task, yields_at).await?;
        }
        self.save(tx).await
    }

    pub(crate) async fn save(&self, tx: &Tx) -> Result {
        let changed = [
            "connection",
            "kind",
            "action",
            "state",
            "cause",
            "job",
            "waits_for",
            "tries",
            "queued_at",
            "ended_at",
            "detail",
            "request",
            "exchanges",
            "edition",
        ];
        Write::insert_record(self).on_conflict_update("id", &changed).run(tx).await
    }
}
