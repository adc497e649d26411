//! Reads a date in digits, with a month's name, as a weekday, or relative to today.

use super::language::Language;
use super::tense::BIRTH;
use super::vocabulary::{GRAMMAR, Words};
use super::{Reader, Reading, number, number_words, only, range, time_of_day, today};
use crate::format::Dates;
use crate::text_normalisation::{plain, words};
use jiff::Span;
use jiff::civil::Date;

/// A longer phrase comes before one that it contains.
const RELATIVE_DAYS: [(&str, i64); 5] = [
    (
        "day after tomorrow,pasado manana,ubermorgen,uebermorgen,apres demain,dopodomani,dopo domani,depois de amanha",
        2,
    ),
    (
        "day before yesterday,anteayer,antier,antes de ayer,vorgestern,avant hier,altro ieri,altroieri,anteontem",
        -2,
    ),
    (
        "today,tonight,this morning,esta manana,hoy,heute morgen,heute,aujourd hui,ce matin,ce soir,\
        oggi,stamattina,stamani,stasera,esta tarde,esta noche,this afternoon,this evening,hoje,hj",
        0,
    ),
    ("yesterday,last night,ayer,anoche,gestern morgen,gestern,hier,ieri,ontem", -1),
    ("tomorrow,tmrw,tmr,manana,mnn,morgen,demain,domani,domattina,amanha", 1),
];
/// These have a word of a date or of doubt, and mean neither.
const IGNORED_PHRASES: [&str; 27] = [
    "if possible",
    "if you can",
    "first thing",
    "si es posible",
    "si puede ser",
    "de manana",
    "una manana",
    "mi manana",
    "a primera hora",
    "a ultima hora",
    "falls moglich",
    "fin de journee",
    "fin de matinee",
    "se puder",
    "se der",
    "si se puede",
    "wenn moglich",
    "si possible",
    "se possibile",
    "se possivel",
    "la manana",
    "guten morgen",
    "am morgen",
    "buenos dias",
    "guten tag",
    "bom dia",
    "apres midi",
];
const NEXT: Words = Words(
    "next coming proximo proxima viene nachste nachsten nachster kommende kommenden prochaine prochain prossimo prossima vem",
);
const LAST: Words = Words(
    "last pasado pasada derniere letzte letzten letzter vergangenen dernier scorso scorsa passado passada",
);
const AHEAD: Words = Words("in en dentro dans tra fra daqui em");
const AGO: Words = Words("ago hace vor y fa ha faz atras");
const DAYS: Words = Words("day days dia dias tag tagen jour jours giorno giorni");
const WEEKS: Words = Words("week weeks semana semanas woche wochen semaine semaines settimana settimane");
const AROUND_DATES: Words = Words(
    "st nd rd th day date born morning afternoon evening works fine good dia fecha naci tarde bien \
    diesen geboren fruh vormittag nachmittag abend passt er matin soir giorno nato nata mattina pomeriggio sera va bene \
    feira nasci manha pode ser \
    great perfect suits bought ordered compre gekauft bestellt gut vers achete comprato comprei \
    night noche hice pague paid arrive llegamos arriviamo chegamos mismo mesmo \
    early late anytime ideally best temprano perfecto mejor vormittags nachmittags abends mittags morgens ginge besten \
    matinee soiree parfait convient mattinata presto benissimo perfetto cedo noite otimo fica",
);

/// Few customers name a later hour of the day.
const LATEST_HOUR: i8 = 21;

/// The parts of an answer.
#[derive(Default)]
struct Parts {
    numbers: Vec<String>,
    months: Vec<i8>,
    /// Monday is 1.
    weekdays: Vec<i8>,
    /// Days from today.
    offsets: Vec<i64>,
    /// What "next" or "last" says.
    direction: Option<Dates>,
    rest: Vec<String>,
}

