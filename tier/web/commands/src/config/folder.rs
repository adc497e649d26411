//! A configuration on disk: a JSON file for each section, and folders with a file for each flow, bot and article.

use crate::failure::{Failure, Kind};
use crate::text_file;
use serde::{Serialize, Serializer};
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::fs;
use std::path::{Path, PathBuf};

/// The sections whose items are large enough to have files of their own.
const IN_FOLDERS: [&str; 3] = ["flows", "bots", "articles"];
/// The fields that come first in an object, because they say what it is. The others are sorted.
const LEADING_FIELDS: [&str; 6] = ["entity", "collection", "name", "address", "channel", "kind"];
const FILE_BYTES_MAX: usize = 32 << 20;
const FILE_NAME_MAX: usize = 60;

pub(super) type Sections = Map<String, Value>;

pub(super) fn refuse(path: &Path, cause: impl Display) -> Failure {
    Failure::new(Kind::Config, format!("{}: {cause}", path.display()))
}

/// The JSON files in a folder, sorted. Hidden ones belong to editors and to the operating system.
fn json_files(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).map_err(|error| refuse(folder, error))? {
        let entry = entry.map_err(|error| refuse(folder, error))?;
        let name = entry.file_name().to_string_lossy().to_lowercase();
        if name.ends_with(".json") && !name.starts_with('.') {
            files.push(entry.path());
        }
    }
    files.sort();
    Ok(files)
}

fn read_json(path: &Path) -> Result<Value, Failure> {
    let too_large = format!("a file has at most {} MiB", FILE_BYTES_MAX >> 20);
    let text = text_file::read(path, FILE_BYTES_MAX, &too_large).map_err(|cause| refuse(path, cause))?;
    serde_json::from_str(&text).map_err(|error| refuse(path, format_args!("it is not JSON: {error}")))
}

pub(super) fn read(folder: &Path) -> Result<Sections, Failure> {
    let mut sections = Sections::new();
    for file in json_files(folder)? {
        let key = file.file_stem().unwrap_or_default().to_string_lossy().to_lowercase();
        sections.insert(key, read_json(&file)?);
    }
    for key in IN_FOLDERS {
        let own_folder = folder.join(key);
        if !own_folder.is_dir() {
            continue;
        }
        let mut items = Vec::new();
        for file in json_files(&own_folder)? {
            let item = Some(read_json(&file)?).filter(|item| item["name"].is_string());
            items.push(item.ok_or_else(|| refuse(&file, "it must be one object, with a name"))?);
        }
        if sections.insert(key.to_owned(), Value::Array(items)).is_some() {
            return Err(refuse(
                &own_folder,
                format_args!("there is also a file {key}.json: keep only one of them"),
            ));
        }
    }
    if sections.is_empty() {
        return Err(
            refuse(folder, "it has no configuration files").remedy("start with `centralita config export`")
        );
    }
    Ok(sections)
}

/// Whether an export into a folder could replace a file.
pub(super) fn has_files(folder: &Path) -> Result<bool, Failure> {
    let folders = IN_FOLDERS.map(|key| folder.join(key));
    for folder in folders.iter().map(PathBuf::as_path).chain([folder]).filter(|folder| folder.exists()) {
        if !json_files(folder)?.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Writes some sections. The files of flows, bots and articles that they do not have are removed.
pub(super) fn write(folder: &Path, sections: &Sections) -> Result<(), Failure> {
    fs::create_dir_all(folder).map_err(|error| refuse(folder, error))?;
    for (key, content) in sections {
        match content.as_array().filter(|_| IN_FOLDERS.contains(&key.as_str())) {
            Some(items) => write_items(&folder.join(key), items)?,
            None => write_json(&folder.join(format!("{}.json", file_name(key))), content)?,
        }
    }
    Ok(())
}

fn write_items(folder: &Path, items: &[Value]) -> Result<(), Failure> {
    fs::create_dir_all(folder).map_err(|error| refuse(folder, error))?;
    let mut files = BTreeMap::new();
    for item in items {
        let stem = file_name(item["name"].as_str().unwrap_or_default());
        let numbered = (2..).map(|number| format!("{stem}-{number}"));
        let mut paths =
            std::iter::once(stem.clone()).chain(numbered).map(|name| folder.join(format!("{name}.json")));
        let path = paths.find(|path| !files.contains_key(path)).expect("numbers do not run out");
        files.insert(path, item);
    }
    // This comes first, because `Menu.json` and `menu.json` are one file on macOS and Windows.
    for stale in json_files(folder)?.iter().filter(|file| !files.contains_key(*file)) {
        fs::remove_file(stale).map_err(|error| refuse(stale, error))?;
    }
    files.iter().try_for_each(|(path, item)| write_json(path, item))
}

/// A name that every file system takes and keeps as it is, and that cannot lead out of its folder.
pub(super) fn file_name(name: &str) -> String {
    let folded = messages::staff::people::fold(name);
    let words = folded.split(|sign: char| !sign.is_ascii_alphanumeric() && sign != '_');
    let joined = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-");
    if joined.is_empty() { "item".to_owned() } else { format!("{joined:.FILE_NAME_MAX$}") }
}

fn write_json(path: &Path, content: &Value) -> Result<(), Failure> {
    let text = serde_json::to_string_pretty(&NamesFirst(content)).expect("JSON can be written");
    fs::write(path, text + "\n").map_err(|error| refuse(path, error))
}

struct NamesFirst<'a>(&'a Value);

impl Serialize for NamesFirst<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            Value::Array(items) => serializer.collect_seq(items.iter().map(NamesFirst)),
            Value::Object(fields) => {
                let place = |field: &str| LEADING_FIELDS.iter().position(|leading| *leading == field);
                let mut fields: Vec<(&String, &Value)> = fields.iter().collect();
                fields.sort_by_key(|&(field, _)| (place(field).unwrap_or(usize::MAX), field));
                serializer.collect_map(fields.into_iter().map(|(field, value)| (field, NamesFirst(value))))
            }
            value => value.serialize(serializer),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn any_names_get_files_of_their_own_inside_the_folder() {
        let folder = tempfile::tempdir().unwrap();
        let flows = ["../Menú", "menu", "メニュー", "メニュー 2/x"].map(|name| json!({ "name": name }));
        let sections = Sections::from_iter([("flows".to_owned(), json!(flows))]);
        write(folder.path(), &sections).unwrap();
        let files = json_files(&folder.path().join("flows")).unwrap();
        let names: Vec<_> = files.iter().map(|file| file.file_name().unwrap().to_str().unwrap()).collect();
        assert_eq!(names, ["2-x.json", "item.json", "menu-2.json", "menu.json"]);
    }
}
