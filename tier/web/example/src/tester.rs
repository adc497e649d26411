//! Finds the simulated customer who replies in a round-trip test.

use super::phone::CUSTOMER_NUMBER;
use channels::email::simulated;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use web_base::Tier;
use web_base::config::SimulatedTester;

/// `None` for a touchpoint with a real provider.
pub(super) fn find(tier: &Tier, touchpoint_config: &TouchpointConfig) -> Option<SimulatedTester> {
    if touchpoint_config.connector == simulated::CONNECTOR.name {
        return Some(SimulatedTester { address: simulated::CUSTOMER, page: "/try/mailbox".to_owned() });
    }
    let is_simulated = touchpoint_config.settings.own.get("server")?.as_str()?.starts_with(&tier.url);
    let page = format!("/try/phone?channel={}", touchpoint_config.channel.word());
    is_simulated.then_some(SimulatedTester { address: CUSTOMER_NUMBER, page })
}
