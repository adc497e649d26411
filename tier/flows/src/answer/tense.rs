//! Whether a question asks for a past or a coming date. That completes "Friday" and "3 April".

use super::vocabulary::Words;
use super::{Language, Reader};
use crate::format::Dates;

const PAST: Words = Words(
    "did was were since happened bought purchase fue compro compra hizo ocurrio recibio desde \
    war wurde seit gekauft bestellt passiert eu etait achete achat recu depuis \
    stato stata acquistato acquisto successo ricevuto foi comprou fez aconteceu recebeu \
    fatto kam",
);
const FUTURE: Words = Words(
    "will would shall should want suit suits convenient prefer quiere quieres desea prefiere viene \
    soll sollen mochten mochtest wollen passt convient souhaitez voulez preferez \
    vuole vuoi desidera preferisce passiamo quer deseja prefere pretende \
    can puede entregamos konnen pouvez puo pode consegue",
);
/// Parts of words for something that is being arranged.
const PLANS: Words =
    Words("wunsch prefer souhait desider desead desej pretendid schedul agendar convien arrange");
/// Events that lie ahead if the question is in the present tense.
const EVENTS: Words = Words("appointment cita termin rendez rdv appuntamento marcacao agendamento");
/// These may form a past tense, or point back.
const MAY_BE_PAST: Words = Words(
    "have has had last previous missed ha han hemos era tuvo tenia ultima ultimo anterior hat haben hatten letzte \
    letzter letzten avez avons aviez dernier derniere hai abbiamo aveva teve tinha",
);
pub(super) const BIRTH: Words = Words(
    "birth born birthday dob geb nacimiento nacio naciste geboren geburtsdatum geburtstag naissance ne nee \
    nascita nato nata nascimento nasceu",
);

impl Reader<'_> {
    /// By the question's setting, or else by its verbs.
    pub(super) fn tense(&self) -> Dates {
        match (self.question.dates, PAST.has_any(&self.question_words), FUTURE.has_any(&self.question_words))
        {
            (Dates::Any, true, false) => Dates::Past,
            (Dates::Any, false, true) => Dates::Future,
            (Dates::Any, false, false) if self.has_past_ending() => Dates::Past,
            (Dates::Any, false, false) if self.makes_plan() => Dates::Future,
            (dates, ..) => dates,
        }
    }

    /// Whether the question has a verb such as "empezó" or "começou", or a perfect such as "ha pagato".
    fn has_past_ending(&self) -> bool {
        let text = self.question.text.to_lowercase();
        let has = |endings: &[&str]| {
            let mut long = text.split(|sign: char| !sign.is_alphabetic()).filter(|word| word.len() > 4);
            long.any(|word| endings.iter().any(|ending| word.ends_with(ending)))
        };
        // "For which day did you book?" asks for a coming day.
        Words("cuando quando quand").has_any(&self.question_words)
            && !Words("para pra per pour").has_any(&self.question_words)
            && match self.language {
                Language::Spanish => has(&["ó", "aste"]),
                Language::Portuguese => has(&["ou", "eu"]),
                Language::Italian => {
                    Words("ha hai").has_any(&self.question_words) && has(&["ato", "uto", "ito"])
                }
                Language::French => Words("avez").has_any(&self.question_words) && has(&["é"]),
                Language::English | Language::German => false,
            }
    }

    /// Whether the question asks for a wish, or asks in the present tense when "we" do something.
    fn makes_plan(&self) -> bool {
        let is_we = |word: &str| {
            Words("we wir nous").has(word)
                || ["amos", "emos", "iamo"].iter().any(|ending| word.ends_with(ending))
        };
        let asked = &self.question_words;
        !MAY_BE_PAST.has_any(asked)
            && asked.iter().any(|word| {
                is_we(word)
                    || PLANS.has_part_of(word)
                    || EVENTS.has(word) && Words("is es ist est e").has_any(asked)
            })
    }

    pub(super) fn asks_for_birth(&self) -> bool {
        BIRTH.has_any(&self.question_words)
    }
}