pub(super) fn read(reader: &Reader<'_>, text: &str) -> Option<Reading<String>> {
    let parts = Parts::of(text, reader.language);
    let has_several =
        [parts.months.len(), parts.weekdays.len(), parts.offsets.len()].iter().any(|count| *count > 1);
    // "Né le" has the letters of the French negation.
    let rest: Vec<&String> = parts.rest.iter().filter(|word| !Words("ne nee").has(word)).collect();
    if has_several || parts.has_unread_distance() || rest.iter().any(|word| reader.is_negation(word)) {
        return None;
    }
    let days = today::possible_days(reader.facts);
    let on = |today: Option<Date>| {
        Some(resolve(reader, &parts, text, today)?.filter_map(|date| allowed(reader, date, today)))
    };
    let mut reading = on(days.first().copied())?;
    if let Some(other) = days.get(1).and_then(|day| on(Some(*day))).filter(|other| *other != reading) {
        let mut dates = [reading.into_values(), other.into_values()].concat();
        dates.dedup();
        reading = Reading::Unsure(dates);
    }
    let is_alone = !is_limited(reader, &parts, text)
        && rest.iter().all(|word| {
            let is_neutral = GRAMMAR.has(word) || reader.is_harmless(word) || reader.echoes_question(word);
            AROUND_DATES.has(word)
                || BIRTH.has(word) && reader.asks_for_birth()
                || is_neutral && !number::is_unit(word)
                || parts.names_week() && WEEKS.has(word)
        });
    // "Yesterday" is no answer to "When shall we come?"
    let is_in_tense = match (&reading, days.first()) {
        (Reading::Sure(date), Some(today)) if parts.numbers.is_empty() => {
            lies_in(reader.tense(), *date, *today)
        }
        _ => true,
    };
    Some(reading.sure_only_if(is_alone && is_in_tense).filter_map(|date| Some(date.to_string())))
}

/// Whether a date is an end of a range or an estimate, or only looks like a date.
fn is_limited(reader: &Reader<'_>, parts: &Parts, text: &str) -> bool {
    let typed = time_of_day::words_without_times(text, reader.language);
    // To "Since when?" and "To which day shall we move it?", such a word belongs to the answer.
    let is_bound = typed
        .first()
        .is_some_and(|word| range::is_bound(word, reader.language) && !reader.is_in_question(word));
    let is_estimate =
        parts.offsets.iter().any(|days| days.abs() > 2) && Words("about sobre vers").has_any(&typed);
    let has_pair = |firsts, seconds| {
        typed.windows(2).any(|pair| Words(firsts).has(&pair[0]) && Words(seconds).has(&pair[1]))
    };
    let is_other_word = has_pair("i we you it", "may")
        || has_pair("may", "i we be")
        || has_pair("is am m es ist e", "early late tarde temprano fruh presto cedo")
        || has_pair("good", "friday")
        || has_pair("soy sou", "domingo julio abril")
        || has_pair("monday tuesday wednesday thursday friday saturday sunday", "week");
    is_bound
        || is_estimate
        || is_other_word
        || range::is_open(text)
        || text.contains(['<', '>', '€', '$', '£', '%'])
}

/// Whether a text leaves its month open, as the correction in "25 April, sorry, the 26th" does.
pub(super) fn is_only_day(text: &str, language: Language) -> bool {
    let parts = Parts::of(text, language);
    parts.numbers.len() == 1 && parts.months.is_empty() && parts.direction.is_none()
}

impl Parts {
    fn of(text: &str, language: Language) -> Self {
        let mut parts = Self::default();
        let typed = time_of_day::words_without_times(text, language);
        // Austria has its own name for January.
        let mut line = format!(" {} ", typed.join(" ")).replace("janner", "januar");
        for whole_day in [" dia de manana ", " tarde de manana "] {
            line = line.replace(whole_day, " manana ");
        }
        for phrase in IGNORED_PHRASES {
            line = line.replace(&format!(" {phrase} "), " ");
        }
        // After a weekday, "Morgen" is its morning.
        if language == Language::German {
            line = line.replace("tag morgen ", "tag ").replace("woch morgen ", "woch ");
        }
        for (phrases, offset) in RELATIVE_DAYS {
            // In German, "hier" means "here".
            for phrase in
                phrases.split(',').filter(|phrase| *phrase != "hier" || language == Language::French)
            {
                if let Some((before, after)) = line.split_once(&format!(" {phrase} ")) {
                    parts.offsets.push(offset);
                    line = format!("{before} {after}");
                }
            }
        }
        let typed = words(&line);
        // "Sept" and "dez" are months beside digits, and numbers otherwise.
        let mut typed =
            if line.contains(char::is_numeric) { typed } else { number_words::in_digits(&typed, language) };
        parts.offsets.extend(take_distance(&mut typed));
        for word in typed {
            parts.add(word, language);
        }
        parts
    }

