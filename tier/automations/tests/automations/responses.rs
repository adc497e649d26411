//! Tests how the responses of each service are classified.

use crate::server::{LOST, Server, ok};
use crate::{CASE, connection, outside, perform, usual, verdict};
use automations::Service;
use serde_json::{Value, json};

/// Reads find nothing, and the write gets the row's response.
async fn expect_outcomes(service: Service, more: Value, rows: &[(u16, &str, &str)]) {
    for &(status, body, expected) in rows {
        let body = body.to_owned();
        let nothing = ok(json!({ "tickets": [], "records": [], "user": { "id": 7 } }));
        let server =
            Server::granting(
                move |seen| if seen.method == "GET" { nothing.clone() } else { (status, body.clone()) },
            )
            .await;
        let connection = connection(service, &server.address, more.clone());
        let performed = perform(&connection, &usual(&connection), false, &[]).await;
        assert_eq!(verdict(&performed.outcome), expected, "{performed:?}");
        assert_eq!(performed.exchanges.last().unwrap().status, status);
        assert!(server.take().iter().all(|seen| seen.path != "/moved"));
    }
}

#[tokio::test]
async fn zendesk() {
    let unsolved =
        r#"{"error":"RecordInvalid","details":{"base":[{"description":"Assignee: is required"}]}}"#;
    let closed = r#"{"details":{"status":[{"description":"Status: closed prevents ticket update"}]}}"#;
    let rows = [
        (201, r#"{"ticket":{"id":35436}}"#, "done 35436"),
        (200, "<html>Sign in</html>", "refused other_service"),
        (301, "", "refused bad_address"),
        (400, r#"{"error":"IdempotentRequestError"}"#, "again record_busy"),
        (401, r#"{"error":"invalid_token"}"#, "refused credentials"),
        (403, r#"{"error":{"title":"Forbidden","message":"No access"}}"#, "refused not_allowed"),
        (400, r#"{"error":"ANewError"}"#, "refused declined"),
        (403, r#"{"error":"SupportProductInactive"}"#, "refused payment_required"),
        (404, r#"{"error":{"title":"No help desk at acme.zendesk.com"}}"#, "refused bad_address"),
        (409, r#"{"error":"UpdateConflict"}"#, "again record_busy"),
        (422, unsolved, "refused declined"),
        (422, closed, "again record_busy"),
        (429, "Number of allowed API requests exceeded", "paused provider_busy 7"),
        (503, "", "again provider_down"),
        (LOST, "", "again no_answer"),
    ];
    expect_outcomes(Service::Zendesk, json!({}), &rows).await;
}

#[tokio::test]
async fn salesforce() {
    let error = |code, message| json!([{ "errorCode": code, "message": message }]).to_string();
    let quoting = "\nWHERE Centralita_Id__c = 'x'\nERROR at Row:1\nNo such column 'Tier__c' on entity 'Case'";
    let rows = [
        (201, &*json!({ "id": CASE }).to_string(), &*format!("done {CASE}")),
        (200, r#"{"id":"../../evil"}"#, "refused other_service"),
        (300, r#"["/Case/1","/Case/2"]"#, "refused several_cases"),
        (400, &error("UNABLE_TO_LOCK_ROW", ""), "again record_busy"),
        (400, &error("DUPLICATE_VALUE", "duplicate value found: Centralita_Id__c"), "again record_busy"),
        (400, &error("DUPLICATE_VALUE", "duplicate value found: Order__c"), "refused declined"),
        (400, &error("STRING_TOO_LONG", ""), "refused declined"),
        (400, &error("INVALID_FIELD", quoting), "refused unknown_field"),
        (400, &error("INVALID_FIELD", "No such column 'Centralita_Id__c'"), "refused no_external_id"),
        (
            404,
            &error("NOT_FOUND", "Provided external ID field does not exist: Centralita_Id__c"),
            "refused no_external_id",
        ),
        (403, &error("REQUEST_LIMIT_EXCEEDED", ""), "paused quota_used 60"),
        (403, &error("API_DISABLED_FOR_ORG", ""), "refused not_allowed"),
        (403, &error("INSUFFICIENT_ACCESS_OR_READONLY", ""), "refused declined"),
        (400, &error("STORAGE_LIMIT_EXCEEDED", ""), "refused payment_required"),
        (500, &error("UNKNOWN_EXCEPTION", ""), "again provider_down"),
        (LOST, "", "again no_answer"),
    ];
    expect_outcomes(Service::Salesforce, json!({}), &rows).await;
}

#[tokio::test]
async fn slack() {
    let error = |error| json!({ "ok": false, "error": error }).to_string();
    let of_bot = [
        (200, r#"{"ok":true,"channel":"C1","ts":"1.10"}"#, "done 1.10"),
        (200, &error("not_in_channel"), "refused no_channel"),
        (200, &error("invalid_auth"), "refused credentials"),
        (200, &error("missing_scope"), "refused not_allowed"),
        (200, &error("a_new_error"), "refused declined"),
        (200, &error("service_unavailable"), "again provider_down"),
        (200, &error("ratelimited"), "paused provider_busy 10"),
        (200, &error("internal_error"), "unclear no_answer"),
        (200, &error("fatal_error"), "unclear no_answer"),
        (200, r#"{"ok":tr"#, "unclear no_answer"),
        (429, "", "paused provider_busy 7"),
        (500, "", "unclear no_answer"),
        (503, "", "again provider_down"),
        (LOST, "", "unclear no_answer"),
    ];
    expect_outcomes(Service::Slack, json!({}), &of_bot).await;
    let of_webhook = [
        (200, "ok", "done"),
        (302, "", "refused bad_address"),
        (400, "invalid_payload", "refused declined"),
        (403, "action_prohibited", "refused not_allowed"),
        (404, "no_service", "refused credentials"),
        (410, "channel_is_archived", "refused no_channel"),
        (504, "", "unclear no_answer"),
        (LOST, "", "unclear no_answer"),
    ];
    expect_outcomes(Service::Slack, json!({ "way": "webhook" }), &of_webhook).await;
}

#[tokio::test]
async fn http_endpoint() {
    let rows = [
        (204, "", "done"),
        (200, &*"x".repeat(5 << 20), "done"),
        (307, "", "refused bad_address"),
        (401, "", "refused credentials"),
        (404, "", "refused declined"),
        (408, "", "again provider_down"),
        (429, "", "paused provider_busy 7"),
        (500, "", "again provider_down"),
        (LOST, "", "again no_answer"),
    ];
    expect_outcomes(Service::Http, json!({}), &rows).await;
}

#[tokio::test]
async fn a_test_names_what_is_missing() {
    let case = |name, is_unique| {
        let field = json!({ "name": name, "externalId": true, "unique": is_unique, "createable": true, "length": 36 });
        ok(json!({ "createable": true, "updateable": true, "fields": [field], "records": [] }))
    };
    let hook = json!({ "way": "webhook" });
    for (service, more, answer, expected) in [
        (
            Service::Zendesk,
            json!({}),
            ok(json!({ "user": { "id": 7, "name": "Robot", "role": "admin" } })),
            "passed Robot",
        ),
        (
            Service::Zendesk,
            json!({}),
            ok(json!({ "user": { "id": null, "role": "end-user" } })),
            "not_allowed",
        ),
        (Service::Salesforce, json!({}), case("centralita_id__c", true), "passed 127.0.0.1"),
        (
            Service::Salesforce,
            json!({}),
            case("Centralita_Id__c", false),
            "no_external_id: Case.Centralita_Id__c is not",
        ),
        (
            Service::Salesforce,
            json!({}),
            case("Other__c", true),
            "no_external_id: Case.Centralita_Id__c does not",
        ),
        (Service::Slack, json!({}), ok(json!({ "ok": true, "team": "Acme" })), "passed Acme"),
        (Service::Slack, hook.clone(), (400, "no_text".to_owned()), "passed"),
        (Service::Slack, hook, (404, "no_service".to_owned()), "credentials"),
        (Service::Http, json!({}), (405, String::new()), "partly"),
        (Service::Http, json!({}), (401, String::new()), "credentials"),
        (Service::Http, json!({}), (LOST, String::new()), "provider_down"),
    ] {
        let server = Server::granting(move |_| answer.clone()).await;
        let result = match automations::test(
            &outside(),
            &connection(service, &server.address, more),
            &mut outside::Checklist::default(),
        )
        .await
        {
            Ok(tested) if tested.is_partial => "partly".to_owned(),
            Ok(tested) => format!("passed {}", tested.account),
            Err(fault) => format!("{}: {}", fault.cause.word(), fault.detail),
        };
        assert!(result.starts_with(expected), "{result}, not {expected}");
        assert!(server.take().iter().all(|seen| seen.method == "GET" || seen.body == "{}"));
    }
}

#[tokio::test]
async fn no_log_or_error_quotes_a_secret() {
    let echo = |seen: &crate::server::ReceivedRequest| {
        (400, format!("{} {:?} open\\/sesame", seen.path, seen.headers.values()))
    };
    for (service, more) in [
        (Service::Zendesk, json!({})),
        (Service::Salesforce, json!({})),
        (Service::Slack, json!({})),
        (Service::Slack, json!({ "way": "webhook" })),
        (Service::Http, json!({ "auth": "basic", "user": "me" })),
        (Service::Http, json!({ "auth": "header", "header": "X-Key" })),
    ] {
        let server = Server::granting(echo).await;
        let connection = connection(service, &server.address, more);
        let request = usual(&connection);
        let performed = perform(&connection, &request, false, &[]).await;
        assert!(performed.exchanges[0].answer.contains("centralita"), "{performed:?}");
        let all = format!("{request:?} {:?} {performed:?}", request.shown(&connection, &[]));
        for secret in ["granted-token", "xoxb-", "KeyOfTheHook", "sesame", "bWU6b3Blbi9zZXNhbWU="] {
            assert!(!all.contains(secret), "{secret} in {all}");
        }
    }
}

#[tokio::test]
async fn an_unknown_code_fails_its_action_and_is_traced() {
    let refuse = |_: &crate::server::ReceivedRequest| ok(json!({ "ok": false, "error": "a_new_error" }));
    let server = Server::with_headers(Some("X-Slack-Req-Id: 4f2a"), refuse).await;
    let connection = connection(Service::Slack, &server.address, json!({}));
    let performed = perform(&connection, &usual(&connection), false, &[]).await;
    let fault = performed.outcome.fault().unwrap();
    let expected = outside::Trace::of_status(200).with_code("a_new_error").with_request_id("4f2a");
    assert_eq!((fault.cause.scope(), &*fault.detail), (outside::Scope::Message, "200 a_new_error"));
    assert_eq!([&fault.trace, &performed.exchanges[0].trace], [&expected; 2]);
}
