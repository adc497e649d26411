//! Hangs up the parties that a dead instance has left connected. Music never hangs up by itself, and a trunk bills it.

use super::records::Record;
use super::shared::{PAUSE, Shared, with_timeout};
use messages::voice::calls::dialogs::{self, Orphan};
use voice::SavedDialog;
use web_base::Result;

/// Returns when none is left.
pub(super) async fn hang_up_all(shared: &Shared) {
    while with_timeout(hang_up_page(shared)).await != Ok(0) {
        tokio::time::sleep(PAUSE).await;
    }
}

async fn hang_up_page(shared: &Shared) -> Result<usize> {
    let touchpoint = &shared.touchpoint().touchpoint_config.touchpoint;
    let orphans = dialogs::orphans(&shared.tier.store, touchpoint, &shared.holder).await?;
    let count = orphans.len();
    for Orphan { conversation, dialogs } in orphans {
        for dialog in dialogs {
            shared.dialer.hang_up_saved(SavedDialog(dialog)).await;
        }
        Record { shared, id: &conversation }.save_dialogs(&[]).await?;
    }
    Ok(count)
}
