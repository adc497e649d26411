//! `try`: one node, the web tier and an example company, behind one link.

use super::serve;
use crate::config::WebLayer;
use crate::failure::{Failure, Kind};
use std::net::{SocketAddr, TcpListener};
use std::path::PathBuf;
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
    #[arg(long, value_name = "HOST:PORT", value_parser = crate::config::address)]
    web: Option<String>,
    /// Number of simulated customers.
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(..=200))]
    customers: u32,
}

/// Carries the command out: returns after Ctrl-C.
///
/// # Errors
/// See [`Failure`].
pub async fn run(args: Args) -> Result<(), Failure> {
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
    let node = serve::Args {
        data: Some(args.keep.as_deref().unwrap_or(temporary.path()).join(FOLDER)),
        listen: Some(ANY_PORT.to_owned()),
        shards: Some(1),
        log: Some("warn".to_owned()),
        tier: WebLayer { web: Some(web), ..WebLayer::default() },
        ..Default::default()
    };
    serve::run_example(node, args.customers).await
}

/// Starts the example company, and prints its link.
pub(super) async fn welcome(web: &Web, node: SocketAddr, customers: u32) -> Result<(), Failure> {
    let link = web.example(customers).await.map_err(|problem| Failure::new(Kind::Other, problem))?;
    println!(
        "Open this link. Write as a customer on the left, and answer as an agent on the right:\n\n  {link}\n"
    );
    println!("The node's gRPC API is at {node}. Ctrl-C stops everything.");
    Ok(())
}