    /// Whether the answer is like "Tuesday next week".
    fn names_week(&self) -> bool {
        self.direction.is_some()
            && WEEKS.has_any(&self.rest)
            && self.numbers.is_empty()
            && self.offsets.is_empty()
            && !Words("a una une eine einer uma").has_any(&self.rest)
    }

    /// Whether the answer is like "a week on Friday" or "the day before 5 May", which mean another day than they name.
    fn has_unread_distance(&self) -> bool {
        let is_this_week = Words("this esta diese dieser cette questa desta").has_any(&self.rest);
        let is_relative = Words("before after antes despues vor nach avant apres prima dopo depois");
        WEEKS.has_any(&self.rest) && !self.names_week() && !is_this_week
            || DAYS.has_any(&self.rest) && is_relative.has_any(&self.rest)
    }

    fn add(&mut self, word: String, language: Language) {
        if word.starts_with(char::is_numeric) {
            self.numbers.push(word);
        } else if Words("first primero ersten premier primo primeiro").has(&word) {
            self.numbers.push("1".to_owned());
        } else if let Some(month) = position(&word, language, Language::months) {
            self.months.push(month);
        } else if let Some(weekday) = position(&word, language, Language::weekdays) {
            self.weekdays.push(weekday);
        } else if NEXT.has(&word) || LAST.has(&word) {
            self.direction = Some(if NEXT.has(&word) { Dates::Future } else { Dates::Past });
        } else {
            self.rest.push(word);
        }
    }
}

/// The number of a month or a weekday: by its name in any language, or by its abbreviation in this one.
fn position<I: Iterator<Item = &'static str>>(
    word: &str,
    language: Language,
    names: fn(Language) -> I,
) -> Option<i8> {
    if word.len() < 3 {
        return None;
    }
    let numbered = |language| (1..).zip(names(language).map(|name| plain(name.trim_end_matches("-feira"))));
    let named = Language::ALL.into_iter().flat_map(numbered).find(|(_, name)| name == word);
    let abbreviated =
        || only(numbered(language).filter(|(_, name)| word.len() <= 5 && name.starts_with(word)));
    named.or_else(abbreviated).map(|(number, _)| number)
}

/// Removes a phrase such as "in 3 days" or "a week ago", and returns its days.
fn take_distance(typed: &mut Vec<String>) -> Option<i64> {
    let unit = typed.iter().position(|word| DAYS.has(word) || WEEKS.has(word))?;
    let count = &typed[unit.checked_sub(1)?];
    let count: u16 =
        if Words("a un una une einer einem um uma").has(count) { 1 } else { count.parse().ok()? };
    let days = i64::from(count) * if WEEKS.has(&typed[unit]) { 7 } else { 1 };
    let is_ahead = AHEAD.has_any(typed);
    if is_ahead == AGO.has_any(typed) {
        return None;
    }
    typed.drain(unit - 1..=unit);
    typed.retain(|word| !AHEAD.has(word) && !AGO.has(word));
    Some(if is_ahead { days } else { -days })
}

fn add_days(date: Date, days: i64) -> Option<Date> {
    date.checked_add(Span::new().try_days(days).ok()?).ok()
}

fn weekday(date: Date) -> i8 {
    date.weekday().to_monday_one_offset()
}

