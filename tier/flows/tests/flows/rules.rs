//! Rules: their checks, conditions and placeholders.

use flows::facts::Value;
use flows::rule::{self, Context, Event, Known, Needs, Rule, TERMS, TermKind};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::{Value as Json, json};

fn rule(trigger: Json, condition: &str, actions: Json) -> Rule {
    let trigger = if trigger.is_string() { json!({ "kind": trigger }) } else { trigger };
    let rule = json!({ "name": "R", "trigger": trigger, "condition": condition, "actions": actions });
    serde_json::from_value(rule).unwrap()
}

/// A rule's errors, as `field:code` in a line. Each service has a connection whose id is its word.
fn faults(rule: &Rule) -> String {
    let services = ["zendesk", "salesforce", "slack", "mail", "http"];
    let known = Known {
        case_fields: Default::default(),
        connections: services.map(|word| (word.to_owned(), word.to_owned())).into(),
        without_channel: [].into(),
        tags: ["vip".to_owned()].into(),
        queues: ["que_1".to_owned()].into(),
    };
    let line = |problem: &rule::RuleProblem| {
        format!("{}:{}", problem.field, json!(problem.fault)["code"].as_str().unwrap())
    };
    rule::check(rule, &known).iter().map(line).collect::<Vec<_>>().join(" ")
}

fn post(text: &str) -> Json {
    json!({ "kind": "slack", "connection": "slack", "text": text })
}

#[test]
fn wrong_settings_of_actions_are_refused() {
    let with = |kind, connection, mut settings: Json| {
        (settings["kind"], settings["connection"]) = (json!(kind), json!(connection));
        settings
    };
    let ticket = |settings| with("ticket", "zendesk", settings);
    let case = |settings| with("case", "salesforce", settings);
    let call = |settings| with("call", "http", settings);
    let mail = |to| with("mail", "mail", json!({ "to": to, "subject": "S", "text": "T" }));
    for (action, expected) in [
        (post("{contact.name|Someone}: {link} {ticket.url}"), ""),
        (post(" "), "text:missing"),
        (post("{link"), "text:open_blank"),
        (post("{agent.age}"), "text:unknown_name"),
        (post(&"x".repeat(4_001)), "text:too_long"),
        (with("slack", "", json!({ "text": "T" })), "connection:missing"),
        (with("slack", "gone", json!({ "text": "T" })), "connection:unknown_connection"),
        (with("slack", "zendesk", json!({ "text": "T" })), "connection:wrong_service"),
        (ticket(json!({ "status": "solved", "priority": "{vars.level}", "fields": { "3600": "x" } })), ""),
        (ticket(json!({})), "subject:missing"),
        (ticket(json!({ "status": "done", "priority": "top" })), "priority:not_one_of status:not_one_of"),
        (ticket(json!({ "fields": { "Order": "x" } })), "fields:bad_ticket_field"),
        (case(json!({ "fields": { "Order__c": "{vars.order}" } })), ""),
        (case(json!({ "fields": { "Order number": "x" } })), "fields:bad_case_field"),
        (mail(json!(["ana@example.com", "{agent.email}"])), ""),
        (mail(json!([])), "to:missing"),
        (mail(json!(["ana@example.com, bo@example.com"])), "to:bad_recipient"),
        (mail(json!(["ana"])), "to:bad_recipient"),
        (mail(json!(vec!["ana@example.com"; 11])), "to:too_many"),
        (call(json!({ "path": "/a/{contact.id}?next=https://b.example" })), ""),
        (call(json!({ "path": "https://b.example/a" })), "path:bad_path"),
        (call(json!({ "headers": { "X-Api-Key": "abc" } })), "headers:secret"),
        (call(json!({ "headers": { "Two words": "x" } })), "headers:bad_header"),
        (call(json!({ "headers": { "Webhook-Id": "x" } })), "headers:bad_header"),
        (json!({ "kind": "tag", "add": ["vip", "{vars.topic}"], "remove": ["unlisted"] }), ""),
        (json!({ "kind": "tag" }), "add:missing"),
        (json!({ "kind": "tag", "add": ["vap"] }), "add:unknown_tag"),
        (json!({ "kind": "tag", "add": ["vip"], "remove": ["vip"] }), "remove:twice"),
        (json!({ "kind": "note" }), "text:missing"),
    ] {
        assert_eq!(faults(&rule(json!("ended"), "", json!([action]))), expected, "{action}");
    }
}

#[test]
fn a_trigger_decides_the_names_and_actions_of_its_rule() {
    let queue = |id| json!({ "kind": "queue", "queues": [id], "above": 5 });
    for (trigger, condition, actions, expected) in [
        (json!("rated"), "rating.score <= 2", json!([post("{rating.comment}")]), ""),
        (
            json!("started"),
            "rating.score <= 2",
            json!([post("{agent.name}")]),
            "condition:no_value text:no_value",
        ),
        (json!("started"), "conversation.queue", json!([post("T")]), "condition:not_a_condition"),
        (json!("started"), "conversation.size > 1", json!([post("T")]), "condition:unknown_name"),
        (json!("started"), "queues.Sales.open", json!([post("T")]), "condition:only_in_flows"),
        (json!("started"), "channel ==", json!([post("T")]), "condition:bad_expression"),
        (json!("started"), "", json!([]), "actions:missing"),
        (json!("started"), "", json!(vec![post("T"); 11]), "actions:too_many"),
        (json!("overdue"), "", json!([post("T")]), "after_s:out_of_range"),
        (queue("que_1"), "queue.available == 0", json!([post("{queue.name} {event} {link}")]), ""),
        (queue("que_1"), "'plan' in data", json!([post("{vars.a}")]), "condition:no_value text:no_value"),
        (queue("que_1"), "", json!([{ "kind": "note", "text": "T" }]), "kind:no_conversation"),
        (queue("que_2"), "", json!([post("T")]), "queues:unknown_queue"),
    ] {
        let rule = rule(trigger, condition, actions);
        assert_eq!(faults(&rule), expected, "{rule:?}");
    }
}

