//! `try`: one node, the web tier and an example company, behind one link.

mod call_log;

use super::serve;
use crate::failure::{Failure, Kind};
use crate::settings::{MediaLayer, WebLayer};
use clap::builder::ArgPredicate;
use jiff::ToSpan;
use node::commands::serve::run_example;
use reports::history::{CallLog, Note, Source};
use std::net::{IpAddr, SocketAddr, TcpListener, UdpSocket};
use std::path::{Path, PathBuf};
use web::Web;

const ANY_PORT: &str = "127.0.0.1:0";
/// A folder of its own, so that simulated people never enter real data.
const FOLDER: &str = "example-data";

/// Try the product.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Keep the data in this folder, and continue from it [default: a temporary folder].
    #[arg(long, value_name = "DIR")]
    keep: Option<PathBuf>,
    /// Serve the pages at this address [default: 127.0.0.1:7480, or a free port].
    #[arg(long, value_name = "HOST:PORT", value_parser = node::config::address)]
    web: Option<String>,
    /// Number of simulated customers. With --history there are none by default.
    #[arg(long, default_value_t = 5, default_value_if("history", ArgPredicate::IsPresent, "0"))]
    #[arg(value_parser = clap::value_parser!(u32).range(..=200))]
    customers: u32,
    /// Give the reports this call log, with its times in UTC [default: four simulated weeks].
    #[arg(long, value_name = "TRACE.csv")]
    history: Option<PathBuf>,
    /// Open the ports for the audio of calls at this address. Firefox needs your machine's address in its network.
    #[arg(long, value_name = "IP", default_value = "127.0.0.1")]
    media_address: IpAddr,
}

/// What the example company starts with.
struct Example {
    company: web_example::Example,
    customers: u32,
    call_log: Option<CallLog>,
}

/// Runs until Ctrl-C.
///
/// # Errors
/// See [`Failure`].
pub fn run(args: Args) -> Result<(), Failure> {
    let call_log = args.history.as_deref().map(call_log::read).transpose()?;
    let temporary = tempfile::Builder::new().prefix("centralita-try-").tempdir();
    let temporary =
        temporary.map_err(|error| Failure::new(Kind::Data, format!("no temporary folder: {error}")))?;
    let usual = WebLayer::default().listen().to_owned();
    let web = args
        .web
        .unwrap_or_else(|| if TcpListener::bind(&usual).is_ok() { usual } else { ANY_PORT.to_owned() });
    if web.parse::<SocketAddr>().is_ok_and(|address| !address.ip().is_loopback()) {
        let failure = Failure::new(Kind::Config, "the example has no TLS, and listens on loopback alone");
        return Err(failure.remedy("from another machine use a tunnel: ssh -L 7480:127.0.0.1:7480 HOST"));
    }
    let address = args.media_address;
    UdpSocket::bind((address, 0)).map_err(|error| {
        Failure::new(Kind::Listen, format!("cannot open an audio port at {address}: {error}"))
            .remedy("give --media-address an address of this machine")
    })?;
    let media = MediaLayer { media_address: Some(address), ..MediaLayer::default() };
    let flags = serve::Args {
        data: Some(args.keep.as_deref().unwrap_or(temporary.path()).join(FOLDER)),
        listen: Some(ANY_PORT.to_owned()),
        shards: Some(1),
        log: Some("warn".to_owned()),
        tier: WebLayer { web: Some(web), media, ..WebLayer::default() },
        ..Default::default()
    };
    let example = Example { company: web_example::Example::default(), customers: args.customers, call_log };
    let extension = example.company.extension();
    let start_company = async move |web: &Web, node: SocketAddr| welcome(web, node, example).await;
    Ok(run_example(flags, |settings| serve::tier(settings, extension, start_company))?)
}

/// The example's data, if the folder was given to `--keep` and has no store of its own; otherwise the folder.
pub(super) fn data_in(folder: PathBuf) -> PathBuf {
    let has_store = |data: &Path| WebLayer::default().store(data).must_exist().is_ok();
    let example = folder.join(FOLDER);
    if !has_store(&folder) && has_store(&example) { example } else { folder }
}

/// Starts the example company, and prints its link. A call log is complete by then.
async fn welcome(web: &Web, node: SocketAddr, example: Example) -> Result<(), Failure> {
    let failure = |problem| Failure::new(Kind::Other, problem);
    let link = example.company.start(web.tier(), example.customers).await.map_err(failure)?;
    let history = match &example.call_log {
        Some(log) => {
            eprintln!("Loading {} calls.", log.calls().len());
            Some(web_example::Example::load_call_log(web.tier(), log).await.map_err(failure)?)
        }
        None => example.company.simulate_history(web.tier()).await.map_err(failure)?,
    };
    println!(
        "Open this link. Write as a customer on the left, and answer as an agent on the right:\n\n  {link}\n"
    );
    println!(
        "Calls go to simulated phones. Administration has the shop's automations, with simulated services.\n"
    );
    if let Some(note) = history {
        println!("{}\n\n  {}\n", describe(note), link_to_reports(&link, note));
    }
    println!("The node's gRPC API is at {node}. Ctrl-C stops everything.");
    Ok(())
}

fn describe(Note { source, from, to, is_complete }: Note) -> String {
    match source {
        Source::Simulated => format!("The reports have a simulated history from {from} to {to}:"),
        Source::CallLog if is_complete => {
            format!("The history is complete: calls from {from} to {to}, in UTC.")
        }
        Source::CallLog => {
            format!("The call log from {from} to {to} was cut short. Give --history again to load the rest.")
        }
    }
}

/// The link that signs in, leading to the overview of the history's days.
fn link_to_reports(link: &str, Note { source, from, to, .. }: Note) -> String {
    let from = from.max(to.saturating_sub((reports::DAYS_MAX as i64 - 1).days()));
    let days = match source {
        Source::Simulated => String::new(),
        Source::CallLog => format!("?from={from}&to={to}&zone=UTC"),
    };
    link.replacen('#', &format!("?/reports/overview{days}#"), 1)
}
