//! The echo test: a short room in which a user hears their own voice. It belongs to no call, so any instance opens it.

use super::page::{BrowserAnswer, check_offer};
use audio::room::{Listening, ParticipantId};
use media::{Connection, Room, RoomEvent, RoomState};
use messages::staff::users::User;
use messages::{Error, wording};
use std::time::Duration;
use web_base::http::Rate;
use web_base::{Problem, Result, Tier};

const TESTS: Rate = Rate(6, "echo tests");
/// Tests at once in one account, at each instance. They must leave the media servers to the calls.
const ACCOUNT_TESTS_MAX: u32 = 25;
/// The page ends its test sooner.
const TEST_MAX: Duration = Duration::from_secs(40);
const TESTER: ParticipantId = ParticipantId(1);

pub async fn start(tier: &Tier, user: &User, offer: String) -> Result<BrowserAnswer> {
    check_offer(&offer)?;
    tier.limiter.take(TESTS, &user.id)?;
    let slot = tier.limiter.hold(ACCOUNT_TESTS_MAX, "echo tests", &user.account)?;
    let mut room = tier.media.create(&user.account).await.map_err(refusal)?;
    let answer = connect(&mut room, offer).await;
    let is_connecting = answer.is_ok();
    tier.spawn(async move {
        if is_connecting {
            let _ = tokio::time::timeout(TEST_MAX, await_end(&mut room)).await;
        }
        room.close().await;
        drop(slot);
    });
    Ok(BrowserAnswer::new(tier, &user.id, answer.map_err(refusal)?))
}

async fn connect(room: &mut Room, offer: String) -> std::result::Result<String, media::Error> {
    let mut state = RoomState::default();
    state.settings.participants.insert(TESTER, Listening { hears: [TESTER].into(), ..Listening::default() });
    state.connections.insert(TESTER, Connection::WebRtc { offer });
    let endpoints = room.apply(&state, &[]).await?;
    let failure = endpoints.failed.get(&TESTER).copied().unwrap_or(media::Error::BadOffer);
    endpoints.answers.get(&TESTER).cloned().ok_or(failure)
}

async fn await_end(room: &mut Room) {
    while !matches!(room.next_event().await, RoomEvent::Disconnected(_) | RoomEvent::Lost) {}
}

/// The operator's remedy goes to the log, since the user cannot apply it.
fn refusal(error: media::Error) -> Problem {
    if error == media::Error::BadOffer {
        return Problem::invalid(error);
    }
    tracing::warn!(%error, "an echo test has found no media server");
    Error::conflict(wording!(
        "no_echo_server",
        "no media server is available: try again, or tell an administrator"
    ))
    .into()
}
