//! Records bot sessions and the outcomes of runs for reports.

use super::locked_run::LockedRun;
use crate::Result;
use crate::reporting::facts::flow_runs::{self, BotOutcome, BotTalk};
use flows::check::Kind;
use flows::exits::{ERROR, HAND_OVER, SILENCE, SOLVED};
use flows::format::Step;
use flows::run::Ending;

impl LockedRun<'_> {
    /// Records the bot sessions in the path from a position on, and the run's outcome.
    pub(super) async fn record_outcomes(&self, from: usize) -> Result {
        let ending = self.run.outcome().map(|outcome| outcome.ending);
        for (position, passage) in self.run.path.iter().enumerate().skip(from) {
            let step = self.compiled.program.step(&passage.place);
            let Some(bot_name) = step.and_then(Step::bot) else { continue };
            let outcome = match passage.exit.as_str() {
                SOLVED => BotOutcome::Solved,
                HAND_OVER => BotOutcome::HandedOver,
                SILENCE => BotOutcome::Left,
                ERROR => BotOutcome::Failed,
                _ if ending == Some(Ending::Left) => BotOutcome::Left,
                // It was interrupted, and the fallback queue takes it.
                _ => BotOutcome::HandedOver,
            };
            let began_at =
                self.run.path[..position].last().map_or(self.conversation.started_at, |previous| previous.at);
            let bot = self.find(Kind::Bot, bot_name).await?.unwrap_or_default();
            let talk =
                BotTalk { position: position as i64, flow: &self.row.flow, bot: &bot, began_at, outcome };
            flow_runs::add_bot_session(self.tx, self.conversation, talk).await?;
        }
        // Reports tell only whether agents got the conversation.
        let ending = match ending {
            Some(Ending::LinkSent | Ending::Forwarded) => Ending::Closed,
            Some(Ending::Callback | Ending::Voicemail) => Ending::Assigned,
            Some(ending) => ending,
            None => return Ok(()),
        };
        flow_runs::end(self.tx, &self.conversation.id, ending).await
    }
}
