//! What can be added to an instance from outside. `centralita try` plugs its example company in here.

use crate::Tier;
use crate::api::answers;
use access::Network;
use axum::Router;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use std::sync::Arc;

/// Additions to an instance. The default adds nothing.
#[derive(Debug, Clone)]
pub struct Extension {
    /// More routes on the staff's port.
    pub routes: Router<Arc<Tier>>,
    /// More private networks that the HTTP client for providers and connections may reach.
    pub provider_networks: Vec<Network>,
    /// The page that opens after signing in.
    pub home: &'static str,
    /// Finds the simulated customer who can reply to a touchpoint's test message.
    pub find_tester: fn(&Tier, &TouchpointConfig) -> Option<SimulatedTester>,
}

impl Default for Extension {
    fn default() -> Self {
        Self { routes: Router::new(), provider_networks: Vec::new(), home: "/", find_tester: |_, _| None }
    }
}

#[cfg(debug_assertions)]
impl Extension {
    /// The same with further routes.
    pub fn with_routes(self, routes: Router<Arc<Tier>>) -> Self {
        Self { routes: self.routes.merge(routes), ..self }
    }
}

answers! {
    pub struct SimulatedTester {
        pub address: &'static str,
        /// The path of the simulated mailbox or phone.
        pub page: String,
    }
}
