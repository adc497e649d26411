//! The touchpoints of one generator: one for each queue and channel. A real mailbox serves only the first queue.

use super::account::Ports;
use super::channels::mail::{MailAccount, Mailboxes, imap, replies};
use super::channels::phone_numbers::CustomerNumbers;
use super::channels::webhooks::Webhooks;
use super::channels::{app, chat, mail, sms, voice, whatsapp};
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
use tokio::net::{TcpListener, UdpSocket};
use tokio::task::JoinSet;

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
            let arrivals_per_s = per_s / entrances.len() as f64;
            touchpoint_loads.extend(entrances.into_iter().zip(queues).map(|(client, queue)| {
                TouchpointLoad { client, has_flow: matches!(queue.way, Assignment::Flow(_)), arrivals_per_s }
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
        if arrivals.whatsapp > 0.0 {
            add(self.whatsapp_lines(queues).await?, arrivals.whatsapp);
        }
        if arrivals.mail > 0.0 {
            add(self.mailboxes(queues).await?, arrivals.mail);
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
        let numbers = CustomerNumbers::new(self.share);
        let webhooks = Webhooks::new(self.ports, self.share.number(0));
        let provider = Arc::new(sms::Provider::new(self.shared, webhooks, listener.local_addr()?, numbers));
        self.tasks.spawn(Arc::clone(&provider).serve(listener));
        let add = async |(line, queue)| {
            sms::ChannelClient::add(self.admin, queue, &provider, self.share.number(line)).await
        };
        let lines = each((0..).zip(queues), add).await.with_context(|| self.remedy("SMS"))?;
        self.test(&lines[0].touchpoint, "SMS").await?;
        Ok(lines.into_iter().map(ChannelClient::Sms).collect())
    }

    async fn whatsapp_lines(&mut self, queues: &[Queue]) -> Result<Vec<ChannelClient>> {
        let listener = self.listen().await?;
        let numbers = CustomerNumbers::new(self.share);
        let webhooks = Webhooks::new(self.ports, self.share.number(1));
        let provider =
            Arc::new(whatsapp::Provider::new(self.shared, webhooks, listener.local_addr()?, numbers));
        self.tasks.spawn(Arc::clone(&provider).serve(listener));
        let add = async |(line, queue)| {
            whatsapp::ChannelClient::add(self.admin, queue, &provider, self.share.number(line)).await
        };
        let lines = each((0..).zip(queues), add).await.with_context(|| self.remedy("WhatsApp"))?;
        self.test(&lines[0].touchpoint, "WhatsApp").await?;
        Ok(lines.into_iter().map(ChannelClient::WhatsApp).collect())
    }

    async fn mailboxes(&mut self, queues: &[Queue]) -> Result<Vec<ChannelClient>> {
        let accounts = self.mail_accounts(queues).await?;
        let (listener, shared) = (self.listen().await?, Arc::clone(self.shared));
        let smtp = listener.local_addr()?;
        self.tasks.spawn(mail::accept(listener, move |stream| replies::serve(Arc::clone(&shared), stream)));
        let add = async |(account, queue)| mail::ChannelClient::add(self.admin, queue, account, smtp).await;
        let mailboxes =
            each(accounts.into_iter().zip(queues), add).await.with_context(|| self.remedy("mail"))?;
        self.test(&mailboxes[0].touchpoint, "mail").await?;
        Ok(mailboxes.into_iter().map(|mailbox| ChannelClient::Mail(Box::new(mailbox))).collect())
    }

    /// The profile's real mailbox, or one of the generator's own for each queue.
    async fn mail_accounts(&mut self, queues: &[Queue]) -> Result<Vec<MailAccount>> {
        if let Some(mail) = &self.shared.profile.mail {
            let password = std::env::var(MAIL_PASSWORD);
            let password =
                password.with_context(|| format!("give the mailbox's password in {MAIL_PASSWORD}"))?;
            return Ok(vec![MailAccount::real(mail, password)]);
        }
        let (listener, mailboxes) = (self.listen().await?, Arc::new(Mailboxes::new()));
        let address = listener.local_addr()?;
        let accounts = queues.iter().map(|queue| MailAccount::own(&mailboxes, address, queue)).collect();
        self.tasks.spawn(mail::accept(listener, move |stream| imap::serve(Arc::clone(&mailboxes), stream)));
        Ok(accounts)
    }

    /// The one line of all calls, once it has registered at the generator's PBX.
    pub(super) async fn phone_line(&mut self, queue: &Queue) -> Result<TouchpointLoad> {
        let socket = UdpSocket::bind((self.own_address, 0)).await.with_context(|| self.wrong_address())?;
        let pbx = Arc::new(voice::Pbx::new(socket)?);
        self.tasks.spawn(Arc::clone(&pbx).serve());
        let line =
            voice::ChannelClient::add(self.admin, queue, pbx).await.with_context(|| self.remedy("calls"))?;
        let arrivals_per_s = self.shared.profile.arrivals.call;
        Ok(TouchpointLoad { client: ChannelClient::Voice(line), has_flow: false, arrivals_per_s })
    }

    /// Fills an inbox with conversations that nobody takes.
    pub(super) async fn backlog(&self, queue: &Queue) -> Result<(), Fault> {
        let app =
            app::ChannelClient::add(self.admin, queue, self.ports.of_customer(self.share.number(0))).await?;
        let wait = async |customer| app.visit(customer).await?.write("first", "Is anybody there?").await;
        each(1..=self.shared.profile.queues.backlog as u64, wait).await.map(drop)
    }

    async fn listen(&self) -> Result<TcpListener> {
        TcpListener::bind((self.own_address, 0)).await.with_context(|| self.wrong_address())
    }

    fn wrong_address(&self) -> String {
        format!("{} is no address of this machine: check --own-address", self.own_address)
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
