//! Recorded phone calls that last for a whole run. The kit is their SIP trunk, and the phones at both ends.

mod administrator;
mod phone;
mod sip;
mod trunk;

use super::domains::Domain;
use super::probe::Probe;
use super::stop::Stop;
use crate::checks::phone_calls::Outcome;
use crate::connection::Access;
use administrator::Administrator;
use anyhow::{Context, Result, ensure};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use trunk::Trunk;

const WAIT_MAX: Duration = Duration::from_secs(60);
const LOOK_EVERY: Duration = Duration::from_millis(200);
/// The calls that may be without audio when the next one starts. The load is calls that last, so a slow machine gets
/// more time to connect them.
const CONNECTING_MAX: usize = 8;

pub struct PhoneCalls {
    administrator: Administrator,
    trunk: Arc<Trunk>,
    conversations: Vec<String>,
    /// The trunk and the agents' desks.
    _tasks: JoinSet<()>,
}

impl PhoneCalls {
    /// Returns when every caller and every agent hears the other side.
    pub async fn start(access: &Access, count: usize) -> Result<Self> {
        let link =
            access.phone_link.as_ref().context("load.phone_calls works only on one machine: remove it")?;
        let administrator = Administrator::set_up(link, &access.trust).await?;
        let trunk = Arc::new(Trunk::open().await?);
        let mut tasks = JoinSet::new();
        tasks.spawn(Arc::clone(&trunk).serve());
        let phones = Arc::downgrade(&trunk);
        std::thread::spawn(move || Trunk::run_phones(&phones));
        let line = administrator.add_line(trunk.address).await?;
        for number in 0..count {
            let agent = administrator.add_agent(&line.queue, number).await?;
            let probe = Arc::new(Probe::new(Domain { agent, ..line.clone() }));
            tasks.spawn(probe.desk(Arc::clone(&access.patient_client), number, Stop::default()));
        }
        until(async || trunk.is_registered()).await.context("the phone line has not registered")?;
        for number in 0..count {
            await_audio(&trunk, (number + 1).saturating_sub(CONNECTING_MAX)).await?;
            trunk.call(number).await?;
        }
        await_audio(&trunk, count).await?;
        let conversations = administrator.live_conversations().await?;
        ensure!(conversations.len() == count, "Live shows {} of {count} phone calls", conversations.len());
        Ok(Self { administrator, trunk, conversations, _tasks: tasks })
    }

    /// The callers hang up. An agent's phone then follows only if the installation still controls its call.
    pub async fn finish(&self) -> Outcome {
        let hearing = self.trunk.hearing();
        let dropped = (2 * self.conversations.len()).saturating_sub(self.trunk.talking_phones());
        self.trunk.hang_up_callers().await;
        until(async || self.trunk.talking_phones() == 0).await;
        let mut recordings = Vec::new();
        until(async || {
            recordings = self.administrator.recordings(&self.conversations).await.unwrap_or_default();
            recordings.len() == self.conversations.len()
        })
        .await;
        Outcome {
            calls: self.conversations.len(),
            hearing,
            dropped,
            stuck: self.trunk.talking_phones(),
            recordings,
        }
    }
}

/// Waits until both phones of so many calls hear each other.
async fn await_audio(trunk: &Trunk, calls: usize) -> Result<()> {
    until(async || trunk.talking_phones() >= 2 * calls).await.with_context(|| {
        let talking = trunk.talking_phones() / 2;
        format!("only {talking} of {calls} phone calls have audio: read the logs, or lower load.phone_calls")
    })
}

/// `None` if the time runs out.
async fn until(mut is_done: impl AsyncFnMut() -> bool) -> Option<()> {
    let waiting = async {
        while !is_done().await {
            sleep(LOOK_EVERY).await;
        }
    };
    timeout(WAIT_MAX, waiting).await.ok()
}