/// The date on which all parts of an answer agree.
fn resolve(reader: &Reader<'_>, parts: &Parts, text: &str, today: Option<Date>) -> Option<Reading<Date>> {
    let relative = match parts.offsets.first() {
        Some(days) => Some(add_days(today?, *days)?),
        None => None,
    };
    let reading = if !parts.numbers.is_empty() || !parts.months.is_empty() {
        written(reader, parts, text, today)?
    } else if let Some(date) = relative {
        Reading::new(date, parts.direction.is_none())
    } else {
        by_weekday(reader, parts, today?)?
    };
    let agrees = |date: &Date| {
        relative.is_none_or(|other| other == *date) && parts.weekdays.iter().all(|day| *day == weekday(*date))
    };
    Some(reading.filter_map(|date| Some(date).filter(agrees)))
}

fn by_weekday(reader: &Reader<'_>, parts: &Parts, today: Date) -> Option<Reading<Date>> {
    let within_week = i64::from(parts.weekdays.first()? - weekday(today));
    let next = add_days(today, if within_week > 0 { within_week } else { within_week + 7 })?;
    let last = add_days(today, if within_week < 0 { within_week } else { within_week - 7 })?;
    if parts.names_week() {
        let shift = if parts.direction == Some(Dates::Future) { 7 } else { -7 };
        // People disagree about the week to which a Sunday belongs.
        let has_sunday = weekday(today) == 7 || parts.weekdays.contains(&7);
        return Some(Reading::new(add_days(today, within_week + shift)?, !has_sunday));
    }
    Some(match (parts.direction, reader.tense()) {
        // On a Wednesday, people disagree about "next Friday" and "last Monday".
        (Some(Dates::Future), _) if within_week > 0 => Reading::Unsure(vec![next, add_days(next, 7)?]),
        (Some(Dates::Past), _) if within_week < 0 => Reading::Unsure(vec![last, add_days(last, -7)?]),
        (None, _) if within_week == 0 => Reading::Unsure(vec![today, next, last]),
        (Some(Dates::Future), _) | (None, Dates::Future) => Reading::Sure(next),
        (Some(Dates::Past), _) | (None, Dates::Past) => Reading::Sure(last),
        _ => Reading::Unsure(vec![next, last]),
    })
}

/// A date with its day and month, and perhaps its year.
fn written(reader: &Reader<'_>, parts: &Parts, text: &str, today: Option<Date>) -> Option<Reading<Date>> {
    let numbers: Vec<&str> = parts.numbers.iter().map(String::as_str).collect();
    let date = |day: &str, month: i8, year: Option<&str>| {
        let day = day.parse().ok()?;
        match year {
            Some(year) if year.len() == 4 => {
                Date::new(year.parse().ok()?, month, day).ok().map(Reading::Sure)
            }
            Some(year) if year.len() == 2 => with_century(year.parse().ok()?, month, day, today?),
            Some(_) => None,
            None => with_year(reader, parts, month, day, today?),
        }
    };
    match (parts.months.first(), &numbers[..]) {
        (Some(month), [day]) => date(day, *month, None),
        // With two digits, "12-26 March" would have a year.
        (Some(month), [day, year] | [year, day]) if year.len() == 4 => date(day, *month, Some(year)),
        (None, [day]) => with_month(reader, parts, day.parse().ok()?, today?),
        (None, [year, month, day]) if year.len() == 4 => date(day, month.parse().ok()?, Some(year)),
        (None, [first, second, year @ ..]) if year.len() <= 1 => {
            let year = year.first().copied();
            let separator = ["/", ".", "-", ". ", " ", " / "]
                .into_iter()
                .find(|sign| text.contains(&numbers.join(sign)))?;
            let day_first = date(first, second.parse().ok()?, year);
            let month_first = date(second, first.parse().ok()?, year);
            // "3-4" may be two days.
            let is_date = year.is_some() || ["/", "."].contains(&separator);
            Some(in_local_order(reader, day_first, month_first)?.sure_only_if(is_date))
        }
        _ => None,
    }
}

