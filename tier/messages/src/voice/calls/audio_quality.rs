//! How well a call's audio has travelled, for its desk, History and reports.

use crate::conversations::conversation;
use crate::reporting::facts::legs;
use crate::sql::Json;
use crate::voice::call_record::{self, AudioQuality, AudioSide};
use crate::{ConversationId, Result, Tx};

/// Tells the desk whose audio does not arrive at the moment.
pub async fn note_missing(tx: &mut Tx, id: &ConversationId, side: AudioSide) -> Result {
    let (_, conversation) = conversation::lock(tx, id).await?;
    let mut call = call_record::get(tx, id).await?;
    call.side_without_audio = side;
    call.save(tx, &conversation).await
}

/// Stores what was measured, once the parties have been hung up. It replaces the figures of a callback's earlier attempt.
pub async fn save(tx: &mut Tx, id: &ConversationId, sides: &[AudioQuality]) -> Result {
    if sides.is_empty() {
        return Ok(());
    }
    let (_, conversation) = conversation::lock(tx, id).await?;
    let mut call = call_record::get(tx, id).await?;
    call.side_without_audio = AudioSide::None;
    call.audio_quality = Json(sides.to_vec());
    call.save(tx, &conversation).await?;
    for agent in sides.iter().map(|side| &side.agent).filter(|agent| !agent.is_empty()) {
        let of_leg = sides.iter().filter(|side| side.agent.is_empty() || side.agent == *agent);
        legs::set_audio_quality(tx, id, agent, of_leg.cloned().collect()).await?;
    }
    Ok(())
}
