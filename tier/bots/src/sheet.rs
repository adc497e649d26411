//! Reads a bot's example questions, each with the name of its answer, from a CSV file.

use crate::definition::one_line;
use crate::learn::plain;
use crate::{Answer, Knowledge, OUT_OF_SCOPE};
use csv_reader::cell::decode;
use csv_reader::{Delimiter, Quoting};
use flows::limits::NAME_MAX;
use std::collections::HashMap;
use unicode_normalization::UnicodeNormalization;

/// The delimiter and the header are detected within this many rows.
const FIRST_ROWS: usize = 20;
/// The cells of a row that are read.
const COLUMNS_MAX: usize = 256;
/// Limits the delimiters of a file in proportion to its row limit, because each cell takes memory.
const DELIMITERS_PER_ROW: usize = 50;

/// The titles of each column without their accents, the likeliest first.
const QUESTION_TITLES: &str = "question questions example examples utterance utterances training_phrase query sentence \
    pregunta preguntas ejemplo ejemplos frage fragen beispiel beispiele exemple exemples \
    domanda domande esempio esempi pergunta perguntas questao exemplo exemplos phrase frase text texto texte testo";
const NAME_TITLES: &str = "intent name answer_name answer_s_name intent_name label category topic class \
    intencion nombre categoria tema absicht kategorie thema intention nom categorie sujet theme \
    intento nome argomento intencao assunto \
    answer answers respuesta respuestas antwort antworten reponse reponses risposta risposte resposta respostas \
    reply response";
const TEXT_TITLES: &str = "reply response answer_text answer answers respuesta respuestas antworttext antwort antworten \
    reponse reponses risposta risposte resposta respostas text texto texte testo";

/// A question with the name of its answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// Its line in the file, from 1.
    pub line: u64,
    /// An example of what a customer might write.
    pub question: String,
    /// The answer's name.
    pub name: String,
    /// The answer's text; optional.
    pub text: String,
}

/// The reason why a file was not read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "each has its sentence")]
pub enum Unreadable {
    #[error("the file is no text: save it as CSV in UTF-8")]
    NoText,
    #[error("the file has no questions: give a question and its answer's name in each row")]
    Empty,
    #[error("line {line} needs a question and its answer's name")]
    Incomplete { line: u64 },
    #[error(
        "line {line} has too many columns: put quotes around a text with commas, or name the columns in a header"
    )]
    Surplus { line: u64 },
    #[error("line {line} opens quotes that are never closed: close them, or double a quote within a text")]
    OpenQuote { line: u64 },
    #[error("line {line} may be a header: start the file with a header whose titles are question and name")]
    UnclearHeader { line: u64 },
    #[error(
        "the file has more than {max} rows, or too many cells: remove the rows and columns that the bot does not need"
    )]
    TooLarge { max: usize },
}

/// The cells of a row that is not blank, without empty ones at its end.
struct Record {
    line: u64,
    cells: Vec<String>,
}

impl Record {
    /// `None` for a blank row, and for the line in which Excel names its delimiter.
    fn new(line: u64, row: &csv_reader::Row) -> Option<Self> {
        let last = row.cells().rposition(|cell| !decode(cell).trim().is_empty())?;
        let cells = row.cells().take(COLUMNS_MAX.min(last + 1));
        let cells: Vec<String> = cells.map(|cell| decode(cell).trim().to_owned()).collect();
        let is_excel_hint = line == 1 && cells[0].starts_with("sep=");
        (!is_excel_hint).then_some(Self { line, cells })
    }
}

/// The indexes of the columns.
struct Columns {
    question: usize,
    name: usize,
    text: Option<usize>,
    count: usize,
}

impl Columns {
    const WITHOUT_HEADER: Self = Self { question: 0, name: 1, text: None, count: 2 };

    /// `None` unless the record is a header.
    fn named_by(record: &Record) -> Option<Self> {
        let titles: Vec<String> = record.cells.iter().map(|cell| as_title(cell)).collect();
        let find = |known: &str, taken: &[usize]| {
            let place = |title| (0..titles.len()).find(|at| titles[*at] == title && !taken.contains(at));
            known.split(' ').find_map(place)
        };
        let question = find(QUESTION_TITLES, &[])?;
        let name = find(NAME_TITLES, &[question])?;
        Some(Self { question, name, text: find(TEXT_TITLES, &[question, name]), count: titles.len() })
    }

    fn row(&self, Record { line, cells }: &Record) -> Result<Row, Unreadable> {
        if cells.len() > self.count {
            return Err(Unreadable::Surplus { line: *line });
        }
        let cell = |at: usize| cells.get(at).map_or("", String::as_str);
        let (question, name) = (one_line(cell(self.question)), one_line(cell(self.name)));
        if question.is_empty() || name.is_empty() {
            return Err(Unreadable::Incomplete { line: *line });
        }
        // A list of frequent questions has the answers' texts where their names would be.
        let is_sentence =
            name.contains(' ') && (name.ends_with(['.', '!']) || name.chars().count() > NAME_MAX);
        let text = self.text.or(is_sentence.then_some(self.name)).map_or("", cell).to_owned();
        let name_max = if is_sentence { NAME_MAX } else { usize::MAX };
        Ok(Row { line: *line, question, name: name.nfc().take(name_max).collect(), text })
    }
}

