//! A value that is reloaded when its files change.

use crate::{Error, lock};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

const READ_EVERY: Duration = Duration::from_secs(1);
/// A certificate and its key are written one after the other, so a short failure is no error.
const FAILURE_MAX: Duration = Duration::from_secs(30);
const FILE_BYTES_MAX: u64 = 1 << 20;

type Parse<T> = fn(&[String]) -> Result<T, Error>;

/// A value made from small text files, which are read again when it is used, once a second at most. Contents are
/// compared, since Kubernetes swaps links. While the files are unusable, the last good value stays. Clones share it.
pub struct Watched<T>(Arc<Source<T>>);

struct Source<T> {
    paths: Vec<PathBuf>,
    parse: Parse<T>,
    /// Held while the files are read, so that a slow disk delays one caller alone.
    last_read: Mutex<Reading>,
    value: Mutex<Arc<T>>,
}

struct Reading {
    at: Instant,
    texts: Result<Vec<String>, Error>,
    /// With its start, until it is logged as an error.
    failure: Option<(Instant, Error)>,
}

impl<T> Watched<T> {
    /// Reads the files for the first time.
    ///
    /// # Errors
    /// When one cannot be read, or `parse` refuses their texts.
    pub fn open(paths: &[&Path], parse: Parse<T>) -> Result<Self, Error> {
        let paths: Vec<PathBuf> = paths.iter().map(PathBuf::from).collect();
        let texts = read_all(&paths)?;
        let value = parse(&texts).map_err(|error| Error(format!("{}: {error}", names(&paths))))?;
        let last_read = Mutex::new(Reading { at: Instant::now(), texts: Ok(texts), failure: None });
        Ok(Self(Arc::new(Source { paths, parse, last_read, value: Mutex::new(Arc::new(value)) })))
    }

    /// The present value.
    #[must_use]
    pub fn get(&self) -> Arc<T> {
        if let Ok(mut last_read) = self.0.last_read.try_lock()
            && last_read.at.elapsed() >= READ_EVERY
        {
            self.0.read(&mut last_read);
        }
        Arc::clone(&lock(&self.0.value))
    }

    /// Reads the files now.
    pub fn reload(&self) {
        self.0.read(&mut lock(&self.0.last_read));
    }
}

impl<T> Source<T> {
    fn read(&self, last: &mut Reading) {
        let (texts, files) = (read_all(&self.paths), names(&self.paths));
        last.at = Instant::now();
        if texts != last.texts {
            last.failure = match texts.clone().and_then(|texts| (self.parse)(&texts)) {
                Ok(value) => {
                    *lock(&self.value) = Arc::new(value);
                    tracing::info!(files, "reloaded");
                    None
                }
                Err(error) => {
                    tracing::warn!(files, %error, "not reloaded: the former contents stay in use");
                    Some((last.at, error))
                }
            };
            last.texts = texts;
        }
        if let Some((_, error)) = last.failure.take_if(|(since, _)| since.elapsed() > FAILURE_MAX) {
            tracing::error!(files, %error, "still not reloaded: repair the files before the next start");
        }
    }
}

impl<T> Clone for Watched<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

/// The paths alone: contents may be secret.
impl<T> std::fmt::Debug for Watched<T> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.paths.fmt(f)
    }
}

fn names(paths: &[PathBuf]) -> String {
    paths.iter().map(|path| path.display().to_string()).collect::<Vec<_>>().join(" and ")
}

fn read_all(paths: &[PathBuf]) -> Result<Vec<String>, Error> {
    let named = |path: &PathBuf| read(path).map_err(|error| Error(format!("{}: {error}", path.display())));
    paths.iter().map(named).collect()
}

fn read(path: &Path) -> std::io::Result<String> {
    let mut bytes = Vec::new();
    if std::fs::File::open(path)?.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes)? as u64 > FILE_BYTES_MAX {
        return Err(std::io::Error::other("the file is larger than 1 MiB"));
    }
    let text = String::from_utf8(bytes).map_err(|_| {
        std::io::Error::other("the file is not UTF-8 text: save it as UTF-8, certificates as PEM")
    })?;
    Ok(text.trim_start_matches('\u{feff}').trim().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_good_value_stays() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, "1").unwrap();
        let number =
            Watched::<u8>::open(&[file.path()], |texts| texts[0].parse().map_err(Error::new)).unwrap();
        for (text, value) in [("2\n", 2), ("", 2), ("half", 2), ("\u{feff}3\r\n", 3)] {
            std::fs::write(&file, text).unwrap();
            number.reload();
            assert_eq!(*number.get(), value, "{text:?}");
        }
        drop(file);
        number.reload();
        assert_eq!(*number.get(), 3);
    }
}
