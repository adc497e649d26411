//! Reads flow files.

use crate::failure::{Failure, Kind};
use flows::limits::FLOW_BYTES_MAX;
use flows::{Flow, Program, check};
use std::collections::BTreeMap;
use std::io::Read;
use std::path::{Path, PathBuf};

/// Indented, and in UTF-16.
const FILE_BYTES_MAX: usize = 8 * FLOW_BYTES_MAX;

pub(super) struct File {
    pub(super) path: PathBuf,
    pub(super) flow: Flow,
}

impl File {
    /// Its flow, with the sub-flows that it finds among the files.
    pub(super) fn program(&self, files: &[Self]) -> Program {
        let mut sub_flows = BTreeMap::new();
        let mut open = check::sub_flows(&self.flow);
        while let Some(name) = open.pop_first() {
            if let Some(file) = files.iter().find(|file| file.flow.name == name)
                && sub_flows.insert(name, file.flow.clone()).is_none()
            {
                open.extend(check::sub_flows(&file.flow));
            }
        }
        Program::new(self.flow.clone(), sub_flows, messages::self_service::flows::ADDRESSES)
    }
}

pub(super) fn read(paths: &[PathBuf]) -> Result<Vec<File>, Failure> {
    let mut files: Vec<File> = Vec::new();
    for path in paths {
        let refuse = |cause| Failure::new(Kind::Config, format!("{}: {cause}", path.display()));
        let flow = text(path).and_then(|text| Flow::read(&text)).map_err(refuse)?;
        if let Some(other) = files.iter().find(|other| other.flow.name == flow.name) {
            return Err(refuse(format!("{} has a flow of the same name", other.path.display())));
        }
        files.push(File { path: path.clone(), flow });
    }
    Ok(files)
}

/// PowerShell writes a command's output as UTF-16.
fn text(path: &Path) -> Result<String, String> {
    let mut bytes = Vec::new();
    let file = std::fs::File::open(path).map_err(|error| error.to_string())?;
    file.take(FILE_BYTES_MAX as u64 + 1).read_to_end(&mut bytes).map_err(|error| error.to_string())?;
    let units = |unit: fn([u8; 2]) -> u16| bytes.as_chunks().0.iter().copied().map(unit).collect::<Vec<_>>();
    let text = match bytes[..] {
        _ if bytes.len() > FILE_BYTES_MAX => {
            return Err(format!("a flow has at most {} MiB", FLOW_BYTES_MAX >> 20));
        }
        [0xff, 0xfe, ..] => String::from_utf16(&units(u16::from_le_bytes)).ok(),
        [0xfe, 0xff, ..] => String::from_utf16(&units(u16::from_be_bytes)).ok(),
        _ => str::from_utf8(&bytes).ok().map(str::to_owned),
    };
    text.ok_or_else(|| "it is not UTF-8: save it with that encoding".to_owned())
}
