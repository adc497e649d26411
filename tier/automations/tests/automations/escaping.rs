//! Tests that a customer's text cannot inject markup or syntax. The decoders here share no code with the encoders.

use crate::server::{Server, ok};
use crate::{connection, outside, perform, prepared};
use automations::{Service, VerifiedAddresses};
use flows::rule::Context;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::{Value, json};

const PIECES: [&str; 40] = [
    "{",
    "}",
    "{{",
    "%",
    "{%",
    "ticket.id",
    "<",
    ">",
    "!channel",
    "@U1",
    "#C1",
    "&",
    "&amp;",
    "|",
    "https://",
    "'",
    "\"",
    "\\",
    "\\n",
    "\n",
    "\r\n",
    "\t",
    "\0",
    "\u{1}",
    " ",
    " OR ",
    "*",
    ":",
    "/",
    "..",
    "?",
    "=",
    "%2F",
    "+",
    "X-Evil: 1",
    "ana",
    "@example.com",
    "ñ",
    "👩‍👧",
    "\u{2028}",
];

/// Two texts of a customer: the last message, and the name.
fn hostile(seed: u64) -> Context {
    let mut random = ChaCha8Rng::seed_from_u64(seed);
    let mut text =
        || (0..random.random_range(0..7)).map(|_| *PIECES.choose(&mut random).unwrap()).collect::<String>();
    saying(&text(), &text())
}

fn saying(message: &str, name: &str) -> Context {
    let mut context = Context { message: message.to_owned(), ..Context::default() };
    context.facts.contact.name = name.to_owned();
    context
}

fn body(service: Service, action: Value, context: &Context) -> Value {
    let connection = connection(service, "http://127.0.0.1:1", json!({}));
    let verified =
        VerifiedAddresses { emails: vec!["ana@example.com".to_owned()], ..VerifiedAddresses::default() };
    let request = prepared(&connection, action, context, &verified).unwrap();
    serde_json::from_str(&request.shown(&connection, &[]).body).unwrap()
}

fn post(template: &str, context: &Context) -> String {
    body(Service::Slack, json!({ "kind": "slack", "text": template }), context)["text"]
        .as_str()
        .unwrap()
        .to_owned()
}

/// What people see of a text, apart from its spacing.
fn visible(text: &str) -> String {
    text.chars().filter(|c| !c.is_whitespace() && !c.is_control()).collect()
}

/// The text of a ticket's comment, whose only markup must be its paragraph and its line breaks.
fn comment_text(ticket: &Value) -> Value {
    let html = ticket["comment"]["html_body"].as_str().unwrap();
    let inner = html.strip_prefix("<p>").unwrap().strip_suffix("</p>").unwrap().replace("<br>", "\n");
    assert!(!inner.contains(['<', '>']), "{html}");
    let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&nbsp;", " "), ("&amp;", "&")];
    entities.into_iter().fold(inner, |text, (entity, sign)| text.replace(entity, sign)).into()
}

/// A query with `?` for each literal, and the literals.
fn read_soql(soql: &str) -> (String, Vec<String>) {
    let (mut shape, mut literals) = (String::new(), Vec::new());
    let mut characters = soql.chars();
    while let Some(character) = characters.next() {
        if character != '\'' {
            shape.push(character);
            continue;
        }
        let next = || match characters.next().expect("a closing quote") {
            '\'' => None,
            '\n' | '\r' => panic!("a line end in {soql}"),
            '\\' => "'\"\\\n\r\t"
                .chars()
                .nth("'\"\\nrt".find(characters.next().unwrap()).expect("a known escape")),
            other => Some(other),
        };
        literals.push(std::iter::from_fn(next).collect());
        shape.push('?');
    }
    (shape, literals)
}

