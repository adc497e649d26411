//! Recognises the SMS keywords STOP, START and HELP, and chooses their replies.

use crate::incoming::update::Update;
use crate::incoming::{Keyword, KeywordIntent};
use outside::form::{Control, Field};
use serde::{Deserialize, Serialize};
use store::{Result, validation as limits};
use texts::text;

/// Carriers require these keywords, so they apply regardless of the settings.
const STANDARD_STOP: &str = "STOP, STOPALL, UNSUBSCRIBE, CANCEL, END, QUIT, OPTOUT, REVOKE";
const STANDARD_START: &str = "START, YES, UNSTOP";
const STANDARD_HELP: &str = "HELP, INFO";
const REPLY_MAX: usize = 320;

pub(super) const FIELDS: &[Field] = &[
    Field::new("language", "language", Control::Text).required(),
    Field::new("stop", "sms.stop", Control::Text),
    Field::new("start", "sms.start", Control::Text),
    Field::new("help", "sms.help", Control::Text),
    Field::new("stop_reply", "sms.stop_reply", Control::Textarea),
    Field::new("start_reply", "sms.start_reply", Control::Textarea),
    Field::new("help_reply", "sms.help_reply", Control::Textarea),
];

/// The comma-separated keywords of one language, and their replies.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Language {
    language: String,
    stop: String,
    start: String,
    help: String,
    stop_reply: String,
    start_reply: String,
    help_reply: String,
}

impl Language {
    fn standard() -> Self {
        Self {
            stop: STANDARD_STOP.into(),
            start: STANDARD_START.into(),
            help: STANDARD_HELP.into(),
            ..Self::preset(texts::Language::ENGLISH)
        }
    }

    /// The keywords that a new number starts with. Each reply must fit one SMS segment.
    pub(super) fn presets() -> Vec<Self> {
        texts::Language::STAFF.iter().copied().map(Self::preset).collect()
    }

    fn preset(language: texts::Language) -> Self {
        Self {
            language: text!("sms_keywords.language").in_language(language).into(),
            stop: text!("sms_keywords.stop").in_language(language).into(),
            start: text!("sms_keywords.start").in_language(language).into(),
            help: text!("sms_keywords.help").in_language(language).into(),
            stop_reply: text!("sms_keywords.stop_reply").in_language(language).into(),
            start_reply: text!("sms_keywords.start_reply").in_language(language).into(),
            help_reply: text!("sms_keywords.help_reply").in_language(language).into(),
        }
    }

    pub(super) fn checked(&self) -> Result<Self> {
        let words = |typed: &str| limits::name("keywords", typed);
        let reply =
            |typed: &str| limits::length("message", typed, REPLY_MAX).map(|()| typed.trim().to_owned());
        Ok(Self {
            language: limits::required("language", &self.language)?,
            stop: words(&self.stop)?,
            start: words(&self.start)?,
            help: words(&self.help)?,
            stop_reply: reply(&self.stop_reply)?,
            start_reply: reply(&self.start_reply)?,
            help_reply: reply(&self.help_reply)?,
        })
    }

    fn find(&self, text: &str) -> Option<Keyword> {
        let meanings = [
            (KeywordIntent::Stop, &self.stop, &self.stop_reply),
            (KeywordIntent::Start, &self.start, &self.start_reply),
            (KeywordIntent::Help, &self.help, &self.help_reply),
        ];
        let has_text = |words: &str| words.split([',', ';']).any(|word| plain(word) == text);
        let (wish, _, reply) = meanings.into_iter().find(|(_, words, _)| has_text(words))?;
        let is_own = ![STANDARD_STOP, STANDARD_START, STANDARD_HELP].into_iter().any(has_text);
        Some(Keyword { wish, reply: reply.clone(), is_own })
    }
}

/// Ignores case, surrounding punctuation, and the separators in `opt-out` and `stop all`.
fn plain(text: &str) -> String {
    text.trim_matches(|c: char| !c.is_alphanumeric()).to_uppercase().replace([' ', '-'], "")
}

/// Finds the keyword that a message consists of. If the provider has already replied, we do not.
pub(super) fn of(languages: &[Language], provider_answers: bool, update: &Update) -> Option<Keyword> {
    let text = plain(&update.text);
    let answered = match update.opt.as_str() {
        "STOP" => Some(KeywordIntent::Stop),
        "START" => Some(KeywordIntent::Start),
        "HELP" => Some(KeywordIntent::Help),
        _ if text.is_empty() => return None,
        _ => Language::standard().find(&text).filter(|_| provider_answers).map(|keyword| keyword.wish),
    };
    if let Some(wish) = answered {
        return Some(Keyword { wish, reply: String::new(), is_own: false });
    }
    languages.iter().find_map(|language| language.find(&text)).or_else(|| Language::standard().find(&text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(
        languages: &[Language],
        provider_answers: bool,
        text: &str,
        opt: &str,
    ) -> Option<(KeywordIntent, String)> {
        let update = Update { text: text.into(), opt: opt.into(), ..Update::default() };
        of(languages, provider_answers, &update)
            .map(|keyword| (keyword.wish, format!("{:.5}", keyword.reply)))
    }

    #[test]
    fn a_word_counts_alone_in_any_case() {
        for (text, expected) in [
            ("STOP", Some((KeywordIntent::Stop, "You w"))),
            (" stop.\n", Some((KeywordIntent::Stop, "You w"))),
            ("Opt-out", Some((KeywordIntent::Stop, "You w"))),
            ("Stop all", Some((KeywordIntent::Stop, "You w"))),
            ("revoke", Some((KeywordIntent::Stop, "You w"))),
            ("¡Baja!", Some((KeywordIntent::Stop, "Hemos"))),
            ("Yes", Some((KeywordIntent::Start, "You w"))),
            ("help?", Some((KeywordIntent::Help, "Write"))),
            ("STOP PLEASE", None),
            ("stopped", None),
            ("?", None),
        ] {
            let expected = expected.map(|(wish, reply)| (wish, reply.to_owned()));
            assert_eq!(read(&Language::presets(), false, text, ""), expected, "{text}");
        }
    }

    #[test]
    fn the_standard_words_hold_without_settings() {
        assert_eq!(read(&[], false, "quit", ""), Some((KeywordIntent::Stop, "You w".into())));
        assert_eq!(read(&[], false, "baja", ""), None);
    }

    #[test]
    fn the_providers_own_answer_is_not_doubled() {
        let languages = Language::presets();
        assert_eq!(read(&languages, false, "arret", "STOP"), Some((KeywordIntent::Stop, String::new())));
        assert_eq!(read(&languages, true, "help", ""), Some((KeywordIntent::Help, String::new())));
        assert_eq!(read(&languages, true, "baja", ""), Some((KeywordIntent::Stop, "Hemos".into())));
    }

    #[test]
    fn each_preset_answer_is_one_segment() {
        for Language { stop_reply, start_reply, help_reply, .. } in Language::presets() {
            assert_eq!(
                [stop_reply, start_reply, help_reply].map(|text| crate::sms::segments::count(&text).segments),
                [1; 3]
            );
        }
    }
}
