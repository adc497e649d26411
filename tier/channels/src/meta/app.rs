//! The checks of a Meta app and its token, which the tests of WhatsApp and Messenger share. They only read.

use super::{Graph, Lenient};
use crate::incoming::webhook;
use outside::{Cause, Checklist, Fault};
use serde_json::Value;

/// An app whose id and secret Meta has accepted.
pub(crate) struct App {
    /// The API with the app's own token.
    graph: Graph,
    /// One for each kind of object.
    webhooks: Vec<Value>,
}

/// What Meta knows of a valid token.
pub(crate) struct Token {
    /// The Page that it acts for; empty for a user's token.
    pub(crate) page_id: String,
    permissions: Vec<String>,
    expires_at: Option<jiff::Timestamp>,
}

impl App {
    /// Checks the app's id and secret, by reading its webhooks with them.
    pub(crate) async fn check(graph: &Graph, id: &str, checklist: &mut Checklist) -> Result<Self, Fault> {
        let graph = Graph { token: format!("{id}|{}", graph.app_secret), ..graph.clone() };
        let webhooks = graph.list(&format!("{id}/subscriptions"), &[]).await;
        Ok(Self { webhooks: checklist.verify("meta.app", webhooks)?, graph })
    }

    /// Checks that a token is valid, is this app's, has some permissions, and does not expire.
    pub(crate) async fn check_token(
        &self,
        token: &str,
        permissions: &[&str],
        checklist: &mut Checklist,
    ) -> Result<Token, Fault> {
        let token = checklist.verify("meta.token", self.inspect(token).await)?;
        checklist.verify("meta.permissions", token.require(permissions))?;
        match token.expires_at {
            Some(time) => {
                checklist.warn("meta.permanent_token");
                checklist.found(&time.strftime("%Y-%m-%d %H:%M UTC").to_string());
            }
            None => checklist.verified("meta.permanent_token"),
        }
        Ok(token)
    }

    async fn inspect(&self, token: &str) -> Result<Token, Fault> {
        let response = match self.graph.get("debug_token", &[("input_token", token)]).await {
            // The token is another app's.
            Err(fault) if fault.trace.code == "100" => {
                return Err(Fault { cause: Cause::Credentials, ..fault });
            }
            response => response?,
        };
        let facts = &response["data"];
        if facts["is_valid"] != true {
            return Err(Fault { cause: Cause::Credentials, ..super::fault_of(&facts["error"]) });
        }
        let expires_s = facts["expires_at"].number::<i64>().filter(|seconds| *seconds > 0);
        Ok(Token {
            page_id: facts["profile_id"].text(),
            permissions: facts["scopes"].list().iter().map(Lenient::text).collect(),
            expires_at: expires_s.and_then(|seconds| jiff::Timestamp::from_second(seconds).ok()),
        })
    }

    /// Checks that the messages of a kind of object go to our URL. An `alternate` URL replaces the app's.
    pub(crate) fn check_webhook(
        &self,
        object: &str,
        alternate: Option<&str>,
        ours: &str,
    ) -> Result<(), Fault> {
        let webhook = self.webhooks.iter().find(|webhook| webhook["object"] == object);
        let webhook = webhook.filter(|webhook| webhook["active"] != false);
        let webhook = webhook.ok_or_else(|| Cause::WrongWebhook.with("the app has no active webhook"))?;
        match alternate {
            Some(address) => webhook::check_address(address, ours)
                .map_err(|fault| fault.cause.with(format!("{} by override_callback_uri", fault.detail)))?,
            None => webhook::check_address(&webhook["callback_url"].text(), ours)?,
        }
        if !webhook["fields"].list().iter().any(|field| field.get("name").unwrap_or(field) == "messages") {
            return Err(Cause::WrongWebhook.with("the app's webhook lacks the field 'messages'"));
        }
        Ok(())
    }
}

impl Token {
    fn require(&self, permissions: &[&str]) -> Result<(), Fault> {
        let mut missing = permissions.to_vec();
        missing.retain(|name| !self.permissions.iter().any(|granted| granted == name));
        if missing.is_empty() {
            return Ok(());
        }
        Err(Cause::NotAllowed.with(format!("the token lacks {}", missing.join(" and "))))
    }
}
