//! Applies a run's effects within the transaction that stores the run.

use super::locked_run::LockedRun;
use super::outgoing_messages;
use crate::accounts::daily_limits;
use crate::automations::rule_runs;
use crate::base::limits;
use crate::conversations::conversation::{self, Ending, Stage};
use crate::conversations::endings;
use crate::conversations::threads::Thread;
use crate::customers::contacts;
use crate::delivery::outbox::{self, Start, Task};
use crate::touchpoints::touchpoint_configs::Route;
use crate::{Error, Result, Tx};
use channels::Channel;
use flows::check::Kind;
use flows::format::{Accept, Assign};
use flows::run::{ActionRequest, Awaited, Effect, Input};

impl LockedRun<'_> {
    /// Returns the run's next input if an effect fails or has an immediate result.
    #[store::boxed_future]
    pub(super) async fn apply_effects(&mut self, effects: Vec<Effect>) -> Result<Option<Input>> {
        let (mut messages, mut others) = (Vec::new(), Vec::new());
        for effect in effects {
            match effect {
                Effect::Send(outgoing) => messages.push(outgoing),
                other => others.push(other),
            }
        }
        let channel = self.conversation.channel;
        // Some channels send each card as a message.
        let count = messages.iter().map(|message| message.cards.len().max(1)).sum();
        let is_admitted = daily_limits::admit_flow_messages(self.tx, self.thread, channel, count).await?;
        if !is_admitted {
            messages.clear();
            // The customer has not got the flow's answer, so a person must give one.
            for effect in others.iter_mut().filter(|effect| matches!(effect, Effect::Close(_))) {
                *effect = Effect::Fallback;
            }
        }
        let is_sent = outgoing_messages::send(self.tx, self.thread, self.conversation, messages).await?;
        for effect in others {
            match effect {
                Effect::Property { name, value } => self.set_property(&name, &value).await?,
                Effect::Request => {
                    outbox::push(self.tx, self.conversation, Task::Request(self.run.turn)).await?
                }
                Effect::Action(request) => self.queue(*request).await?,
                // Each of these four is always the last effect of an input.
                Effect::Assign(assign) => return self.assign(assign).await,
                Effect::Callback(assign) => return self.book(assign).await,
                Effect::SendLink(send) => return self.send_link(&send).await.map(Some),
                Effect::Forward(number) => return self.forward(&number).await,
                Effect::Forwarded => self.end_as_forwarded().await?,
                Effect::Fallback => {
                    let name = &self.compiled.program.main().fallback_queue;
                    let route = Route {
                        queue: self.find(Kind::Queue, name).await?.unwrap_or_default(),
                        ..Route::default()
                    };
                    self.start(Start { route, ..Start::default() }).await?;
                }
                Effect::Close(disposition) => {
                    self.conversation.disposition = limits::name("disposition", &disposition)?;
                    self.close().await?;
                }
                Effect::Voicemail(queue) => self.leave_voicemail(&queue).await?,
                Effect::Send(_) | Effect::Speak(_) => {}
            }
        }
        if !is_admitted && self.run.awaited().is_some_and(|awaited| awaited != Awaited::Agent) {
            let cause = "the touchpoint has reached a daily limit, or does not send to this country";
            return Ok(Some(Input::Interrupted(cause.to_owned())));
        }
        let waits_in_vain = !is_sent && self.run.awaited() == Some(Awaited::Customer);
        Ok(waits_in_vain.then(|| Input::Interrupted("this sender takes no automatic replies".to_owned())))
    }

    /// Starts the conversation at the cluster. Returns the next input if that fails.
    pub(super) async fn assign(&mut self, assign: Assign) -> Result<Option<Input>> {
        let assignment = match self.with_ids(assign).await? {
            Ok(assign) => Some(Box::new(assign)),
            Err(cause) => return Ok(Some(Input::Failure(cause))),
        };
        self.start(Start { assignment, ..Start::default() }).await.map(|()| None)
    }

    pub(super) async fn close(&mut self) -> Result {
        endings::end_contact(self.tx, self.thread, self.conversation, "ended").await?;
        endings::end_unrouted(self.tx, self.conversation, Ending::Automatic).await
    }

    /// A contact without room for a further property must not stop its customer.
    async fn set_property(&mut self, name: &str, value: &str) -> Result {
        match set_property(self.tx, self.thread, name, value).await {
            Err(Error::Invalid(cause)) => {
                tracing::warn!(conversation = %self.conversation.id, %cause, "a flow's property is not set");
                Ok(())
            }
            other => other,
        }
    }

    /// An action whose connection is gone fails like any other, in the log.
    async fn queue(&mut self, ActionRequest { mut action, variables, turn }: ActionRequest) -> Result {
        if let Some(connection) = action.connection_mut() {
            *connection = self.find(Kind::Connection, connection).await?.unwrap_or_default();
        }
        let step = rule_runs::Step { flow: &self.row.flow, action, variables: &variables, turn };
        rule_runs::queue_for_flow(self.tx, self.thread, self.conversation, step).await
    }

    /// The id for a name of the flow.
    pub(super) async fn find(&self, kind: Kind, name: &str) -> Result<Option<String>> {
        crate::self_service::flows::find(
            self.tx,
            &self.conversation.domain,
            &self.compiled.bindings,
            kind,
            name,
        )
        .await
    }

    /// An assignment with ids in place of its names.
    async fn with_ids(&self, mut assign: Assign) -> Result<std::result::Result<Assign, String>> {
        let agent = Some((Kind::Agent, &mut assign.agent)).filter(|(_, name)| !name.is_empty());
        let names: Vec<_> = assign.queues.iter_mut().map(|name| (Kind::Queue, name)).chain(agent).collect();
        for (kind, name) in names {
            match self.find(kind, name).await? {
                Some(id) => *name = id,
                None => return Ok(Err(format!("'{name}' does not exist any more"))),
            }
        }
        if assign.accept == Accept::Inbox && !Channel::WITH_INBOX.contains(&self.conversation.channel) {
            assign.accept = Accept::Manual;
        }
        Ok(Ok(assign))
    }

    async fn start(&mut self, mut start: Start) -> Result {
        let previous = conversation::find(self.tx, &self.conversation.continues).await?;
        let previous = previous.filter(|previous| previous.domain == self.conversation.domain);
        start.continues = previous.map(|previous| previous.routing).unwrap_or_default();
        self.row.start.0.clone_from(&start);
        self.conversation.stage = Stage::Starting;
        self.conversation.save(self.tx).await?;
        outbox::push_start(self.tx, self.conversation, start).await
    }
}

/// Sets a property for a flow. While the sender is unverified, the thread keeps it instead of the contact.
async fn set_property(tx: &mut Tx, thread: &mut Thread, name: &str, value: &str) -> Result {
    let mut details = thread.details(tx)?;
    details.properties.remove(name);
    if !details.is_sender_unverified() {
        contacts::set_property(tx, &thread.contact, name, value).await?;
    } else if !value.is_empty() {
        details.properties.insert(name.to_owned(), value.to_owned());
    }
    thread.set_details(tx, &details).await
}
