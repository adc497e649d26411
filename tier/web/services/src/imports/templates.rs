//! Imports rows of reply templates, one for each text. A row adds or replaces a text; the template's other texts stay.

use super::report::Changes;
use super::sheet::{Column, Record, tidy, word_of};
use super::shown::shown;
use super::{Job, Key, Outcome, Part, Row, Seen, Step};
use messages::base::limits::{self, FIELDS_MAX, TEXT_MAX};
use messages::staff::reply_templates::{self, TEMPLATES_MAX, Template, Text};
use messages::wording;
use web_base::{Problem, Result};

const ALL_CHANNELS: &str = "all any todos cualquiera";

pub(super) async fn run(
    job: &Job<'_>,
    records: &[Record],
    seen: &mut Seen,
    step: Step,
    part: &mut Part,
) -> Result {
    // It follows the rows, so that a new template's second text finds the first.
    let mut all = reply_templates::list(job.store, &job.domain.id).await?;
    for record in records {
        let mut row = Row::of(record);
        let mut judged = check_row(&mut all, record, &mut row, seen);
        if let (Ok(write), Step::Apply, true) = (&judged, step, row.has_effect())
            && let Err(problem) = store(job, write).await
        {
            judged = Err(problem);
        }
        judged.map(drop).or_else(|problem| row.refuse(problem))?;
        part.rows.push(row);
    }
    Ok(())
}

/// A text for a template.
struct Write {
    collection: String,
    name: String,
    text: Text,
}

async fn store(job: &Job<'_>, Write { collection, name, text }: &Write) -> Result {
    let mut tx = job.store.begin().await?;
    reply_templates::save_text(&mut tx, &job.domain.id, collection, name, text).await?;
    Ok(tx.commit().await?)
}

fn is_same(one: &str, other: &str) -> bool {
    tidy(one).to_lowercase() == tidy(other).to_lowercase()
}

/// The place of a row's template. The exact spelling goes first. Without a collection, a name that only one has will do.
fn find(all: &[Template], collection: &str, name: &str) -> Option<usize> {
    let folded = name.to_lowercase();
    let is_exact = |template: &Template| template.collection == collection && template.name == name;
    all.iter().position(is_exact).or_else(|| {
        let namesakes: Vec<usize> =
            (0..all.len()).filter(|place| all[*place].name.to_lowercase() == folded).collect();
        match namesakes[..] {
            [only] if collection.is_empty() => Some(only),
            _ => namesakes.into_iter().find(|place| is_same(&all[*place].collection, collection)),
        }
    })
}

fn check_row(all: &mut Vec<Template>, record: &Record, row: &mut Row, seen: &mut Seen) -> Result<Write> {
    record.check()?;
    let name = limits::required("name", record.get(Column::Name))?;
    let collection = limits::name("collection", record.get(Column::Collection))?;
    let mut text = read_text(record)?;
    let place = find(all, &collection, &name);
    let mut template =
        place.map_or(Template { collection, name, ..Template::default() }, |place| all[place].clone());
    let is_its = |own: &&Text| own.channel == text.channel && is_same(&own.language, &text.language);
    let present = template.texts.iter().find(is_its).cloned();
    let key = Key::of(&[&template.collection, &template.name, &text.channel, &text.language.to_lowercase()]);
    row.claim(vec![key], seen)?;

    let mut changes = Changes::default();
    match present {
        Some(present) if tidy(&present.text) == text.text => row.outcome = Outcome::Unchanged,
        Some(present) => {
            changes.compare("text", &present.text, &text.text);
            // Otherwise the formatted version would keep the old text.
            changes.compare("formatting", &present.html, "");
            text.language = present.language;
            row.outcome = changes.outcome(false);
        }
        None => {
            limits::count("texts", template.texts.len() + 1, FIELDS_MAX)?;
            limits::count("templates", all.len() + usize::from(place.is_none()), TEMPLATES_MAX)?;
            changes.compare("collection", "", &template.collection);
            changes.compare("channel", "", &text.channel);
            changes.compare("language", "", &text.language);
            changes.compare("text", "", &text.text);
            row.outcome = changes.outcome(true);
            template.texts.0.push(text.clone());
            match place {
                Some(place) => all[place] = template.clone(),
                None => all.push(template.clone()),
            }
        }
    }
    Ok(Write { collection: template.collection, name: template.name, text })
}

fn read_text(record: &Record) -> Result<Text> {
    let text = record.get(Column::Text);
    if text.is_empty() {
        return Err(Problem::wrong(wording!("template_empty", "the template's text is missing")));
    }
    limits::length("template", text, TEXT_MAX)?;
    Ok(Text {
        channel: channel(record.get(Column::Channel))?.to_owned(),
        language: limits::name("language", record.get(Column::Language))?,
        text: text.to_owned(),
        html: String::new(),
    })
}

/// The stored word of a channel; empty for all.
fn channel(typed: &str) -> Result<&'static str> {
    let word = word_of(typed);
    if word.is_empty() || ALL_CHANNELS.split(' ').any(|known| known == word) {
        return Ok("");
    }
    channels::channel_by_name(&word).map(|channel| channel.word()).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_no_channel",
            "'{typed}' is no channel: write chat, app, voice, sms, email, whatsapp or messenger, or nothing for all",
            typed
        ))
    })
}
