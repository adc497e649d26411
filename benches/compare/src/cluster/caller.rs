//! A lifecycle at the cluster. The customer's side starts and ends the contact; the desk accepts and completes it.

use super::streams::{Inbox, Received, Streams};
use crate::load::Caller;
use anyhow::{Context, Result, bail};
use async_trait::async_trait;
use client::mutation;
use proto::v1;
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::desk_request::Message;
use proto::v1::routing_client::RoutingClient;
use proto::v1::submit_request::Command;
use std::rc::Rc;
use std::time::{Duration, Instant};
use tonic::transport::Channel;

pub struct ClusterCaller {
    pub tag: u64,
    pub inbox: Inbox,
    pub streams: Rc<Streams>,
    /// The connection for commands, if they do not go by the streams.
    pub unary: Option<Channel>,
    pub touchpoint: String,
    /// Chooses the next `Submit` stream.
    pub turn: usize,
}

impl ClusterCaller {
    async fn hear(&mut self) -> Result<Received> {
        self.inbox.recv().await.context("the streams have ended")?
    }

    async fn answered(&mut self) -> Result<()> {
        match self.hear().await? {
            Received::Answer => Ok(()),
            Received::Offer { offer, .. } => bail!("{} was offered twice", offer.conversation),
        }
    }

    async fn submit(&mut self, command: Command) -> Result<()> {
        self.turn += 1;
        let stream = &self.streams.submits[self.turn % self.streams.submits.len()];
        Ok(stream.send(v1::SubmitRequest { tag: self.tag, command: Some(command) }).await?)
    }

    async fn at_desk(&mut self, desk: usize, message: Message) -> Result<()> {
        self.streams.desks[desk]
            .requests
            .send(v1::DeskRequest { tag: self.tag, message: Some(message) })
            .await?;
        self.answered().await
    }

    /// Waits for the answer and the offer, which come in any order; returns the offer.
    async fn start(&mut self) -> Result<Received> {
        let (touchpoint, customer) = (self.touchpoint.clone(), self.tag.to_string());
        let start = v1::StartRequest { mutation: mutation(), touchpoint, customer, ..Default::default() };
        if let Some(node) = self.unary.clone() {
            RoutingClient::new(node).start(start).await?;
            return self.hear().await;
        }
        self.submit(Command::Start(start)).await?;
        match self.hear().await? {
            Received::Answer => self.hear().await,
            offer @ Received::Offer { .. } => self.answered().await.map(|()| offer),
        }
    }
}

#[async_trait(?Send)]
impl Caller for ClusterCaller {
    async fn lifecycle(&mut self) -> Result<Duration> {
        let start = Instant::now();
        let Received::Offer { desk, offer, at } = self.start().await? else {
            bail!("a start was answered twice")
        };
        let v1::Offer { id, agent, conversation, .. } = *offer;
        let epoch = self.streams.desks[desk].epoch;
        let accept = v1::AcceptRequest { mutation: mutation(), agent: agent.clone(), epoch, offer: id };
        let end = v1::EndContactRequest { mutation: mutation(), conversation: conversation.clone() };
        let complete =
            v1::CompleteRequest { mutation: mutation(), agent, epoch, conversation, ..Default::default() };
        if let Some(node) = &self.unary {
            AgentDeskClient::new(node.clone()).accept(accept).await?;
            RoutingClient::new(node.clone()).end_contact(end).await?;
            AgentDeskClient::new(node.clone()).complete(complete).await?;
        } else {
            self.at_desk(desk, Message::Accept(accept)).await?;
            self.submit(Command::EndContact(end)).await?;
            self.answered().await?;
            self.at_desk(desk, Message::Complete(complete)).await?;
        }
        Ok(at - start)
    }
}
