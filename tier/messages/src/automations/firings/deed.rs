//! Deeds.

use super::firing::Firing;
use super::seal::Seal;
use super::state::State;
use crate::base::jobs::{self, Setback};
use crate::delivery::outbox::Task;
use crate::sql::Json;
use crate::{ConversationId, Db, Result, Tx, new_id};
use automations::{Exchange, Request};
use flows::action::Action;

/// The last exchanges that a deed keeps.
const EXCHANGES_MAX: usize = 12;
/// A post or mail that waits for another service holds up later ones no longer than this: they may be alerts.
const HOLDS_UP_MS_MAX: i64 = 60_000;

record! {
    /// One action of a firing.
    pub struct Deed {
        pub id: String,
        pub firing: String,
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

impl Deed {
    /// One that is not stored yet.
    pub(crate) fn new(firing: &Firing, position: i64) -> Self {
        Self {
            id: new_id(),
            firing: firing.id.clone(),
            position,
            domain: firing.domain.clone(),
            rule: firing.rule.clone(),
            conversation: firing.conversation.clone(),
            ..Self::default()
        }
    }

    /// A deed by its id, unless it has expired or was erased.
    pub async fn find(db: &Db, id: &str) -> Result<Option<Self>> {
        db.one(&format!("SELECT {} FROM deed WHERE id = $1", Self::columns("deed")), args![id]).await
    }

    /// The deeds that wait for this one.
    pub(crate) async fn followers(&self, db: &Db) -> Result<Vec<Self>> {
        let columns = Self::columns("deed");
        let sql =
            format!("SELECT {columns} FROM deed WHERE firing = $1 AND waits_for = $2 ORDER BY position");
        db.all(&sql, args![self.firing, self.id]).await
    }

    /// The service's words on its last setback.
    pub fn detail(&self, seal: &Seal) -> Result<String> {
        Ok(seal.open(&self.id, "detail", &self.detail)?.unwrap_or_default())
    }

    /// Its request, from its first try on.
    pub fn request(&self, seal: &Seal) -> Result<Option<Request>> {
        seal.open(&self.id, "request", &self.request)
    }

    /// Its last exchanges, oldest first.
    pub fn exchanges(&self, seal: &Seal) -> Result<Vec<Exchange>> {
        Ok(seal.open(&self.id, "exchanges", &self.exchanges)?.unwrap_or_default())
    }

    /// Whether it needs no connection.
    pub(crate) fn is_local(&self) -> bool {
        self.action.connection().is_none()
    }

    /// Whether it is a post or a mail. Its service cannot recognise a repeat.
    pub(crate) fn is_announcement(&self) -> bool {
        matches!(*self.action, Action::Slack(_) | Action::Mail(_))
    }

    /// The id by which a service knows a repeat. A changed action is no repeat.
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

    pub(crate) fn set_request(&mut self, seal: &Seal, request: &Request) {
        self.request = seal.close(&self.id, "request", request);
    }

    pub(crate) fn set_setback(&mut self, seal: &Seal, Setback { cause, detail }: Setback) {
        self.cause = cause;
        self.detail = if detail.is_empty() { Vec::new() } else { seal.close(&self.id, "detail", &detail) };
    }

    pub(crate) fn add_exchanges(&mut self, seal: &Seal, new: Vec<Exchange>) -> Result {
        let mut all = self.exchanges(seal)?;
        all.extend(new);
        self.exchanges = seal.close(&self.id, "exchanges", &&all[all.len().saturating_sub(EXCHANGES_MAX)..]);
        Ok(())
    }

    /// Stores it as waiting to do an action, after another deed if `waits_for` has an id.
    ///
    /// A request gets its job at once, but held: so a connection gets a thread's requests in the order of their occasions.
    pub(crate) async fn queue(
        &mut self,
        tx: &mut Tx,
        firing: &Firing,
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
            let task = Task::Perform(self.id.clone());
            let place = task.place_for(tx, &firing.occasion, &self.connection).await?;
            let yields_at = self.is_announcement().then(|| tx.now() + HOLDS_UP_MS_MAX);
            self.job = jobs::push_held(tx, &place, &task, yields_at).await?;
        }
        self.save(tx).await
    }

    pub(crate) async fn save(&self, tx: &Tx) -> Result {
        let sql =
            "INSERT INTO deed (id, firing, position, domain, rule, conversation, connection, kind, action,
                state, cause, job, waits_for, tries, queued_at, ended_at, detail, request, exchanges, edition, request_key)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21)
            ON CONFLICT (id) DO UPDATE SET connection = $7, kind = $8, action = $9, state = $10, cause = $11,
                job = $12, waits_for = $13, tries = $14, queued_at = $15, ended_at = $16,
                detail = $17, request = $18, exchanges = $19, edition = $20";
        let place = args![self.id, self.firing, self.position, self.domain, self.rule, self.conversation];
        let work = args![self.connection, self.kind, self.action, self.state, self.cause];
        let progress = args![self.job, self.waits_for, self.tries, self.queued_at, self.ended_at];
        let sealed = args![self.detail, self.request, self.exchanges];
        tx.run(sql, [place, work, progress, sealed, args![self.edition, self.request_key]].concat()).await
    }
}
