//! Brings the data of another help desk into a workspace, through the REST API.
//!
//! A source, such as `zendesk`, turns its system's answers into `records`. The modules in `load` store those, and know
//! no source.

pub mod api_client;
mod backoff;
mod load;
mod progress;
mod records;
mod report;
mod run;
mod skipped;
mod source;
mod state;
mod workspace;
mod zendesk;

pub use run::Options;

use node::failure::Failure;

type Result<T = (), E = Failure> = std::result::Result<T, E>;

/// Imports the Zendesk account at an address, with at most this percentage of its rate limit.
///
/// # Errors
/// When a check fails, when a side stays unreachable, or when tickets are left for the next run.
pub async fn from_zendesk(address: &str, rate_percent: u8, options: &Options) -> Result {
    let client = zendesk::Client::new(address, rate_percent)?;
    let workspace = workspace::Workspace::connect(options).await?;
    run::import(&zendesk::Zendesk::connect(client).await?, workspace, options).await
}
