//! A text with placeholders, as in flows, rules and WhatsApp templates. A NUL separates it from the value to fill in.

#![no_main]

use channels::templates::{Placeholder, Template};
use flows::facts::Value;
use flows::limits::ACTION_BYTES_MAX;
use flows::rule::Context;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let input = String::from_utf8_lossy(bytes);
    let (template, value) = input.split_once('\0').unwrap_or((&input, "{message} ../é"));
    fill_as_rule(template, value);
    fill_as_whatsapp(template, value);
});

fn fill_as_rule(template: &str, value: &str) {
    let mut context = Context { message: value.to_owned(), notes: value.to_owned(), ..Context::default() };
    context.facts.contact.name = value.to_owned();
    context.facts.form.insert("a".to_owned(), value.to_owned());
    context.vars.insert("count".to_owned(), Value::Whole(3));

    let text = context.text(template);
    assert!(text.len() <= ACTION_BYTES_MAX);
    if let Value::Text(as_value) = context.value(template) {
        assert_eq!(as_value, text);
    }
    assert_eq!(context.text(&template.replace('{', "{{")), template, "a doubled brace is a brace");
    assert_eq!(context.text("{message}"), value, "a value is never read as a template");
    if let Some(address) = context.address(template) {
        for sign in ['/', '?', '#', '&'] {
            assert!(address.matches(sign).count() <= template.matches(sign).count(), "a value adds {sign}");
        }
    }
}

fn fill_as_whatsapp(text: &str, value: &str) {
    let blanks = vec![Placeholder { key: "1".to_owned(), ..Placeholder::default() }];
    let template = Template { text: text.to_owned(), blanks, ..Template::default() };
    if let Ok(filled) = template.fill(&[("1".to_owned(), value.to_owned())].into()) {
        assert!(!filled.values["1"].contains('\n'));
        assert!(template.text_with(&filled).len() <= text.len() + text.matches("{{").count() * value.len());
    }
}
