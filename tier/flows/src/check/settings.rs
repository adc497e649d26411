//! The checks of one step's settings.

use crate::Fault;
use crate::action::check::findings;
use crate::facts::Fields;
use crate::format::{Accept, Act, Action, Assign, Expected, LookUp, Question, SendLink, Step};
use crate::limits::{
    ACTION_MAX_S, CHOICES_MAX, ENTRIES_MAX, LINK_TEXT_MAX, LOOK_UP_MAX_S, NAME_MAX, PAGE_MAX, TARGETS_MAX,
    TEXT_MAX, WAIT_MAX_S,
};
use crate::plain::plain;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

const PAUSE_S: RangeInclusive<u32> = 0..=60;
/// Bytes of a skill's name in the cluster.
const SKILL_MAX: usize = 64;
/// The client sets these.
const OWN_HEADERS: [&str; 6] =
    ["host", "content-length", "content-type", "transfer-encoding", "connection", "idempotency-key"];
/// Parts of the names of headers that carry secrets.
const SECRET_HEADERS: [&str; 5] = ["authorization", "cookie", "key", "token", "secret"];

/// The faults found so far.
#[derive(Default)]
pub(crate) struct Check {
    pub(crate) faults: Vec<Fault>,
}

impl Check {
    pub(crate) fn unless(&mut self, is_right: bool, fault: Fault) {
        if !is_right {
            self.faults.push(fault);
        }
    }

    /// A required text.
    pub(crate) fn text(&mut self, field: &'static str, text: &str, max: usize) {
        self.unless(!text.trim().is_empty(), Fault::Missing { field });
        self.length(field, text, max);
    }

    pub(crate) fn length(&mut self, field: &'static str, text: &str, max: usize) {
        self.unless(text.chars().count() <= max, Fault::TooLong { field, max });
    }

    pub(crate) fn count(&mut self, field: &'static str, count: usize, max: usize) {
        self.unless(count <= max, Fault::TooMany { field, max });
    }

    pub(crate) fn range(&mut self, field: &'static str, value: u32, range: RangeInclusive<u32>) {
        self.unless(
            range.contains(&value),
            Fault::OutOfRange { field, min: *range.start(), max: *range.end() },
        );
    }

    pub(crate) fn distinct(&mut self, names: impl Iterator<Item = String>) {
        let mut seen = BTreeSet::new();
        for name in names {
            self.unless(seen.insert(name.clone()), Fault::Twice { name });
        }
    }

    fn names<'a>(
        &mut self,
        field: &'static str,
        names: impl ExactSizeIterator<Item = &'a String>,
        max: usize,
    ) {
        self.unless(names.len() > 0, Fault::Missing { field });
        self.count(field, names.len(), max);
        names.for_each(|name| self.text(field, name, NAME_MAX));
    }

    fn question(&mut self, question: &Question) {
        self.text("text", &question.text, TEXT_MAX);
        self.length("retry", &question.retry, TEXT_MAX);
        self.range("tries", question.tries, 1..=10);
        self.range("timeout_s", question.timeout_s, 1..=WAIT_MAX_S);
        self.range("pause_s", question.pause_s, PAUSE_S);
        self.unless(question.min.zip(question.max).is_none_or(|(min, max)| min <= max), Fault::EmptyRange);
        if question.expects == Expected::Choice {
            self.names("choices", question.choices.iter(), CHOICES_MAX);
            self.distinct(question.choices.iter().map(|label| plain(label)));
        }
    }

    fn look_up(&mut self, look_up: &LookUp) {
        self.unless(has_fixed_host(look_up), Fault::BadAddress);
        self.length("address", &look_up.address, TEXT_MAX);
        self.range("timeout_s", look_up.timeout_s, 1..=LOOK_UP_MAX_S);
        for (field, entries) in
            [("headers", &look_up.headers), ("body", &look_up.body), ("save", &look_up.save)]
        {
            self.count(field, entries.len(), ENTRIES_MAX);
            entries.values().for_each(|value| self.length(field, value, TEXT_MAX));
        }
        self.headers(&look_up.headers);
    }

    pub(crate) fn headers(&mut self, headers: &Fields) {
        for (name, value) in headers {
            let lower = name.to_ascii_lowercase();
            let is_token = !name.is_empty()
                && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
            self.unless(
                is_token && !OWN_HEADERS.contains(&lower.as_str()),
                Fault::BadHeader { name: name.clone() },
            );
            // A blank there is the customer's own session.
            let is_secret = SECRET_HEADERS.iter().any(|part| lower.contains(part)) && !value.contains('{');
            self.unless(!is_secret, Fault::Secret { name: name.clone() });
        }
    }

    fn act(&mut self, act: &Act) {
        self.faults.extend(findings(&act.action).into_faults().map(|(_, fault)| fault));
        self.range("wait_s", act.wait_s, 0..=ACTION_MAX_S);
        self.unless(act.variable.is_empty() || act.wait_s > 0, Fault::VariableWithoutWait);
    }

    fn assign(&mut self, assign: &Assign) {
        self.count("queues", assign.queues.len(), TARGETS_MAX);
        self.count("skills", assign.skills.len(), TARGETS_MAX);
        self.distinct(assign.queues.iter().cloned());
        self.distinct(assign.skills.iter().cloned());
        assign.queues.iter().for_each(|queue| self.text("queues", queue, usize::MAX));
        assign.skills.iter().for_each(|skill| self.text("skills", skill, SKILL_MAX));
        self.unless(assign.skills.is_empty() || assign.agent.is_empty(), Fault::SkillsAndAgent);
        let is_for_all = assign.skills.is_empty() && assign.agent.is_empty();
        self.unless(is_for_all || assign.accept != Accept::Inbox, Fault::InboxForAll);
        self.range("insist_s", assign.insist_s, 0..=86_400);
        self.range("ring_s", assign.ring_s, 1..=600);
        self.range("wait_s", assign.wait_s, 0..=WAIT_MAX_S);
    }

    fn send_link(&mut self, send: &SendLink) {
        self.text("sender", &send.sender, usize::MAX);
        self.text("text", &send.text, LINK_TEXT_MAX);
        self.text("leads_to", &send.leads_to, usize::MAX);
        self.length("page", &send.page, PAGE_MAX);
        self.unless(send.page.is_empty() || is_page(&send.page), Fault::BadPage);
    }
}

