//! The tokens of a signed-in mailbox, and the rejections of token servers.

use crate::HTTP;
use crate::server::{Server, ok};
use outside::oauth::Client;
use outside::{Cause, Fault, Vault};
use serde_json::json;

struct Mailbox(&'static str);

#[async_trait::async_trait]
impl Vault for Mailbox {
    fn owner(&self) -> Option<&str> {
        Some(self.0)
    }

    async fn replace(&self, _: &str, _: &str, _: &str) -> Result<(), Fault> {
        Ok(())
    }
}

const SUPPORT: &Mailbox = &Mailbox("support");

fn signed_in(server: &Server) -> Client {
    Client {
        token_url: format!("{}/oauth", server.address),
        secret: store::encryption::token(),
        refresh_token: "first".to_owned(),
        ..Client::default()
    }
}

#[tokio::test]
async fn a_mailbox_shares_its_token_between_sends_but_with_no_other_mailbox() {
    let server = Server::start(|_| {
        ok(json!({ "access_token": store::encryption::token(), "refresh_token": "rotated" }))
    })
    .await;
    let client = signed_in(&server);
    for asked in [1, 2] {
        let refused = client.cached_token(SUPPORT);
        let sends = (0..20).map(|_| client.new_token(&HTTP, SUPPORT, refused.as_deref()));
        futures::future::try_join_all(sends).await.unwrap();
        assert_eq!(server.tokens_asked(), asked);
    }
    let client = Client { refresh_token: "rotated elsewhere".to_owned(), ..client };
    assert!(client.cached_token(SUPPORT).is_some());
    assert_eq!(client.cached_token(&Mailbox("sales")), None);
}

#[tokio::test]
async fn the_most_exact_code_of_a_refusal_decides() {
    for (error, description, expected) in [
        ("invalid_grant", "AADSTS50196: A request loop.", (Cause::ProviderBusy, "AADSTS50196", 300_000)),
        ("invalid_grant", "AADSTS65001: No consent.", (Cause::NotAllowed, "AADSTS65001", 0)),
        ("unauthorized_client", "AADSTS700016: No such app.", (Cause::UnknownAccount, "AADSTS700016", 0)),
        ("invalid_scope", "AADSTS1: A new code.", (Cause::NotAllowed, "AADSTS1", 0)),
        ("admin_policy_enforced", "", (Cause::NotAllowed, "admin_policy_enforced", 0)),
        ("a_new_error", "", (Cause::Credentials, "a_new_error", 0)),
    ] {
        let body = json!({ "error": error, "error_description": description, "trace_id": "0a-1b" });
        let server = Server::start(move |_| (400, body.to_string())).await;
        let fault = signed_in(&server).new_token(&HTTP, SUPPORT, None).await.unwrap_err();
        assert_eq!((fault.cause, &*fault.trace.code, fault.wait_ms), expected);
        assert_eq!((&*fault.trace.request_id, server.tokens_asked()), ("0a-1b", 1));
    }
}
