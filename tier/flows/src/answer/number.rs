//! Reads a number with its sign, separators, unit, and words such as "million".

use super::language::Language;
use super::text::has_digit;
use super::vocabulary::{AMOUNT_VERBS, COURTESY, GRAMMAR, Words};
use super::{Reader, Reading, fact_or_request, number_words, range};
use crate::facts::Value;
use crate::text_normalisation::{plain, words};

/// A greater number could be rounded.
const EXACT_MAX: f64 = 1e15;
const THOUSAND: Words = Words("k thousand grand mil tausend tsd mille mila");
const MILLION: Words = Words("million millions millon millones millionen mio milione milioni milhao milhoes");
const FRACTIONS: Words = Words("half medio media halb halbe einhalb demi demie mezzo mezza meio meia");
const MINUS: Words = Words("minus negative menos moins meno");
/// These start a time, a day or an id.
const BEFORE_OTHER_NUMBERS: Words =
    Words("at the on in order las el pedido um am der bestellung le commande alle il ordine as encomenda");
/// These change what a number measures, unless the question has them too.
const UNIT_SIGNS: [char; 8] = ['%', '‰', '°', '¢', '¥', '₹', '₽', '*'];
const PERCENT: Words =
    Words("percent percentage porcentaje prozent pourcentage percentuale percentagem porcentagem");
const MONEY: Words = Words(
    "pay paid amount price charge charged importe precio pago betrag preis bezahlt montant prix paye importo prezzo \
    pagato valor preco pagou",
);
/// With a leading zero, this many digits are a phone number or a code.
const PHONE_DIGITS_MIN: usize = 9;
const HOW_MANY: Words = Words("many cuantos cuantas viele quanti quante quantos quantas");
const AROUND_NUMBERS: Words = Words(
    "around approx approximately roughly exactly only think total old people persons adults guests items pieces pcs units \
    unos unas aprox aproximadamente creo personas adultos unidades \
    etwa ungefahr circa rund so genau insgesamt zu alt personen leute erwachsene stuck \
    environ exactement tout personnes adultes totale tutto persone adulti pezzi uns umas cerca apenas pessoas \
    paid charged cost give pague cobraron doy bezahlt abgebucht gebe paye pris mets donne pagato ben paguei \
    cobraram dou \
    reads shows earn marca gano zeigt verdiene indique gagne contatore segna guadagno ganho \
    about ish altogether came comes vamos ser piezas stk pz pieces unita unidade itens",
);
/// Each entry has the names of one unit. Any of them can answer a question that names no unit.
const COMMON_UNITS: [Words; 11] = [
    Words("eur euro euros"),
    Words("usd dollar dollars bucks dolares dollari pesos r reais"),
    Words("gbp pound pounds quid"),
    Words("chf franken francs"),
    Words(
        "sqm qm mq square metres meters metros cuadrados quadratmeter carres metri quadri quadrati quadrados",
    ),
    Words("kg kilo kilos kilograms kilogramm chili quilos"),
    Words("km kilometres kilometers kilometros kilometer chilometri quilometros"),
    Words("kwh"),
    Words("cbm"),
    Words("x times veces mal fois volte vezes"),
    Words("year years ano anos jahr jahre jahren ans annees anni"),
];
/// These count only if the question names them: "3 days" is no answer to "How many?"
const OTHER_UNITS: [Words; 11] = [
    Words("day days dia dias tag tage tagen jour jours giorno giorni"),
    Words("night nights noche noches nacht nachte nuit nuits notte notti noite noites"),
    Words("week weeks semana semanas woche wochen semaine semaines settimana settimane"),
    Words("month months mes meses monat monate monaten mois mese mesi"),
    Words("h hour hours hora horas stunde stunden heure heures ore"),
    Words("min minute minutes minutos minuten minuti"),
    Words("g grams gramos gramm grammes grammi gramas"),
    Words("cm centimetres centimeters centimetros zentimeter centimetri"),
    Words("ft feet"),
    Words("miles millas"),
    Words("degrees grados grad degres gradi graus"),
];