/// Reads a file of two columns, question and name; or one whose header names its columns.
pub fn read(bytes: &[u8]) -> Result<Vec<Row>, Unreadable> {
    read_at_most(bytes, usize::MAX)
}

/// The same for an upload: it stops at the first row beyond the limit.
pub fn read_at_most(bytes: &[u8], rows_max: usize) -> Result<Vec<Row>, Unreadable> {
    let text = csv_reader::decode_file(bytes).map_err(|_| Unreadable::NoText)?;
    let delimiter_bytes = Delimiter::ALL.map(|delimiter| delimiter as u8);
    let delimiters = text.bytes().filter(|byte| delimiter_bytes.contains(byte)).count();
    if delimiters / DELIMITERS_PER_ROW > rows_max {
        return Err(Unreadable::TooLarge { max: rows_max });
    }
    let delimiter = delimiter_of(&text);

    // A title may be above the header.
    let header =
        records(&text, delimiter).take(FIRST_ROWS).find(|record| Columns::named_by(record).is_some());
    let columns = header.as_ref().and_then(Columns::named_by).unwrap_or(Columns::WITHOUT_HEADER);
    let mut records = records(&text, delimiter).peekable();
    let mut rows = Vec::new();
    while let Some(record) = records.next() {
        if records.peek().is_none() && has_open_quote(&text, &record) {
            return Err(Unreadable::OpenQuote { line: record.line });
        }
        // Files that were joined repeat their header.
        if header.as_ref().is_some_and(|header| record.line < header.line || record.cells == header.cells) {
            continue;
        }
        if rows.len() == rows_max {
            return Err(Unreadable::TooLarge { max: rows_max });
        }
        rows.push(columns.row(&record)?);
    }
    let (first, others) = rows.split_first().ok_or(Unreadable::Empty)?;
    if header.is_none() && may_be_header(first, others) {
        return Err(Unreadable::UnclearHeader { line: first.line });
    }
    Ok(rows)
}

fn delimiter_of(text: &str) -> Delimiter {
    let fit = |delimiter: &Delimiter| {
        let first: Vec<Record> = records(text, *delimiter).take(FIRST_ROWS).collect();
        let has_header = first.iter().any(|record| Columns::named_by(record).is_some());
        (has_header, first.iter().filter(|record| record.cells.len() == 2).count())
    };
    // In a tie the last one wins, which is the most common.
    Delimiter::ALL.into_iter().rev().max_by_key(fit).unwrap_or(Delimiter::Comma)
}

fn as_title(cell: &str) -> String {
    plain(cell).replace(' ', "_")
}

/// Whether the first row has one known title, and names an answer that no other row has.
fn may_be_header(first: &Row, others: &[Row]) -> bool {
    let is_in = |titles: &str, cell: &str| titles.split(' ').any(|title| title == as_title(cell));
    let has_title = is_in(QUESTION_TITLES, &first.question) || is_in(NAME_TITLES, &first.name);
    has_title && !others.is_empty() && others.iter().all(|row| row.name != first.name)
}

/// Adds rows as examples. A new name makes an answer, and a row's text replaces its answer's.
pub fn add(knowledge: &mut Knowledge, rows: Vec<Row>) {
    let names = knowledge.answers.iter().map(|answer| answer.name.to_lowercase());
    let mut places: HashMap<String, usize> = names.zip(0..).collect();
    for Row { question, name, text, .. } in rows {
        if name.eq_ignore_ascii_case(OUT_OF_SCOPE) {
            knowledge.out_of_scope.push(question);
            continue;
        }
        let place = *places.entry(name.to_lowercase()).or_insert_with(|| {
            knowledge.answers.push(Answer { name, ..Answer::default() });
            knowledge.answers.len() - 1
        });
        let answer = &mut knowledge.answers[place];
        answer.examples.push(question);
        if !text.is_empty() {
            answer.text = text;
        }
    }
    knowledge.tidy();
}

fn records(text: &str, delimiter: Delimiter) -> impl Iterator<Item = Record> {
    let mut rest = text.as_bytes();
    let mut line = 1;
    std::iter::from_fn(move || {
        loop {
            let empty_lines = rest.iter().position(|byte| *byte != b'\n')?;
            rest = &rest[empty_lines..];
            line += empty_lines as u64;
            let row = csv_reader::Row::read(rest, delimiter, Quoting::Lenient).ok()?;
            let record = Record::new(line, &row);
            rest = &rest[row.length..];
            line += u64::from(row.lines);
            if record.is_some() {
                return record;
            }
        }
    })
}

/// Whether the last record has swallowed the rest of the file.
fn has_open_quote(text: &str, last: &Record) -> bool {
    let own_lines = text.lines().skip(last.line as usize - 1);
    let quotes: usize = own_lines.map(|line| line.matches('"').count()).sum();
    quotes % 2 == 1 && last.cells.iter().any(|cell| cell.contains('\n'))
}
