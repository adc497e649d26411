//! The standard phrases, for those that a bot's administrator has left empty.

use crate::Phrases;
use crate::learn::plain;

/// The place of the answer's name in a confirmation.
const PLACEHOLDER: &str = "{answer}";

struct Language {
    /// Words by which a bot's other phrases are recognised as being in this language.
    markers: &'static str,
    confirm: &'static str,
    yes: &'static str,
    no: &'static str,
    greeting: &'static str,
    thanks: &'static str,
}

static LANGUAGES: [Language; 6] = [
    Language {
        markers: "you mean these none which something else the",
        confirm: "Is your question about “{answer}”?",
        yes: "Yes",
        no: "No",
        greeting: "Hello! What is your question?",
        thanks: "Glad to help. Write again if you have another question.",
    },
    Language {
        markers: "refieres refiere alguna ninguna ninguno decir otra paso",
        confirm: "¿Tu pregunta es sobre «{answer}»?",
        yes: "Sí",
        no: "No",
        greeting: "¡Hola! ¿Cuál es tu pregunta?",
        thanks: "Un placer. Escribe de nuevo si tienes otra pregunta.",
    },
    Language {
        markers: "sie meinen meinten meinst davon nichts keine keines ich etwas",
        confirm: "Geht es um „{answer}“?",
        yes: "Ja",
        no: "Nein",
        greeting: "Guten Tag! Was ist Ihre Frage?",
        thanks: "Gern. Schreiben Sie wieder, wenn Sie noch eine Frage haben.",
    },
    Language {
        markers: "vous voulez vouliez aucun aucune ces autre",
        confirm: "Votre question porte-t-elle sur « {answer} » ?",
        yes: "Oui",
        no: "Non",
        greeting: "Bonjour ! Quelle est votre question ?",
        thanks: "Avec plaisir. Écrivez-nous si vous avez une autre question.",
    },
    Language {
        markers: "intendi intendevi intendeva questi queste nessuno nessuna altro operatore",
        confirm: "La domanda riguarda «{answer}»?",
        yes: "Sì",
        no: "No",
        greeting: "Salve! Qual è la sua domanda?",
        thanks: "È un piacere. Scriva pure se ha un’altra domanda.",
    },
    Language {
        markers: "voce quis dizer uma destas dessas nenhuma nenhum outra pessoa",
        confirm: "A sua pergunta é sobre “{answer}”?",
        yes: "Sim",
        no: "Não",
        greeting: "Olá! Qual é a sua pergunta?",
        thanks: "Foi um prazer. Escreva de novo se tiver outra pergunta.",
    },
];

impl Phrases {
    /// These phrases, with standard ones in place of those that are empty.
    pub(super) fn completed(&self) -> Self {
        let language = self.language();
        let or_english = language.unwrap_or(&LANGUAGES[0]);
        let or = |own: &str, standard: &str| if own.is_empty() { standard } else { own }.to_owned();
        Self {
            // In any other language, a customer must still be able to get an answer.
            confirm: or(&self.confirm, language.map_or("{answer}?", |language| language.confirm)),
            yes: or(&self.yes, language.map_or("OK", |language| language.yes)),
            no: or(&self.no, language.map_or(&self.none_of_these, |language| language.no)),
            greeting: or(&self.greeting, or_english.greeting),
            thanks: or(&self.thanks, or_english.thanks),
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

    fn language(&self) -> Option<&'static Language> {
        let text = plain(&format!("{} {} {}", self.unsure, self.none_of_these, self.hand_over));
        let hits = |language: &&Language| {
            text.split(' ').filter(|word| language.markers.split(' ').any(|marker| marker == *word)).count()
        };
        LANGUAGES.iter().max_by_key(hits).filter(|language| hits(language) > 0)
    }
}
