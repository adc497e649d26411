//! Sets the domain's connect timeout. With it, a call is assigned only once the agent's phone has answered.

use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use proto::v1::admin_client::AdminClient;
use proto::v1::{self, Channel};
use web_base::Caller;
use web_base::Result;
use web_base::cluster::{Cluster, directory};

const CONNECT_MS: u64 = 30_000;

/// Gives the domain one, as a touchpoint starts to carry calls. It stays without one while another service carries calls
/// in it: that service's desks may lack the second step, and would miss every offer.
pub(crate) async fn provide(caller: &Caller, touchpoint_config: &TouchpointConfig) -> Result {
    let channel = directory::routed_as(touchpoint_config.channel);
    let (cluster, domain) = (caller.admin_cluster(), &caller.domain.id);
    let request = &v1::GetDomainRequest { domain: domain.clone() };
    let get = |node| async move { AdminClient::new(node).get_domain(request.clone()).await };
    let mut handling = cluster.client.call(domain, get).await?.handling.unwrap_or_default();
    let former = handling.channels.iter().find(|one| one.channel() == channel).copied().unwrap_or_default();
    if former.connect_ms.is_some() || has_external_calls(caller, &cluster, channel).await? {
        return Ok(());
    }
    handling.channels.retain(|one| one.channel() != channel);
    handling.channels.push(v1::ChannelHandling {
        channel: channel.into(),
        connect_ms: Some(CONNECT_MS),
        ..former
    });
    let request = &v1::ChangeDomainRequest {
        mutation: None,
        domain: domain.clone(),
        settings: Some(v1::DomainSettings { handling: Some(handling), ..Default::default() }),
        mask: vec!["handling".to_owned()],
        supervisor: caller.user.email.clone(),
    };
    let change = |node, mutation| async move {
        AdminClient::new(node).change_domain(v1::ChangeDomainRequest { mutation, ..request.clone() }).await
    };
    cluster.configure(domain, change).await?;
    Ok(())
}

/// Whether a voice touchpoint has no connector.
async fn has_external_calls(caller: &Caller, cluster: &Cluster, channel: Channel) -> Result<bool> {
    let carried = touchpoint_configs::list(caller.store(), &caller.domain.id).await?;
    let is_carried = |id: &str| carried.iter().any(|touchpoint_config| touchpoint_config.touchpoint == id);
    let is_voice = |settings: &v1::TouchpointSettings| settings.channel() == channel;
    let touchpoints = directory::touchpoints(cluster, &caller.domain.id).await?;
    Ok(touchpoints.iter().any(|one| one.settings.as_ref().is_some_and(is_voice) && !is_carried(&one.id)))
}
