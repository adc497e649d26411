//! Looks up a text by its key, and fills its placeholders.

use crate::Language;
use crate::tables::{KEYS, TEXTS};
use std::cmp::Ordering;

/// The [`Text`] with a key, looked up at compile time. Several literals are joined into one key.
#[macro_export]
macro_rules! text {
    ($($part:literal),+) => {{
        const TEXT: $crate::Text = $crate::Text::find(concat!($($part),+))
            .expect(concat!("add the key `", $($part,)+ "` to tier/pages/texts/en/server.json"));
        TEXT
    }};
}

/// An entry of the catalogues, before its language is chosen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Text(usize);

impl Text {
    /// The binary search behind [`text!`](crate::text!). That of the standard library cannot run at compile time.
    #[must_use]
    pub const fn find(key: &str) -> Option<Self> {
        let (mut start, mut end) = (0, KEYS.len());
        while start < end {
            let middle = usize::midpoint(start, end);
            match compare(key.as_bytes(), KEYS[middle].as_bytes()) {
                Ordering::Less => end = middle,
                Ordering::Equal => return Some(Self(middle)),
                Ordering::Greater => start = middle + 1,
            }
        }
        None
    }

    /// The translation, or the English text if the language has none.
    #[must_use]
    pub fn in_language(self, language: Language) -> &'static str {
        TEXTS[language.0][self.0]
    }

    /// The translation with each `{name}` replaced by its value. Braces within a value stay as they are.
    #[must_use]
    pub fn fill(self, language: Language, values: &[(&str, &str)]) -> String {
        let mut filled = String::new();
        let mut rest = self.in_language(language);
        while let Some((before, opened)) = rest.split_once('{')
            && let Some((placeholder, after)) = opened.split_once('}')
        {
            let value = values.iter().find(|(name, _)| *name == placeholder);
            debug_assert!(value.is_some(), "give `{}` a value for `{placeholder}`", KEYS[self.0]);
            filled.push_str(before);
            filled.push_str(value.map_or(placeholder, |(_, value)| value));
            rest = after;
        }
        filled + rest
    }
}

const fn compare(mut one: &[u8], mut other: &[u8]) -> Ordering {
    loop {
        match (one, other) {
            ([], []) => return Ordering::Equal,
            ([], _) => return Ordering::Less,
            (_, []) => return Ordering::Greater,
            ([left, ..], [right, ..]) if *left < *right => return Ordering::Less,
            ([left, ..], [right, ..]) if *left > *right => return Ordering::Greater,
            ([_, left @ ..], [_, right @ ..]) => (one, other) = (left, right),
        }
    }
}