pub(super) fn read(reader: &Reader<'_>, text: &str) -> Option<Reading> {
    let has_plain_signs = !has_odd_sign(reader, text);
    let text = prepare(text, reader.language)?;
    let text = with_cents(&without_scale(reader, text));
    let (before, digits, after) = split(&text)?;
    let (mut words_before, mut words_after) = (words(before), words(after));
    // "Al menos 3" and "au moins 3" mean "at least 3".
    let is_minimum = Words("al lo au pelo ao o ou").has_any(&words_before);
    let has_minus_word = words_before.pop_if(|word| MINUS.has(word) && !is_minimum).is_some();
    let sign_place = before.trim_end_matches([' ', '€', '$', '£']);
    let has_dash = sign_place.ends_with('-');
    // A dash with a space after it may be punctuation.
    let is_sign_clear = !(has_minus_word && !words_before.is_empty() || has_dash && before.ends_with(' '));
    let is_attached = |sign: char| sign.is_alphabetic();
    if before.trim_end_matches('-').ends_with(is_attached)
        && !words_before.last().is_some_and(|word| is_unit(word))
    {
        return None;
    }

    let next = words_after.first().cloned().unwrap_or_default();
    let exponent = [(THOUSAND, 3), (MILLION, 6)]
        .iter()
        .find(|(names, _)| names.has(&next))
        .map_or(0, |(_, power)| *power);
    if exponent > 0 {
        words_after.remove(0);
    } else if after.starts_with(is_attached) && !is_unit(&next) {
        return None;
    }
    let is_scale_clear = !(next.len() == 1 && exponent == 0 && words_after.len() == 1 && !is_unit(&next)
        || exponent > 0
            && words_after
                .first()
                .is_some_and(|word| word.len() == 1 || Words("gracias grazie mercis").has(word))
        || next == "mil" && reader.language == Language::English);

    // "Siamo in 4" means "there are 4 of us".
    let is_group = |word: &str| word == "in" && reader.language == Language::Italian;
    let is_other_number = before.contains('#')
        || words_before.last().is_some_and(|word| BEFORE_OTHER_NUMBERS.has(word) && !is_group(word))
        || next == "am"
        || exponent == 0 && has_other_shape(reader, digits, after);
    let is_bound = words_before.last().is_some_and(|word| {
        range::is_bound(word, reader.language) || word == "je" && reader.language == Language::German
    });
    // "Me with 2" may be three.
    let has_companion = words_before.last().is_some_and(|word| Words("with con mit avec com").has(word))
        && HOW_MANY.has_any(&reader.question_words);
    // After a number, a short word such as "ha" is a unit.
    let is_scale_clear = is_scale_clear && !(next.len() == 2 && GRAMMAR.has(&next));
    let mut around = [words_before, words_after].concat();
    let currencies = [('€', "eur"), ('$', "usd"), ('£', "gbp")];
    around.extend(
        currencies.iter().filter(|(sign, _)| text.contains(*sign)).map(|(_, name)| (*name).to_owned()),
    );
    if around.iter().any(|word| reader.is_negation(word) || is_hidden_by_confirmation(reader, word)) {
        return None;
    }
    let is_limit =
        is_bound || text.contains(['<', '>', '≤', '≥']) || after.contains('+') || range::is_open(after);
    let adds_more = has_companion || Words("and y und et e plus").has_any(&words(after));
    let is_alone =
        !is_other_number && !is_limit && !adds_more && around.iter().all(|word| leaves_number(reader, word));
    let is_alone = is_alone && !fact_or_request::is_evaded(reader, &around);

    let minus = if has_minus_word || has_dash { "-" } else { "" };
    let reading = decimal(digits, reader.language.decimal_sign(&reader.facts.country))?;
    let reading = reading
        .filter_map(|digits| within_limits(reader, format!("{minus}{digits}e{exponent}").parse().ok()?));
    Some(reading.sure_only_if(is_alone && is_sign_clear && is_scale_clear && has_plain_signs))
}

/// Whether a word changes the value, which "Did you mean 2?" would not show: as "weeks" does after a question for days.
fn is_hidden_by_confirmation(reader: &Reader<'_>, word: &str) -> bool {
    let asked = &reader.question_words;
    let asks_for_unit = units().any(|unit| unit.has_any(asked));
    FRACTIONS.has(word) || asks_for_unit && units().any(|unit| unit.has(word) && !unit.has_any(asked))
}

