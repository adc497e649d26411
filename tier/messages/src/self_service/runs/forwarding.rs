//! The Forward step, which connects a caller to an outside number.

use super::locked_run::LockedRun;
use crate::accounts::daily_limits;
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation::{Conversation, Stage};
use crate::conversations::threads::Thread;
use crate::customers::contacts::trusted_identity;
use crate::staff::phones;
use crate::touchpoints::touchpoint_configs;
use crate::voice::call_record::{self, End, Outcome};
use crate::voice::forwarding;
use crate::{Error, Result, Tx};
use channels::voice::{ChosenBy, Settings};
use flows::run::{Awaited, Input};

/// Gives a run the result of its Forward step. False if the run does not wait for one.
pub(crate) async fn finish_forwarding(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &mut Conversation,
    result: Input,
) -> Result<bool> {
    if conversation.stage != Stage::Flow {
        return Ok(false);
    }
    match LockedRun::of(tx, thread, conversation).await? {
        Some(mut locked) if locked.run.awaited() == Some(Awaited::Forward) => locked.apply(result).await,
        _ => Ok(false),
    }
}

impl LockedRun<'_> {
    /// Has a number rung. Returns the run's next input if the guard or a daily limit refuses that.
    pub(super) async fn forward(&mut self, typed: &str) -> Result<Option<Input>> {
        let line = touchpoint_configs::get(self.tx, &self.conversation.touchpoint).await?;
        let line = line.ok_or(Error::Unknown("touchpoint"))?;
        let country = trusted_identity::country(self.tx, &line).await?;
        let number = phones::number(typed, &country).unwrap_or_else(|_| typed.to_owned());
        let cause = match line.settings.own::<Settings>()?.permit(&number, ChosenBy::Setting) {
            Ok(number) if daily_limits::admit_own_call(self.tx, &line, &number).await? => {
                return forwarding::begin(self.tx, self.conversation, &number).await.map(|()| None);
            }
            Ok(_) => "the touchpoint's daily limit of calls or of their minutes is reached".to_owned(),
            Err(forbidden) => Error::conflict(forbidden.wording(&number)).to_string(),
        };
        let event = Draft::event(Kind::Event, "forward_refused", &number, "");
        message::append(self.tx, self.thread, self.conversation, event).await?;
        Ok(Some(Input::Refused(cause)))
    }

    /// Ends the conversation. The switchboard keeps the caller connected.
    pub(super) async fn end_as_forwarded(&mut self) -> Result {
        let end = End::by_system(Outcome::Forwarded, self.tx.now());
        call_record::conclude(self.tx, &self.conversation.id, end).await?;
        self.close().await
    }
}
