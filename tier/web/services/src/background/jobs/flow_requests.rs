//! The jobs that make a flow's requests to other systems.

use super::retry;
use crate::flows::{Answer, Requester, bot_turns};
use flows::format::Method;
use flows::run::{Input, Request};
use messages::ConversationId;
use messages::base::jobs;
use messages::delivery::outbox::Job;
use messages::self_service::{bots, runs};
use web_base::{Result, Tier};

/// Makes a turn's request, and gives the run its result. A result for a turn that is over is dropped.
pub(crate) async fn make(tier: &Tier, job: &Job, turn: i64) -> Result {
    let id = &ConversationId::from(job.place.subject.clone());
    let pending = runs::pending(&tier.store, id, turn).await?;
    let Some((pending, request)) =
        pending.as_ref().and_then(|pending| Some((pending, pending.run.request()?)))
    else {
        return retry::never(&tier.store, job).await;
    };
    let real = bot_turns::of_run(tier, pending, job.attempts > 1).await?;
    let asker =
        Requester { tier, domain: &pending.conversation.domain, bindings: &pending.compiled.bindings };
    let answer = if job.replay.is_some() && may_change_something(request) {
        let cause = "this request may have been made before the store was restored";
        Answer::Now(Input::Interrupted(cause.to_owned()))
    } else {
        asker.ask(request, &real.turn).await?
    };

    let mut tx = tier.store.begin().await?;
    tx.set_replay(job.replay);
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

/// Such a request is not repeated after a restore, since not every service recognises a repeat by its key.
fn may_change_something(request: &Request) -> bool {
    match request {
        Request::LookUp(look_up) => look_up.method == Method::Post,
        Request::Bot { .. } => true,
        Request::Figures { .. } | Request::Callbacks => false,
    }
}