/// Whether digits look like a phone number, a day, or a time where things are counted.
fn has_other_shape(reader: &Reader<'_>, digits: &str, after: &str) -> bool {
    let asked = &reader.question_words;
    let names_unit = asked.iter().any(|word| is_unit(word) || word.starts_with("lit"));
    let lengths: Vec<usize> = digits.split(['.', ',']).map(str::len).collect();
    let is_time = HOW_MANY.has_any(asked) && !names_unit && matches!(lengths[..], [_, 2]);
    // "3.4." is a day in German.
    let is_day = reader.language == Language::German
        && matches!(lengths[..], [1..=2, 1..=2])
        && digits.contains('.')
        && after.starts_with('.');
    is_time || is_day || digits.starts_with('0') && digits.len() >= PHONE_DIGITS_MIN
}

/// Whether a sign gives the number a unit that was not asked for, or makes a question of it.
fn has_odd_sign(reader: &Reader<'_>, text: &str) -> bool {
    let is_asked = |sign: char| {
        reader.question.text.contains(sign)
            || sign == '%' && PERCENT.has_any(&reader.question_words)
            || sign == '°' && reader.question_words.iter().any(|word| word.starts_with("temp"))
    };
    text.contains(|sign| sign == '?' || UNIT_SIGNS.contains(&sign) && !is_asked(sign))
}

/// Whether a number's word has its other meaning, as in "that one", "c'est neuf" and "ci sei".
fn is_no_number(typed: &[String]) -> bool {
    typed.windows(2).any(|pair| match pair[1].as_str() {
        "one" => Words("this that which").has(&pair[0]),
        "dank" | "thanks" | "gracias" | "grazie" => Words("tausend thousand mil mille").has(&pair[0]),
        "neuf" => pair[0] == "est",
        "sei" => Words("ci tu nao eu").has(&pair[0]),
        _ => false,
    })
}

/// A plain text with its number in digits. None if it has a power, a fraction's sign or a second number in words.
fn prepare(text: &str, language: Language) -> Option<String> {
    let text = text.to_lowercase().replace("m²", " sqm").replace("m³", " cbm").replace(" m3", " cbm");
    if text.contains(|sign: char| sign.is_numeric() && !sign.is_ascii()) {
        return None;
    }
    let text = plain(&text);
    let text = match text.split_once("m2") {
        Some((before, after)) if has_digit(before) => format!("{before} sqm{after}"),
        _ => text,
    };
    let typed = words(&text);
    if is_no_number(&typed) {
        return None;
    }
    let converted = number_words::in_digits(&typed, language);
    if has_digit(&text) {
        return (converted == typed).then_some(text);
    }
    // A number that stands alone may be in another language than the question.
    let joined: String = typed
        .iter()
        .filter(|word| !COURTESY.has(word) && !Words("only solo sola nur seul seule so").has(word))
        .map(String::as_str)
        .collect();
    let is_false_friend = Words("once due sei um cent cents mil mila").has(&joined);
    let others = Language::ALL.into_iter().filter(|_| !is_false_friend);
    let alone =
        [language].into_iter().chain(others).find_map(|language| number_words::value(&joined, language));
    // The semicolons keep "two hundred" from being read as "2 100".
    Some(alone.map_or_else(|| converted.join("; "), |number| number.to_string()))
}

/// "8/10" is 8 where the question names the 10.
fn without_scale(reader: &Reader<'_>, text: String) -> String {
    let Some(top) = reader.question_words.iter().filter_map(|word| word.parse::<u32>().ok()).max() else {
        return text;
    };
    let joints = ["/", " out of ", " de ", " sobre ", " von ", " sur ", " su ", " em "];
    let score = joints.iter().find_map(|joint| text.strip_suffix(&format!("{joint}{top}")));
    score.unwrap_or(&text).to_owned()
}

/// "39€90" and "39 euros 90" are 39.90 euros.
fn with_cents(text: &str) -> String {
    let text = &[" euros ", " euro ", " € "].iter().fold(text.to_owned(), |text, name| {
        match text.split_once(name) {
            Some((euros, cents)) if cents.len() == 2 && cents.parse::<u8>().is_ok() => {
                format!("{euros}€{cents}")
            }
            _ => text,
        }
    });
    match text.split_once('€') {
        Some((euros, cents))
            if euros.ends_with(char::is_numeric)
                && cents.chars().take_while(char::is_ascii_digit).count() == 2 =>
        {
            format!("{euros},{cents} €")
        }
        _ => text.to_owned(),
    }
}