fn context() -> Context {
    let mut context = Context { event: Event::DeliveryFailed, ..Context::default() };
    context.conversation.tags = vec!["vip".to_owned(), "late".to_owned()];
    context.conversation.priority = 3;
    context.facts.contact.properties =
        [("orders", "12"), ("plan", "Gold")].map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    context.vars.insert("total".to_owned(), Value::Fraction(9.5));
    context
}

#[test]
fn a_condition_reads_numbers_and_lists_and_takes_a_missing_value_for_empty() {
    for (condition, expected) in [
        (" ", true),
        ("'vip' in conversation.tags && size(conversation.tags) == 2", true),
        ("'vi' in conversation.tags", false),
        ("conversation.priority >= 3 && conversation.priority < 3.5 && vars.total > 9", true),
        ("event in ['ended', 'delivery_failed']", true),
        ("contact.properties.orders > 5 && contact.properties.orders == 12", true),
        ("contact.properties.orders == '12'", true),
        ("contact.properties.plan > 5 || contact.properties.plan <= 5", false),
        ("'plan' in contact.properties && contact.properties['plan'].plain() == 'gold'", true),
        ("'tier' in contact.properties", false),
        ("contact.properties.tier == 'gold' || vars.topic.contains('a')", false),
        ("contact.properties.tier != 'gold' && form.topic == '' && size(data.plan) < 1", true),
        ("rating.score <= 2 || rating.score > 2 || rating.score == 0", false),
        ("double(vars.gone) * 2.0 < 5.0", false),
        ("!(conversation.wait_s > 60)", true),
    ] {
        assert_eq!(context().holds(condition), Ok(expected), "{condition}");
    }
    assert!(context().holds("int(contact.properties.plan) > 1").is_err());
    assert!(context().holds("conversation.priority").is_err());
}

#[test]
fn every_name_of_the_table_is_a_placeholder_and_an_expression() {
    for term in TERMS {
        let name = if term.kind == TermKind::Map { format!("{}.a", term.name) } else { term.name.to_owned() };
        assert!(!context().text(&format!("{{{name}}}")).contains('{'), "{name}");
        assert_eq!(context().holds(&format!("{name} == {name}")), Ok(true), "{name}");
    }
    assert_eq!(context().text("{conversation.tags}; {rating.score|none}"), "vip, late; none");
    assert_eq!(context().value("{conversation.priority}"), Value::Whole(3));
}

#[test]
fn long_texts_are_needed_only_where_they_are_named() {
    let needs = |condition, text| rule(json!("ended"), condition, json!([post(text)])).needs();
    assert_eq!(needs("subject == 'notes'", "The transcript: {link}"), Needs::default());
    assert_eq!(needs("notes != ''", "T"), Needs { notes: true, transcript: false });
    assert_eq!(needs("", "{ transcript | none }"), Needs { notes: false, transcript: true });
}

#[test]
fn a_value_is_never_read_as_a_template_or_an_expression() {
    let pieces =
        ["{", "}", "{{", "|", "{link}", "{notes|x}", "<", "/", "..", "?", "'", "\" || true", "\n", "é"];
    for seed in 0..300 {
        let random = &mut ChaCha8Rng::seed_from_u64(seed);
        let text: String = (0..random.random_range(1..8)).map(|_| *pieces.choose(random).unwrap()).collect();
        let mut context = Context { link: "LINK".to_owned(), transcript: text.clone(), ..Context::default() };
        context.vars.insert("a".to_owned(), Value::Text(text.clone()));

        assert_eq!(context.text("{{{transcript}}{vars.a}"), format!("{{{text}}}{text}"), "seed {seed}");
        assert_eq!(context.value("{transcript}"), Value::Text(text.clone()), "seed {seed}");
        let escape = |text: &str| text.replace('<', "&lt;");
        let escaped = context.escaped("<{transcript}{notes|<}", escape);
        assert_eq!(escaped, format!("<{}<", escape(&text)), "seed {seed}");
        match context.address("/a/{transcript}") {
            Some(address) => assert!(!address["/a/".len()..].contains(['/', '?', '{']), "seed {seed}"),
            None => assert_eq!(text, "..", "seed {seed}"),
        }
        assert_eq!(context.holds("transcript == vars.a && transcript != link"), Ok(true), "seed {seed}");
    }
}

#[test]
fn a_rename_changes_only_the_tests_of_that_name() {
    for (condition, expected) in [
        (r#"conversation.queue == "Sales""#, r#"conversation.queue == "A \"B\"""#),
        ("'Sales' != queue.name", r#""A \"B\"" != queue.name"#),
        (
            r#"(conversation.queue in ["a && \"b", "Sales"]) && (disposition == "Sales")"#,
            r#"(conversation.queue in ["a && \"b", "A \"B\""]) && (disposition == "Sales")"#,
        ),
        (
            r#"conversation.queue.plain() == "Sales".plain()"#,
            r#"conversation.queue.plain() == "A \"B\"".plain()"#,
        ),
        (r#"conversation.queue == "Sales 2" || touchpoint == "Sales""#, ""),
        (r#"subject in ["conversation.queue", "Sales", "é"]"#, ""),
    ] {
        let mut rule = flows::rule::Rule { condition: condition.to_owned(), ..Default::default() };
        let is_changed = rule.rename(flows::rule::QUEUE_NAMES, "Sales", r#"A "B""#);
        assert_eq!(if is_changed { rule.condition.as_str() } else { "" }, expected);
    }
}
