//! Who may play a recording.

use crate::quality::access::readable_or_reviewed;
use messages::conversations::conversation::Conversation;
use messages::organisation::rights::Right;
use messages::voice::recordings::{self, Kind, Recording, State, settings};
use messages::{ConversationId, wording};
use web_base::Caller;
use web_base::{Problem, Result};

/// For a conversation that the caller may read. A voicemail is the customer's message, so it needs no further right.
pub(super) async fn may_play(caller: &Caller, conversation: &Conversation, kind: Kind) -> Result<bool> {
    let agent = conversation.handler();
    if kind == Kind::Voicemail || caller.area(Right::PlayRecordings).has_work(&conversation.queue, agent) {
        return Ok(true);
    }
    Ok(caller.is(agent) && settings::get(caller.store(), &conversation.domain).await?.agents_play_own)
}

/// A finished recording that the caller may play. To hear a live call takes the right to monitor it.
pub async fn playable(caller: &Caller, id: &ConversationId, kind: Kind) -> Result<Recording> {
    let conversation = readable_or_reviewed(caller, id).await?.conversation;
    if !may_play(caller, &conversation, kind).await? {
        return Err(Problem::forbidden(wording!(
            "recording_forbidden",
            "you may not play this recording: ask an administrator for the right"
        )));
    }
    let recording = recordings::get(caller.store(), id, kind).await?;
    if recording.state == State::Finished { Ok(recording) } else { Err(Problem::unknown("recording")) }
}
