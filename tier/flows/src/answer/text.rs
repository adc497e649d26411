//! An answer without its salutation, signature and typography.

use super::vocabulary::{COURTESY, FILLERS, HEDGES, NEGATIONS, Words};
use crate::text_normalisation::words;
use unicode_normalization::UnicodeNormalization;

/// The zeros of other scripts. Unicode puts the nine other digits right after each.
const ZEROS: &str = "٠۰߀०০੦૦୦௦౦೦൦෦๐໐༠၀០᠐";
const SALUTATIONS: Words = Words(
    "hi hello dear good hola buenos buenas estimado estimada estimados hallo guten sehr liebe lieber liebes \
    bonjour bonsoir madame monsieur ciao salve buongiorno buonasera gentile gentili ola bom boa prezado prezados \
    buen buon gruß gruss",
);
const ADDRESSEES: Words = Words(
    "morning afternoon evening team all there support sir sirs or madam dias tardes noches senores equipo \
    tag morgen abend geehrte damen und herren zusammen monsieur signori dia tarde noite senhores gott giorno pomeriggio",
);
const CLOSINGS: Words = Words(
    "regards sincerely best cheers thanks thank saludo saludos atentamente gracias gruß gruße grußen gruss grusse \
    mfg lg vg danke dank cordialement cdlt salutations merci saluti cordialmente grazie \
    cumprimentos atenciosamente att abraco obrigado obrigada \
    cdt",
);
const WITH_CLOSINGS: Words = Words(
    "kind warm many yours wishes you and un y cordial cordiales muchas mit freundlichen freundliche viele vielen \
    beste liebe und bien cordiali distinti e com os melhores",
);
const THANKS_FORMULAS: [&str; 17] = [
    "thanks in advance",
    "thanks a lot",
    "thanks so much",
    "thank you so much",
    "thank you very much",
    "many thanks",
    "mil gracias",
    "gracias de antemano",
    "danke im voraus",
    "dank im voraus",
    "danke sehr",
    "merci d'avance",
    "merci bien",
    "mille grazie",
    "grazie mille",
    "muito obrigado",
    "muito obrigada",
];
const DEVICE_NOTES: [&str; 8] = [
    "sent from",
    "get outlook",
    "enviado desde",
    "von meinem",
    "gesendet von",
    "envoye de",
    "inviato da",
    "enviado do",
];

/// The lines that answer. A line that names one of the `labels` is never taken for a salutation or a name.
pub(super) fn own_words(typed: &str, labels: &[String]) -> String {
    let labels: Vec<Vec<String>> = labels.iter().map(|label| words(label)).collect();
    let text = normalize(typed);
    let text = if labels.contains(&words(&text)) { text } else { without_thanks(text) };
    let mut kept: Vec<&str> = Vec::new();
    let mut follows_gap = false;
    for line in text.lines().map(str::trim) {
        let line_words = words(line);
        let has_begun = kept.last().is_some_and(|last| !last.ends_with(':'));
        let is_quote = has_begun && line.starts_with('>');
        if !line_words.is_empty() && labels.contains(&line_words) && !is_quote {
            kept.push(line);
        } else if line == "--" || has_begun && (is_closing(line) || follows_gap && is_name(line)) {
            break;
        } else if !(line.is_empty() || is_quote || kept.is_empty() && is_salutation(&line_words)) {
            kept.push(line);
        }
        follows_gap = line.is_empty();
    }
    without_greeting(&kept.join("\n"), &labels).to_owned()
}

/// The rest after "Good morning,".
fn without_greeting<'a>(text: &'a str, labels: &[Vec<String>]) -> &'a str {
    let is_greeting =
        |first: &[String]| is_salutation(first) && !labels.iter().any(|label| label.starts_with(first));
    match text.split_once([',', '!']) {
        Some((first, rest)) if is_greeting(&words(first)) => rest.trim_start(),
        _ => {
            let end = text.match_indices(' ').nth(1).map_or(0, |(at, _)| at);
            if is_greeting(&words(&text[..end])) { text[end..].trim_start() } else { text }
        }
    }
}

fn is_salutation(line: &[String]) -> bool {
    let Some((first, rest)) = line.split_first() else { return false };
    SALUTATIONS.has(first) && rest.iter().all(|word| ADDRESSEES.has(word) || SALUTATIONS.has(word))
}

fn is_closing(line: &str) -> bool {
    let (closing, name) = line.split_once(',').unwrap_or((line, ""));
    // The name may follow without a comma, as in "MfG Ute Lang".
    let mut divisions = line.match_indices(' ').take(3).map(|(at, _)| line.split_at(at));
    is_closing_with_name(closing, name)
        || divisions.any(|(closing, name)| is_closing_with_name(closing, name))
}

fn is_closing_with_name(closing: &str, name: &str) -> bool {
    let closing = words(closing);
    let is_formula = CLOSINGS.has_any(&closing)
        && closing.iter().all(|word| CLOSINGS.has(word) || WITH_CLOSINGS.has(word));
    let is_device_note = DEVICE_NOTES.iter().any(|note| closing.join(" ").starts_with(note));
    is_device_note || is_formula && (name.is_empty() || is_name(name))
}

