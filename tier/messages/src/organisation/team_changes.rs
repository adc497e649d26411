//! The teams that agents have been in. A fact belongs to its agent's team at its time, so a move changes no past report.

use crate::accounts::cluster_config::domain_of;
use crate::reporting::facts::changes::{self, Fact, ONWARDS};
use crate::{Result, Tx, Write};

/// The SQL expression for the team that an agent was in at a time. Both are expressions too.
#[must_use]
pub fn team_at(agent: &str, time: &str) -> String {
    format!(
        "(SELECT tc.team FROM team_change tc WHERE tc.agent = {agent} AND tc.since <= {time}
        ORDER BY tc.since DESC LIMIT 1)"
    )
}

/// Records that an agent is in a team, or in none, from now on.
pub async fn record(tx: &Tx, agent: &str, team: &str) -> Result {
    let sql = "SELECT team FROM team_change WHERE agent = $1 ORDER BY since DESC LIMIT 1";
    if tx.one::<String>(sql, args![agent]).await?.unwrap_or_default() == team {
        return Ok(());
    }
    let since = tx.now();
    changes::note(tx, &domain_of(agent), Fact::Presence, since..=ONWARDS);
    Write::insert("team_change", values![agent, since, team])
        .on_conflict_update("agent, since", &["team"])
        .run(tx)
        .await
}

/// Records that a new agent has always been in a team, ahead of loading a past for it.
pub async fn record_from_start(tx: &Tx, agent: &str, team: &str) -> Result {
    Write::insert("team_change", values![agent, since = 0, team]).run(tx).await
}
