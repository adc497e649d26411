//! Tells a window's socket when its user's parties change.

use messages::base::signals::{Subscription, Topic};
use messages::organisation::rights::Right;
use web_base::Caller;
use web_base::Result;
use web_calls::browser::page::{self, BrowserParty};

/// It costs nothing until the page asks for it.
#[derive(Default)]
pub(crate) struct PhoneFeed {
    signals: Option<Box<Subscription>>,
    is_idle: bool,
}

impl PhoneFeed {
    pub(crate) fn start(&mut self, caller: &Caller) {
        if !caller.has(Right::UseDesk) && !caller.has(Right::MonitorCalls) {
            return;
        }
        self.signals.get_or_insert_with(|| {
            Box::new(caller.store().subscribe(Topic::Phone(&caller.user.id)).one_of_many())
        });
    }

    /// An idle phone reads the store only after a signal. Safe to cancel.
    pub(crate) async fn changed(&mut self) {
        let Some(signals) = &mut self.signals else { return std::future::pending().await };
        while !signals.changed().await && self.is_idle {}
    }

    pub(crate) async fn read(&mut self, caller: &Caller) -> Result<Vec<BrowserParty>> {
        let parties = page::list(caller.store(), &caller.user.id).await?;
        self.is_idle = parties.is_empty();
        Ok(parties)
    }
}
