//! Hangs up the parties that a dead instance has left connected. Music never hangs up by itself, and a trunk bills it.

use super::records::Record;
use super::shared::{Board, PAUSE, in_time};
use crate::Result;
use messages::voice::calls::dialogs::{self, Orphan};
use voice::SavedDialog;

/// Returns when none is left.
pub(super) async fn hang_up_all(board: &Board) {
    while in_time(hang_up_page(board)).await != Ok(0) {
        tokio::time::sleep(PAUSE).await;
    }
}

async fn hang_up_page(board: &Board) -> Result<usize> {
    let touchpoint = &board.touchpoint().touchpoint_config.touchpoint;
    let orphans = dialogs::orphans(&board.tier.store, touchpoint, &board.holder).await?;
    let count = orphans.len();
    for Orphan { conversation, dialogs } in orphans {
        for dialog in dialogs {
            board.dialer.hang_up_saved(SavedDialog(dialog)).await;
        }
        Record { board, id: &conversation }.save_dialogs(&[]).await?;
    }
    Ok(count)
}
