//! A firing's way from one deed to the next.

use super::armed::Armed;
use super::local::{self, Refusal};
use super::{context, metrics};
use crate::automations::connections::health;
use crate::automations::firings::{Deed, Firing, Obstacle, RequestKeys, Seal, State};
use crate::base::jobs::{self, Setback};
use crate::conversations::threads::{self, Thread};
use crate::delivery::deliveries;
use crate::self_service::runs;
use crate::{Result, Tx};
use flows::action::Action;
use flows::rule::Context;
use std::collections::VecDeque;

/// The end of a deed.
pub(super) enum End {
    /// With the id of its ticket or case, if it has one.
    Done(String),
    Failed(Setback),
    Unclear(Setback),
}

impl From<Obstacle> for End {
    fn from(obstacle: Obstacle) -> Self {
        Self::Failed(local::setback(obstacle, ""))
    }
}

/// A firing under its lock.
pub(super) struct Progress<'a> {
    pub(super) tx: &'a mut Tx,
    pub(super) firing: Firing,
    pub(super) seal: Seal,
    thread: Option<Thread>,
    base_url: &'a str,
}

impl<'a> Progress<'a> {
    /// Locks a firing: by its thread, or else by its id.
    pub(super) async fn lock(tx: &'a mut Tx, firing: Firing, base_url: &'a str) -> Result<Self> {
        if firing.conversation.is_empty() {
            tx.exclusively(&firing.id).await?;
            return Ok(Self { tx, firing, seal: Seal::default(), thread: None, base_url });
        }
        let thread = threads::lock(tx, &firing.occasion.thread).await?;
        let seal = Seal::of_thread(tx, &thread)?;
        Ok(Self { tx, firing, seal, thread: Some(thread), base_url })
    }

    /// Locks the firing of a deed, then reads both. `None` if they have expired or were erased.
    pub(super) async fn of_deed(tx: &'a mut Tx, id: &str, base_url: &'a str) -> Result<Option<(Self, Deed)>> {
        let firing: Option<String> = tx.one("SELECT firing FROM deed WHERE id = $1", args![id]).await?;
        let Some(firing) = Firing::find(tx, &firing.unwrap_or_default()).await? else { return Ok(None) };
        let mut progress = Self::lock(tx, firing, base_url).await?;
        let firing = Firing::find(progress.tx, &progress.firing.id).await?;
        let Some((firing, deed)) = firing.zip(Deed::find(progress.tx, id).await?) else { return Ok(None) };
        progress.firing = firing;
        Ok(Some((progress, deed)))
    }

    /// Stores a new firing with a deed for each action, and starts the first.
    pub(super) async fn begin(&mut self, actions: &[Action]) -> Result {
        self.firing.insert(self.tx).await?;
        let keys = RequestKeys::of_rule(self.tx, &self.firing, actions).await?;
        let mut deeds: Vec<Deed> = Vec::new();
        for (position, action) in (0..).zip(actions) {
            let mut deed = Deed::new(&self.firing, position);
            deed.request_key = keys.key(self.tx, position, action);
            let before = deeds.last().map_or("", |before| &before.id);
            deed.queue(self.tx, &self.firing, action.clone(), before).await?;
            deeds.push(deed);
        }
        deeds.truncate(1);
        self.start(deeds).await
    }

    /// Starts deeds that wait for no other. One that needs no connection ends here, and starts those after it.
    pub(super) async fn start(&mut self, deeds: Vec<Deed>) -> Result {
        let mut ready = VecDeque::from(deeds);
        while let Some(mut deed) = ready.pop_front() {
            deed.waits_for.clear();
            if deed.is_local() {
                let end = self.do_here(&mut deed).await?;
                ready.extend(self.close(deed, end).await?);
            } else {
                jobs::release(self.tx, &deed.job).await?;
                deed.save(self.tx).await?;
            }
        }
        self.show().await
    }

    /// Ends a deed, and starts those after it: one that has failed stops no other.
    pub(super) async fn end(&mut self, deed: Deed, end: End) -> Result {
        let followers = self.close(deed, end).await?;
        self.start(followers).await
    }

    /// Brings the firing's state up to date, and tells the desk.
    pub(super) async fn show(&mut self) -> Result {
        if self.firing.cause.is_empty() {
            self.firing.sum_up(self.tx).await?;
        }
        match &self.thread {
            Some(thread) => deliveries::next_change(self.tx, thread).await.map(drop),
            None => Ok(()),
        }
    }

    /// Whether its rule was disabled or deleted.
    pub(super) async fn is_called_off(&self) -> Result<bool> {
        Ok(!self.firing.rule.is_empty() && Armed::find(self.tx, &self.firing.rule).await?.is_none())
    }

    /// The context for one of its actions.
    pub(super) async fn context(&self, action: &Action) -> Result<Context> {
        let mut context =
            context::read(self.tx, &self.firing.occasion, action.needs(), self.base_url).await?;
        if let Some(variables) = self.firing.variables(&self.seal)? {
            context.vars = variables;
        }
        Ok(context)
    }

    async fn do_here(&mut self, deed: &mut Deed) -> Result<End> {
        if self.is_called_off().await? {
            return Ok(Obstacle::RuleOff.into());
        }
        deed.tries += 1;
        let (id, context) = (&deed.conversation, self.context(&deed.action).await?);
        let refusal: Refusal = match &*deed.action {
            Action::Tag(tag) => local::tag(self.tx, id, tag, &context).await?,
            Action::Priority(action) => local::prioritise(self.tx, id, action.priority.into()).await?,
            Action::Note(note) => local::note(self.tx, id, &self.firing.name, note, &context).await?,
            _ => unreachable!("any other action has a connection"),
        };
        if !deed.rule.is_empty() && matches!(*deed.action, Action::Tag(_)) {
            let obstacle = refusal.as_ref().and_then(|refusal| Obstacle::from_word(&refusal.cause));
            health::record_obstacle(self.tx, &deed.rule, deed.position, obstacle);
        }
        Ok(refusal.map_or(End::Done(String::new()), End::Failed))
    }

    /// Stores a deed's end, and returns the deeds that have waited for it.
    async fn close(&mut self, mut deed: Deed, end: End) -> Result<Vec<Deed>> {
        let (state, setback, result) = match end {
            End::Done(id) => (State::Done, Setback::default(), Ok(id)),
            End::Failed(setback) => (State::Failed, setback.clone(), Err(setback.cause)),
            End::Unclear(setback) => (State::Unclear, setback.clone(), Err(setback.cause)),
        };
        (deed.state, deed.ended_at) = (state, Some(self.tx.now()));
        deed.job.clear();
        deed.set_setback(&self.seal, setback);
        deed.save(self.tx).await?;
        metrics::count(self.tx, &deed, state.word());
        if let Some(turn) = self.firing.turn {
            runs::acted(self.tx, &deed.conversation, turn, result).await?;
        }
        deed.followers(self.tx).await
    }
}
