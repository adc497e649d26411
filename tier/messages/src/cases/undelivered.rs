//! What a case does when one of its messages does not arrive: it opens with the reason, and the reply's clock runs on.

use crate::automations::triggers;
use crate::cases::policy::TargetKind;
use crate::cases::row::{Case, Failure, Removal};
use crate::cases::state::State;
use crate::cases::{changes, locking, reopening};
use crate::content::message::{self, Draft, Kind, Mark, Message, View};
use crate::conversations::conversation;
use crate::conversations::threads::Thread;
use crate::reporting::facts::cases as facts;
use crate::{CaseId, Result, Tx};

/// Follows the failure of a message in a locked thread. `cause` is its code.
#[store::boxed_future]
pub(crate) async fn follow(tx: &mut Tx, thread: &Thread, number: i64, cause: &str) -> Result {
    tx.require_locks("a failed message")?;
    let failed = message::find(tx, thread, View::All, number).await?;
    // A notice that an app has missed needs no person.
    let Some(failed) = failed.filter(|failed| failed.head.kind == Kind::Text) else { return Ok(()) };
    let sent_in = conversation::get(tx, &failed.head.conversation).await?;
    triggers::fire_undelivered(tx, &sent_in, number, cause).await?;
    if sent_in.case_id.is_empty() {
        return Ok(());
    }
    let mut case = locking::lock(tx, &sent_in.case_id).await?;
    if !needs_person(&case, &failed) {
        // An agent will look at it anyway, so this failure must not bring it back once that agent has paused it.
        if case.state == State::Open && case.failure == Failure::None {
            case.failure = Failure::Known;
        }
        return changes::save(tx, &mut case).await;
    }
    if !sent_in.is_side
        && let Some(answered) = case.sla.0.take_back(number)
    {
        let target = if answered.was_first { TargetKind::FirstReply } else { TargetKind::NextReply };
        facts::withdraw_reply(tx, &case, target, answered.at).await?;
    }
    // The agent of a live conversation sees the failure beside the message.
    let is_in_sight = thread.is_open_for(&sent_in.id);
    if is_in_sight {
        case.failure = Failure::New;
        return changes::refresh(tx, &mut case).await;
    }
    let recipients = failed.body.envelope.map(|envelope| [envelope.to, envelope.cc].concat().join(", "));
    open(tx, case, &recipients.unwrap_or_default(), cause).await
}

/// Opens a locked case because a message to some recipients has failed.
pub(crate) async fn open(tx: &mut Tx, mut case: Case, recipients: &str, cause: &str) -> Result {
    case.failure = Failure::New;
    reopening::resume(tx, case, Draft::event(Kind::Event, "case_undelivered", recipients, cause)).await
}

/// Looks at a case again after a split or a merge. Its last message may have failed, and the reply that made up for it may
/// now be in another case.
pub(crate) async fn review(tx: &mut Tx, id: &CaseId) -> Result {
    let mut case = locking::lock(tx, id).await?;
    let sql = "SELECT cause FROM delivery WHERE thread = $1 AND state = 'failed' AND number = (
        SELECT MAX(number) FROM message WHERE thread = $1 AND conversation = $2 AND kind = 'text' AND author <> 'customer')";
    let cause: Option<String> = tx.one(sql, args![case.thread, case.conversation]).await?;
    let Some(cause) = cause.filter(|_| case.failure == Failure::None) else { return Ok(()) };
    if case.state.is_paused() {
        return open(tx, case, "", &cause).await;
    }
    case.failure = Failure::New;
    changes::save(tx, &mut case).await
}

/// An automatic message of a finished case opens it only once, because a rule may send another whenever it is solved. A
/// question for a rating is not worth an agent's time, and neither is an acknowledgement of a case that is still open.
fn needs_person(case: &Case, failed: &Message) -> bool {
    match case.state {
        _ if case.removal != Removal::None => false,
        _ if !failed.is_automatic() => true,
        State::Open => false,
        State::Pending | State::OnHold => true,
        State::Solved => case.failure == Failure::None && !failed.body.is_survey && !is_about_consent(failed),
        State::Closed => false,
    }
}

fn is_about_consent(message: &Message) -> bool {
    message.body.marks.contains(&Mark::Keyword)
}
