//! Tests which requests an attempt sends, depending on what the service already has.

use crate::server::{ReceivedRequest, Response, Server, ok};
use crate::{ACTION_RUN, CASE, CONVERSATION, Caller, connection, outside, perform, prepared, usual, verdict};
use automations::{Attempt, Link, Outcome, SIGNING_SECRET, Service, VerifiedAddresses};
use flows::rule::Context;
use serde_json::{Value, json};

fn ticket(id: u64, status: &str) -> Value {
    json!({ "id": id, "status": status, "external_id": CONVERSATION, "requester_id": 9, "tags": ["vip"], "updated_at": "noon" })
}

fn one(id: u64, status: &str) -> Response {
    ok(json!({ "ticket": ticket(id, status) }))
}

fn listed(tickets: &[Value]) -> Response {
    ok(json!({ "tickets": tickets }))
}

fn marked(action_run: &str, next_page: Option<&str>) -> Response {
    let audits = json!([{ "metadata": { "custom": { "centralita_deed": action_run } } }, { "metadata": { "custom": {} } }]);
    ok(json!({ "audits": audits, "meta": { "has_more": next_page.is_some(), "after_cursor": next_page } }))
}

/// The verdict and the writes of an attempt for a conversation whose link is ticket 1.
async fn at_zendesk(is_repeat: bool, responses: impl Into<Vec<Response>>) -> (String, Vec<ReceivedRequest>) {
    let server = Server::responding(responses).await;
    let connection = connection(Service::Zendesk, &server.address, json!({}));
    let link =
        Link { id: "1".to_owned(), url: format!("{}/agent/tickets/1", server.address), ..Link::default() };
    let performed = perform(&connection, &usual(&connection), is_repeat, &[link]).await;
    (verdict(&performed.outcome), server.take().into_iter().filter(|seen| seen.method != "GET").collect())
}

#[tokio::test]
async fn an_update_is_private_marked_and_safe_and_keeps_the_tags() {
    let (verdict, writes) = at_zendesk(false, [one(1, "open"), one(1, "open")]).await;
    let expected = json!({ "ticket": {
        "comment": { "html_body": "<p>Hello</p>", "public": false }, "tags": ["from_chat", "vip"],
        "metadata": { "centralita_deed": ACTION_RUN }, "safe_update": true, "updated_stamp": "noon",
    } });
    assert_eq!((&*verdict, &*writes[0].path, writes[0].json()), ("done 1", "/api/v2/tickets/1", expected));
}

#[tokio::test]
async fn a_comment_that_has_arrived_is_not_added_again() {
    let (verdict, writes) =
        at_zendesk(true, [one(1, "open"), marked("other", Some("2")), marked(ACTION_RUN, None)]).await;
    assert_eq!((&*verdict, writes.len()), ("done 1", 0));

    // An earlier attempt arrives between this one's read and its write.
    let collision = (409, "{}".to_owned());
    let responses =
        [one(1, "open"), marked("other", None), collision, one(1, "open"), marked(ACTION_RUN, None)];
    let (verdict, writes) = at_zendesk(true, responses).await;
    assert_eq!((&*verdict, writes.len()), ("done 1", 1));
}

#[tokio::test]
async fn a_closed_ticket_gets_one_follow_up_and_a_deleted_one_is_made_anew() {
    let (verdict, writes) = at_zendesk(false, [one(1, "closed"), listed(&[]), one(2, "new")]).await;
    let sent = &writes[0].json()["ticket"];
    assert_eq!(verdict, "done 2");
    assert_eq!(
        json!([sent["via_followup_source_id"], sent["external_id"], sent["requester_id"], sent["tags"]]),
        json!([1, CONVERSATION, 9, ["from_chat", "vip"]])
    );

    let both = listed(&[ticket(1, "closed"), ticket(2, "new")]);
    let (verdict, writes) = at_zendesk(true, [one(1, "closed"), both, marked(ACTION_RUN, None)]).await;
    assert_eq!((&*verdict, writes.len()), ("done 2", 0));

    let (verdict, writes) = at_zendesk(false, [(404, "{}".to_owned()), listed(&[]), one(3, "new")]).await;
    assert_eq!((&*verdict, &*writes[0].headers["idempotency-key"]), ("done 3", ACTION_RUN));
}

#[test]
fn a_link_of_another_account_and_an_unverified_requester_are_not_used() {
    let connection = connection(Service::Zendesk, "http://127.0.0.1:1", json!({}));
    let foreign =
        Link { id: "1".to_owned(), url: "http://127.0.0.1:2/agent/tickets/1".to_owned(), ..Link::default() };
    let shown = usual(&connection).shown(&connection, &[foreign]);
    assert_eq!((&*shown.method, shown.body.contains("requester")), ("POST", false));
}

