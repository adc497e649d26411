//! Whether a question asks for a past or a coming date. That completes "Friday" and "3 April".

use super::Reader;
use super::vocabulary::Words;
use crate::format::Dates;

const PAST: Words = Words(
    "did was were since happened bought purchase fue compro compra hizo ocurrio recibio desde \
    war wurde seit gekauft bestellt passiert eu etait achete achat recu depuis \
    stato stata acquistato acquisto successo ricevuto foi comprou fez aconteceu recebeu \
    fatto kam",
);
const FUTURE: Words = Words(
    "will would shall should want suits prefer quiere quieres desea prefiere viene \
    soll sollen mochten mochtest wollen passt convient souhaitez voulez preferez \
    vuole vuoi desidera preferisce passiamo quer deseja prefere pretende \
    can puede entregamos konnen pouvez puo pode consegue",
);
const BIRTH: Words = Words(
    "birth born birthday dob nacimiento nacio naciste geboren geburtsdatum geburtstag naissance ne nee \
    nascita nato nata nascimento nasceu",
);

impl Reader<'_> {
    /// By the question's setting, or else by its verbs.
    pub(super) fn tense(&self) -> Dates {
        match (self.question.dates, PAST.has_any(&self.question_words), FUTURE.has_any(&self.question_words))
        {
            (Dates::Any, true, false) => Dates::Past,
            (Dates::Any, false, true) => Dates::Future,
            (dates, ..) => dates,
        }
    }

    pub(super) fn asks_for_birth(&self) -> bool {
        BIRTH.has_any(&self.question_words)
    }
}
