//! The words around a phone number or an e-mail address, which may say that it is not the one to use.

use super::text::{clauses, has_digit};
use super::vocabulary::{GRAMMAR, OTHER_ADDRESS, Words};
use super::{Reader, time_of_day};
use crate::text_normalisation::words;

const OUT_OF_USE: Words = Words(
    "old dead disconnected closed expired bounces anymore stop stolen blocked broken baja robado bloqueado dejen \
    abgemeldet gesperrt gestohlen kaputt resilie coupe vole arretez disattivato rubato bloccato smettete \
    desativado cancelado roubado parem",
);
/// These change or complete an address in words, as in "with a 7 at the end".
const AMENDMENTS: Words = Words(
    "sorry oops end dot underscore hyphen dash double two option perdon final punto guion doble opcion ende punkt \
    unterstrich bindestrich pardon fin point tiret scusa fine trattino doppia desculpa ponto traco",
);
/// What may follow "… is" when a customer says whose address it is, or that it is a good one.
const DESCRIPTIONS: Words = Words(
    "best fine good better right correct new current main work home office personal private mobile cell phone landline \
    email mail address one wife husband whatsapp mejor bueno nuevo trabajo casa movil celular fijo telefono correo mio \
    beste besten neue neu privat buro handy handynummer festnetz adresse richtig bon nouveau nouvelle portable fixe \
    perso pro travail mien nuovo nuova cellulare fisso lavoro indirizzo novo telemovel fixo trabalho zap",
);
const COPULAS: Words = Words("is was has es esta era ist war wurde est etait foi");
const COUNTRIES: Words = Words(
    "abroad uk usa germany france spain italy portugal austria switzerland ireland extranjero espana francia alemania \
    italia mexico ausland deutschland osterreich schweiz etranger belgique suisse espagne estero svizzera brasil",
);

/// Whether the words before and after an address leave it as it is.
pub(super) fn are_clear(reader: &Reader<'_>, before: &str, after: &str) -> bool {
    let own_line = after.lines().next().unwrap_or_default();
    let following = time_of_day::words_without_times(own_line, reader.language);
    let own_clause = clauses(&format!("#{own_line}")).first().map(|clause| words(clause)).unwrap_or_default();
    let is_described = |word: &String| {
        DESCRIPTIONS.has(word) || (reader.is_harmless(word) || GRAMMAR.has(word)) && !OTHER_ADDRESS.has(word)
    };
    let is_statement = own_clause.first().is_some_and(|word| COPULAS.has(word));
    // "Until 5" names an hour, but "until 2020" and "from next month" limit its life.
    let ends = own_clause.last().is_some_and(|word| word.len() > 2)
        && following.iter().any(|word| Words("until till from hasta desde bis jusqu fino ate").has(word));
    let is_amended = following.iter().any(|word| AMENDMENTS.has(word))
        && !following.starts_with(&["sorry".to_owned(), "for".to_owned()])
        && (following.len() > 2 || following.iter().any(|word| has_digit(word) || !is_described(word)));
    let is_question =
        own_line.trim_start().starts_with('?') && !words(before).is_empty() && is_asking(before);
    let is_out_of_use = OUT_OF_USE.has_any(&words(before)) || OUT_OF_USE.has_any(&following);
    !(is_statement && !own_clause[1..].iter().all(is_described)
        || ends
        || is_amended
        || is_question
        || is_out_of_use)
}

/// "Is it …?" doubts an address, but "Can you call …?" gives one.
fn is_asking(before: &str) -> bool {
    words(before).first().is_some_and(|word| COPULAS.has(word))
}

/// Whether a text names a country, to which a number without its prefix may belong.
pub(super) fn names_country(text: &str) -> bool {
    COUNTRIES.has_any(&words(text))
}
