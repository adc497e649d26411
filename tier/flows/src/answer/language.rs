//! The language in which a question is asked.

use super::only;
use super::vocabulary::Words;
use crate::Flow;
use crate::check::uses::Uses;
use crate::format::{Confirm, Question};
use crate::text_normalisation::{cut, words};

/// Characters of a flow's texts that are enough to tell their language.
const SAMPLE_MAX: usize = 1_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Language {
    English,
    Spanish,
    German,
    French,
    Italian,
    Portuguese,
}

impl Language {
    pub(super) const ALL: [Self; 6] =
        [Self::English, Self::Spanish, Self::German, Self::French, Self::Italian, Self::Portuguese];

    /// The language that a question's settings name; otherwise that of its texts, of its flow, or of the country.
    pub(crate) fn of(question: &Question, flow: &Flow, country: &str) -> Self {
        match question.confirm {
            Confirm::En => Self::English,
            Confirm::Es => Self::Spanish,
            Confirm::De => Self::German,
            Confirm::Fr => Self::French,
            Confirm::It => Self::Italian,
            Confirm::Pt => Self::Portuguese,
            Confirm::Auto | Confirm::Never => {
                Self::of_texts([&question.text, &question.retry].into_iter().chain(&question.choices))
                    .or_else(|| Self::of_flow(flow))
                    .or_else(|| Self::ALL.into_iter().find(|language| language.countries().has(country)))
                    .unwrap_or(Self::English)
            }
        }
    }

    pub(crate) fn of_flow(flow: &Flow) -> Option<Self> {
        Self::of_texts(flow.steps.iter().filter_map(|step| Uses::of(step).language_sample))
    }

    pub(crate) fn code(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Spanish => "es",
            Self::German => "de",
            Self::French => "fr",
            Self::Italian => "it",
            Self::Portuguese => "pt",
        }
    }

    fn of_texts<'a>(texts: impl Iterator<Item = &'a String>) -> Option<Self> {
        // The names of placeholders are English in every language.
        let parts = texts.flat_map(|text| text.split(['{', '}']).step_by(2));
        let sample = cut(&parts.collect::<Vec<_>>().join(" "), SAMPLE_MAX);
        if sample.contains(['¿', '¡']) {
            return Some(Self::Spanish);
        }
        let sample = words(&sample);
        let scores =
            Self::ALL.map(|language| sample.iter().filter(|word| language.common_words().has(word)).count());
        let best = scores.into_iter().max()?;
        only(Self::ALL.into_iter().zip(scores).filter(|(_, score)| *score == best))
            .map(|(language, _)| language)
    }

    fn common_words(self) -> Words {
        Words(match self {
            Self::English => {
                "what which when how many much you your the is it we can do please about number order my yes hello day for"
            }
            Self::Spanish => {
                "que cual cuando cuantos cuantas su tu el la es de en por para numero pedido fecha correo mi si hola dia"
            }
            Self::German => {
                "wie welche welchen welcher wann worum viele sie ihre ihr deine der die das ist es wir bitte ja nein hallo"
            }
            Self::French => {
                "que quel quelle quand combien vous votre nous le la il est de en pour numero commande oui bonjour merci"
            }
            Self::Italian => {
                "qual quale quando quanti quante che cosa tuo tua suo sua il la e di per numero ordine data si ciao vuoi"
            }
            Self::Portuguese => {
                "que qual quando quantos quantas voce seu sua o e de do da em por para numero pedido data sim nao ola dia"
            }
        })
    }

    pub(super) fn countries(self) -> Words {
        Words(match self {
            Self::English => "US GB IE AU NZ IN ZA",
            Self::Spanish => "ES MX AR CO CL PE VE EC UY PY BO CR PA DO GT HN NI SV CU PR",
            Self::German => "DE AT CH LI",
            Self::French => "FR LU MC",
            Self::Italian => "IT SM",
            Self::Portuguese => "PT BR AO MZ",
        })
    }

    pub(super) fn decimal_sign(self, country: &str) -> char {
        let uses_point = self == Self::English || Words("US MX PR DO GT HN NI PA SV PE CH").has(country);
        if uses_point { '.' } else { ',' }
    }

    /// From January on.
    pub(super) fn months(self) -> impl Iterator<Item = &'static str> {
        let names = match self {
            Self::English => {
                "January February March April May June July August September October November December"
            }
            Self::Spanish => {
                "enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre"
            }
            Self::German => {
                "Januar Februar März April Mai Juni Juli August September Oktober November Dezember"
            }
            Self::French => {
                "janvier février mars avril mai juin juillet août septembre octobre novembre décembre"
            }
            Self::Italian => {
                "gennaio febbraio marzo aprile maggio giugno luglio agosto settembre ottobre novembre dicembre"
            }
            Self::Portuguese => {
                "janeiro fevereiro março abril maio junho julho agosto setembro outubro novembro dezembro"
            }
        };
        names.split(' ')
    }

    /// From Monday on.
    pub(super) fn weekdays(self) -> impl Iterator<Item = &'static str> {
        let names = match self {
            Self::English => "Monday Tuesday Wednesday Thursday Friday Saturday Sunday",
            Self::Spanish => "lunes martes miércoles jueves viernes sábado domingo",
            Self::German => "Montag Dienstag Mittwoch Donnerstag Freitag Samstag Sonntag",
            Self::French => "lundi mardi mercredi jeudi vendredi samedi dimanche",
            Self::Italian => "lunedì martedì mercoledì giovedì venerdì sabato domenica",
            Self::Portuguese => {
                "segunda-feira terça-feira quarta-feira quinta-feira sexta-feira sábado domingo"
            }
        };
        names.split(' ')
    }
}
