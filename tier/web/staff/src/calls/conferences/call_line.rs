//! The line of a live call, and the guests that it can reach.

use crate::desk::phone_lines::Line;
use channels::voice::ChosenBy;
use messages::conversations::conversation::Conversation;
use messages::staff::phones;
use messages::staff::users::User;
use messages::touchpoints::touchpoint_configs;
use messages::voice::{browser_phones, calls};
use messages::{Error, wording};
use web_base::Caller;
use web_base::Result;

/// Refuses a call whose audio does not pass through a media server.
pub(super) async fn of(caller: &Caller, conversation: &Conversation) -> Result<Line> {
    let call = calls::get(caller.store(), &conversation.id).await?;
    let config = touchpoint_configs::get(caller.store(), &call.touchpoint).await?;
    let line = config.and_then(|config| Some(Line { settings: config.calls()?, touchpoint_config: config }));
    line.filter(|line| line.settings.carries_audio).ok_or_else(|| {
        let wording = wording!(
            "conference_needs_audio",
            "this line leaves the audio to your PBX: use your phone to add people to the call"
        );
        Error::conflict(wording).into()
    })
}

pub(super) async fn check_reaches(caller: &Caller, line: &Line, user: &User) -> Result {
    let phone = phones::of_user(caller.store(), &user.id).await?.normal;
    let has_phone = line.settings.permit(&phone, ChosenBy::Setting).is_ok();
    if has_phone || browser_phones::is_chosen(caller.store(), &user.id).await? {
        return Ok(());
    }
    let name = &user.name;
    let wording = wording!(
        "guest_without_phone",
        "{name} has no phone that this line can ring, and must first choose the browser or another phone",
        name
    );
    Err(Error::conflict(wording).into())
}
