//! The ways to say yes and no.

use super::text::{clauses, normalize};
use super::vocabulary::{COURTESY, HEDGES, NEGATIONS, REFUSING_SIGNS, Words};
use super::{Language, Reader, explanation};
use crate::text_normalisation::words;

const YES: Words = Words("yes yeah yep yup yea si sip ja jawohl jep jap jup jo oui ouais sim");
const NO: Words = Words("no nope nah nop nein nee non nan nao");
/// These agree when they stand alone. Before other words they may only start a sentence.
const AGREEMENT: Words = Words(
    "y ok okay sure correct right exactly absolutely definitely course s vale claro correcto exacto dale supuesto acuerdo \
    j klar genau richtig stimmt gerne gern naturlich accord exact exactement volontiers absolument \
    certo certamente esatto giusto isso correto exato certeza",
);
const AGREEING_SIGNS: [char; 4] = ['👍', '👌', '✅', '✔'];
const DENIALS: [&str; 12] = [
    "not really",
    "afraid not",
    "not at all",
    "para nada",
    "claro que no",
    "gar nicht",
    "uberhaupt nicht",
    "pas du tout",
    "pas vraiment",
    "per niente",
    "claro que nao",
    "de jeito nenhum",
];
const THANKS: Words = Words("thanks thank gracias danke merci grazie obrigado obrigada");
const WITH_AGREEMENT: Words =
    Words("of that thats it is eso es que de das d c est ca il bien sur va bene com mesmo");
const RESERVATIONS: Words = Words(
    "idea know sure actually only first later yet se solo luego ahnung weiß weiss doch nur erst sais idee seulement ma so sei",
);

/// The meaning of a text that says nothing but yes or no.
pub(super) fn bare(text: &str) -> Option<bool> {
    let typed: Vec<String> = words(text).iter().map(|word| without_drawl(word)).collect();
    let phrase = typed.join(" ");
    if is_denial(&typed) && !text.contains(['?', '👍', '👌', '✅', '✔']) || DENIALS.contains(&phrase.as_str())
    {
        return Some(false);
    }
    // These decline as often as they agree.
    if phrase == "yeah right"
        || ["it is ok", "it s ok", "that s ok", "thats ok", "it s okay", "that s okay"]
            .iter()
            .any(|start| phrase.starts_with(start))
    {
        return None;
    }
    let is_yes = YES.has_any(&typed)
        || AGREEMENT.has_any(&typed)
            && (typed.len() == 1 || typed.iter().any(|word| word.len() > 1 && AGREEMENT.has(word)))
        || ["bien sur", "va bene", "c est ca", "eso es"].contains(&phrase.as_str())
        || text.contains(AGREEING_SIGNS);
    let is_no = NO.has_any(&typed) || phrase == "n" || text.contains(REFUSING_SIGNS);
    let is_known = |word: &String| {
        let is_agreement = [YES, AGREEMENT, WITH_AGREEMENT].iter().any(|list| list.has(word));
        COURTESY.has(word) || if is_yes { is_agreement } else { NO.has(word) || word == "n" }
    };
    (is_yes != is_no && typed.iter().all(is_known) && !text.contains('?')).then_some(is_yes)
}

/// Whether the words are only negations with "yet", "still" or "sadly", in any order.
fn is_denial(typed: &[String]) -> bool {
    const ADVERBS: Words = Words(
        "yet still sadly unfortunately todavia aun noch immer leider encore toujours malheureusement \
        ancora purtroppo ainda infelizmente",
    );
    let denies = |word: &String| NO.has(word) || Words("not nicht pas").has(word);
    // "Nicht immer" and "pas toujours" mean "not always".
    let is_partial = typed
        .windows(2)
        .any(|pair| Words("nicht pas").has(&pair[0]) && Words("immer toujours").has(&pair[1]));
    ADVERBS.has_any(typed)
        && typed.iter().any(denies)
        && typed.iter().all(|word| denies(word) || ADVERBS.has(word))
        && !is_partial
}

/// The meaning of a yes or no with an explanation, such as "No, it is still broken".
pub(super) fn explained(text: &str, reader: &Reader<'_>) -> Option<bool> {
    let typed: Vec<String> = words(text).iter().map(|word| without_drawl(word)).collect();
    if explanation::declines_more(reader, &typed) && !text.contains('?') {
        return Some(false);
    }
    let first_clause = *clauses(text).first()?;
    let echoes_question = |word: &String| {
        reader.question_words.iter().any(|asked| asked.len() > 4 && strsim::osa_distance(asked, word) <= 1)
    };
    let (is_yes, length) = match (bare(first_clause), &typed[..]) {
        // "OK, …" may only acknowledge the question.
        (Some(_), [first, ..]) if Words("ok okay right vale").has(first) => return None,
        (_, [first, second]) if first == "yeah" && second == "right" => return None,
        (Some(is_yes), _) => (is_yes, words(first_clause).len()),
        // "Si" also means "if", and the Portuguese "já" means "already".
        (None, [first, rest @ ..]) if YES.has(first) => {
            let has_other_meaning = first == "si"
                && text.get(..2).is_some_and(|start| start.eq_ignore_ascii_case("si"))
                || first == "ja" && reader.language != Language::German;
            (!has_other_meaning || rest.iter().all(echoes_question)).then_some((true, 1))?
        }
        (None, [first, second, ..]) if NO.has(first) && THANKS.has(second) => (false, 2),
        // In "no it isn't", the second negation shows that the first stands alone.
        (None, [first, rest @ ..])
            if NO.has(first) && rest.iter().any(|word| Words("not t pas non nao").has(word)) =>
        {
            (false, 1)
        }
        // Unlike "no", these words cannot negate the next one.
        (None, [first, ..]) if Words("nope nah nein nee").has(first) => (false, 1),
        // Portuguese repeats the verb: "sou sim".
        (None, [_, last]) if last == "sim" => (true, 0),
        _ => return None,
    };
    let rest = typed.get(length..)?;
    let opposite = if is_yes { NEGATIONS } else { YES };
    let has_reservation = [opposite, HEDGES, RESERVATIONS].iter().any(|list| list.has_any(rest));
    let has_opposite_sign =
        if is_yes { text.contains(REFUSING_SIGNS) } else { text.contains(AGREEING_SIGNS) };
    let is_clear = !has_reservation && !has_opposite_sign && !text.contains('?');
    (is_clear && explanation::agrees(reader, is_yes, rest)).then_some(is_yes)
}

/// The meaning of a label such as "Yes" or "No, keep it". "No signal" has none.
pub(super) fn of_label(label: &str) -> Option<bool> {
    let label = normalize(label);
    let first = label.split([',', '-', ':', '(']).next()?;
    let first_words = words(first);
    bare(first).filter(|_| first_words.is_empty() || YES.has_any(&first_words) || NO.has_any(&first_words))
}

/// "Yesss" and "nooo" without their repeated letters.
fn without_drawl(word: &str) -> String {
    let mut letters: Vec<char> = word.chars().collect();
    letters.dedup();
    let short: String = letters.into_iter().collect();
    let short = if short == "sisi" { "si".to_owned() } else { short };
    if YES.has(&short) || short == "no" { short } else { word.to_owned() }
}
