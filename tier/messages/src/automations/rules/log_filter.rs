//! Filters the automation log through an index that has its runs in order, so a page costs the same in a log of any
//! length.

use crate::ConversationId;
use crate::automations::rule_runs::State;
use crate::sql::Statement;

/// The rule runs to list. An empty field matches everything.
#[derive(Debug, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "RuleLogRequest")]
pub struct Filter {
    /// One rule run.
    pub id: String,
    /// A rule.
    pub rule: String,
    /// A conversation.
    pub conversation: ConversationId,
    /// The connection of one of its action runs.
    pub connection: String,
    /// Its state; with a connection, that of its action run there.
    pub state: Option<State>,
    /// `next` of the previous page.
    pub before: String,
}

/// A column, and the value that it must have.
#[derive(Clone, Copy)]
struct Term<'a> {
    column: &'static str,
    value: &'a str,
}

impl Filter {
    /// Selects the ids, newest first. Those of a rule or a connection may be of another domain, but then all are.
    pub(super) fn push_ids(&self, select: &mut Statement, domain: &str) {
        if !self.id.is_empty() || !self.conversation.is_empty() {
            self.push_few(select, domain);
        } else if self.connection.is_empty() {
            self.push_rule_runs(select, domain);
        } else {
            self.push_action_runs(select);
        }
    }

    fn state_word(&self) -> &'static str {
        self.state.map_or("", State::word)
    }

    /// `|| ''` keeps the planner from the wider indexes.
    fn push_few(&self, select: &mut Statement, domain: &str) {
        select.push("SELECT id FROM firing WHERE domain || '' = ?", args![domain]);
        select.filter("id = ?", &self.id);
        select.filter("conversation = ?", &self.conversation);
        select.filter("rule || '' = ?", &self.rule);
        if self.connection.is_empty() {
            select.filter("state || '' = ?", self.state_word());
        } else {
            let sql =
                "AND EXISTS (SELECT 1 FROM deed d WHERE d.firing = firing.id AND d.connection || '' = ?";
            select.push(sql, args![self.connection]);
            select.filter("d.state || '' = ?", self.state_word());
            select.push(")", args![]);
        }
        select.filter("id < ?", &self.before);
        select.push("ORDER BY id DESC", args![]);
    }

    fn push_rule_runs(&self, select: &mut Statement, domain: &str) {
        let mut key = match self.rule.as_str() {
            "" => Term { column: "domain", value: domain },
            rule => Term { column: "rule", value: rule },
        };
        select.push("SELECT id FROM firing WHERE TRUE", args![]);
        if let Some(state) = self.state {
            select.push(&format!("AND {} = ?", key.column), args![key.value]);
            key = Term { column: "state", value: state.word() };
        }
        self.push_range(select, key, "id");
        select.push(&format!("ORDER BY {} DESC, id DESC", key.column), args![]);
    }

    fn push_action_runs(&self, select: &mut Statement) {
        let connection = Term { column: "connection", value: &self.connection };
        let state = Term { column: "state", value: self.state_word() };
        // Nearly all action runs are done, so that state narrows less than a rule does.
        let is_by_state = self.state.is_some_and(|state| state != State::Done || self.rule.is_empty());
        let (other, key) = if is_by_state { (connection, state) } else { (state, connection) };
        select.push("SELECT firing FROM deed WHERE TRUE", args![]);
        select.filter("rule = ?", &self.rule);
        select.filter(&format!("{} = ?", other.column), other.value);
        self.push_range(select, key, "firing");
        select.push(&format!("GROUP BY {0}, firing ORDER BY {0} DESC, firing DESC", key.column), args![]);
    }

    /// An index's last column before the id, as a range of one value. With `=` the column would drop out of the order,
    /// and PostgreSQL could walk the primary key through the whole log, in search of a rule that has long been off.
    fn push_range(&self, select: &mut Statement, Term { column, value }: Term<'_>, id: &str) {
        select.push(&format!("AND {column} >= ?"), args![value]);
        match self.before.as_str() {
            "" => select.push(&format!("AND {column} <= ?"), args![value]),
            before => select.push(&format!("AND ({column}, {id}) < (?, ?)"), args![value, before]),
        }
    }
}
