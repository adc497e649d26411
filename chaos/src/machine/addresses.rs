//! Assigns zones and loopback addresses to the members on one machine.

use crate::scenario::{Layout, Member, Scenario};
use std::net::{Ipv4Addr, SocketAddr};

const ZONES: u8 = 3;
/// Below the ports of outgoing connections, so that they stay free while a member is down.
const SERVICE_PORT: u16 = 7_470;
const HEALTH_PORT: u16 = 7_471;
const PROMETHEUS_PORT: u16 = 7_472;

/// Each zone loses something else: the first an instance, the second also the primary, the third the standby.
pub fn layout(scenario: &Scenario) -> Layout {
    let nodes =
        (1..=scenario.machine.nodes).map(|number| (Member::Node(number), Some((number - 1) % ZONES + 1)));
    let mut layout = Layout(nodes.chain([(Member::Callers, None)]).collect());
    if scenario.load.centre.is_some() || scenario.load.phone_calls > 0 {
        let tier =
            [(Member::Instance(1), 1), (Member::Instance(2), 2), (Member::Database, 2), (Member::Standby, 3)];
        layout.0.extend(tier.map(|(member, zone)| (member, Some(zone))));
    }
    if scenario.load.phone_calls > 0 {
        layout.0.extend([(Member::Media(1), Some(1)), (Member::Media(2), Some(3))]);
    }
    layout
}

/// A block of 127.0.0.0/8 for one run, so that runs can share a machine.
#[derive(Debug, Clone, Copy)]
pub struct Addresses([u8; 2]);

impl Addresses {
    pub fn of_this_process() -> Self {
        let [.., high, low] = std::process::id().to_be_bytes();
        Self([high % 254 + 1, low])
    }

    pub fn host(self, member: Member) -> Ipv4Addr {
        let own = match member {
            Member::Node(number) => 10 + number,
            Member::Instance(number) => 20 + number,
            Member::Database => 31,
            Member::Standby => 32,
            Member::Media(number) => 40 + number,
            Member::Callers => 1,
        };
        Ipv4Addr::new(127, self.0[0], self.0[1], own)
    }

    pub fn service(self, member: Member) -> SocketAddr {
        (self.host(member), SERVICE_PORT).into()
    }

    pub fn health(self, member: Member) -> SocketAddr {
        (self.host(member), HEALTH_PORT).into()
    }

    pub fn prometheus(self) -> SocketAddr {
        (self.host(Member::Callers), PROMETHEUS_PORT).into()
    }
}