/// The text before the first digit, from there to the last digit, and after it.
fn split(text: &str) -> Option<(&str, &str, &str)> {
    let first = text.find(|sign: char| sign.is_ascii_digit())?;
    let end = text.rfind(|sign: char| sign.is_ascii_digit())? + 1;
    let before_point = text[..first].strip_suffix(['.', ',']);
    let start = before_point
        .filter(|rest| !rest.ends_with(|sign: char| sign.is_alphabetic() || sign == '.'))
        .map_or(first, str::len);
    Some((&text[..start], &text[start..end], &text[end..]))
}

/// A number as Rust reads it. A sign before exactly three digits groups thousands; another marks the fraction.
fn decimal(digits: &str, decimal_sign: char) -> Option<Reading<String>> {
    let signs: Vec<char> = digits.chars().filter(|sign| !sign.is_ascii_digit()).collect();
    let groups: Vec<&str> = digits.split(|sign: char| !sign.is_ascii_digit()).collect();
    let Some((last_sign, other_signs)) = signs.split_last() else {
        return Some(Reading::Sure(digits.to_owned()));
    };
    let (last_group, other_groups) = groups.split_last()?;
    let whole = is_grouped(&groups, &signs).then(|| groups.concat());
    // Spain also writes cents after an apostrophe.
    let has_cents = *last_sign == '\'' && decimal_sign == ',' && last_group.len() == 2;
    let has_fraction = (".,".contains(*last_sign) || has_cents)
        && !other_signs.contains(last_sign)
        && is_grouped(other_groups, other_signs);
    let fraction = has_fraction.then(|| format!("0{}.{last_group}", other_groups.concat()));
    match (whole, fraction) {
        (Some(whole), Some(fraction)) if *last_sign == decimal_sign && *last_group != "000" => {
            Some(Reading::Unsure(vec![whole, fraction]))
        }
        (whole, fraction) => whole.or(fraction).map(Reading::Sure),
    }
}

fn is_grouped(groups: &[&str], signs: &[char]) -> bool {
    let begins_thousands = (1..=3).contains(&groups[0].len()) && !groups[0].starts_with('0');
    let has_one_sign = signs.iter().all(|sign| *sign == signs[0] && ".,' ".contains(*sign));
    signs.is_empty() || begins_thousands && has_one_sign && groups[1..].iter().all(|group| group.len() == 3)
}

fn units() -> impl Iterator<Item = Words> {
    COMMON_UNITS.into_iter().chain(OTHER_UNITS)
}

pub(super) fn is_unit(word: &str) -> bool {
    units().any(|unit| unit.has(word))
}

/// Whether a word after a number says what it counts or measures.
pub(super) fn names_quantity(reader: &Reader<'_>, word: &str) -> bool {
    is_unit(word) || word.len() > 3 && (AROUND_NUMBERS.has(word) || reader.is_in_question(word))
}

/// Whether two words name one unit.
pub(super) fn is_same_unit(one: &str, other: &str) -> bool {
    let data = [Words("gb go giga gigas gig gigs"), Words("mb mo mega megas mbit mbps")];
    units().chain(data).any(|unit| unit.has(one) && unit.has(other))
}

/// Whether the number is still the answer with this word beside it.
fn leaves_number(reader: &Reader<'_>, word: &str) -> bool {
    let asked = &reader.question_words;
    match units().find(|unit| unit.has(word)) {
        Some(unit) if units().any(|any| any.has_any(asked)) => unit.has_any(asked),
        Some(_) if HOW_MANY.has_any(asked) => word == "x",
        Some(unit) if MONEY.has_any(asked) && word != "x" => {
            ["eur", "usd", "gbp", "chf"].iter().any(|name| unit.has(name))
        }
        Some(_) => COMMON_UNITS.iter().any(|unit| unit.has(word)),
        None => {
            AROUND_NUMBERS.has(word)
                || GRAMMAR.has(word)
                || AMOUNT_VERBS.has_form(word) && !HOW_MANY.has_any(asked)
                || reader.is_harmless(word)
                || reader.echoes_question(word)
        }
    }
}

fn within_limits(reader: &Reader<'_>, number: f64) -> Option<Value> {
    let limits = reader.question.min.unwrap_or(-EXACT_MAX)..=reader.question.max.unwrap_or(EXACT_MAX);
    let value = if number.fract() == 0.0 { Value::Whole(number as i64) } else { Value::Fraction(number) };
    (limits.contains(&number) && number.abs() <= EXACT_MAX).then_some(value)
}
