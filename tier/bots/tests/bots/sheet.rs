use bots::sheet::{self, Unreadable};
use csv_reader::{Delimiter, Quoting, Row};

fn read(bytes: &[u8]) -> Result<Vec<String>, Unreadable> {
    Ok(sheet::read(bytes)?.iter().map(|row| format!("{} → {}", row.question, row.name)).collect())
}

fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

#[test]
fn a_file_reads_the_same_however_it_was_saved() {
    let plain = "text,intent\n\"sí, hoy\",hours\nback; now,returns\n";
    let texts = [
        plain,
        "\"sí, hoy\",hours\nback; now,returns",
        "\u{feff}Text,Intent\r\n\"sí, hoy\",hours\r\nback; now,returns\r\n",
        "text,intent\r\"sí, hoy\",hours\rback; now,returns\r",
        "sí, hoy;hours\n\"back; now\";returns\n",
        "sep=;\nPregunta;Respuesta;;\nsí, hoy;hours;;\n;;;\n\"back; now\";returns;;\n",
        "sí, hoy\thours\n\n back; now \t returns\n",
        "Our questions\n\nid,label,question\n1,hours,\"sí,\nhoy\"\nid,label,question\n2,returns,back; now\n",
    ];
    let encoded = [
        utf_16(&format!("\u{feff}{plain}"), u16::to_le_bytes),
        utf_16(&format!("\u{feff}{plain}"), u16::to_be_bytes),
        utf_16(plain, u16::to_le_bytes),
        b"\"s\xed, hoy\",hours\nback; now,returns".to_vec(),
    ];
    for bytes in texts.map(Vec::from).into_iter().chain(encoded) {
        assert_eq!(
            read(&bytes).unwrap(),
            ["sí, hoy → hours", "back; now → returns"],
            "{}",
            bytes.escape_ascii()
        );
    }
}

#[test]
fn a_doubtful_file_is_refused_with_its_line() {
    for (bytes, expected) in [
        (&b""[..], Unreadable::Empty),
        (b"text,intent\n", Unreadable::Empty),
        (b"PK\x03\x04\x14", Unreadable::NoText),
        (b"a,b\r\n\r\nc\r\n", Unreadable::Incomplete { line: 3 }),
        (b"a,b\n,d\n", Unreadable::Incomplete { line: 2 }),
        (b"a,b\nyes, today,hours\n", Unreadable::Surplus { line: 2 }),
        (b"a,b\nc,\"d\ne,f\n", Unreadable::OpenQuote { line: 2 }),
    ] {
        assert_eq!(read(bytes), Err(expected), "{}", bytes.escape_ascii());
    }
}

#[test]
fn rows_join_the_answers_of_their_names_once() {
    let mut knowledge = crate::knowledge(&[("Hours", "open?")]);
    let file =
        "question,name,reply\nOPEN?,hours,\nclosed?,hours,\nback,Returns,\"Within\n30 days\"\nowls,OOS,\n";
    sheet::add(&mut knowledge, sheet::read(file.as_bytes()).unwrap());
    let mut expected = crate::knowledge(&[("Hours", "open?|closed?"), ("Returns", "back")]);
    expected.answers[1].text = "Within\n30 days".to_owned();
    expected.out_of_scope.push("owls".to_owned());
    assert_eq!(knowledge, expected);
}

#[test]
fn a_list_of_frequent_questions_keeps_its_answers_as_texts() {
    let rows = bots::sheet::read(b"Question,Answer\nWhen?,We open at nine.\nWhere?,Our address\n").unwrap();
    assert_eq!(rows.iter().map(|row| row.text.as_str()).collect::<Vec<_>>(), ["We open at nine.", ""]);
}

#[test]
fn a_header_in_another_language_does_not_become_an_answer() {
    for header in
        ["Fragen;Antworten", "Question :;Réponse", "DOMANDA;Risposta", "Pergunta;Intenção", "Beispiel;Thema"]
    {
        assert_eq!(read(format!("{header}\nwann;Zeiten").as_bytes()).unwrap(), ["wann → Zeiten"], "{header}");
    }
    assert_eq!(read(b"Kundenanliegen;Antwort\nwann;Zeiten"), Err(Unreadable::UnclearHeader { line: 1 }));
    assert_eq!(read(b"who are you,name\nwhat are you called,name").unwrap().len(), 2);
}

#[test]
fn reading_stops_at_the_limit() {
    let count = |text: &str| sheet::read_at_most(text.as_bytes(), 2).map(|rows| rows.len());
    assert_eq!(count("text,intent\na,b\n,\nc,d"), Ok(2));
    assert_eq!(count("a,b\nc,d\ne,f\nincomplete"), Err(Unreadable::TooLarge { max: 2 }));
    assert_eq!(count(&"a,".repeat(200)), Err(Unreadable::TooLarge { max: 2 }));
}

/// Earlier releases read these files with the crate `csv`. This tries every text of six characters that matter.
#[test]
fn lenient_quoting_splits_a_row_as_the_csv_crate_does() {
    const ALPHABET: &[u8] = b"a \",\n";
    const LENGTH: u32 = 6;
    let base = ALPHABET.len();
    for number in 0..base.pow(LENGTH) {
        let text: Vec<u8> = (0..LENGTH).map(|digit| ALPHABET[number / base.pow(digit) % base]).collect();
        if text.starts_with(b"\n") {
            continue;
        }
        let mut reference = csv::Reader::from_reader(&text[..]);
        let row = Row::read(&text, Delimiter::Comma, Quoting::Lenient).unwrap();
        assert!(row.cells().eq(reference.byte_headers().unwrap()), "{}", text.escape_ascii());
        assert_eq!(row.length as u64, reference.position().byte(), "{}", text.escape_ascii());
    }
}