#[tokio::test]
async fn a_case_is_assigned_once_and_linked_only_to_a_sole_contact() {
    let contact = json!({ "Id": "003000000000001AAA" });
    let verified =
        VerifiedAddresses { phones: vec!["+14155550100".to_owned()], ..VerifiedAddresses::default() };
    let new = json!({
        "Subject": "Hi",
        "Status": "New",
        "SuppliedEmail": "claimed@example.com",
        "SuppliedPhone": "+14155550100",
    });
    for (cases, contacts, assigns, expected) in [
        (json!([]), json!([contact, contact]), "TRUE", new),
        (
            json!([{ "ContactId": null }]),
            json!([contact]),
            "FALSE",
            json!({ "Status": "New", "ContactId": contact["Id"] }),
        ),
        (
            json!([{ "ContactId": "003000000000002AAA" }]),
            json!([contact]),
            "FALSE",
            json!({ "Status": "New" }),
        ),
    ] {
        let server = Server::granting(move |seen| match seen.query.get("q") {
            Some(soql) if soql.contains("FROM Case") => ok(json!({ "records": cases })),
            Some(soql) if soql.contains("'(415) 555-0100'") => ok(json!({ "records": contacts })),
            _ => ok(json!({ "id": CASE })),
        })
        .await;
        let connection = connection(Service::Salesforce, &server.address, json!({}));
        let action = json!({ "kind": "case", "subject": "Hi", "status": "New", "fields": { "centralita_id__c": "x", "Empty__c": "{notes}" } });
        perform(
            &connection,
            &prepared(&connection, action, &Context::default(), &verified).unwrap(),
            false,
            &[],
        )
        .await;
        let write = server.take().pop().unwrap();
        assert_eq!(write.path, format!("/services/data/v68.0/sobjects/Case/Centralita_Id__c/{CONVERSATION}"));
        assert_eq!((&*write.headers["sforce-auto-assign"], write.json()), (assigns, expected));
    }
}

#[tokio::test]
async fn each_channel_has_its_own_thread() {
    let server = Server::granting(|_| ok(json!({ "ok": true, "channel": "C012345678", "ts": "1.10" }))).await;
    let connection = connection(Service::Slack, &server.address, json!({}));
    let mut links = Vec::new();
    for (channel, thread) in
        [("", None), (" #Support", Some("1.10")), ("C012345678", Some("1.10")), ("sales", None)]
    {
        let action = json!({ "kind": "slack", "channel": channel, "text": "Hi" });
        let request =
            prepared(&connection, action, &Context::default(), &VerifiedAddresses::default()).unwrap();
        let Outcome::Done { link } = perform(&connection, &request, false, &links).await.outcome else {
            panic!()
        };
        links.extend(link);
        assert_eq!(server.take()[0].json()["thread_ts"].as_str(), thread, "{channel}");
    }
    assert_eq!(links.iter().map(|link| &link.place).collect::<Vec<_>>(), ["#support", "#sales"]);
}

#[tokio::test]
async fn a_webhook_is_signed_and_matches_its_preview() {
    let server = Server::responding([ok(json!({}))]).await;
    let mut connection = connection(Service::Http, &server.address, json!({ "auth": "bearer" }));
    connection.credentials.insert(SIGNING_SECRET.to_owned(), "whsec_c2VjcmV0".to_owned());
    let action = json!({ "kind": "call", "body": { "priority": "{conversation.priority}" } });
    let request = prepared(&connection, action, &Context::default(), &VerifiedAddresses::default()).unwrap();
    perform(&connection, &request, false, &[]).await;
    let (sent, shown) = (server.take().remove(0), request.shown(&connection, &[]));
    assert_eq!([&sent.body, &shown.body], [r#"{"priority":0}"#; 2]);
    // From `openssl dgst -sha256 -hmac secret`.
    assert_eq!(sent.headers["webhook-signature"], "v1,cxXYkmkM2Oc+3GK513/JsD8pfdewdEwDRc4OgNKFT+8=");
    assert_eq!([&sent.headers["webhook-id"], &sent.headers["idempotency-key"]], [ACTION_RUN; 2]);
    assert_eq!(
        [&sent.headers["authorization"], &shown.headers["Authorization"]],
        ["Bearer open/sesame", "Bearer …"]
    );
}

#[tokio::test]
async fn nothing_is_written_past_a_shut_gate() {
    for service in [Service::Zendesk, Service::Salesforce, Service::Slack, Service::Http] {
        let server =
            Server::granting(|_| ok(json!({ "tickets": [], "records": [], "user": { "id": 7 } }))).await;
        let connection = connection(service, &server.address, json!({}));
        let shut = Caller { is_open: false };
        let performed =
            automations::perform(&outside(), &connection, &usual(&connection), Attempt::default(), &shut)
                .await;
        assert_eq!(verdict(&performed.outcome), "again store");
        assert!(server.take().iter().all(|seen| seen.method == "GET"));
    }
}

#[tokio::test]
async fn a_loose_search_finds_only_the_user_with_the_very_address() {
    let user = |id: u64, email: &str| json!({ "id": id, "name": "Ana", "email": email, "user_fields": { "support_plan": "Gold" } });
    let identities = |email: &str| ok(json!({ "identities": [{ "value": email }] }));
    let mut tickets = vec![ticket(1, "solved"), ticket(2, "closed")];
    tickets.extend((3..=9).map(|id| ticket(id, "open")));
    let users = ok(json!({ "users": [user(1, "juliana@example.com"), user(2, "work@example.com")] }));
    let server = Server::responding([
        users,
        identities("juliana@example.com"),
        identities("Ana@example.com"),
        listed(&tickets),
    ])
    .await;
    let connection =
        connection(Service::Zendesk, &server.address, json!({ "shown_fields": ["support_plan, notes"] }));
    let verified =
        VerifiedAddresses { emails: vec!["ana@example.com".to_owned()], ..VerifiedAddresses::default() };
    let found = json!(automations::find_record(&outside(), &connection, &verified).await.unwrap());
    assert_eq!(found["url"], format!("{}/agent/users/2", server.address));
    assert_eq!(found["fields"], json!([{ "label": "Support plan", "value": "Gold" }]));
    let numbers: Vec<_> = found["open"].as_array().unwrap().iter().map(|open| &open["number"]).collect();
    assert_eq!(numbers, ["3", "4", "5", "6", "7"]);
}
