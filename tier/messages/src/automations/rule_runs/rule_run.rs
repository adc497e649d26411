//! Rule runs: one row each time that a rule or a flow step is triggered.

use super::encryption::LogCipher;
use super::state::State;
use crate::automations::rule_failure::RuleFailure;
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::sql::Json;
use crate::{ConversationId, DAY_MS, Db, Result, Tx, Write, new_id};
use flows::facts::Variables;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::LazyLock;

const HOUR_MS: i64 = DAY_MS / 24;

static RULE_RUNS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Runs of rules and of flows' actions, by event and outcome.";
    meter.u64_counter("centralita.automation.firings").with_description(about).build()
});

fn count(event: Event, state: State, rule_runs: u64) {
    let outcome = if state == State::Waiting { "fired" } else { state.word() };
    RULE_RUNS.add(rule_runs, &[KeyValue::new("event", event.word()), KeyValue::new("outcome", outcome)]);
}

/// Creates each series at zero, because a rate misses the first increase of a new series.
pub(crate) fn start_counting() {
    for event in Event::ALL {
        [State::Waiting, State::Failed, State::Stopped].into_iter().for_each(|state| count(event, state, 0));
    }
}

record! {
    /// One run of a rule, or of a flow's step.
    pub struct RuleRun in "firing" {
        pub id: String,
        pub domain: String,
        pub rule: String,
        pub flow: String,
        pub name: String,
        pub event: String,
        pub conversation: ConversationId,
        pub(crate) customer: String,
        pub trigger_event as "occasion": Json<TriggerEvent>,
        pub fired_at: i64,
        pub fired_by: String,
        pub(crate) turn: Option<i64>,
        pub state: State,
        pub cause: String,
        detail: Vec<u8>,
        variables: Vec<u8>,
    }
}

impl RuleRun {
    /// Creates a rule run without storing it.
    pub(crate) fn new(trigger_event: &TriggerEvent, name: &str, at: i64) -> Self {
        Self {
            id: new_id(),
            domain: trigger_event.domain.clone(),
            name: name.to_owned(),
            event: trigger_event.event.word().to_owned(),
            conversation: trigger_event.conversation.clone(),
            trigger_event: Json(trigger_event.clone()),
            fired_at: at,
            ..Self::default()
        }
    }

    /// A rule run by its id, unless it has expired or was erased.
    pub async fn find(db: &Db, id: &str) -> Result<Option<Self>> {
        db.one(&format!("SELECT {} FROM firing WHERE id = $1", Self::columns("firing")), args![id]).await
    }

    /// The error of its condition.
    pub fn detail(&self, cipher: &LogCipher) -> Result<String> {
        Ok(cipher.decrypt(&self.id, "detail", &self.detail)?.unwrap_or_default())
    }

    /// The variables that its flow had at the step.
    pub(crate) fn variables(&self, cipher: &LogCipher) -> Result<Option<Variables>> {
        cipher.decrypt(&self.id, "variables", &self.variables)
    }

    pub(super) fn set_variables(&mut self, cipher: &LogCipher, variables: &Variables) {
        self.variables = cipher.encrypt(&self.id, "variables", variables);
    }

    /// Ends the run without any action, because its condition has this error.
    pub(crate) fn fail(&mut self, cipher: &LogCipher, error: &str) {
        (self.state, self.cause) = (State::Failed, RuleFailure::Condition.word().to_owned());
        self.detail = cipher.encrypt(&self.id, "detail", &error);
    }

    /// Ends the run without any action, because its rule has fired too often.
    pub(crate) fn stop(&mut self) {
        (self.state, self.cause) = (State::Stopped, RuleFailure::TooOften.word().to_owned());
    }

    pub(crate) async fn insert(&self, tx: &mut Tx) -> Result {
        Write::insert_record(self).run(tx).await?;
        if !self.rule.is_empty() {
            let row = values![rule = self.rule, hour = self.fired_at / HOUR_MS, firings = 1];
            let upsert = Write::insert("rule_hour", row)
                .on_conflict_update("rule, hour", &[])
                .set("firings = rule_hour.firings + 1");
            tx.write_last(format!("rule_hour {}", self.rule), move |tx| Box::pin(upsert.run(tx)));
        }
        let (event, state) = (self.trigger_event.event, self.state);
        tx.after_commit(move || count(event, state, 1));
        Ok(())
    }

    /// Derives its state from the states of its action runs, and stores it.
    pub(crate) async fn update_state(&self, tx: &Tx) -> Result {
        let states: Vec<State> = tx.all("SELECT state FROM deed WHERE firing = $1", args![self.id]).await?;
        let sql = "UPDATE firing SET state = $2 WHERE id = $1 AND state <> $2";
        tx.run(sql, args![self.id, State::of_all(&states)]).await
    }
}
