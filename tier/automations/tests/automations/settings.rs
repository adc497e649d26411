//! Settings as people type and paste them.

use automations::{Service, joined};
use serde_json::json;

#[test]
fn typed_settings_are_cleaned_or_refused_with_their_cause() {
    use Service::{Http, Salesforce, Slack, Zendesk};
    for (service, name, typed, expected) in [
        (Zendesk, "address", " Acme ", Ok("https://acme.zendesk.com")),
        (Zendesk, "address", "http://acme.zendesk.com/agent/tickets/1?x=1", Ok("https://acme.zendesk.com")),
        (Zendesk, "address", "http://127.0.0.1:1/help-desk/", Ok("http://127.0.0.1:1/help-desk")),
        (Zendesk, "address", "", Err("the address is missing")),
        (Zendesk, "address", "acme inc", Err("without spaces")),
        (Salesforce, "address", "acme", Ok("https://acme.my.salesforce.com")),
        (
            Salesforce,
            "address",
            "https://acme--qa.sandbox.lightning.force.com/lightning/page/home",
            Ok("https://acme--qa.sandbox.my.salesforce.com"),
        ),
        (Salesforce, "address", "https://login.salesforce.com/", Err("enter your My Domain")),
        (Salesforce, "version", "", Ok("v68.0")),
        (Salesforce, "version", " 60", Ok("v60.0")),
        (Salesforce, "version", "V61.0", Ok("v61.0")),
        (Salesforce, "version", "latest", Err("looks like 68.0")),
        (Salesforce, "external_id_field", " Chat__c ", Ok("Chat__c")),
        (Salesforce, "external_id_field", "Chat Id", Err("not a field's API name")),
        (Salesforce, "contact_id_field", "Id != null OR Id", Err("not a field's API name")),
        (Slack, "channel", " # Customer Care", Ok("#customer-care")),
        (Slack, "channel", "https://acme.slack.com/archives/C012AB3CD", Ok("C012AB3CD")),
        (Slack, "address", "", Ok("https://slack.com")),
        (Slack, "address", "https://hooks.slack.com/services/T1/B1/key", Ok("https://slack.com")),
        (Http, "address", " example.com/hooks/?key=1#top", Ok("https://example.com/hooks/?key=1")),
        (Http, "address", "https://me:secret@example.com", Err("must not have a user")),
        (Http, "header", "X-Api-Key: ", Ok("X-Api-Key")),
        (Http, "header", "Host", Err("cannot be the header's name")),
    ] {
        let mut values = json!({ "address": "example.com", "client_id": "us", "auth": "header" });
        values[name] = typed.into();
        match (service.check(values.as_object().unwrap()), expected) {
            (Ok(checked), Ok(clean)) => {
                assert_eq!(checked[name], clean);
                assert_eq!(service.check(&checked).unwrap(), checked);
            }
            (Err(error), Err(words)) => assert!(error.to_string().contains(words), "{error}"),
            (checked, _) => panic!("{typed}: {checked:?}"),
        }
    }
}

#[test]
fn a_path_stays_on_its_connections_host() {
    for (address, path, expected) in [
        ("https://a.test/hook/", "", "https://a.test/hook/"),
        ("https://a.test/v1/", "/new orders", "https://a.test/v1/new%20orders"),
        ("https://a.test", "@b.test", "https://a.test/@b.test"),
        ("https://a.test", "?x=1", "https://a.test?x=1"),
        ("https://a.test/v1?key=1", "orders?x=2", "https://a.test/v1/orders?key=1&x=2"),
    ] {
        assert_eq!(joined(address, path), expected);
    }
}
