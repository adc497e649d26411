//! The guards of callbacks that callers ask for. A caller's number can be forged, so that a stranger is called.

use crate::accounts::daily_limits;
use crate::customers::address::phone;
use crate::delivery::auto_reply_limits::{self, Limit};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Store};
use channels::voice::{ChosenBy, Dialable, Settings};

pub(crate) const CALLBACKS_OF_NUMBER: Limit = Limit { of: "callbacks ", hour_max: 3, day_max: 6 };

/// A forged number must not make us dial what is costly, or what leads back to us.
#[must_use]
pub fn permit(settings: &Settings, number: &str) -> Option<Dialable> {
    phone::read(number, None).and_then(|_| settings.permit(number, ChosenBy::Caller).ok())
}

/// Counts the callback that a waiting caller asks for, unless a guard refuses it.
pub async fn admit_from_queue(store: &Store, line: &TouchpointConfig, number: &str) -> Result<bool> {
    let Some(dialable) = permit(&line.settings.own()?, number) else { return Ok(false) };
    if !is_within_daily_limits(store, line, &dialable).await? {
        return Ok(false);
    }
    let tx = store.begin().await?;
    let is_admitted = auto_reply_limits::admit(&tx, line, number, &CALLBACKS_OF_NUMBER).await?;
    tx.commit().await?;
    Ok(is_admitted)
}

/// The transaction is not committed, because the call is counted when the cluster reports its booking.
async fn is_within_daily_limits(store: &Store, line: &TouchpointConfig, number: &Dialable) -> Result<bool> {
    let mut trial = store.begin().await?;
    daily_limits::admit_call(&mut trial, line, number).await
}