#[test]
fn slack_escapes_values_and_keeps_the_authors_markup() {
    let link = "https://example.com/history?id=1";
    for (template, message, expected) in [
        ("{message}", "<!channel> & \"x\"", "&lt;!channel&gt; &amp; \"x\""),
        ("<!here> <{message}|Open>", link, &*format!("<!here> <{link}|Open>")),
        ("Ana <{message}>", "!channel", "Ana &lt;!channel>"),
        ("Ana <{message}>", "https://a.test|Pay here", "Ana &lt;https://a.test|Pay here>"),
    ] {
        assert_eq!(post(template, &saying(message, "")), expected);
    }
    for seed in 0..2_000 {
        let context = hostile(seed);
        let text = post("a {message}{contact.name} <{message}{contact.name}> z", &context);
        let is_harmless = |opened: &str| opened.starts_with("https://") || opened.starts_with('>');
        assert!(text.split('<').skip(1).all(is_harmless), "seed {seed}: {text}");
        let read = text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
        let both = format!("{}{}", context.message, context.facts.contact.name);
        assert_eq!(visible(&read), visible(&format!("a {both} <{both}> z")), "seed {seed}");
    }
}

#[test]
fn zendesk_finds_no_placeholder() {
    let template = "a{message}{contact.name}{{{message}";
    let action = json!({ "kind": "ticket", "subject": template, "comment": template, "tags": [template], "fields": { "1": template } });
    let known = body(
        Service::Zendesk,
        json!({ "kind": "ticket", "comment": "{message}{contact.name}" }),
        &saying("{{{a}} {", "% b %}"),
    );
    assert_eq!(known["ticket"]["comment"]["html_body"], "<p>{ { {a}} { % b %}</p>");
    for seed in 0..2_000 {
        let context = hostile(seed);
        let ticket = &body(Service::Zendesk, action.clone(), &context)["ticket"];
        let (message, name) = (&context.message, &context.facts.contact.name);
        let comment = comment_text(ticket);
        let filled = [&ticket["subject"], &comment, &ticket["custom_fields"][0]["value"]];
        for text in filled {
            assert_eq!(
                visible(text.as_str().unwrap()),
                visible(&format!("a{message}{name}{{{message}")),
                "seed {seed}"
            );
        }
        for text in
            filled.into_iter().chain([&ticket["requester"]["name"]]).map(|text| text.as_str().unwrap())
        {
            let stripped = text.replace(|c: char| c.is_control() && !c.is_whitespace(), "");
            assert!(!stripped.contains("{{") && !stripped.contains("{%"), "seed {seed}: {text:?}");
        }
        assert!(!ticket["tags"][0].as_str().unwrap().contains([' ', ',', '{', '\n']), "seed {seed}");
    }
}

#[tokio::test]
async fn a_query_keeps_its_shape() {
    let server = Server::granting(|_| ok(json!({ "records": [], "users": [] }))).await;
    let salesforce =
        connection(Service::Salesforce, &server.address, json!({ "contact_id_field": "Ours__c" }));
    let zendesk = connection(Service::Zendesk, &server.address, json!({}));
    let known = VerifiedAddresses { emails: vec![r"o'b\x".to_owned()], ..VerifiedAddresses::default() };
    automations::find_record(&outside(), &salesforce, &known).await.unwrap();
    assert_eq!(server.take()[0].query["q"], r"SELECT Id, Name FROM Contact WHERE Email = 'o\'b\\x' LIMIT 2");

    let mut searches = 0;
    for seed in 0..200 {
        let text = format!("a{}", hostile(seed).message);
        let verified = VerifiedAddresses {
            ids: vec![text.clone()],
            emails: vec![format!("{text}@example.com")],
            phones: vec![text.clone()],
        };
        automations::find_record(&outside(), &salesforce, &verified).await.unwrap();
        let expected = [
            ("Ours__c = ?", vec![text.clone()]),
            ("Email = ?", verified.emails.clone()),
            ("Phone = ? OR MobilePhone = ?", vec![text.clone(); 2]),
        ];
        assert_eq!(
            server.take().iter().map(|seen| read_soql(&seen.query["q"])).collect::<Vec<_>>(),
            expected.map(|(condition, literals)| (
                format!("SELECT Id, Name FROM Contact WHERE {condition} LIMIT 2"),
                literals
            )),
            "seed {seed}"
        );

        automations::find_record(&outside(), &zendesk, &verified).await.unwrap();
        let seen = server.take();
        assert_eq!(seen[0].query, [("external_id".to_owned(), text)].into(), "seed {seed}");
        for query in seen[1..].iter().map(|seen| &seen.query["query"]) {
            let email = query.strip_prefix("email:\"").and_then(|rest| rest.strip_suffix('"'));
            let term = email.or(query.strip_prefix("phone:")).unwrap();
            assert!(
                !term.contains(|c: char| c.is_whitespace() || "\"\\*:<>".contains(c)),
                "seed {seed}: {query}"
            );
            searches += usize::from(email.is_some());
        }
    }
    assert!(searches > 10);
}

