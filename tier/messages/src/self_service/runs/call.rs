//! The steps that end a call instead of letting it wait: a link by SMS, and a callback.

use super::locked_run::LockedRun;
use crate::Result;
use crate::accounts::daily_limits;
use crate::delivery::auto_reply_limits;
use crate::delivery::outbox::{self, Task};
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::voice::call_record::{self, End, Outcome};
use crate::voice::callback_guards::{CALLBACKS_OF_NUMBER, permit};
use crate::voice::sms_links::{self, Link};
use channels::voice::{Dialable, Settings};
use flows::check::Kind;
use flows::facts::Figures;
use flows::format::{Assign, SendLink};
use flows::run::{self, Awaited, Input};

const FORBIDDEN: &str =
    "the caller's number is outside the allowed prefixes, barred, incomplete, premium-rate or our own";

impl LockedRun<'_> {
    /// Sends the link and ends the call. Returns the run's next input.
    pub(super) async fn send_link(&mut self, send: &SendLink) -> Result<Input> {
        let Some((_, number)) = self.allowed_caller().await? else {
            return Ok(Input::Failure(FORBIDDEN.to_owned()));
        };
        let Some(sender) = self.touchpoint_config(&send.sender).await? else { return Ok(gone(&send.sender)) };
        let Some(target) = self.touchpoint_config(&send.leads_to).await? else {
            return Ok(gone(&send.leads_to));
        };
        let link = Link {
            sender: &sender,
            target: &target,
            page: &send.page,
            number: number.as_str(),
            text: &send.text,
        };
        if let Err(cause) = sms_links::send(self.tx, self.thread, self.conversation, link).await? {
            return Ok(Input::Failure(cause.to_owned()));
        }
        call_record::conclude(
            self.tx,
            &self.conversation.id,
            End::by_system(Outcome::TextSent, self.tx.now()),
        )
        .await?;
        self.close().await.map(|()| Input::Done(String::new()))
    }

    /// Starts the call, and asks for its callback. Returns the run's next input if that fails.
    pub(super) async fn book(&mut self, assign: Assign) -> Result<Option<Input>> {
        if let Some(cause) = self.admit_callback().await? {
            return Ok(Some(Input::Failure(cause.to_owned())));
        }
        let failure = self.assign(assign).await?;
        if failure.is_none() {
            outbox::push(self.tx, self.conversation, Task::CallBack(self.run.turn)).await?;
        }
        Ok(failure)
    }

    /// The task at the end of a wait for agents. A call that is to become a callback stays in its line.
    pub(super) async fn task_after_wait(&mut self) -> Result<Task> {
        let stays = self.keeps_place() && self.admit_callback().await?.is_none();
        Ok(if stays { Task::CallBack(self.run.turn) } else { Task::TakeBack(self.run.turn) })
    }

    fn keeps_place(&self) -> bool {
        run::keeps_place(&self.compiled.program, &self.run)
    }

    /// Whether the run has asked for a callback, and so has counted it.
    pub(super) fn has_asked_for_callback(&self) -> bool {
        self.run.awaited() == Some(Awaited::Callback) || self.row.due_at.is_none() && self.keeps_place()
    }

    /// Ends the run of a call that the cluster has made a callback.
    pub(super) async fn note_booked(&mut self) -> Result {
        let done = Input::Done(String::new());
        if self.run.awaited() == Some(Awaited::Callback) {
            return self.apply(done).await.map(drop);
        }
        let has_run_out = self.row.due_at.is_none();
        if has_run_out && self.keeps_place() {
            return self.catch_up([Input::Timeout, Input::Figures(Figures::default()), done]).await;
        }
        // A queue's rule has booked it. The end of the run's wait must not take it back.
        self.apply(Input::Taken).await.map(drop)
    }

    /// Counts a callback, or gives the cause against it.
    async fn admit_callback(&mut self) -> Result<Option<&'static str>> {
        let Some((line, number)) = self.allowed_caller().await? else { return Ok(Some(FORBIDDEN)) };
        if !auto_reply_limits::admit(self.tx, &line, number.as_str(), &CALLBACKS_OF_NUMBER).await? {
            return Ok(Some("the hourly or daily limit of callbacks to this number is reached"));
        }
        let is_admitted = daily_limits::admit_call(self.tx, &line, &number).await?;
        Ok((!is_admitted).then_some("the touchpoint's daily limit of calls or of their minutes is reached"))
    }

    /// The call's touchpoint with the caller's number, if that may be called or texted.
    async fn allowed_caller(&self) -> Result<Option<(TouchpointConfig, Dialable)>> {
        let Some(line) = touchpoint_configs::get(self.tx, &self.conversation.touchpoint).await? else {
            return Ok(None);
        };
        let settings: Settings = line.settings.own()?;
        let number = self.run.facts.caller().and_then(|number| permit(&settings, number));
        Ok(number.map(|number| (line, number)))
    }

    async fn touchpoint_config(&self, name: &str) -> Result<Option<TouchpointConfig>> {
        let touchpoint = self.find(Kind::Touchpoint, name).await?.unwrap_or_default();
        touchpoint_configs::get(self.tx, &touchpoint).await
    }
}

fn gone(name: &str) -> Input {
    Input::Failure(format!("'{name}' does not exist any more"))
}
