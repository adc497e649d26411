//! Matches the language that a visitor wants with those that exist.

use texts::{Language, text};

/// The language without its region: `pt` for `pt-br`.
pub(super) fn primary(code: &str) -> &str {
    code.split(['-', '_']).next().unwrap_or(code)
}

/// The item in exactly the wanted language, or else in that language without a region, or with another one.
pub(super) fn closest<'a, T>(items: &'a [T], wanted: &str, code_of: impl Fn(&T) -> &str) -> Option<&'a T> {
    let in_language = |code: &str| items.iter().find(|item| code_of(item) == code);
    let in_any_region = || items.iter().find(|item| primary(code_of(item)) == primary(wanted));
    in_language(wanted).or_else(|| in_language(primary(wanted))).or_else(in_any_region)
}

/// The first of some wishes that can be met. They are one code, or the value of `Accept-Language`.
pub(super) fn first_available<'a>(available: &'a [String], wishes: &str) -> Option<&'a str> {
    let wishes = wishes.to_ascii_lowercase().replace('_', "-");
    let mut codes = wishes.split(',').filter_map(|wish| wish.split(';').next());
    codes.find_map(|code| closest(available, code.trim(), String::as_str)).map(String::as_str)
}

/// The language of the site's own texts around articles in some language.
pub(super) fn of_texts(code: &str) -> Language {
    Language::from_widget_code(primary(code)).unwrap_or_default()
}

/// A language under its own name, or as its code if the site has no texts in it.
pub(super) fn name(code: &str) -> String {
    let Some(language) = Language::from_widget_code(primary(code)) else { return code.to_uppercase() };
    let name = text!("help_centre.language_name").in_language(language);
    match code.split_once('-') {
        Some((_, region)) => format!("{name} ({})", region.to_uppercase()),
        None => name.to_owned(),
    }
}
