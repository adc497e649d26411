//! Detects an answer that states a fact, such as "I got the refund", when the question asked what the customer wants.

use super::Reader;
use super::vocabulary::Words;

const STATES: Words =
    Words("got have had was were am tengo era fue soy habe hab war bin ai etait suis ho sono tenho foi sou");
const WISHES: Words = Words(
    "want need like prefer shall quiere quieres desea prefiere necesita mochten mochtest wollen brauchen sollen \
    souhaitez voulez preferez vuole vuoi desidera preferisce quer deseja prefere precisa",
);
/// With one of these, such a verb makes a wish, as in "I'll have 2" and "j'ai besoin de 2".
const REQUESTS: Words = Words("please ll will can liebsten besoin bisogno");

/// Whether the question asks for a wish, and the answer states a fact instead.
pub(super) fn is_evaded(reader: &Reader<'_>, typed: &[String]) -> bool {
    WISHES.has_any(&reader.question_words)
        && STATES.has_any(typed)
        && !WISHES.has_any(typed)
        && !REQUESTS.has_any(typed)
}
