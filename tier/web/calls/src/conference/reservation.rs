//! Reserves a colleague by a consultation at the cluster, which then offers that colleague no other call. A conversation
//! has one consultation at a time, so a new one releases the previous colleague.

use crate::routing::RoutedCall;
use proto::v1::{self, Stage};
use serde_json::json;
use web_base::{Result, Tier};

/// The longest consultation that the cluster allows.
const RESERVED_MS_MAX: u64 = 4 * 3_600_000;

/// A call's owner and its consultation, as the cluster has them.
#[derive(Debug, Default)]
pub(super) struct Routed {
    /// Empty unless the call is assigned.
    pub(super) owner: String,
    pub(super) offer: Option<v1::Offer>,
}

pub struct Reservation<'a>(pub(super) RoutedCall<'a>);

impl<'a> Reservation<'a> {
    /// `id` is the cluster's id of the conversation.
    pub fn new(tier: &'a Tier, account: &'a str, id: &'a str) -> Self {
        Self(RoutedCall { tier, account, id })
    }

    pub(super) async fn read(&self) -> Result<Routed> {
        let conversation = self.0.fetch().await?;
        let is_assigned = conversation.stage() == Stage::Assigned;
        Ok(Routed {
            owner: if is_assigned { conversation.agent } else { String::new() },
            offer: conversation.offer.filter(|offer| offer.consult),
        })
    }

    /// Returns the id of the colleague's offer, which is empty if that has ended already.
    pub async fn begin(&self, owner: &str, colleague: &str) -> Result<String> {
        let request = json!({ "conversation": self.0.id, "asked": colleague, "lasts_ms": RESERVED_MS_MAX });
        self.0.send_as_agent(owner, "AgentDesk/Consult", request).await?;
        let offer = self.read().await?.offer.filter(|offer| offer.agent == colleague);
        Ok(offer.map(|offer| offer.id).unwrap_or_default())
    }

    pub async fn release(&self, owner: &str) -> Result {
        self.0.send_as_agent(owner, "AgentDesk/EndConsult", json!({ "conversation": self.0.id })).await
    }

    /// Makes the reserved colleague the owner.
    pub(super) async fn complete(&self, owner: &str) -> Result {
        self.0.send_as_agent(owner, "AgentDesk/CompleteConsult", json!({ "conversation": self.0.id })).await
    }
}
