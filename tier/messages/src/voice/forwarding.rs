//! The guest that a flow's Forward step invites. No agent has the call, so the guest has no host.

use crate::conversations::conversation::Conversation;
use crate::voice::call_guest::{Guest, Outcome, Role};
use crate::voice::call_record;
use crate::{Result, Tx, Write, new_id};
use channels::voice::Dialable;
use flows::run::Input;

/// Asks the switchboard to ring a number, and to leave the caller with it. The call's thread is locked.
pub(crate) async fn begin(tx: &mut Tx, conversation: &Conversation, number: &Dialable) -> Result {
    let guest = Guest {
        conversation: conversation.id.clone(),
        id: new_id(),
        role: Role::Member,
        name: number.as_str().to_owned(),
        takes_over: true,
        started_at: tx.now(),
        ..Guest::default()
    };
    Write::insert_record(&guest).run(tx).await?;
    wake_switchboard(tx, conversation).await
}

/// Stops the ringing, when a call is taken out of its flow.
pub(crate) async fn cancel(tx: &mut Tx, conversation: &Conversation) -> Result {
    let sql = "UPDATE call_guest SET ended_at = $2, outcome = $3
        WHERE conversation = $1 AND host = '' AND answered_at IS NULL AND ended_at IS NULL";
    tx.run(sql, args![conversation.id, tx.now(), Outcome::Removed]).await?;
    wake_switchboard(tx, conversation).await
}

async fn wake_switchboard(tx: &mut Tx, conversation: &Conversation) -> Result {
    let mut call = call_record::get(tx, &conversation.id).await?;
    call.guest_changes += 1;
    call.save(tx, conversation).await
}

/// The flow's next input, if a guest who has ended is its number and was not reached.
pub(super) fn input_after(guest: &Guest) -> Option<Input> {
    match guest.outcome {
        _ if !guest.host.is_empty() => None,
        Outcome::Busy => Some(Input::Busy),
        Outcome::NoAnswer => Some(Input::Timeout),
        Outcome::WrongNumber => Some(Input::Refused("the number does not exist".to_owned())),
        Outcome::Failed => Some(Input::Refused("the PBX or the carrier has refused the call".to_owned())),
        Outcome::Left => Some(Input::Refused("the number has hung up at once".to_owned())),
        Outcome::Live | Outcome::Removed | Outcome::TookOver | Outcome::CallOver | Outcome::TimeLimit => None,
    }
}
