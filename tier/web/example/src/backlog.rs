//! The e-mail cases with which the example's backlog starts, and the SLA policies that give them deadlines.

use super::company::{ACCOUNT, DOMAIN, MAILBOX, ORDERS, SUPPORT, VISITOR};
use messages::cases::policies;
use messages::cases::policy::Policy;
use messages::cases::state::State;
use messages::content::message::Author;
use messages::customers::companies::{self, Company};
use messages::customers::custom_fields::{self, Field};
use messages::imports::cases::{self as imports, ImportedCase, ImportedMessage};
use messages::touchpoints::touchpoint_configs;
use web_base::{Problem, Result, Tier};

const CASES: usize = 60;
/// The oldest cases are then just past the deadline for a first reply.
const ARRIVAL_EVERY_MS: i64 = 27 * 60_000;
const FIRST_ORDER: usize = 57_200;

#[derive(serde::Deserialize)]
struct Backlog {
    field: Field,
    company: Company,
    policies: Vec<Policy>,
    /// First names.
    customers: Vec<String>,
    requests: Vec<Request>,
    /// The agent's reply in each case that is not open.
    question: String,
}

#[derive(serde::Deserialize)]
struct Request {
    subject: String,
    topic: String,
    text: String,
}

pub(super) async fn write(tier: &Tier) -> Result {
    let backlog: Backlog = serde_json::from_str(include_str!("backlog.json")).map_err(Problem::invalid)?;
    let tx = tier.store.begin().await?;
    let topic = custom_fields::save(&tx, ACCOUNT, backlog.field.clone()).await?;
    companies::save(&tx, ACCOUNT, backlog.company.clone()).await?;
    tx.commit().await?;
    for policy in &backlog.policies {
        let mut tx = tier.store.begin().await?;
        policies::save(&mut tx, DOMAIN, policy.clone()).await?;
        tx.commit().await?;
    }

    let mailbox = touchpoint_configs::get(&tier.store, MAILBOX).await?;
    let mailbox = mailbox.ok_or_else(|| Problem::unknown("touchpoint"))?;
    for index in 0..CASES {
        imports::import(&tier.store, &mailbox, &backlog.case(index, &topic, tier.store.now())).await?;
    }
    Ok(())
}

impl Backlog {
    /// Cases are counted from the oldest.
    fn case(&self, index: usize, topic_field: &str, now: i64) -> ImportedCase {
        let request = &self.requests[index % self.requests.len()];
        let customer = &self.customers[index % self.customers.len()];
        let domain =
            if index.is_multiple_of(self.customers.len()) { &self.company.domains[0] } else { "example.com" };
        let created_at = now - (CASES - index) as i64 * ARRIVAL_EVERY_MS;
        let state = match index % 15 {
            4 => State::Pending,
            11 if index < CASES / 2 => State::OnHold,
            _ => State::Open,
        };
        let message = |author, name: &str, text: &str, sent_at| ImportedMessage {
            author,
            name: name.to_owned(),
            text: text.to_owned(),
            sent_at,
            ..ImportedMessage::default()
        };
        let mut messages = vec![message(Author::Customer, "", &request.text, created_at)];
        if state != State::Open {
            messages.push(message(Author::Agent, "Ana", &self.question, created_at + ARRIVAL_EVERY_MS / 2));
        }
        ImportedCase {
            external_id: format!("example-{index}"),
            subject: request.subject.replace("{order}", &(FIRST_ORDER + 7 * index).to_string()),
            state,
            customer_name: format!("{customer} Example"),
            customer_email: format!("{}@{domain}", customer.to_lowercase()),
            created_at,
            queue: if request.topic == "Delivery" { ORDERS } else { SUPPORT }.to_owned(),
            owner: if state == State::Open { "" } else { VISITOR }.to_owned(),
            priority: if request.topic == "Complaint" { 5 } else { 0 },
            fields: [(topic_field.to_owned(), request.topic.clone())].into(),
            messages,
            ..ImportedCase::default()
        }
    }
}
