//! Looks up the server's name again while the line is open.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::time::Duration;

use tokio::time::sleep;

use super::stack::Stack;

/// Scanners cause no more lookups than this allows. A caller repeats its INVITE for 32 s.
pub const PAUSE: Duration = Duration::from_secs(5);
const SERVERS_MAX: usize = 64;

/// For servers that have all failed. The known addresses stay if the lookup fails.
pub async fn replace_servers(stack: &Stack) {
    let found = look_up(stack).await;
    if !found.is_empty() {
        stack.servers.send_replace(found);
    }
}

/// An unknown sender may be a new server of the carrier. The former ones stay, since calls may be running on them.
pub async fn learn_new_servers(stack: &Stack) -> Infallible {
    loop {
        stack.lookup_wanted.notified().await;
        let mut found = look_up(stack).await;
        let in_use = stack.server_in_use();
        stack.servers.send_modify(|servers| {
            servers.retain(|server| !found.contains(server));
            servers.sort_by_key(|server| Some(*server) != in_use);
            servers.truncate(SERVERS_MAX.saturating_sub(found.len()).max(1));
            found.append(servers);
            *servers = found;
        });
        sleep(PAUSE).await;
    }
}

async fn look_up(stack: &Stack) -> Vec<SocketAddr> {
    let Some(lookup) = &stack.account.lookup else { return Vec::new() };
    let mut servers = lookup().await;
    servers.retain(|server| server.is_ipv4() == stack.account.listen.is_ipv4());
    servers
}
