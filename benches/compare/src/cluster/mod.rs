//! Centralita's side of the comparison: one domain, one queue, and a desk for each agent.

mod caller;
mod streams;

use crate::load::{AGENTS, Callers};
use crate::servers::{Servers, free_ports, once_up};
use anyhow::{Context, Result};
use caller::ClusterCaller;
use client::Client;
use futures::{StreamExt, TryStreamExt, stream};
use proto::v1;
use proto::v1::admin_client::AdminClient;
use proto::v1::touchpoint_settings::{Mode, ToQueue};
use rustix::process::Signal;
use std::path::Path;
use std::process::Command;
use std::rc::Rc;
use streams::Streams;

/// Calls of the set-up that are under way at once.
const SETUP_CALLS: usize = 100;

/// How commands reach the cluster.
#[derive(Clone, Copy, PartialEq)]
pub enum Transport {
    Leader,
    Spread,
    Unary,
}

#[derive(Clone, Copy)]
pub struct Shape {
    pub nodes: usize,
    pub threads: Option<usize>,
    pub way: Transport,
}

/// Creates an entity, and gives its id.
macro_rules! create {
    ($client:expr, $about:expr, $call:ident, $request:ident { $($field:ident),* }) => {
        $client.change($about, |node, mutation| {
            let mut request = v1::$request { $($field: $field.clone().into(),)* ..Default::default() };
            request.mutation = mutation;
            async move { AdminClient::new(node).$call(request).await }
        }).await.map(|created| created.id)
    };
}

/// Returns the touchpoint and the agents.
async fn create_company(client: &Client) -> Result<(String, Vec<String>)> {
    let (name, voice) = ("Support".to_owned(), v1::Channel::Voice.into());
    let account =
        once_up(async || Ok(create!(client, "", create_account, CreateAccountRequest { name })?)).await?;
    let settings = v1::DomainSettings { name: name.clone(), ..Default::default() };
    let domain = create!(client, "", create_domain, CreateDomainRequest { account, settings })?;
    let settings = v1::QueueSettings { name: name.clone(), wrap_up_max_ms: 60_000, ..Default::default() };
    let queues = vec![create!(client, &domain, create_queue, CreateQueueRequest { domain, settings })?];
    let mode = Some(Mode::ToQueue(ToQueue { queues: queues.clone(), ..Default::default() }));
    let settings = v1::TouchpointSettings { address: name, channel: voice, mode };
    let touchpoint =
        create!(client, &domain, create_touchpoint, CreateTouchpointRequest { domain, settings })?;
    let agents = stream::iter(0..AGENTS).map(async |number| {
        let settings = v1::AgentSettings {
            name: number.to_string(),
            channels: vec![voice],
            queues: queues.clone(),
            ..Default::default()
        };
        create!(client, &domain, create_agent, CreateAgentRequest { domain, settings })
    });
    Ok((touchpoint, agents.buffered(SETUP_CALLS).try_collect().await?))
}

pub async fn start(program: &Path, servers: &mut Servers, count: usize, shape: Shape) -> Result<Callers> {
    let Shape { nodes, threads, way } = shape;
    let addresses: Vec<String> = free_ports(nodes)?.iter().map(|port| format!("127.0.0.1:{port}")).collect();
    for node in 1..=nodes {
        let mut command = Command::new(program);
        command.args(format!("serve --node {node} --data {node}").split(' '));
        command.args(addresses.iter().zip(1..).map(|(address, node)| format!("--member={node}={address}")));
        command.args(threads.map(|threads| format!("--threads={threads}")));
        servers.spawn(&mut command, Signal::KILL)?;
    }
    let client = Client::new(&addresses)?;
    let (touchpoint, agents) = create_company(&client).await?;
    let connections = match way {
        Transport::Spread => (0..nodes).map(|node| client.at(node)).collect(),
        Transport::Leader | Transport::Unary => {
            client.leader_of(&touchpoint).context("no answer has named the leader")?;
            vec![client.channel(&touchpoint)]
        }
    };
    let (streams, inboxes) = Streams::open(&connections, agents, count).await?;
    let (streams, unary) = (Rc::new(streams), (way == Transport::Unary).then(|| connections[0].clone()));
    let caller = |(inbox, tag)| ClusterCaller {
        tag,
        inbox,
        streams: streams.clone(),
        unary: unary.clone(),
        touchpoint: touchpoint.clone(),
        turn: tag as usize,
    };
    Ok(inboxes.into_iter().zip(1..).map(|inbox| Box::new(caller(inbox)) as _).collect())
}
