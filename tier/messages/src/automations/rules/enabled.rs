//! Finds the enabled rules that an event triggers.

use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::sql::Json;
use crate::{Db, Result};
use flows::rule::{Rule, Trigger};

record! {
    /// An enabled rule.
    pub struct EnabledRule {
        pub(super) id: String,
        pub(super) domain: String,
        pub(super) content: Json<Rule>,
        pub(super) armed_at: i64,
    }
}

impl EnabledRule {
    /// A rule by its id, if it is enabled.
    pub(super) async fn find(db: &Db, id: &str) -> Result<Option<Self>> {
        let sql = format!("SELECT {} FROM rule WHERE id = $1 AND is_enabled = 1", Self::columns("rule"));
        db.one(&sql, args![id]).await
    }

    /// Those of all domains that wait for an event.
    pub(super) async fn all(db: &Db, event: Event) -> Result<Vec<Self>> {
        let sql = format!("SELECT {} FROM rule WHERE event = $1 AND is_enabled = 1", Self::columns("rule"));
        Ok(db.cached().even_if_empty().all(&sql, args![event.word()]).await?.to_vec())
    }

    /// The rules that an event triggers, in their order. The store recorded the event at `noted_at`.
    pub(super) async fn triggered_by(
        db: &Db,
        trigger_event: &TriggerEvent,
        noted_at: i64,
    ) -> Result<Vec<Self>> {
        let sql = format!(
            "SELECT {} FROM rule WHERE domain = $1 AND event = $2 AND is_enabled = 1 AND armed_at <= $3
            ORDER BY position, id",
            Self::columns("rule")
        );
        let row =
            args![trigger_event.domain, trigger_event.event.word(), trigger_event.enabled_before(noted_at)];
        let mut rules: Vec<Self> = db.all(&sql, row).await?;
        rules.retain(|rule| match &rule.content.trigger {
            Trigger::Overdue { after_s } => trigger_event.overdue_s == Some(*after_s),
            Trigger::StateChanged { state } => state.is_empty() || trigger_event.is_in_state(state),
            Trigger::FieldChanged { field } => field.is_empty() || trigger_event.fields.contains(field),
            Trigger::Deadline { is_missed } => {
                trigger_event.deadline.as_ref().is_some_and(|deadline| deadline.is_missed == *is_missed)
            }
            Trigger::TimePassed { state, after_s } => {
                trigger_event.is_in_state(state) && trigger_event.passed_s == Some(*after_s)
            }
            Trigger::Queue { .. } => trigger_event.alarm.as_ref().is_some_and(|alarm| alarm.rule == rule.id),
            _ => true,
        });
        Ok(rules)
    }
}
