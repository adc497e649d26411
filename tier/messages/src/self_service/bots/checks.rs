//! The checks of a bot before it is stored.

use super::Bot;
use crate::base::limits::{self, VALUE_MAX};
use crate::{Error, Result};
use ::bots::limits::{
    ANSWERS_MAX, EXAMPLE_MAX, EXAMPLES_MAX, EXTRA_FIELDS_MAX, HAND_OVER_WORDS_MAX, INSTRUCTIONS_MAX,
    KNOWLEDGE_BYTES_MAX, QUEUES_MAX, TIME_LIMIT_S_MAX, TURNS_PER_MINUTE_MAX,
};
use ::bots::remote::openai::RESERVED_FIELDS;
use ::bots::{Kind, Knowledge, OUT_OF_SCOPE, Phrases, Settings};
use ::flows::limits::{NAME_MAX, TEXT_MAX};
use std::collections::HashSet;
use std::ops::RangeInclusive;

/// The bot within its limits, with tidy texts.
pub fn checked(mut bot: Bot) -> Result<Bot> {
    bot.name = limits::required("name", &bot.name)?;
    limits::length("name", &bot.name, NAME_MAX)?;
    server(&mut bot.settings)?;
    numbers(&bot.settings)?;
    extra_fields(&bot.settings)?;
    queues(&mut bot.settings.queues)?;
    phrases(&mut bot.settings.phrases)?;
    hand_over_words(&mut bot.settings.hand_over_words)?;
    knowledge(&mut bot.knowledge)?;
    Ok(bot)
}

fn server(settings: &mut Settings) -> Result {
    settings.address = settings.address.trim().to_owned();
    settings.model = limits::name("model", &settings.model)?;
    settings.instructions = settings.instructions.trim().to_owned();
    limits::length("instructions", &settings.instructions, INSTRUCTIONS_MAX)?;
    if settings.kind == Kind::BuiltIn && !settings.has_embeddings() {
        return Ok(());
    }
    limits::length("address", &settings.address, VALUE_MAX)?;
    if access::http::target(&settings.address).is_err() {
        return Err(Error::invalid(wording!(
            "bot_address",
            "the address looks like https://bot.example.com/v1, without spaces, user or password"
        )));
    }
    if matches!(settings.kind, Kind::BuiltIn | Kind::Openai) {
        limits::required("model", &settings.model)?;
    }
    Ok(())
}

fn numbers(settings: &Settings) -> Result {
    within("time limit", settings.time_limit_s.into(), 1.0..=TIME_LIMIT_S_MAX.into())?;
    within("length of the knowledge", settings.knowledge_max.into(), 500.0..=400_000.0)?;
    within("length of a reply", settings.tokens_max.into(), 16.0..=32_000.0)?;
    within(
        "turns per minute",
        settings.turns_per_minute.unwrap_or(1).into(),
        1.0..=TURNS_PER_MINUTE_MAX.into(),
    )?;
    within("temperature", settings.temperature.unwrap_or_default(), 0.0..=2.0)
}

fn extra_fields(Settings { extra_fields, .. }: &Settings) -> Result {
    if let Some(name) = RESERVED_FIELDS.into_iter().find(|name| extra_fields.contains_key(*name)) {
        return Err(Error::invalid(wording!(
            "bot_reserved_field",
            "'{name}' cannot be an extra field, because the bot and its other settings decide it: remove it",
            name
        )));
    }
    limits::length("extra fields", &serde_json::json!(extra_fields).to_string(), EXTRA_FIELDS_MAX)
}

fn within(what: &str, value: f64, range: RangeInclusive<f64>) -> Result {
    if range.contains(&value) {
        return Ok(());
    }
    let (min, max) = range.into_inner();
    Err(Error::invalid(wording!("bot_range", "the {what} must be from {min} to {max}", what, min, max)))
}

fn queues(queues: &mut Vec<String>) -> Result {
    limits::count("queues", queues.len(), QUEUES_MAX)?;
    for queue in queues.iter_mut() {
        *queue = limits::required("queue", queue)?;
    }
    queues.sort();
    queues.dedup();
    Ok(())
}

fn hand_over_words(words: &mut Vec<String>) -> Result {
    words.retain(|word| !word.trim().is_empty());
    limits::count("phrases", words.len(), HAND_OVER_WORDS_MAX)?;
    for word in words {
        *word = limits::name("phrase", word)?;
    }
    Ok(())
}

fn phrases(phrases: &mut Phrases) -> Result {
    let Phrases { unsure, none_of_these, hand_over, confirm, yes, no, greeting, thanks } = phrases;
    for phrase in [hand_over, greeting, thanks] {
        *phrase = phrase.trim().to_owned();
        limits::length("phrase", phrase, TEXT_MAX)?;
    }
    for phrase in [confirm, yes, no] {
        *phrase = limits::name("phrase", phrase)?;
    }
    for phrase in [unsure, none_of_these] {
        *phrase = limits::required("phrase", phrase)?;
    }
    Ok(())
}

fn knowledge(knowledge: &mut Knowledge) -> Result {
    knowledge.tidy();
    limits::count("answers", knowledge.answers.len(), ANSWERS_MAX)?;
    limits::count("examples", knowledge.examples().count(), EXAMPLES_MAX)?;
    limits::count("bytes of answers and examples", knowledge.bytes(), KNOWLEDGE_BYTES_MAX)?;
    knowledge.examples().try_for_each(|example| limits::length("example", example, EXAMPLE_MAX))?;
    let mut names = HashSet::from([OUT_OF_SCOPE.to_owned()]);
    for answer in &mut knowledge.answers {
        answer.name = limits::required("answer's name", &answer.name)?;
        limits::length("answer's name", &answer.name, NAME_MAX)?;
        answer.text = answer.text.trim().to_owned();
        limits::length("answer", &answer.text, TEXT_MAX)?;
        if !names.insert(answer.name.to_lowercase()) {
            let name = &answer.name;
            return Err(Error::invalid(wording!(
                "answer_taken",
                "the name '{name}' is taken: choose another",
                name
            )));
        }
    }
    Ok(())
}
