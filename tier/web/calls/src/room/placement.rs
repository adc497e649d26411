//! Finds a media server for a call, and notes in the touchpoint's health when there is none.

use crate::Metrics;
use crate::log::Entry;
use crate::shared::Shared;
use media::Room;
use outside::Cause;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// A new call waits this long for a server. The caller hears ringing meanwhile.
pub(crate) const OPENING_WAIT_MAX: Duration = Duration::from_secs(3);
/// A call that has lost its server waits this long in silence, which is enough for the only server to restart.
pub(crate) const MOVING_WAIT_MAX: Duration = Duration::from_secs(30);
const RETRY_EVERY: Duration = Duration::from_millis(250);

pub(crate) async fn open(shared: &Shared, wait_max: Duration) -> Option<Room> {
    let deadline = Instant::now() + wait_max;
    loop {
        match create(shared).await {
            Ok(room) => return Some(room),
            Err(_) if Instant::now() < deadline => sleep(RETRY_EVERY).await,
            Err(error) => {
                report(shared, error);
                return None;
            }
        }
    }
}

pub(super) async fn create(shared: &Shared) -> Result<Room, media::Error> {
    let room = shared.tier.media.create(&shared.touchpoint().touchpoint_config.account).await?;
    if shared.lacks_media_server.swap(false, Ordering::Relaxed) {
        shared.log(Entry::success());
    }
    Ok(room)
}

pub(super) fn report(shared: &Shared, error: media::Error) {
    shared.lacks_media_server.store(true, Ordering::Relaxed);
    shared.tier.state::<Metrics>().lacked_media_server();
    shared.log(Entry::failure(Cause::NoMediaServer.with(error)));
}
