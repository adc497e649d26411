//! Answers as files and as JSON.

use super::{Cell, Column, Encoder, Format, Heading, Kind, Reader, Record, Style, rfc_3339};
use crate::dictionary::Words;
use crate::{Answer, Dimension, Key, Language, Measure, Period, Row, Unit};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use messages::{Error, Result};
use serde::Serialize;
use std::sync::Arc;

/// An answer with the name of its sheet.
#[derive(Debug, Clone, Copy)]
pub struct Titled<'a> {
    /// The name.
    pub title: &'a str,
    /// The answer.
    pub answer: &'a Answer,
}

/// Refuses an answer whose file would look whole, and not be.
pub fn check_whole(answer: &Answer) -> Result {
    if answer.is_cut {
        return Err(Error::invalid(wording!(
            "report_file_cut",
            "this report has too many rows for a file: choose a shorter period, fewer groupings, or a filter"
        )));
    }
    if !answer.is_complete {
        return Err(Error::conflict(wording!(
            "report_file_early",
            "the figures of these days are still being added up: try again in a few minutes"
        )));
    }
    Ok(())
}

/// The forms in which a dimension's key is written.
#[derive(Clone, Copy)]
enum KeyPart {
    Name,
    Id,
    /// The id of a thing that has a name beside it.
    IdBeside,
    Number,
    Time,
    /// It tells the two hours apart that have one name when summer time ends.
    Offset,
    Day,
}

impl KeyPart {
    fn of(dimension: Dimension, reader: Reader) -> &'static [Self] {
        use Dimension::*;
        match (dimension, reader) {
            (QuarterHour | HalfHour | Hour, Reader::Person(_)) => &[Self::Time, Self::Offset],
            (Day | Week, Reader::Person(_)) => &[Self::Day],
            (_, Reader::Person(_)) => &[Self::Name],
            (QuarterHour | HalfHour | Hour | Day | Week | Month, _) => &[Self::Time],
            (Weekday | HourOfDay, _) => &[Self::Number],
            (Queue | Agent | Touchpoint | Flow | Bot, _) => &[Self::Name, Self::IdBeside],
            _ => &[Self::Id],
        }
    }

    fn column(self, dimension: Dimension, reader: Reader) -> Column {
        let title = match reader {
            Reader::Person(language) => dimension.title(language),
            Reader::Program => dimension.word(),
        };
        match self {
            Self::Name | Self::Id => Column::new(title, Kind::Text),
            Self::IdBeside => Column::new(format!("{title}_id"), Kind::Text),
            Self::Number => Column::new(title, Kind::Count),
            Self::Time => Column::new(title, Kind::Time),
            Self::Offset => Column::new(Words("Zone", "Zona").in_language(reader.language()), Kind::Text),
            Self::Day => Column::new(title, Kind::Day),
        }
    }

    fn cell(self, key: &Key, reader: Reader, zone: &TimeZone) -> Cell {
        let zoned = || key.id.parse().ok().map(|time: Timestamp| time.to_zoned(zone.clone()));
        let cell = match self {
            Self::Name if key.id.is_empty() && reader == Reader::Program => None,
            Self::Name => Some(Cell::text(&key.name)),
            Self::Id | Self::IdBeside => Some(Cell::text(&key.id)),
            Self::Number => key.id.parse().ok().map(Cell::Count),
            Self::Time => key.id.parse().ok().map(Cell::Time),
            Self::Offset => zoned().map(|time| Cell::text(time.strftime("UTC%:z").to_string())),
            Self::Day => zoned().map(|time| Cell::Day(time.date())),
        };
        cell.unwrap_or(Cell::Empty)
    }
}

/// The columns of some groupings, then those of some measures.
#[must_use]
pub fn answer_columns(groupings: &[Dimension], measures: &[Measure], reader: Reader) -> Vec<Column> {
    let mut columns = Vec::new();
    for &dimension in groupings {
        columns.extend(KeyPart::of(dimension, reader).iter().map(|part| part.column(dimension, reader)));
    }
    for measure in measures {
        let title = match reader {
            Reader::Person(language) => measure.title(language),
            Reader::Program => measure.word(),
        };
        let kind = match measure.unit() {
            Unit::Count => Kind::Count,
            Unit::Ms => Kind::Duration,
            Unit::Share => Kind::Share,
            Unit::Number => Kind::Number,
        };
        columns.push(Column::new(title, kind));
    }
    columns
}

