//! Compiles the list of languages and the server's catalogues into static tables.

use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

struct Catalogue {
    code: String,
    is_for_staff: bool,
    texts: BTreeMap<String, String>,
}

fn main() -> Result<()> {
    let languages: Vec<Value> = serde_json::from_value(read("languages.json")?)?;
    let catalogues: Vec<Catalogue> = languages.iter().map(read_catalogue).collect::<Result<_>>()?;
    let english = catalogues.first().filter(|first| first.code == "en");
    let english = english.ok_or("put English first in languages.json: it is the fallback")?;
    let target = Path::new(&std::env::var("OUT_DIR")?).join("tables.rs");
    Ok(std::fs::write(target, tables(english, &catalogues))?)
}

/// Cargo watches only the files that are read here, so editing a page's texts does not rebuild this crate.
fn read(name: &str) -> Result<Value> {
    let path = format!("../pages/texts/{name}");
    println!("cargo:rerun-if-changed={path}");
    let json = std::fs::read_to_string(&path).map_err(|error| format!("cannot read {path}: {error}"))?;
    Ok(serde_json::from_str(&json).map_err(|error| format!("correct the JSON in {path}: {error}"))?)
}

fn read_texts(name: &str) -> Result<BTreeMap<String, String>> {
    let texts = serde_json::from_value(read(name)?);
    Ok(texts.map_err(|error| format!("{name} must map each key to a string: {error}"))?)
}

fn read_catalogue(language: &Value) -> Result<Catalogue> {
    let code = language["code"].as_str().ok_or("give each line of languages.json a code")?;
    let is_for_staff = language["staff"] == true;
    let mut texts = read_texts(&format!("{code}/server-widget.json"))?;
    if is_for_staff {
        texts.extend(read_texts(&format!("{code}/server.json"))?);
    }
    Ok(Catalogue { code: code.to_owned(), is_for_staff, texts })
}

fn tables(english: &Catalogue, catalogues: &[Catalogue]) -> String {
    let keys: Vec<&String> = english.texts.keys().collect();
    let (mut codes, mut staff_codes, mut staff, mut texts) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for (index, catalogue) in catalogues.iter().enumerate() {
        codes.push(&catalogue.code);
        if catalogue.is_for_staff {
            staff_codes.push(&catalogue.code);
            staff.push(format!("Language({index})"));
        }
        let translated =
            english.texts.iter().map(|(key, fallback)| catalogue.texts.get(key).unwrap_or(fallback));
        texts.push(translated.collect::<Vec<_>>());
    }
    let staff = staff.join(", ");
    format!(
        "pub(crate) const CODES: &[&str] = &{codes:?};
        pub(crate) const STAFF_CODES: &[&str] = &{staff_codes:?};
        pub(crate) const STAFF: &[Language] = &[{staff}];
        pub(crate) const KEYS: &[&str] = &{keys:?};
        pub(crate) static TEXTS: [[&str; KEYS.len()]; CODES.len()] = {texts:?};"
    )
}
