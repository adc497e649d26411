//! Advances a rule run from one action to the next.

use super::enabled::EnabledRule;
use super::local_actions::{self, Refusal};
use super::{case_actions, context, metrics};
use crate::automations::connections::health;
use crate::automations::rule_runs::{ActionRun, LogCipher, RequestKeys, RuleFailure, RuleRun, State};
use crate::automations::triggers;
use crate::base::jobs::{self, JobError};
use crate::conversations::threads::{self, Thread};
use crate::delivery::delivery_status;
use crate::self_service::runs;
use crate::{Result, Tx};
use flows::action::Action;
use flows::rule::Context;
use std::collections::VecDeque;

/// The end of an action run.
pub(super) enum End {
    /// With the id of its ticket or case, if it has one.
    Done(String),
    Failed(JobError),
    Unclear(JobError),
}

impl From<RuleFailure> for End {
    fn from(rule_failure: RuleFailure) -> Self {
        Self::Failed(local_actions::job_error(rule_failure, ""))
    }
}

/// A rule run under its lock.
pub(super) struct Progress<'a> {
    pub(super) tx: &'a mut Tx,
    pub(super) rule_run: RuleRun,
    pub(super) cipher: LogCipher,
    thread: Option<Thread>,
    base_url: &'a str,
}

impl<'a> Progress<'a> {
    /// Locks a rule run: by its thread, or else by its id.
    pub(super) async fn lock(tx: &'a mut Tx, rule_run: RuleRun, base_url: &'a str) -> Result<Self> {
        if rule_run.conversation.is_empty() {
            tx.exclusively(&rule_run.id).await?;
            return Ok(Self { tx, rule_run, cipher: LogCipher::default(), thread: None, base_url });
        }
        let thread = threads::lock(tx, &rule_run.trigger_event.thread).await?;
        let cipher = LogCipher::of_thread(tx, &thread)?;
        Ok(Self { tx, rule_run, cipher, thread: Some(thread), base_url })
    }

    /// Locks the rule run of an action run, then reads both. `None` if they have expired or were erased.
    pub(super) async fn of_action_run(
        tx: &'a mut Tx,
        id: &str,
        base_url: &'a str,
    ) -> Result<Option<(Self, ActionRun)>> {
        let rule_run: Option<String> = tx.one("SELECT firing FROM deed WHERE id = $1", args![id]).await?;
        let Some(rule_run) = RuleRun::find(tx, &rule_run.unwrap_or_default()).await? else { return Ok(None) };
        let mut progress = Self::lock(tx, rule_run, base_url).await?;
        let rule_run = RuleRun::find(progress.tx, &progress.rule_run.id).await?;
        let Some((rule_run, action_run)) = rule_run.zip(ActionRun::find(progress.tx, id).await?) else {
            return Ok(None);
        };
        progress.rule_run = rule_run;
        Ok(Some((progress, action_run)))
    }

    /// Stores a new rule run with an action run for each action, and starts the first.
    pub(super) async fn begin(&mut self, actions: &[Action]) -> Result {
        self.begin_those(actions, |_| true).await
    }

    /// The same for some of the actions, which keep their positions.
    pub(super) async fn begin_those(&mut self, actions: &[Action], is_wanted: fn(&Action) -> bool) -> Result {
        self.rule_run.insert(self.tx).await?;
        let keys = RequestKeys::of_rule(self.tx, &self.rule_run, actions).await?;
        let mut action_runs: Vec<ActionRun> = Vec::new();
        for (position, action) in (0..).zip(actions).filter(|(_, action)| is_wanted(action)) {
            let mut action_run = ActionRun::new(&self.rule_run, position);
            action_run.request_key = keys.key(self.tx, position, action);
            let before = action_runs.last().map_or("", |before| &before.id);
            action_run.queue(self.tx, &self.rule_run, action.clone(), before).await?;
            action_runs.push(action_run);
        }
        action_runs.truncate(1);
        self.start(action_runs).await
    }