#[tokio::test]
async fn a_webhook_keeps_its_path_query_headers_and_fields() {
    let server = Server::granting(|_| ok(json!({}))).await;
    let connection = connection(Service::Http, &server.address, json!({}));
    let action = |path| json!({ "kind": "call", "path": path, "headers": { "X-Said": "a{message}" }, "body": { "said": "{message}" } });
    assert!(
        prepared(&connection, action("/v1/{message}/x"), &saying("..", ""), &VerifiedAddresses::default())
            .is_err()
    );
    for seed in 0..300 {
        let context = hostile(seed);
        let request = prepared(
            &connection,
            action("/v1/a{message}?q={message}"),
            &context,
            &VerifiedAddresses::default(),
        );
        perform(&connection, &request.unwrap(), false, &[]).await;
        let (seen, message) = (server.take().remove(0), context.message);
        let segment = seen.path.strip_prefix("/v1/a").filter(|segment| !segment.contains('/')).unwrap();
        let decoded: String = form_urlencoded::parse(segment.as_bytes()).map(|(name, _)| name).collect();
        assert_eq!(decoded, message, "seed {seed}");
        assert_eq!(seen.query, [("q".to_owned(), message.clone())].into(), "seed {seed}");
        assert_eq!(seen.json(), json!({ "said": message }), "seed {seed}");
        assert_eq!(visible(&seen.headers["x-said"]), visible(&format!("a{message}")), "seed {seed}");
        assert!(!seen.headers.contains_key("x-evil"), "seed {seed}");
    }
}

#[test]
fn a_long_text_is_cut_between_characters_and_says_so() {
    let family = "👩‍👧";
    let context = saying(&family.repeat(10_000), "");
    let ticket = body(
        Service::Zendesk,
        json!({ "kind": "ticket", "subject": "{message}", "comment": "{message}" }),
        &context,
    );
    let case = body(
        Service::Salesforce,
        json!({ "kind": "case", "subject": "{message}", "description": "{message}" }),
        &context,
    );
    // One has 5 UTF-16 code units, and 11 bytes.
    for (text, count) in [
        (&ticket["ticket"]["subject"], 50),
        (&comment_text(&ticket["ticket"]), 5_454),
        (&case["Subject"], 50),
        (&case["Description"], 6_399),
        (&post("{message}", &context).into(), 799),
    ] {
        assert!(*text == format!("{}…", family.repeat(count)), "{count}");
    }
    assert_eq!(post("{message}", &saying(&"&".repeat(900), "")), format!("{}…", "&amp;".repeat(799)));
    let grown = body(
        Service::Zendesk,
        json!({ "kind": "ticket", "comment": "{message}" }),
        &saying(&"&".repeat(20_000), ""),
    );
    assert!(comment_text(&grown["ticket"]) == format!("{}…", "&".repeat(12_000)));
}
