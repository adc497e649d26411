//! A simulated help desk: the part of Zendesk's API that connections use, and the pages that their links open.

use super::Services;
use super::customers::{Customer, Customers};
use super::directory::{self, AGENTS, BRANDS, FORMS, GROUPS, OWN_USER};
use super::page::{self, SimulatedEntry, SimulatedService, SimulatedSheet};
use super::tickets::{Change, Ticket};
use crate::Example;
use axum::extract::Path;
use axum::response::Response;
use serde_json::{Value, json};
use std::sync::Arc;
use web_base::http::{self, BODY_MAX, Request, no_such_endpoint};
use web_base::{Problem, Result};

#[derive(serde::Deserialize)]
struct Envelope {
    ticket: Change,
}

#[derive(serde::Deserialize)]
struct NewUser {
    user: Customer,
}

pub(crate) async fn token(mut request: Request) -> Result<Response> {
    let body = request.bytes(BODY_MAX).await?;
    let services = Example::of(&request).services;
    let secret =
        form_urlencoded::parse(&body).find(|(name, _)| name == "client_secret").unwrap_or_default().1;
    services.check_secret(&secret)?;
    Ok(http::reply(&json!({ "access_token": services.secret })))
}

pub(crate) async fn api(Path(path): Path<String>, mut request: Request) -> Result<Response> {
    let tier = Arc::clone(&request.tier);
    let services = Example::of(&request).services;
    services.check_token(&request)?;
    let (tickets, now) = (&services.tickets, tier.store.now());
    let method = request.head.method.clone();
    let answer = match (method.as_str(), &path.split('/').collect::<Vec<_>>()[..]) {
        ("POST", ["tickets"]) => {
            let Envelope { ticket } = request.read(BODY_MAX).await?;
            json!({ "ticket": tickets.create(ticket, now) })
        }
        ("PUT", ["tickets", id]) => {
            let Envelope { ticket } = request.read(BODY_MAX).await?;
            json!({ "ticket": tickets.update(number(id), ticket, now).ok_or_else(no_such_endpoint)? })
        }
        ("POST", ["users"]) => {
            let NewUser { user } = request.read(BODY_MAX).await?;
            json!({ "user": services.customers.create(user) })
        }
        ("GET", path) => read(&services, path, &request).ok_or_else(no_such_endpoint)?,
        _ => return Err(Problem::invalid("the simulated help desk does not know this request")),
    };
    Ok(http::reply(&answer))
}

fn read(Services { customers, tickets, .. }: &Services, path: &[&str], request: &Request) -> Option<Value> {
    let external_id = request.query("external_id");
    Some(match path {
        ["tickets"] => json!({ "tickets": tickets.all(|ticket| ticket.external_id == external_id) }),
        ["tickets", id] => json!({ "ticket": tickets.get(number(id))? }),
        ["tickets", id, "audits"] => json!({ "audits": tickets.get(number(id))?.comments }),
        ["users", "me"] => json!({ "user": { "id": OWN_USER.id, "name": OWN_USER.name, "role": "admin" } }),
        ["users"] => json!({ "users": AGENTS }),
        ["groups"] => json!({ "groups": GROUPS }),
        ["brands"] => json!({ "brands": BRANDS }),
        ["ticket_forms"] => json!({ "ticket_forms": FORMS }),
        ["users", "search"] => json!({ "users": search(customers, &external_id, &request.query("query")) }),
        ["users", id, "tickets", "requested"] => {
            json!({ "tickets": tickets.all(|ticket| ticket.requester_id == Some(number(id))) })
        }
        _ => return None,
    })
}

/// No ticket or customer has the number 0.
fn number(id: &str) -> i64 {
    id.parse().unwrap_or(0)
}

/// A query is `email:"…"` or `phone:…`.
fn search(customers: &Customers, external_id: &str, query: &str) -> Vec<Customer> {
    let wanted = query.split_once(':').map_or(external_id, |(_, value)| value.trim_matches('"'));
    let has_it = |one: &Customer| [&one.external_id, &one.email, &one.phone].iter().any(|own| *own == wanted);
    customers.all(|one| !wanted.is_empty() && has_it(one))
}

pub(crate) async fn page(Path((kind, id)): Path<(String, String)>, request: Request) -> Result<Response> {
    let services = Example::of(&request).services;
    let Services { customers, tickets, .. } = &*services;
    let id = number(&id);
    let sheet = match kind.as_str() {
        "tickets" => tickets.get(id).map(|ticket| ticket_sheet(ticket, customers)),
        _ => customers
            .get(id)
            .map(|one| customer_sheet(one, tickets.all(|ticket| ticket.requester_id == Some(id)))),
    };
    page::render(&request, SimulatedService::HelpDesk, sheet).await
}

fn title(ticket: &Ticket) -> String {
    format!("#{} {}", ticket.id, ticket.subject)
}

fn ticket_sheet(ticket: Ticket, customers: &Customers) -> SimulatedSheet {
    let title = title(&ticket);
    let requester = ticket.requester_id.and_then(|id| customers.get(id)).unwrap_or_default();
    let facts = [
        ("requester", requester.name),
        ("assignee", directory::name(&AGENTS, ticket.assignee_id)),
        ("group", directory::name(&GROUPS, ticket.group_id)),
        ("brand", directory::name(&BRANDS, ticket.brand_id)),
        ("form", directory::name(&FORMS, ticket.ticket_form_id)),
        ("status", ticket.status),
        ("priority", ticket.priority),
        ("tags", ticket.tags.join(", ")),
    ];
    SimulatedSheet {
        title,
        facts: facts.map(|(label, value)| (label.to_owned(), value)).into(),
        entries: ticket
            .comments
            .into_iter()
            .map(|one| SimulatedEntry { at: Some(one.at), text: one.body })
            .collect(),
    }
}

fn customer_sheet(customer: Customer, tickets: Vec<Ticket>) -> SimulatedSheet {
    let addresses = [("email".to_owned(), customer.email), ("phone".to_owned(), customer.phone)];
    let entry = |ticket: &Ticket| SimulatedEntry {
        at: None,
        text: format!("{} · {}", title(ticket), ticket.status),
    };
    SimulatedSheet {
        title: customer.name,
        facts: addresses.into_iter().chain(customer.user_fields).collect(),
        entries: tickets.iter().map(entry).collect(),
    }
}
