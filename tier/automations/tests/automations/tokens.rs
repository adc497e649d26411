//! Access tokens: how many are asked for, and where they go.

use crate::server::{Server, ok};
use crate::{connection, outside, perform, usual, verdict};
use automations::{Connection, Environment, Service, VerifiedAddresses};
use serde_json::json;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

fn by_oauth(server: &Server) -> Connection {
    let more = json!({ "auth": "oauth", "token_url": format!("{}/oauth", server.address) });
    connection(Service::Http, &server.address, more)
}

/// The distinct outcomes of 20 concurrent attempts.
async fn concurrent_outcomes(connection: &Connection) -> Vec<String> {
    let request = usual(connection);
    let all = futures::future::join_all((0..20).map(|_| perform(connection, &request, false, &[]))).await;
    let mut verdicts: Vec<String> = all.iter().map(|performed| verdict(&performed.outcome)).collect();
    verdicts.dedup();
    verdicts
}

#[tokio::test]
async fn concurrent_attempts_share_one_token_and_one_renewal() {
    for life in [json!({}), json!({ "expires_in": 1800 }), json!({ "expires_in": "1800" })] {
        let valid = Arc::new(AtomicUsize::new(1));
        let current = Arc::clone(&valid);
        let server = Server::start(move |seen| {
            let token = format!("token-{}", current.load(Ordering::SeqCst));
            if seen.is_for_token() {
                let mut grant = life.clone();
                grant["access_token"] = token.into();
                return ok(grant);
            }
            (if seen.headers["authorization"].ends_with(&token) { 200 } else { 401 }, String::new())
        })
        .await;
        let connection = by_oauth(&server);
        for (generation, asked) in [(1, 1), (1, 1), (2, 2)] {
            valid.store(generation, Ordering::SeqCst);
            assert_eq!(concurrent_outcomes(&connection).await, ["done"]);
            assert_eq!(server.tokens_asked(), asked);
        }
    }
}

#[tokio::test]
async fn concurrent_attempts_share_one_failure_and_a_later_one_asks_again() {
    let server = Server::start(|_| (429, String::new())).await;
    let connection = by_oauth(&server);
    for asked in [1, 2] {
        assert_eq!(concurrent_outcomes(&connection).await, ["paused provider_busy 7"]);
        assert_eq!(server.tokens_asked(), asked);
    }
}

#[tokio::test]
async fn a_refused_token_is_renewed_only_once() {
    let server = Server::granting(|_| (401, String::new())).await;
    let connection = by_oauth(&server);
    let performed = perform(&connection, &usual(&connection), false, &[]).await;
    assert_eq!(verdict(&performed.outcome), "refused credentials");
    assert_eq!((server.tokens_asked(), server.take().len()), (2, 2));
}

#[tokio::test]
async fn salesforce_tells_why_it_gives_no_token() {
    let refusal = |words| (400, json!({ "error": "invalid_grant", "error_description": words }).to_string());
    for (answer, expected) in [
        (refusal("request not supported on this domain"), "not_my_domain"),
        (refusal("no client credentials user enabled"), "no_run_as_user"),
        (refusal("invalid client credentials"), "credentials"),
        (ok(json!({ "access_token": "token", "instance_url": "no address" })), "bad_address"),
    ] {
        let server = Server::start(move |_| answer.clone()).await;
        let tested = automations::test(
            &outside(),
            &connection(Service::Salesforce, &server.address, json!({})),
            &mut outside::Checklist::default(),
        )
        .await;
        assert_eq!((tested.unwrap_err().cause.word(), server.take().len()), (expected, 0));
    }
}

#[tokio::test]
async fn an_instance_is_used_only_within_the_allowed_networks() {
    let instance = Server::start(|_| (503, String::new())).await;
    let grant = ok(json!({ "access_token": "token", "instance_url": instance.address }));
    let server = Server::start(move |_| grant.clone()).await;
    let connection = connection(Service::Salesforce, &server.address, json!({}));
    assert_eq!(
        automations::test(&outside(), &connection, &mut outside::Checklist::default())
            .await
            .unwrap_err()
            .cause
            .word(),
        "provider_down"
    );
    assert_eq!(instance.take().len(), 1);

    // The token is kept, so this client goes straight to the instance.
    let http = access::http::Client::for_accounts(Vec::new(), None, std::time::Duration::from_secs(60));
    let verified =
        VerifiedAddresses { emails: vec!["ana@example.com".to_owned()], ..VerifiedAddresses::default() };
    let fault = automations::find_record(&Environment { http: &http, ..outside() }, &connection, &verified)
        .await
        .unwrap_err();
    assert_eq!((fault.cause.word(), instance.take().len()), ("private_address", 0));
    assert!(!fault.detail.contains("OAuth"), "{fault:?}");
}