/// 03/04 is certain only where the country and the language agree about the order.
fn in_local_order(
    reader: &Reader<'_>,
    day_first: Option<Reading<Date>>,
    month_first: Option<Reading<Date>>,
) -> Option<Reading<Date>> {
    let country = reader.facts.country.as_str();
    let is_certain = match reader.language {
        Language::English => Language::English.countries().has(country),
        _ => !Words("US CA PR PH").has(country),
    };
    let (usual, other) = if country == "US" { (month_first, day_first) } else { (day_first, month_first) };
    match (usual, other) {
        (Some(usual), Some(other)) if !is_certain && usual != other => Some(Reading::Unsure(
            [usual, other].into_iter().flat_map(|one| one.into_values().into_iter().take(1)).collect(),
        )),
        (Some(usual), _) => Some(usual),
        (None, other) => Some(other?.sure_only_if(!is_certain || country == "US")),
    }
}

/// A year of two digits lies in the last 90 years or in the next 10. More than a year ahead it is doubtful.
fn with_century(year: i16, month: i8, day: i8, today: Date) -> Option<Reading<Date>> {
    let latest = today.year() + 10;
    let year = latest - (latest - year).rem_euclid(100);
    let date = Date::new(year, month, day).ok()?;
    if year <= today.year() + 1 {
        return Some(Reading::Sure(date));
    }
    Some(Reading::Unsure(vec![date, Date::new(year - 100, month, day).ok()?]))
}

/// A date without a year is the nearest one. That is a guess, unless the tense or a weekday agrees.
fn with_year(reader: &Reader<'_>, parts: &Parts, month: i8, day: i8, today: Date) -> Option<Reading<Date>> {
    if reader.asks_for_birth() {
        return None;
    }
    let direction = parts.direction.unwrap_or(reader.tense());
    let mut dates: Vec<Date> =
        (-1..=1).filter_map(|years| Date::new(today.year() + years, month, day).ok()).collect();
    dates.sort_by_key(|date| date.duration_since(today).abs());
    let nearest = *dates.first()?;
    let date = dates.into_iter().find(|date| lies_in(direction, *date, today))?;
    let is_fixed = direction != Dates::Any || !parts.weekdays.is_empty() || !parts.offsets.is_empty();
    Some(Reading::new(date, is_fixed && date == nearest))
}

/// A day without a month is the nearest one. That is a guess, unless a weekday agrees or the tense puts it in this
/// month.
fn with_month(reader: &Reader<'_>, parts: &Parts, day: i8, today: Date) -> Option<Reading<Date>> {
    let near = (-31..=31).filter_map(|days| add_days(today, days));
    let fitting = near.filter(|date| date.day() == day && lies_in(reader.tense(), *date, today));
    let date = fitting.min_by_key(|date| date.duration_since(today).abs())?;
    let is_this_month = reader.tense() != Dates::Any
        && date.month() == today.month()
        && date != today
        && parts.direction.is_none()
        && Words("st nd rd th el dia le il").has_any(&parts.rest);
    // In "Friday 10", a Friday weeks away is less likely than the hour.
    let may_be_hour = day <= LATEST_HOUR
        && date.duration_since(today).abs().as_hours() > 14 * 24
        && !Words("st nd rd th dia den").has_any(&parts.rest);
    let has_weekday = !parts.weekdays.is_empty() && !may_be_hour;
    (!reader.asks_for_birth())
        .then(|| Reading::new(date, is_this_month || has_weekday || !parts.offsets.is_empty()))
}

fn lies_in(dates: Dates, date: Date, today: Date) -> bool {
    match dates {
        Dates::Any => true,
        Dates::Future => date >= today,
        Dates::Past => date <= today,
    }
}

fn allowed(reader: &Reader<'_>, date: Date, today: Option<Date>) -> Option<Date> {
    let is_in_time = today.is_none_or(|today| lies_in(reader.question.dates, date, today));
    (is_in_time && (1900..=2100).contains(&date.year())).then_some(date)
}
