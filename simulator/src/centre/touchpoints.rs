//! The touchpoints of one generator: one for each queue and channel, and one mailbox.

use super::account::Ports;
use super::channels::{app, chat, mail, sms};
use super::customer::{ChannelClient, TouchpointLoad};
use super::generators::Share;
use super::http::{Caller, Fault};
use super::layout::{Assignment, Queue, each};
use super::shared::Shared;
use anyhow::{Context, Result, bail};
use serde::Deserialize;
use serde_json::json;
use std::net::IpAddr;
use std::sync::Arc;
use tokio::net::TcpListener;
use tokio::task::JoinSet;

/// Customers' numbers have eight digits after their prefix, which the generators divide among them.
const SMS_NUMBERS: u64 = 90_000_000;
const MAIL_PASSWORD: &str = "CENTRALITA_MAIL_PASSWORD";

pub(super) struct Builder<'a> {
    pub(super) shared: &'a Arc<Shared>,
    pub(super) admin: &'a Caller,
    pub(super) ports: &'a Ports,
    pub(super) share: &'a Share,
    /// The address at which the tier reaches the generator's providers.
    pub(super) own_address: IpAddr,
    /// Takes the tasks that bring customers their answers.
    pub(super) tasks: &'a mut JoinSet<()>,
}

#[derive(Deserialize)]
struct Test {
    failure: Option<Failure>,
}

#[derive(Deserialize)]
struct Failure {
    cause: String,
    #[serde(default)]
    detail: String,
}

impl Builder<'_> {
    pub(super) async fn touchpoint_loads(&mut self, queues: &[Queue]) -> Result<Vec<TouchpointLoad>> {
        let arrivals = self.shared.profile.arrivals.clone();
        let mut touchpoint_loads = Vec::new();
        let mut add = |entrances: Vec<ChannelClient>, per_s: f64| {
            touchpoint_loads.extend(entrances.into_iter().zip(queues).map(|(client, queue)| {
                TouchpointLoad {
                    client,
                    has_flow: matches!(queue.way, Assignment::Flow(_)),
                    arrivals_per_s: per_s / queues.len() as f64,
                }
            }));
        };
        if arrivals.chat > 0.0 {
            let chats = each(queues, async |queue| chat::ChannelClient::add(self.admin, queue).await).await?;
            add(chats.into_iter().map(ChannelClient::Chat).collect(), arrivals.chat);
        }
        if arrivals.app > 0.0 {
            add(self.apps(queues).await?, arrivals.app);
        }
        if arrivals.sms > 0.0 {
            add(self.sms_lines(queues).await?, arrivals.sms);
        }
        if arrivals.mail > 0.0 {
            let client = self.mailbox(&queues[0]).await?;
            touchpoint_loads.push(TouchpointLoad { client, has_flow: false, arrivals_per_s: arrivals.mail });
        }
        Ok(touchpoint_loads)
    }

    async fn apps(&mut self, queues: &[Queue]) -> Result<Vec<ChannelClient>, Fault> {
        let add = async |(number, queue)| {
            app::ChannelClient::add(self.admin, queue, self.ports.of_customer(self.share.number(number)))
                .await
        };
        let apps = each((0..).zip(queues), add).await?;
        for app in &apps {
            self.tasks.spawn(app.poll(Arc::clone(self.shared)));
        }
        Ok(apps.into_iter().map(ChannelClient::App).collect())
    }

    async fn sms_lines(&mut self, queues: &[Queue]) -> Result<Vec<ChannelClient>> {
        let listener = self.listen().await?;
        let first_number = SMS_NUMBERS / self.share.count as u64 * self.share.index as u64;
        let caller = self.ports.of_customer(self.share.number(0));
        let provider =
            Arc::new(sms::Provider::new(self.shared, caller, listener.local_addr()?, first_number));
        self.tasks.spawn(Arc::clone(&provider).serve(listener));
        let add = async |(line, queue)| {
            sms::ChannelClient::add(self.admin, queue, &provider, self.share.number(line)).await
        };
        let lines = each((0..).zip(queues), add).await.with_context(|| self.remedy("SMS"))?;
        self.test(&lines[0].touchpoint, "SMS").await?;
        Ok(lines.into_iter().map(ChannelClient::Sms).collect())
    }

    async fn mailbox(&mut self, queue: &Queue) -> Result<ChannelClient> {
        let mail = self.shared.profile.mail.as_ref().context("the profile has no mailbox")?;
        let password = std::env::var(MAIL_PASSWORD);
        let password = password.with_context(|| format!("give the mailbox's password in {MAIL_PASSWORD}"))?;
        let listener = self.listen().await?;
        let replies = listener.local_addr()?;
        self.tasks.spawn(mail::serve(Arc::clone(self.shared), listener));
        let mailbox = mail::ChannelClient::add(self.admin, queue, mail, &password, replies).await;
        let mailbox = mailbox.with_context(|| self.remedy("mail"))?;
        self.test(&mailbox.touchpoint, "mail").await?;
        Ok(ChannelClient::Mail(Box::new(mailbox)))
    }

    /// Fills an inbox with conversations that nobody takes.
    pub(super) async fn backlog(&self, queue: &Queue) -> Result<(), Fault> {
        let app =
            app::ChannelClient::add(self.admin, queue, self.ports.of_customer(self.share.number(0))).await?;
        let wait = async |customer| app.visit(customer).await?.write("first", "Is anybody there?").await;
        each(1..=self.shared.profile.queues.backlog as u64, wait).await.map(drop)
    }

    async fn listen(&self) -> Result<TcpListener> {
        let listener = TcpListener::bind((self.own_address, 0)).await;
        listener.with_context(|| {
            format!("{} is no address of this machine: check --own-address", self.own_address)
        })
    }

    /// A touchpoint that cannot reach its provider would show only as missing messages.
    async fn test(&self, touchpoint: &str, channel: &str) -> Result<()> {
        let Test { failure } =
            self.admin.call("/api/entrances/test", json!({ "touchpoint": touchpoint })).await?;
        let Some(Failure { cause, detail }) = failure else { return Ok(()) };
        bail!("the test of the touchpoint has failed ({cause}: {detail}): {}", self.remedy(channel))
    }

    fn remedy(&self, channel: &str) -> String {
        format!(
            "for {channel} the tier must reach the generator at --own-address {}, and have that among its \
             --webhook-networks",
            self.own_address
        )
    }
}
