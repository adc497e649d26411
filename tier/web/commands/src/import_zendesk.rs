//! `import zendesk`: a Zendesk account, through the REST API of a running installation.

use crate::failure::Failure;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Example:
  export CENTRALITA_API_KEY=… ZENDESK_CLIENT_ID=… ZENDESK_CLIENT_SECRET=…
  centralita import zendesk https://example.zendesk.com --url https://desk.example.com --dry-run

In place of the OAuth client, you can set ZENDESK_ACCESS_TOKEN, or ZENDESK_EMAIL and ZENDESK_API_TOKEN.
Run the command again to continue after an interruption, or to bring what has changed since.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The address of the Zendesk account, such as https://example.zendesk.com.
    address: String,
    /// The address of the staff's pages, such as https://desk.example.com. The variable CENTRALITA_API_KEY has the key,
    /// which decides the workspace.
    #[arg(long)]
    url: String,
    /// The name or id of the mailbox through which the cases are answered, if the workspace has several. Later runs remember it.
    #[arg(long)]
    mailbox: Option<String>,
    /// Show the counts, what becomes what, and what is left out, without storing anything.
    #[arg(long)]
    dry_run: bool,
    /// The folder that remembers how far the import has come, and lists what it skipped.
    #[arg(long, value_name = "DIR", default_value = "zendesk-import")]
    state: PathBuf,
    /// The percentage of Zendesk's rate limit to use. The rest is left to your other integrations.
    #[arg(long, value_name = "PERCENT", default_value_t = 80, value_parser = clap::value_parser!(u8).range(1..=100))]
    rate_percent: u8,
}

pub(crate) async fn run(
    Args { address, url, mailbox, dry_run, state, rate_percent }: Args,
) -> Result<(), Failure> {
    let options = importer::Options { url, mailbox, folder: state, is_dry_run: dry_run };
    Ok(importer::from_zendesk(&address, rate_percent, &options).await?)
}