    /// Starts action runs that wait for no other. One that needs no connection ends here, and starts those after it.
    pub(super) async fn start(&mut self, action_runs: Vec<ActionRun>) -> Result {
        let mut ready = VecDeque::from(action_runs);
        while let Some(mut action_run) = ready.pop_front() {
            action_run.waits_for.clear();
            if action_run.is_local() {
                let end = self.run_local_action(&mut action_run).await?;
                ready.extend(self.close(action_run, end).await?);
            } else {
                jobs::release(self.tx, &action_run.job).await?;
                action_run.save(self.tx).await?;
            }
        }
        self.show().await
    }

    /// Ends an action run, and starts those after it: one that has failed stops no other.
    pub(super) async fn end(&mut self, action_run: ActionRun, end: End) -> Result {
        let followers = self.close(action_run, end).await?;
        self.start(followers).await
    }

    /// Brings the rule run's state up to date, and notifies the desk.
    pub(super) async fn show(&mut self) -> Result {
        if self.rule_run.cause.is_empty() {
            self.rule_run.update_state(self.tx).await?;
        }
        match &self.thread {
            Some(thread) => delivery_status::next_change(self.tx, thread).await.map(drop),
            None => Ok(()),
        }
    }

    /// Whether its rule was disabled or deleted.
    pub(super) async fn is_cancelled(&self) -> Result<bool> {
        Ok(!self.rule_run.rule.is_empty() && EnabledRule::find(self.tx, &self.rule_run.rule).await?.is_none())
    }

    /// The context for one of its actions.
    pub(super) async fn context(&self, action: &Action) -> Result<Context> {
        let mut context =
            context::read(self.tx, &self.rule_run.trigger_event, action.needs(), self.base_url).await?;
        if let Some(variables) = self.rule_run.variables(&self.cipher)? {
            context.vars = variables;
        }
        Ok(context)
    }

    async fn run_local_action(&mut self, action_run: &mut ActionRun) -> Result<End> {
        if self.is_cancelled().await? {
            return Ok(RuleFailure::RuleOff.into());
        }
        action_run.tries += 1;
        let (id, context) = (&action_run.conversation, self.context(&action_run.action).await?);
        let RuleRun { rule, name, fired_by, trigger_event, .. } = &self.rule_run;
        triggers::set_causes(self.tx, trigger_event.caused_by.iter().chain([rule]).cloned().collect());
        let refusal: Refusal = match &*action_run.action {
            Action::Tag(tag) => local_actions::tag(self.tx, id, tag, &context).await?,
            Action::Note(note) => local_actions::note(self.tx, id, name, note, &context).await?,
            Action::Reply(reply) => {
                case_actions::reply(self.tx, id, fired_by, &context.text(&reply.text)).await?
            }
            other => {
                let by = if fired_by.is_empty() { name } else { fired_by };
                case_actions::change(self.tx, id, by, other, &context).await?
            }
        };
        triggers::set_causes(self.tx, Vec::new());
        if !action_run.rule.is_empty() && matches!(*action_run.action, Action::Tag(_)) {
            let rule_failure = refusal.as_ref().and_then(|refusal| RuleFailure::from_word(&refusal.cause));
            health::record_rule_failure(self.tx, &action_run.rule, action_run.position, rule_failure);
        }
        Ok(refusal.map_or(End::Done(String::new()), End::Failed))
    }

    /// Stores an action run's end, and returns the action runs that have waited for it.
    async fn close(&mut self, mut action_run: ActionRun, end: End) -> Result<Vec<ActionRun>> {
        let (state, job_error, result) = match end {
            End::Done(id) => (State::Done, JobError::default(), Ok(id)),
            End::Failed(job_error) => (State::Failed, job_error.clone(), Err(job_error.cause)),
            End::Unclear(job_error) => (State::Unclear, job_error.clone(), Err(job_error.cause)),
        };
        (action_run.state, action_run.ended_at) = (state, Some(self.tx.now()));
        action_run.job.clear();
        action_run.set_job_error(&self.cipher, job_error);
        action_run.save(self.tx).await?;
        metrics::count(self.tx, &action_run, state.word());
        if let Some(turn) = self.rule_run.turn {
            runs::finish_action(self.tx, &action_run.conversation, turn, result).await?;
        }
        action_run.followers(self.tx).await
    }
}
