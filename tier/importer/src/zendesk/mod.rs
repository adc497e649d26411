//! Reads a Zendesk account through its API.

mod allowance;
mod client;
mod comments;
mod credentials;
mod customers;
mod fields;
mod help_centre;
mod html;
mod lists;
mod macros;
mod staff;
mod tickets;

pub(crate) use client::Client;

use crate::Result;
use crate::records::{Article, Company, Contact, File, LeftOut, Setup, Totals};
use crate::source::{Page, ReadError, ReadTicket, Source};
use bytes::Bytes;
use fields::Definitions;
use serde::Deserialize;

pub(crate) struct Zendesk {
    client: Client,
    fields: Definitions,
}

#[derive(Deserialize)]
struct Counted<T> {
    count: T,
}

#[derive(Deserialize)]
struct Count {
    value: u64,
}

#[derive(Deserialize)]
struct Tag {
    name: String,
    count: Option<u64>,
}

impl Zendesk {
    /// Checks the address, the credentials and the role.
    pub(crate) async fn connect(client: Client) -> Result<Self> {
        staff::check_role(&client).await?;
        Ok(Self { fields: Definitions::read(&client).await?, client })
    }
}

impl Source for Zendesk {
    const NAME: &str = "Zendesk";
    const NEVER_IMPORTED: &str = "triggers, automations, views, SLA policies, schedules, forms, brands, roles, \
        personal macros, side conversations, the log of a ticket's changes, followers, suspended tickets, the tags of \
        users and organisations, the community, and articles' attachments, comments and labels";

    type TicketSummary = tickets::Summary;

    fn address(&self) -> String {
        self.client.address()
    }

    async fn totals(&self) -> Result<Totals> {
        let count = async |path| self.client.get::<Counted<Count>>(path).await.map(|one| one.count.value);
        // Unlike `tickets/count`, a search includes the archived tickets.
        let Counted { count: tickets } = self.client.get("search/count?query=type:ticket").await?;
        Ok(Totals {
            companies: count("organizations/count").await?,
            contacts: count("users/count?role=end-user").await?,
            tickets,
            highest_ticket_number: tickets::highest_id(&self.client).await?.max(tickets),
            tickets_per_minute: self.client.allowance.requests_per_minute().map(tickets::readable_with),
        })
    }

    async fn setup(&self) -> Result<Setup> {
        let mut left_out = Vec::new();
        let mut tags: Vec<Tag> = self.client.list("tags", "tags").await?;
        tags.sort_by_key(|tag| std::cmp::Reverse(tag.count));
        Ok(Setup {
            groups: staff::groups(&self.client).await?,
            agents: staff::agents(&self.client, &mut left_out).await?,
            fields: self.fields.all(),
            tags: tags.into_iter().map(|tag| tag.name).collect(),
            macros: macros::read(self, &mut left_out).await?,
            left_out,
        })
    }

    async fn articles(&self) -> Result<(Vec<Article>, Vec<LeftOut>)> {
        help_centre::read(&self.client).await
    }

    async fn companies(&self, cursor: Option<&str>) -> Result<Page<Company>> {
        customers::companies(self, cursor).await
    }

    async fn contacts(&self, cursor: Option<&str>) -> Result<Page<Contact>> {
        customers::contacts(self, cursor).await
    }

    async fn ticket_summaries(&self, cursor: Option<&str>) -> Result<Page<Self::TicketSummary>> {
        tickets::summaries(&self.client, cursor).await
    }

    async fn ticket_summary(&self, number: u64) -> Result<Self::TicketSummary, ReadError> {
        tickets::summary(&self.client, number).await
    }

    async fn tickets(&self, summaries: Vec<Self::TicketSummary>) -> Result<Vec<ReadTicket>> {
        tickets::read(self, summaries).await
    }

    async fn download(&self, file: &File, bytes_max: usize) -> Result<Bytes, ReadError> {
        self.client.download(file, bytes_max).await
    }
}

/// Zendesk often has `null` in place of an empty text or list.
fn or_default<'de, D: serde::Deserializer<'de>, T: Deserialize<'de> + Default>(
    reader: D,
) -> Result<T, D::Error> {
    Ok(Option::deserialize(reader)?.unwrap_or_default())
}