/// Whether a line is a person's name, perhaps with a phone number after a comma.
fn is_name(line: &str) -> bool {
    let (name, rest) = line.split_once(',').unwrap_or((line, ""));
    let is_capitalized = |part: &str| part.starts_with(char::is_uppercase) && !has_digit(part);
    let name_words = words(name);
    (1..=4).contains(&name_words.len())
        && name.split_whitespace().all(is_capitalized)
        && !name.ends_with([':', '!', '?'])
        && ![COURTESY, NEGATIONS, HEDGES].iter().any(|list| list.has_any(&name_words))
        && !name_words.iter().all(|word| FILLERS.has(word))
        && words(rest).first().is_none_or(|word| Words("tel phone telefono telefon").has(word))
}

/// A text with ASCII digits, dashes and apostrophes, and with `#` for each abbreviation of "number".
pub(super) fn normalize(typed: &str) -> String {
    let mut text = typed.to_owned();
    for abbreviation in ["nº", "Nº", "n.º", "N.º", "n°", "N°", "№"] {
        text = text.replace(abbreviation, "#");
    }
    let mut normal = String::new();
    for sign in text.nfc() {
        match sign {
            '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' => {}
            // These only change the look of an emoji.
            '\u{fe0f}' | '\u{20e3}' | '\u{1f3fb}'..='\u{1f3ff}' => {}
            '\u{2010}'..='\u{2015}' | '−' => normal.push('-'),
            '‘' | '’' | '´' => normal.push('\''),
            '٫' => normal.push('.'),
            '٬' => normal.push('\''),
            // As plain digits, powers and fractions would join the number before them.
            '²' | '³' | '¹' | '¼'..='¾' | '⁰'..='₉' | '⅐'..='⅞' => normal.push(sign),
            'º' | 'ª' => normal.push('°'),
            _ => normal.extend(std::iter::once(ascii_digit(sign).unwrap_or(sign)).nfkc()),
        }
    }
    without_english_no(&normal)
}

/// A text without formulas of thanks, whose words would mean something else one by one.
fn without_thanks(mut text: String) -> String {
    for formula in THANKS_FORMULAS {
        let Some(at) = text.to_ascii_lowercase().rfind(formula) else { continue };
        let (before, after) = (text[..at].trim_end_matches(' '), &text[at + formula.len()..]);
        // "40 mil gracias" may be 40,000.
        let may_multiply = formula.starts_with("mil") && before.ends_with(char::is_numeric);
        if !may_multiply
            && !text[..at].ends_with(char::is_alphanumeric)
            && !after.starts_with(char::is_alphanumeric)
        {
            text.replace_range(at..at + formula.len(), "thanks");
        }
    }
    text
}

/// The "no" of "order no. 5" is no negation.
fn without_english_no(text: &str) -> String {
    const NUMBERED: Words =
        Words("order invoice booking account customer ticket tracking ref phone mobile tel my");
    let mut result = String::new();
    let mut follows_noun = false;
    for piece in text.split_inclusive(' ') {
        let word = piece.trim_end().to_lowercase();
        let is_abbreviation = follows_noun && word.trim_end_matches(['.', ':']) == "no";
        result.push_str(if is_abbreviation { "# " } else { piece });
        follows_noun = NUMBERED.has(&word);
    }
    result
}

fn ascii_digit(sign: char) -> Option<char> {
    ZEROS.chars().find_map(|zero| char::from_digit(u32::from(sign).checked_sub(zero.into())?, 10))
}

pub(super) fn has_digit(text: &str) -> bool {
    text.contains(|sign: char| sign.is_ascii_digit())
}

/// Whether two words are the same, or one is the plural of the other.
pub(super) fn is_same_stem(one: &str, other: &str) -> bool {
    let (short, long) = if one.len() < other.len() { (one, other) } else { (other, one) };
    let is_plural = long.strip_prefix(short).is_some_and(|ending| Words("s es e n en").has(ending));
    one == other || short.len() >= 3 && is_plural
}

/// Whether two words differ only in their grammatical endings.
pub(super) fn shares_root(one: &str, other: &str) -> bool {
    const ROOT_MIN: usize = 4;
    const ENDINGS: Words = Words(
        "a e i o s t d ed es en et er ez ee ar ir ei ou ing ado ada ido ida ato ata ati are ons amos emos iamo aron aram",
    );
    let is_ending = |rest: &str| rest.is_empty() || ENDINGS.has(rest);
    (ROOT_MIN..=one.len())
        .filter_map(|length| one.split_at_checked(length))
        .any(|(root, ending)| other.strip_prefix(root).is_some_and(is_ending) && is_ending(ending))
}

/// Whether `short` is a word with letters left out, as "kdnr" is of "kundennummer".
pub(super) fn is_abbreviation(short: &str, word: &str) -> bool {
    let mut letters = word.chars();
    short.len() >= 2
        && short.chars().next() == word.chars().next()
        && short.chars().all(|letter| letters.any(|own| own == letter))
}

/// The parts of a text between its line breaks and punctuation. A sign within a word divides nothing.
pub(super) fn clauses(text: &str) -> Vec<&str> {
    let mut parts: Vec<&str> = text.split(['\n', ';', '!', '(', ')']).collect();
    for separator in [", ", ". "] {
        parts = parts.into_iter().flat_map(|part| part.split(separator)).collect();
    }
    parts.into_iter().map(str::trim).filter(|part| !part.is_empty()).collect()
}

/// The plain words of a text, in which "20gb" is two.
pub(super) fn words_and_numbers(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    for sign in text.chars() {
        if spaced.ends_with(char::is_numeric) != sign.is_numeric() {
            spaced.push(' ');
        }
        spaced.push(sign);
    }
    words(&spaced)
}
