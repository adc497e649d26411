//! A step's texts in other languages, and the choice among them.
//!
//! Only what the customer reads is translated. Exits, variables and reports always have the main labels.

use crate::Fault;
use crate::check::settings::Check;
use crate::check::uses::Uses;
use crate::facts::Fields;
use crate::format::{Step, part};
use crate::limits::{LANGUAGES_MAX, NAME_MAX, TEXT_MAX};
use crate::text_normalisation::plain;
use std::collections::BTreeMap;

part! {
    /// A step's texts in one language. Where one is empty, the customer gets the main text.
    #[ts(rename = "FlowTranslation")]
    pub struct Translation {
        text: String,
        /// A question's text after an answer that does not fit.
        retry: String,
        /// The labels of choices and buttons, by their main labels.
        labels: Fields,
    }
}

impl Translation {
    pub(crate) fn label<'a>(&'a self, main: &'a str) -> &'a str {
        self.labels.get(main).map_or(main, |label| or_main(label, main))
    }

    pub(crate) fn labels_for(&self, main: &[String]) -> Vec<String> {
        main.iter().map(|label| self.label(label).to_owned()).collect()
    }
}

impl Step {
    /// Its texts in a language. They are all empty if it has none.
    pub(crate) fn translation(&self, language: &str) -> &Translation {
        static NONE: Translation =
            Translation { text: String::new(), retry: String::new(), labels: Fields::new() };
        closest(&self.translations, language).unwrap_or(&NONE)
    }
}

/// The translated text if there is one. A text that the step does not have is not sent in any language.
pub(crate) fn or_main<'a>(translated: &'a str, main: &'a str) -> &'a str {
    if translated.trim().is_empty() || main.trim().is_empty() { main } else { translated }
}

/// The entry for a language, or else for the same language without a region or in another one.
pub(crate) fn closest<'a, T>(by_language: &'a BTreeMap<String, T>, language: &str) -> Option<&'a T> {
    closest_entry(by_language, language).map(|(_, entry)| entry)
}

/// The same entry with its own language's code.
pub(crate) fn closest_entry<'a, T>(
    by_language: &'a BTreeMap<String, T>,
    language: &str,
) -> Option<(&'a str, &'a T)> {
    let rated = by_language
        .iter()
        .map(|(offered, entry)| (LanguageMatch::of(offered, language), (offered.as_str(), entry)));
    let usable = rated.filter(|(rating, _)| *rating <= LanguageMatch::OtherRegion);
    usable.min_by_key(|(rating, _)| *rating).map(|(_, entry)| entry)
}

pub(crate) fn check(step: &Step, check: &mut Check) {
    let main_labels = Uses::of(step).labels;
    check.languages(&step.translations, |translation, check| {
        check.length("text", &translation.text, TEXT_MAX);
        check.length("retry", &translation.retry, TEXT_MAX);
        for (main, label) in &translation.labels {
            check.unless(main_labels.contains(main), Fault::UnknownLabel { name: main.clone() });
            check.length("choices", label, NAME_MAX);
        }
        if !translation.labels.is_empty() {
            check.distinct(main_labels.iter().map(|main| plain(translation.label(main))));
        }
    });
}

impl Check {
    /// Checks the codes of some languages, and the entry of each.
    pub(crate) fn languages<T>(
        &mut self,
        by_language: &BTreeMap<String, T>,
        check_entry: impl Fn(&T, &mut Self),
    ) {
        self.count("translations", by_language.len(), LANGUAGES_MAX);
        for (language, entry) in by_language {
            self.language(language);
            check_entry(entry, self);
        }
    }

    /// Accepts a code such as `es`, `pt-BR` or `zh-Hant-TW`.
    pub(crate) fn language(&mut self, code: &str) {
        let parts: Vec<&str> = code.split('-').collect();
        let is_part = |part: &&str| {
            (2..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
        };
        let starts_well = parts[0].len() <= 3 && parts[0].bytes().all(|byte| byte.is_ascii_lowercase());
        let is_code = starts_well && parts.len() <= 3 && parts.iter().all(is_part);
        self.unless(is_code, Fault::BadLanguage { name: code.to_owned() });
    }
}

/// How well a text's language matches the preferred one, best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LanguageMatch {
    Exact,
    /// Such as `es` and `es-MX`.
    OtherRegion,
    Unspecified,
    Different,
}

impl LanguageMatch {
    pub(crate) fn of(offered: &str, preferred: &str) -> Self {
        let [offered, preferred] = [offered, preferred].map(|tag| tag.to_lowercase().replace('_', "-"));
        if offered == preferred {
            Self::Exact
        } else if offered.split('-').next() == preferred.split('-').next() {
            Self::OtherRegion
        } else if offered.is_empty() {
            Self::Unspecified
        } else {
            Self::Different
        }
    }
}