fn figures(measures: &[Measure], values: &[Option<f64>]) -> Vec<Cell> {
    let figure = |(measure, value): (&Measure, &Option<f64>)| match (
        value.filter(|it| it.is_finite()),
        measure.unit(),
    ) {
        (None, _) => Cell::Empty,
        (Some(count), Unit::Count) => Cell::Count(count.round() as i64),
        (Some(ms), Unit::Ms) => Cell::Duration(ms),
        (Some(share), Unit::Share) => Cell::Share(share),
        (Some(number), Unit::Number) => Cell::Number(number),
    };
    measures.iter().zip(values).map(figure).collect()
}

fn cells(answer: &Answer, row: &Row, reader: Reader, zone: &TimeZone) -> Vec<Cell> {
    let mut cells = Vec::new();
    for (&dimension, key) in answer.groupings.iter().zip(&row.keys) {
        cells.extend(KeyPart::of(dimension, reader).iter().map(|part| part.cell(key, reader, zone)));
    }
    cells.extend(figures(&answer.measures, &row.values));
    cells
}

/// One period of an answer.
struct Part<'a> {
    period: &'a Period,
    rows: &'a [Row],
    totals: &'a [Option<f64>],
}

fn parts(answer: &Answer) -> Vec<Part<'_>> {
    let own = Part { period: &answer.period, rows: &answer.rows, totals: &answer.totals };
    let former =
        answer.former.iter().map(|it| Part { period: &it.period, rows: &it.rows, totals: &it.totals });
    std::iter::once(own).chain(former).collect()
}

fn days(period: &Period) -> Cell {
    Cell::text(format!("{}/{}", period.from, period.to))
}

