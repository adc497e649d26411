//! Profile-guided layout of the simulator's binary.
//!
//! A run goes through some 600 KB of code for every commit, once, so that it waits for code more than it
//! computes. BOLT puts together what runs use and moves the rest away; the instructions stay the same, and so does
//! every run.

mod layout;
mod tools;

pub use layout::lay_out;
pub use tools::Tools;

use std::fs::File;
use std::hash::Hasher;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use twox_hash::XxHash3_64;

/// Bytes read at once.
const BUFFER_BYTES: usize = 1 << 20;

/// Where the tuned copy of a binary is: beside it, named after its content, so that it is never used for another build.
///
/// # Errors
/// The binary cannot be read.
pub fn place_of(binary: &Path) -> io::Result<PathBuf> {
    let mut hasher = XxHash3_64::with_seed(0);
    let mut file = File::open(binary)?;
    let mut buffer = vec![0; BUFFER_BYTES];
    loop {
        match file.read(&mut buffer)? {
            0 => return Ok(binary.with_extension(format!("tuned-{:016x}", hasher.finish()))),
            read => hasher.write(&buffer[..read]),
        }
    }
}

/// Tuned copies of a binary's former builds.
///
/// # Errors
/// The folder cannot be read.
pub fn former(binary: &Path) -> io::Result<Vec<PathBuf>> {
    let place = place_of(binary)?;
    let (Some(folder), Some(name)) = (binary.parent(), binary.file_stem()) else { return Ok(Vec::new()) };
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        let tuned = path.extension().is_some_and(|end| end.to_string_lossy().starts_with("tuned-"));
        if tuned && path.file_stem() == Some(name) && path != place {
            found.push(path);
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_build_has_another_place_and_leaves_the_former_to_be_removed() {
        let folder = tempfile::tempdir().unwrap();
        let binary = folder.path().join("sim");
        std::fs::write(&binary, "one build").unwrap();
        let first = place_of(&binary).unwrap();
        assert_eq!(place_of(&binary).unwrap(), first);
        std::fs::write(&first, "tuned").unwrap();
        assert_eq!(former(&binary).unwrap(), Vec::<PathBuf>::new());
        std::fs::write(&binary, "another build").unwrap();
        assert_ne!(place_of(&binary).unwrap(), first);
        assert_eq!(former(&binary).unwrap(), [first]);
    }
}
