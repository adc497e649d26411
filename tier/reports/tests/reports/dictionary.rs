use reports::library::defaults;
use reports::rows::ColumnEntry;
use reports::{DataSet, Dimension, Language, Measure, Unit};

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/measures.md");
const MARKER: &str = "<!-- dictionary -->\n";

fn table(heading: &str, columns: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    let line = |cells: &[String]| format!("| {} |\n", cells.join(" | "));
    let rows: String = rows.map(|row| line(&row)).collect();
    format!("\n{heading}\n| {} |\n|{}\n{rows}", columns.join(" | "), " --- |".repeat(columns.len()))
}

fn quoted<'a>(words: impl Iterator<Item = &'a str>) -> String {
    words.map(|word| format!("`{word}`")).collect::<Vec<_>>().join(", ")
}

fn tables() -> String {
    let english = Language::ENGLISH;
    let data_set = |set: &DataSet| {
        let dimensions = Dimension::ALL.iter().filter(|it| set.has(**it) && !it.is_time());
        vec![format!("`{}`", set.word()), set.about(english).into(), quoted(dimensions.map(|it| it.word()))]
    };
    let measure = |measure: &Measure| {
        let sets = DataSet::ALL.iter().filter(|set| set.measures().contains(measure));
        let unit = match measure.unit() {
            Unit::Share => "0 to 1",
            other => other.word(),
        };
        let clock = if measure.has_business_time() { " †" } else { "" };
        let (name, title) = (format!("`{}`{clock}", measure.word()), measure.title(english).into());
        vec![name, title, measure.formula(english).into(), unit.into(), quoted(sets.map(|set| set.word()))]
    };
    let dimension = |dimension: &Dimension| {
        let values = dimension.values(english);
        let ids = quoted(values.iter().map(|key| key.id.as_str()));
        vec![format!("`{}`", dimension.word()), dimension.title(english).into(), ids]
    };
    let column = |it: ColumnEntry| {
        let mark = if it.is_personal { " ‡" } else { "" };
        vec![format!("`{}`{mark}", it.id), it.title.into(), it.kind.word().into(), it.about.into()]
    };
    let (dictionary, of_list) = (reports::dictionary(english), ["column", "title", "kind", "meaning"]);
    [
        table(
            "## Data sets",
            &["data set", "subject", "dimensions other than time"],
            DataSet::ALL.iter().map(data_set),
        ),
        table(
            "## Measures",
            &["measure", "title", "formula", "unit", "data sets"],
            Measure::ALL.iter().map(measure),
        ),
        table("## Dimensions", &["dimension", "title", "fixed values"], Dimension::ALL.iter().map(dimension)),
        table("## Columns of segments", &of_list, dictionary.leg_columns.into_iter().map(column)),
        table("## Columns of traffic", &of_list, dictionary.traffic_columns.into_iter().map(column)),
    ]
    .concat()
}

#[test]
fn the_documented_dictionary_is_that_of_the_code() {
    let page = std::fs::read_to_string(PAGE).unwrap();
    let (before, documented) = page.split_once(MARKER).unwrap();
    if std::env::var_os("CENTRALITA_WRITE_DOCS").is_some() {
        return std::fs::write(PAGE, format!("{before}{MARKER}{}", tables())).unwrap();
    }
    assert_eq!(documented, tables(), "run this test with CENTRALITA_WRITE_DOCS=1");
}

#[test]
fn programs_still_find_reports_and_tiles_by_their_released_titles() {
    for name in ["time in each presence", "Time in each status"] {
        assert_eq!(defaults::id_by_name(name), Some("presence"), "{name}");
    }
    let second_tile = |entries: Vec<defaults::Entry>| entries[0].content.tiles().remove(1).title;
    assert_eq!(second_tile(defaults::all_for_programs()), "Arrivals");
    assert_eq!(second_tile(defaults::all(Language::ENGLISH)), "Inbound conversations");
}
