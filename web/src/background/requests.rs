//! The jobs that make the requests of runs.

use super::retry;
use crate::flows::{Answer, Asker, turns};
use crate::{Result, Tier};
use messages::outbox::Job;
use messages::{ConversationId, bots, jobs, runs};

/// Makes a turn's request, and gives the run its result. A result for a turn that is over is dropped.
pub(super) async fn make(tier: &Tier, job: &Job, turn: i64) -> Result {
    let id = &ConversationId::from(job.place.subject.clone());
    let pending = runs::pending(&tier.store, id, turn).await?;
    let Some((pending, request)) =
        pending.as_ref().and_then(|pending| Some((pending, pending.run.request()?)))
    else {
        return retry::never(&tier.store, job).await;
    };
    let real = turns::of_run(tier, pending, job.attempts > 1).await?;
    let asker = Asker { tier, domain: &pending.conversation.domain, bindings: &pending.compiled.bindings };
    let answer = asker.ask(request, &real.turn).await?;

    let mut tx = tier.store.begin().await?;
    match answer {
        Answer::Now(input) => drop(runs::answer(&mut tx, id, turn, input).await?),
        Answer::Unanswered(input, bot) => {
            if runs::answer(&mut tx, id, turn, input).await? {
                bots::note_unanswered(&mut tx, &bot, &pending.thread.id, real.number).await?;
            }
        }
        Answer::Later { within_ms } => runs::postpone(&mut tx, id, turn, within_ms).await?,
    }
    jobs::finish(&tx, job).await?;
    Ok(tx.commit().await?)
}