/// A file with a table for each answer, in the zone of the first. One for people in Excel ends with the formulas.
pub fn answers(all: &[Titled<'_>], style: Style) -> Result<Vec<u8>> {
    let first = all.first().ok_or_else(|| Error::invalid("a file needs a report"))?.answer;
    let zone = first.period.time_zone()?;
    let mut file = style.encoder(zone.clone());
    for titled in all {
        write_table(file.as_mut(), *titled, style.reader, &zone);
    }
    if let (Format::Xlsx, Reader::Person(language)) = (style.format, style.reader) {
        write_definitions(file.as_mut(), first, all, language);
    }
    Ok(file.finish())
}

/// Two periods stand one below the other, told apart by a first column. A program that adds rows up must meet no total.
fn write_table(
    file: &mut dyn Encoder,
    Titled { title, answer }: Titled<'_>,
    reader: Reader,
    zone: &TimeZone,
) {
    let mut columns = answer_columns(&answer.groupings, &answer.measures, reader);
    let key_columns = columns.len() - answer.measures.len();
    let compares = answer.former.is_some();
    if compares {
        let period = if reader == Reader::Program { "period" } else { PERIOD.in_language(reader.language()) };
        columns.insert(0, Column::new(period, Kind::Text));
    }
    file.begin(&Heading { title: title.to_owned(), columns });
    for Part { period, rows, totals } in parts(answer) {
        let label = Vec::from_iter(compares.then(|| days(period)));
        for row in rows {
            file.add(&[label.clone(), cells(answer, row, reader, zone)].concat());
        }
        if key_columns == 0 || reader != Reader::Program {
            let mut keys = vec![Cell::text("Total")];
            keys.resize(key_columns, Cell::Empty);
            file.add(&[label, keys, figures(&answer.measures, totals)].concat());
        }
    }
}

const PERIOD: Words = Words("Period", "Periodo");

fn write_definitions(file: &mut dyn Encoder, first: &Answer, all: &[Titled<'_>], language: Language) {
    let column = |words: Words| Column::new(words.in_language(language), Kind::Text);
    let title = Words("Definitions", "Definiciones").in_language(language).to_owned();
    let columns = vec![column(Words("Name", "Nombre")), column(Words("Meaning", "Significado"))];
    file.begin(&Heading { title, columns });
    let mut add = |name: &str, value: Cell| file.add(&[Cell::text(name), value]);
    add(PERIOD.in_language(language), days(&first.period));
    add(Words("Time zone", "Zona horaria").in_language(language), Cell::text(&first.period.zone));
    if first.as_of > 0 {
        add(Words("Counted up to", "Contado hasta").in_language(language), Cell::time(first.as_of));
    }
    let is_used = |measure: &&Measure| all.iter().any(|titled| titled.answer.measures.contains(measure));
    for measure in Measure::ALL.iter().filter(is_used) {
        add(measure.title(language), Cell::text(measure.formula(language)));
    }
}

/// An answer for programs: each row is an object, with the dictionary's names as its fields.
#[derive(Debug, Clone, Serialize)]
pub struct AnswerJson {
    report: String,
    as_of: Option<String>,
    is_complete: bool,
    is_cut: bool,
    #[serde(flatten)]
    own: PartJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    former: Option<PartJson>,
}

#[derive(Debug, Clone, Serialize)]
struct PartJson {
    period: Period,
    totals: Record,
    rows: Vec<Record>,
}

/// An answer as JSON, under the name of its report.
pub fn json(report: &str, answer: &Answer) -> Result<AnswerJson> {
    let zone = answer.period.time_zone()?;
    let of_rows: Arc<[Column]> = answer_columns(&answer.groupings, &answer.measures, Reader::Program).into();
    let of_totals: Arc<[Column]> = answer_columns(&[], &answer.measures, Reader::Program).into();
    let record =
        |columns: &Arc<[Column]>, cells| Record { columns: Arc::clone(columns), cells, zone: zone.clone() };
    let mut parts = parts(answer).into_iter().map(|Part { period, rows, totals }| PartJson {
        period: period.clone(),
        totals: record(&of_totals, figures(&answer.measures, totals)),
        rows: rows.iter().map(|row| record(&of_rows, cells(answer, row, Reader::Program, &zone))).collect(),
    });
    let as_of = Timestamp::from_millisecond(answer.as_of).ok().filter(|_| answer.as_of > 0);
    Ok(AnswerJson {
        report: report.to_owned(),
        as_of: as_of.map(|time| rfc_3339(time, &zone)),
        is_complete: answer.is_complete,
        is_cut: answer.is_cut,
        own: parts.next().expect("an answer has its own period"),
        former: parts.next(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::file_formats::Separator;

    /// The two hours from two o'clock of the night in which summer time ends.
    fn answer() -> Answer {
        let key = |id: &str, name: &str| Key { id: id.to_owned(), name: name.to_owned() };
        let row = |hour, queue, values| Row { keys: vec![key(hour, ""), queue], values };
        let day = "2026-10-25".parse().unwrap();
        Answer {
            measures: vec![Measure::Arrived, Measure::WaitMeanMs],
            groupings: vec![Dimension::Hour, Dimension::Queue],
            period: Period { from: day, to: day, zone: "Europe/Madrid".to_owned() },
            rows: vec![
                row("2026-10-25T02:00:00+02:00", key("queue_1_2", "007"), vec![Some(2.0), Some(1_500.0)]),
                row("2026-10-25T02:00:00+01:00", key("", "None"), vec![Some(1.0), None]),
            ],
            totals: vec![Some(3.0), Some(1_500.0)],
            former: None,
            as_of: 0,
            is_complete: true,
            is_cut: false,
        }
    }

    fn lines(reader: Reader) -> Vec<String> {
        let style = Style { format: Format::Csv, separator: Separator::Comma, reader };
        let file = answers(&[Titled { title: "", answer: &answer() }], style).unwrap();
        String::from_utf8(file).unwrap().lines().map(str::to_owned).collect()
    }

    #[test]
    fn a_person_can_tell_the_repeated_hour_apart() {
        let expected = [
            "2026-10-25 02:00:00,UTC+02:00,007,2,1.5",
            "2026-10-25 02:00:00,UTC+01:00,None,1,",
            "Total,,,3,1.5",
        ];
        assert_eq!(lines(Reader::Person(Language::English))[1..], expected);
    }

    #[test]
    fn a_program_gets_ids_and_no_total() {
        let expected = [
            "hour,queue,queue_id,arrived,wait_mean_ms",
            "2026-10-25T02:00:00+02:00,007,queue_1_2,2,1500",
            "2026-10-25T02:00:00+01:00,,,1,",
        ];
        assert_eq!(lines(Reader::Program), expected);
    }

    #[test]
    fn a_part_is_no_file() {
        assert!(check_whole(&answer()).is_ok());
        assert!(check_whole(&Answer { is_cut: true, ..answer() }).is_err());
        assert!(check_whole(&Answer { is_complete: false, ..answer() }).is_err());
    }
}
