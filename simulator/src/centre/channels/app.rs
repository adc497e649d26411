//! Simulates a company's app, which sends its customers' messages and polls for all replies.

use super::{Kind, Visit, add_touchpoint, id_of};
use crate::centre::http::{Caller, Fault, PAUSE};
use crate::centre::layout::Queue;
use crate::centre::message_marker::{Customer, Marker};
use crate::centre::responses::{Identified, Message};
use crate::centre::shared::Shared;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::sync::Arc;

pub(in crate::centre) struct ChannelClient {
    pub(in crate::centre) touchpoint: String,
    app: Caller,
}

#[derive(Deserialize)]
struct Secrets {
    api_key: String,
}

#[derive(Serialize)]
struct Poll {
    after: i64,
}

#[derive(Serialize)]
struct NewMessage<'a> {
    thread: &'a str,
    id: &'a str,
    text: &'a str,
}

#[derive(Deserialize)]
struct Updates {
    updates: Vec<Update>,
}

#[derive(Deserialize)]
struct Update {
    cursor: i64,
    interaction_id: String,
    message: Message,
}

impl ChannelClient {
    pub(in crate::centre) async fn add(
        admin: &Caller,
        queue: &Queue,
        stranger: Caller,
    ) -> Result<Self, Fault> {
        let kind =
            Kind { channel: "digital_connect", has_inbox: true, settings: json!({}), credentials: json!({}) };
        let touchpoint = add_touchpoint(admin, queue, kind).await?.id;
        let secrets: Secrets =
            admin.call("/api/entrances/renew", json!({ "touchpoint": touchpoint })).await?;
        Ok(Self { touchpoint, app: stranger.bearing(&secrets.api_key) })
    }

    pub(in crate::centre) async fn visit(&self, customer: Customer) -> Result<Thread, Fault> {
        let who = json!({ "id": format!("{} {customer}", self.touchpoint), "name": format!("Customer {customer}") });
        let start = json!({ "customer": who, "interaction_id": customer.to_string() });
        let Identified { id } = self.app.call("/apps/v1/Start", start).await?;
        Ok(Thread { app: self.app.clone(), id })
    }

    /// Brings the customers their answers, forever.
    pub(in crate::centre) fn poll(&self, shared: Arc<Shared>) -> impl Future<Output = ()> + use<> {
        let app = self.app.clone().polling();
        async move {
            let mut after = 0;
            loop {
                match app.call("/apps/v1/Poll", Poll { after }).await {
                    Ok(Updates { updates }) => {
                        for Update { cursor, interaction_id, message } in updates {
                            after = cursor;
                            shared.hear(interaction_id.parse().unwrap_or_default(), &message.text, None);
                        }
                    }
                    Err(fault) => {
                        shared.meter.note_failure(fault);
                        tokio::time::sleep(PAUSE).await;
                    }
                }
            }
        }
    }
}

pub(in crate::centre) struct Thread {
    app: Caller,
    id: String,
}

impl Thread {
    pub(in crate::centre) async fn write(&self, id: &str, text: &str) -> Result<(), Fault> {
        self.app.post("/apps/v1/Send", NewMessage { thread: &self.id, id, text }).await
    }
}

impl Visit for Thread {
    async fn send(&self, mark: Marker) -> Result<(), Fault> {
        self.write(&id_of(mark), &mark.text()).await
    }
}
