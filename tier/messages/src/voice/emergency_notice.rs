//! Tells supervisors and administrators that an agent has dialled an emergency number, so that they can help.

use crate::accounts::cluster_config;
use crate::base::job_lanes::Lane;
use crate::base::jobs::{self, Place};
use crate::base::signals::Topic;
use crate::delivery::outbox::Task;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{DAY_MS, Db, Result, Tx};
use serde::Serialize;

/// The subject of the job that e-mails the notice. The job's destination is the agent.
pub const EMAIL_SUBJECT: &str = "emergency call";
const SHOWN_MS: i64 = DAY_MS / 24;

/// A workspace's latest emergency call.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct EmergencyNotice {
    pub agent_name: String,
    pub called_at: i64,
    pub shown_until: i64,
}

fn mark(domain: &str) -> String {
    format!("emergency call {domain}")
}

/// Shows the notice, and queues its e-mail.
pub(crate) async fn raise(tx: &mut Tx, line: &TouchpointConfig, agent: &str) -> Result {
    let sql = "INSERT INTO mark (name, made_at, detail) VALUES ($1, $2, $3)
        ON CONFLICT (name) DO UPDATE SET made_at = $2, detail = $3";
    tx.run(sql, args![mark(&line.domain), tx.now(), agent]).await?;
    tx.wake(Topic::Directory(&line.domain));
    let place = Place {
        lane: Lane::Notice.word().to_owned(),
        account: line.account.clone(),
        domain: line.domain.clone(),
        destination: agent.to_owned(),
        subject: EMAIL_SUBJECT.to_owned(),
        ..Place::default()
    };
    jobs::push(tx, &place, &Task::Warn, None).await
}

/// The notice that a workspace shows now.
pub async fn find(db: &Db, domain: &str) -> Result<Option<EmergencyNotice>> {
    let sql = "SELECT made_at, detail FROM mark WHERE name = $1 AND made_at > $2";
    let found: Option<(i64, String)> = db.one(sql, args![mark(domain), db.now() - SHOWN_MS]).await?;
    let Some((called_at, agent)) = found else { return Ok(None) };
    let agent_name = cluster_config::name(db, &agent).await?;
    Ok(Some(EmergencyNotice { agent_name, called_at, shown_until: called_at + SHOWN_MS }))
}
