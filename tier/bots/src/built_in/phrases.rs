//! The standard phrases, for those that a bot's administrator has left empty.

use crate::Phrases;
use crate::learn::plain;
use texts::{Language, Text, text};

/// The place of the answer's name in a confirmation.
const PLACEHOLDER: &str = "{answer}";

/// For each language's code, the words that show that an administrator wrote a bot's other phrases in it.
const MARKERS: [(&str, &str); 6] = [
    ("en", "you mean these none which something else the"),
    ("es", "refieres refiere alguna ninguna ninguno decir otra paso"),
    ("de", "sie meinen meinten meinst davon nichts keine keines ich etwas"),
    ("fr", "vous voulez vouliez aucun aucune ces autre"),
    ("it", "intendi intendevi intendeva questi queste nessuno nessuna altro operatore"),
    ("pt", "voce quis dizer uma destas dessas nenhuma nenhum outra pessoa"),
];

impl Phrases {
    /// These phrases, with standard ones in place of those that are empty.
    pub(super) fn completed(&self) -> Self {
        let language = self.language();
        let or_english = language.unwrap_or(Language::ENGLISH);
        let translated = |text: Text| language.map(|language| text.in_language(language));
        let or = |own: &str, standard: &str| if own.is_empty() { standard } else { own }.to_owned();
        Self {
            // In any other language, a customer must still be able to get an answer.
            confirm: or(&self.confirm, translated(text!("bot.confirm")).unwrap_or("{answer}?")),
            yes: or(&self.yes, translated(text!("bot.yes")).unwrap_or("OK")),
            no: or(&self.no, translated(text!("bot.no")).unwrap_or(&self.none_of_these)),
            greeting: or(&self.greeting, text!("bot.greeting").in_language(or_english)),
            thanks: or(&self.thanks, text!("bot.thanks").in_language(or_english)),
            ..self.clone()
        }
    }

    /// The question that confirms the answer of this name. It always contains the name.
    pub(super) fn confirmation_of(&self, name: &str) -> String {
        match self.confirm.split_once(PLACEHOLDER) {
            Some((before, after)) => format!("{before}{name}{after}"),
            None => format!("{} {name}", self.confirm),
        }
    }

    fn language(&self) -> Option<Language> {
        let text = plain(&format!("{} {} {}", self.unsure, self.none_of_these, self.hand_over));
        let hits = |markers: &str| {
            text.split(' ').filter(|word| markers.split(' ').any(|marker| marker == *word)).count()
        };
        let (code, markers) = MARKERS.into_iter().max_by_key(|(_, markers)| hits(markers))?;
        Language::from_widget_code(code).filter(|_| hits(markers) > 0)
    }
}
