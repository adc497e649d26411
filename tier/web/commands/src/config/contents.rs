//! The audio and pictures of a configuration. A folder has them as files beside their sections, and requests in base64.
//!
//! They can be far larger than a request, so they travel in parts of their own.

use super::folder::{Sections, file_name, refuse};
use crate::failure::Failure;
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The sections whose items have a file.
pub(super) const SECTIONS: [&str; 3] = ["prompts", "pictures", OF_ARTICLES];
/// These are stored after their articles, and the others before the things that use them.
pub(super) const OF_ARTICLES: &str = "article_pictures";
const ENDINGS: [&str; 3] = ["wav", "png", "jpg"];
/// The most bytes of files in one request. A prompt of five minutes fits.
const PART_BYTES_MAX: u64 = 5 << 20;

/// Writes the contents of a section's exported items to files, and leaves only the files' names in the items.
/// `written` has the names that earlier parts of the section have taken.
pub(super) fn write(
    folder: &Path,
    items: &mut [Value],
    written: &mut BTreeSet<String>,
) -> Result<(), Failure> {
    for item in items.iter_mut().filter_map(Value::as_object_mut) {
        let Some(content) = item.remove("content") else { continue };
        let content = BASE64_STANDARD.decode(content.as_str().unwrap_or_default());
        let content = content.map_err(|_| refuse(folder, "the server has sent a damaged file"))?;
        let proposal = item.get("file").and_then(Value::as_str).unwrap_or_default();
        let (stem, ending) = proposal.rsplit_once('.').unwrap_or_default();
        let (stem, ending) = (file_name(stem), file_name(ending));
        let stems = std::iter::once(stem.clone()).chain((2..).map(|number| format!("{stem}-{number}")));
        let mut names = stems.map(|stem| format!("{stem}.{ending}"));
        let name = names.find(|name| written.insert(name.clone())).expect("numbers do not run out");
        let path = folder.join(&name);
        fs::create_dir_all(folder)
            .and_then(|()| fs::write(&path, content))
            .map_err(|error| refuse(&path, error))?;
        item.insert("file".to_owned(), name.into());
    }
    Ok(())
}

/// Removes the audio and pictures of an earlier export.
pub(super) fn remove_all(folder: &Path) -> Result<(), Failure> {
    for entry in fs::read_dir(folder).into_iter().flatten() {
        let path = entry.map_err(|error| refuse(folder, error))?.path();
        if path.extension().is_some_and(|ending| ENDINGS.iter().any(|known| ending == *known)) {
            fs::remove_file(&path).map_err(|error| refuse(&path, error))?;
        }
    }
    Ok(())
}

/// Some items of one section, whose files fit one request.
pub(super) struct Part {
    pub(super) section: &'static str,
    items: Vec<(Value, PathBuf)>,
    bytes: u64,
}

impl Part {
    /// The items with their contents.
    pub(super) fn read(&self) -> Result<Vec<Value>, Failure> {
        let with_content = |(item, path): &(Value, PathBuf)| {
            let mut item = item.clone();
            item["content"] =
                BASE64_STANDARD.encode(fs::read(path).map_err(|error| refuse(path, error))?).into();
            Ok(item)
        };
        self.items.iter().map(with_content).collect()
    }
}

/// Divides the items that name a file into parts.
pub(super) fn parts(folder: &Path, sections: &Sections) -> Result<Vec<Part>, Failure> {
    let mut parts: Vec<Part> = Vec::new();
    for section in SECTIONS {
        for item in sections.get(section).and_then(Value::as_array).into_iter().flatten() {
            // An export by an earlier release has the content within the item.
            let Some(name) = item["file"].as_str().filter(|_| item["content"].is_null()) else { continue };
            let (path, bytes) = find(&folder.join(section), name)?;
            match parts
                .last_mut()
                .filter(|part| part.section == section && part.bytes + bytes <= PART_BYTES_MAX)
            {
                Some(part) => {
                    part.items.push((item.clone(), path));
                    part.bytes += bytes;
                }
                None => parts.push(Part { section, items: vec![(item.clone(), path)], bytes }),
            }
        }
    }
    Ok(parts)
}

/// A file's path and size. It must lie in its section's folder, so that a changed item cannot send any other file.
fn find(folder: &Path, name: &str) -> Result<(PathBuf, u64), Failure> {
    let path = folder.join(name);
    if Path::new(name).file_name().is_none_or(|own| own != name) {
        return Err(refuse(folder, format_args!("'{name}' must be the name of a file in this folder")));
    }
    let metadata = fs::symlink_metadata(&path).map_err(|error| refuse(&path, error))?;
    if !metadata.is_file() {
        return Err(refuse(&path, "it must be a file, and not a link or a folder"));
    }
    if metadata.len() > PART_BYTES_MAX {
        let failure = refuse(&path, format_args!("a file has at most {} MiB", PART_BYTES_MAX >> 20));
        return Err(failure.remedy("save audio as mono with 8 kHz, or scale a picture down"));
    }
    Ok((path, metadata.len()))
}
