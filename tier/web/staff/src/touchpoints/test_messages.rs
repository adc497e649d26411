//! The endpoints that start and follow a test message.

use messages::touchpoints::test_messages::{self, Language, Origin, Progress};
use web_base::Caller;
use web_base::api::{Id, answers, requests};
use web_base::config::SimulatedTester;
use web_base::{Problem, Result};

requests! {
    pub(crate) struct StartRoundTrip {
        /// The touchpoint or mail connection.
        id: String,
        /// The recipient, unless the administrator must write first.
        address: String,
        language: Language,
    }
}

answers! {
    pub(crate) struct LatestRoundTrip {
        /// Absent if there was none within a day.
        round_trip: Option<Progress>,
        /// The link that opens a chat with the touchpoint; optional.
        link: String,
        simulated: Option<SimulatedTester>,
    }
}

async fn own(caller: &Caller, id: &str) -> Result<Origin> {
    let origin = Origin::find(caller.store(), id).await?;
    origin.filter(|origin| origin.domain() == caller.domain.id).ok_or_else(|| Problem::unknown("touchpoint"))
}

pub(crate) async fn start(caller: &Caller, request: StartRoundTrip) -> Result<Progress> {
    let origin = own(caller, &request.id).await?;
    let mut tx = caller.store().begin().await?;
    let progress = test_messages::start(&mut tx, &origin, &request.address, request.language).await?;
    tx.commit().await?;
    Ok(progress)
}

pub(crate) async fn latest(caller: &Caller, Id { id }: Id) -> Result<LatestRoundTrip> {
    let origin = own(caller, &id).await?;
    let mut tx = caller.store().begin().await?;
    let round_trip = test_messages::latest(&mut tx, &origin).await?;
    tx.commit().await?;
    let (link, simulated) = match &origin {
        Origin::Touchpoint(touchpoint_config) => {
            let find_tester = caller.tier.config.extension.find_tester;
            (touchpoint_config.line().link, find_tester(&caller.tier, touchpoint_config))
        }
        Origin::Connection(_) => (String::new(), None),
    };
    Ok(LatestRoundTrip { round_trip, link, simulated })
}
