//! Whether the words after a yes or no agree with it. To "Is it solved?", "no, it works now" does not.

use super::Reader;
use super::text::{has_digit, shares_root};
use super::vocabulary::{COURTESY, FILLERS, NEGATIONS, Words};

const GOOD: Words = Words(
    "work works working solved resolved fixed sorted fine good great perfect help helped helpful \
    funciona funcionando resuelto resolvio solucionado arreglado bien perfecto ayudado sirvio \
    funktioniert geht lauft klappt geklappt gelost behoben gut geholfen \
    marche fonctionne resolu regle bon parfait aide funziona risolto bene posto perfetto \
    resolvido resolveu funcionou certo bem ajudou \
    arrive arrived receive received llego llegado recibido angekommen erhalten recu arrivato ricevuto chegou recebeu",
);
const BAD: Words = Words(
    "broken down worse same fails failing dead roto falla fallando igual peor mal kaputt defekt schlimmer \
    panne casse pareil pire rotto guasto peggio uguale quebrado pior",
);
const STILL: Words = Words("still sigue todavia aun noch weiterhin toujours encore ancora ainda continua");
const PROBLEMS: Words = Words("problem problems problema problemas probleme problemi error errors fehler");
/// These limit a yes or no, or put it off.
const PARTIAL: Words = Words(
    "partly partially almost nearly sort kind kinda mostly sometimes bit wish check checked checking tried moment sec \
    medias parte casi momento miro mirar teilweise fast halb manchmal prufe partie presque parfois verifie \
    quasi attimo controllo quase verificar",
);
const ENDING: Words = Words(
    "cancel stop delete close cancelar cancela cancelamos cancelo anular baja stornieren kundigen loschen \
    annuler annulez annulons resilier annulla annullare annulliamo disdire",
);
const KEEPING: Words = Words(
    "keep leave mantener mantenla mantenlo dejalo dejala behalten garder gardez garde mantenere tengo manter",
);
const GOING_AHEAD: Words =
    Words("ahead do confirm adelante confirmo machen allez confirme proceda procedi confermo");

/// Whether an explanation leaves a yes or no as it is.
pub(super) fn agrees(reader: &Reader<'_>, is_yes: bool, explanation: &[String]) -> bool {
    let asked = &reader.question_words;
    let is_negated = NEGATIONS.has_any(explanation);
    let echoes = |word: &String| {
        word.len() > 4
            && asked.iter().any(|own| strsim::osa_distance(own, word) <= 1 || shares_root(own, word))
    };
    let is_empty =
        |word: &String| COURTESY.has(word) || FILLERS.has(word) && !Words("want like need do go").has(word);
    // "A veces" limits a yes, but "2 veces" does not.
    let has_count = explanation.iter().any(|word| has_digit(word));
    let limits = |word: &String| PARTIAL.has(word) || !has_count && Words("veces volte vezes").has(word);
    if explanation.iter().any(limits) && !PARTIAL.has_any(asked) {
        return false;
    }
    if ENDING.has_any(asked) {
        // "No, I don't want it" and "yes, send it" may each mean either.
        let repeats = ENDING.has_any(explanation) || explanation.iter().any(echoes);
        let keeps = KEEPING.has_any(explanation);
        return match is_yes {
            true => {
                !keeps && (repeats || explanation.iter().all(|word| is_empty(word) || GOING_AHEAD.has(word)))
            }
            false if keeps => !is_negated,
            false => is_negated && ENDING.has_any(explanation) || explanation.iter().all(is_empty),
        };
    }
    let is_about_trouble = BAD.has_any(asked) || STILL.has_any(asked) && !GOOD.has_any(asked);
    if !offers_more(reader) && (is_about_trouble || GOOD.has_any(asked)) {
        let means_well = is_yes != is_about_trouble;
        return match is_well(explanation) {
            Some(is_well) => is_well == means_well,
            None => is_yes || explanation.iter().all(|word| COURTESY.has(word)),
        };
    }
    match is_yes {
        true => explanation.iter().all(|word| !ENDING.has(word) && !KEEPING.has(word) || echoes(word)),
        false => is_negated || !explanation.iter().any(|word| echoes(word) || word == "ahead"),
    }
}

/// Whether the question is like "Can we help with anything else?", which does not ask how things are.
fn offers_more(reader: &Reader<'_>) -> bool {
    Words("else mas sonst weiter weitere autre altro mais").has_any(&reader.question_words)
}

/// Whether an answer is like "that's all, thanks" after an offer of more help.
pub(super) fn declines_more(reader: &Reader<'_>, typed: &[String]) -> bool {
    const NOTHING_MORE: Words = Words("all nothing todo nada alles nichts tout rien tutto niente tudo so");
    const AROUND: Words = Words(
        "no nope that thats s is it else for now today eso es mas ahora nein das war wars weiter non c est ce sera d autre \
        e altro nao isso mais",
    );
    let is_known = |word: &String| NOTHING_MORE.has(word) || AROUND.has(word) || COURTESY.has(word);
    let agrees = Words("yes yeah yep si ja oui sim").has_any(typed);
    offers_more(reader) && NOTHING_MORE.has_any(typed) && typed.iter().all(is_known) && !agrees
}

/// Whether some words say that things are well. None if they say neither.
fn is_well(words: &[String]) -> Option<bool> {
    let is_negated = NEGATIONS.has_any(words);
    if BAD.has_any(words) || is_negated && PROBLEMS.has_any(words) {
        Some(is_negated)
    } else if GOOD.has_any(words) {
        Some(!is_negated)
    } else {
        (is_negated || STILL.has_any(words)).then_some(false)
    }
}