/// The link's token becomes the address's fragment.
fn is_page(address: &str) -> bool {
    !host(address).is_empty() && !address.contains(char::is_whitespace) && !address.contains('#')
}

/// Empty unless the address is one of the web.
fn host(address: &str) -> &str {
    let rest = address.strip_prefix("https://").or_else(|| address.strip_prefix("http://"));
    rest.and_then(|rest| rest.split(['/', '?']).next()).unwrap_or_default()
}

/// Whether no blank can choose the server.
fn has_fixed_host(LookUp { connection, address, .. }: &LookUp) -> bool {
    if !connection.is_empty() {
        return is_path(address);
    }
    let host = host(address);
    !has_spaces(address) && !host.is_empty() && !host.contains(['{', '@', '#'])
}

/// Whether a text can follow a connection's address.
pub(crate) fn is_path(text: &str) -> bool {
    let before_query = text.split('?').next().unwrap_or_default();
    !has_spaces(text) && !before_query.contains("://")
}

/// A blank may have spaces in its default.
fn has_spaces(address: &str) -> bool {
    address.contains(char::is_whitespace) && !address.contains('{')
}

pub(super) fn faults(step: &Step) -> Vec<Fault> {
    let mut check = Check::default();
    check.text("name", &step.name, NAME_MAX);
    check.distinct(step.possible_exits().iter().map(|exit| exit.name.to_owned()));
    match &step.action {
        Action::Message(message) => {
            check.text("text", &message.text, TEXT_MAX);
            if !message.buttons.is_empty() {
                check.names("buttons", message.buttons.iter(), CHOICES_MAX);
            }
        }
        Action::Question(question) => check.question(question),
        Action::Condition(condition) => {
            check.names("branches", condition.branches.iter().map(|branch| &branch.name), ENTRIES_MAX);
            condition.branches.iter().for_each(|branch| check.text("when", &branch.when, usize::MAX));
        }
        Action::Split(split) => {
            check.names("shares", split.shares.iter().map(|share| &share.name), ENTRIES_MAX);
            let sum = split.shares.iter().fold(0, |sum, share| share.percent.saturating_add(sum));
            check.unless(sum == 100, Fault::Shares { sum });
        }
        Action::Hours(hours) => check.text("queue", &hours.queue, usize::MAX),
        Action::Set(set) => {
            check.text("field", &set.field, NAME_MAX);
            check.length("value", &set.value, TEXT_MAX);
            check.unless(
                !set.is_expression || !set.value.trim().is_empty(),
                Fault::Missing { field: "value" },
            );
        }
        Action::LookUp(look_up) => check.look_up(look_up),
        Action::Act(act) => check.act(act),
        Action::Wait(wait) => check.range("wait_s", wait.wait_s, 1..=WAIT_MAX_S),
        Action::Bot(bot) => {
            check.text("bot", &bot.bot, usize::MAX);
            check.length("text", &bot.text, TEXT_MAX);
            check.text("person", &bot.person, NAME_MAX);
            check.range("turns_max", bot.turns_max, 1..=100);
            check.range("timeout_s", bot.timeout_s, 1..=WAIT_MAX_S);
            check.range("pause_s", bot.pause_s, PAUSE_S);
        }
        Action::SubFlow(sub_flow) => check.text("flow", &sub_flow.flow, usize::MAX),
        Action::Assign(assign) => check.assign(assign),
        Action::Close(close) => {
            check.length("text", &close.text, TEXT_MAX);
            check.length("disposition", &close.disposition, NAME_MAX);
        }
        Action::SendLink(send) => check.send_link(send),
        Action::Callback(_) | Action::Return(_) => {}
    }
    check.faults
}
