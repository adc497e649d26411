//! Interns strings, so that repeated keys are compared as numbers.

use std::collections::HashMap;

/// Numbers strings from 0, in the order of their first use.
#[derive(Debug, Default)]
pub(crate) struct Interner {
    numbers: HashMap<String, u32>,
    texts: Vec<String>,
}

/// The interned strings, sorted.
pub(crate) struct Ranked<'a> {
    pub(crate) texts: Vec<&'a str>,
    /// Each number's index into `texts`.
    pub(crate) ranks: Vec<u32>,
}

impl Interner {
    pub(crate) fn number(&mut self, text: &str) -> u32 {
        if let Some(number) = self.numbers.get(text) {
            return *number;
        }
        let number = self.texts.len() as u32;
        self.numbers.insert(text.to_owned(), number);
        self.texts.push(text.to_owned());
        number
    }

    pub(crate) fn text(&self, number: u32) -> &str {
        &self.texts[number as usize]
    }

    pub(crate) fn ranked(&self) -> Ranked<'_> {
        let mut texts: Vec<&str> = self.texts.iter().map(String::as_str).collect();
        texts.sort_unstable();
        let rank = |text: &String| texts.partition_point(|other| *other < text.as_str()) as u32;
        let ranks = self.texts.iter().map(rank).collect();
        Ranked { texts, ranks }
    }
}
