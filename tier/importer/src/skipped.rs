//! The CSV file of everything that was skipped. Runs only add to it.

use crate::Result;
use crate::records::on_one_line;
use crate::state::unusable;
use jiff::Timestamp;
use std::fs::{File, OpenOptions};
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

/// The byte order mark makes spreadsheets read UTF-8.
const HEADER: &str = "\u{feff}time,kind,id,name,reason\r\n";

pub(crate) struct SkippedFile {
    pub(crate) path: PathBuf,
    file: File,
}

impl SkippedFile {
    /// Only its owner can read it, because a reason may quote a customer's value.
    pub(crate) fn open(folder: &Path) -> Result<Self> {
        let path = folder.join("skipped.csv");
        let open = || {
            let mut file = OpenOptions::new().create(true).append(true).mode(0o600).open(&path)?;
            if file.metadata()?.len() == 0 {
                file.write_all(HEADER.as_bytes())?;
            }
            Ok(file)
        };
        let file = open().map_err(|error: std::io::Error| unusable(&path, error))?;
        Ok(Self { path, file })
    }

    /// Writes a line at once and without a buffer, so that a kill cannot lose it.
    pub(crate) fn add(&self, cells: [&str; 4]) -> Result {
        let line = format!("{:.0},{}\r\n", Timestamp::now(), cells.map(cell).join(","));
        (&self.file).write_all(line.as_bytes()).map_err(|error| unusable(&self.path, error))
    }

    pub(crate) fn sync(&self) -> Result {
        self.file.sync_data().map_err(|error| unusable(&self.path, error))
    }
}

/// A quoted cell that no spreadsheet takes for a formula. Some start a new cell at a semicolon, even within quotes.
fn cell(text: &str) -> String {
    let text = on_one_line(&text.replace(char::is_control, " ")).replace(';', ",").replace('"', "\"\"");
    let is_plain = text.chars().next().is_none_or(char::is_alphanumeric);
    format!("\"{}{text}\"", if is_plain { "" } else { "'" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_is_a_formula() {
        for (text, written) in [
            ("Größe \"XL\"", "\"Größe \"\"XL\"\"\""),
            ("\t=1+1", "\"'=1+1\""),
            ("＠a", "\"'＠a\""),
            ("a;=1\r\n-2", "\"a,=1 -2\""),
            ("", "\"\""),
        ] {
            assert_eq!(cell(text), written);
        }
    }
}
