//! Keeps the ports of trunks open while other instances hold their lines, and follows each line from holder to holder.

use crate::Metrics;
use crate::pbx::own_address_towards;
use std::collections::BTreeMap;
use std::net::IpAddr;
use voice::sip::{Account, ActivePort, Secret, Standby, StandbyFault, Transport};
use web_base::Tier;

/// The cursor of a switchboard's lease. Earlier releases stored none.
pub(super) type ActivePorts = Option<Vec<ActivePort>>;

/// Lets standbys serve those of an account's ports to which calls come at a fixed address, and returns these ports.
pub(super) fn admit(account: &mut Account, secret: Secret) -> Vec<ActivePort> {
    let mut ports = account.second.as_deref_mut().map(|second| admit(second, secret)).unwrap_or_default();
    let has_fixed_address =
        account.listen.port() != 0 && (!account.registers || account.advertised.is_some());
    let listens = !matches!(account.transport, Transport::Tls { .. }) || account.certificate.is_some();
    let mut address = account.listen;
    if address.ip().is_unspecified()
        && let Some(own) = account.servers.iter().copied().find_map(own_address_towards)
    {
        address.set_ip(own);
    }
    if has_fixed_address && listens && !address.ip().is_unspecified() {
        account.standby_secret = Some(secret);
        ports.push(ActivePort { address, is_udp: matches!(account.transport, Transport::Udp), secret });
    }
    ports
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    touchpoint: String,
    port: u16,
    is_udp: bool,
}

#[derive(Default)]
pub(super) struct Standbys {
    /// Each with the fault that was last reported.
    open: BTreeMap<Key, (Standby, Option<StandbyFault>)>,
}

impl Standbys {
    /// Opens and closes ports to match the lines of other instances. `lines` has these with their touchpoints.
    pub(super) async fn follow(&mut self, tier: &Tier, lines: Vec<(String, Vec<ActivePort>)>) {
        let mut wanted = BTreeMap::new();
        for (touchpoint, ports) in lines {
            for active in ports {
                let key = Key {
                    touchpoint: touchpoint.clone(),
                    port: active.address.port(),
                    is_udp: active.is_udp,
                };
                wanted.extend(listen_address(tier, &active).map(|own| (key, (own, active))));
            }
        }
        self.close_if(tier, |key| !wanted.contains_key(key)).await;
        for (key, (own, active)) in wanted {
            if !self.open.contains_key(&key) {
                warn_of_shared_address(tier, &key.touchpoint);
            }
            let (standby, _) = self.open.entry(key).or_insert_with(|| (Standby::start(own, active), None));
            standby.follow(active);
        }
        self.report(tier);
    }

    /// Frees the ports of a line that this instance has taken.
    pub(super) async fn close(&mut self, tier: &Tier, touchpoint: &str) {
        self.close_if(tier, |key| key.touchpoint == touchpoint).await;
    }

    async fn close_if(&mut self, tier: &Tier, is_to_close: impl Fn(&Key) -> bool) {
        let closed: Vec<_> = self.open.extract_if(.., |key, _| is_to_close(key)).collect();
        for (key, (standby, _)) in closed {
            standby.close().await;
            tier.state::<Metrics>().unreachable(&key.touchpoint, false);
        }
    }

    fn report(&mut self, tier: &Tier) {
        let mut unreachable = BTreeMap::<&str, bool>::new();
        for (Key { touchpoint, port, .. }, (standby, reported)) in &mut self.open {
            let fault = standby.fault();
            *unreachable.entry(touchpoint).or_default() |= fault == Some(StandbyFault::Unreachable);
            match &fault {
                _ if fault == *reported => {}
                Some(StandbyFault::Unreachable) => tracing::warn!(
                    touchpoint,
                    port,
                    "this instance takes no calls for the line: let the instances reach each other on its port"
                ),
                Some(StandbyFault::Port(error)) => tracing::warn!(
                    touchpoint,
                    port,
                    error,
                    "this instance takes no calls for the line, since it cannot open its port"
                ),
                None => tracing::info!(touchpoint, port, "this instance takes calls for the line again"),
            }
            *reported = fault;
        }
        for (touchpoint, is_unreachable) in unreachable {
            tier.state::<Metrics>().unreachable(touchpoint, is_unreachable);
        }
    }
}

/// Nothing shows whether `sip_address` is this instance's own, as behind NAT, or that of a load balancer.
fn warn_of_shared_address(tier: &Tier, touchpoint: &str) {
    if let Some(sip_address) = tier.config.sip_address.filter(|_| tier.media.is_embedded()) {
        tracing::warn!(
            touchpoint,
            %sip_address,
            "trunks send the audio for an embedded media server to sip_address: if that is a load balancer, \
             a line that carries audio is silent until you set media_servers"
        );
    }
}

/// `None` if the active instance has our address, and so needs the port itself.
fn listen_address(tier: &Tier, active: &ActivePort) -> Option<IpAddr> {
    let configured = tier.config.sip_listen;
    let own = configured.filter(|ip| !ip.is_unspecified()).or_else(|| own_address_towards(active.address))?;
    (own != active.address.ip()).then_some(configured.unwrap_or(own))
}
