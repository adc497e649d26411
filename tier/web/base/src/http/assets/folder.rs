//! The folder that a development build reads instead of its embedded pages, so that a reload shows an edit.

use super::site::{Files, Site};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};
use std::time::SystemTime;

/// Each file's name, size and time of change.
type Listing = Vec<(String, u64, SystemTime)>;

static FOLDER: LazyLock<Option<PathBuf>> = LazyLock::new(|| {
    std::env::var_os("CENTRALITA_PAGES").filter(|_| cfg!(debug_assertions)).map(PathBuf::from)
});

static LAST: Mutex<Option<(Listing, Arc<Site>)>> = Mutex::new(None);

pub(super) fn is_in_use() -> bool {
    FOLDER.is_some()
}

/// The folder's pages as they were last read.
pub(super) fn last_read() -> Option<Arc<Site>> {
    FOLDER.as_ref()?;
    LAST.lock().unwrap_or_else(PoisonError::into_inner).as_ref().map(|(_, site)| Arc::clone(site))
}

/// The folder's pages as they are now. A folder that cannot be read has none.
pub(super) fn read_if_changed() -> Option<Arc<Site>> {
    let folder = FOLDER.as_ref()?;
    Some(refresh(folder).unwrap_or_else(|error| {
        tracing::error!("cannot read the pages in {} ({error}): correct CENTRALITA_PAGES", folder.display());
        Arc::new(Site::new(Files::new()))
    }))
}

fn refresh(folder: &Path) -> io::Result<Arc<Site>> {
    let mut last = LAST.lock().unwrap_or_else(PoisonError::into_inner);
    let mut listing = Listing::new();
    for name in linker::list_files(folder)? {
        let metadata = folder.join(&name).metadata()?;
        listing.push((name, metadata.len(), metadata.modified()?));
    }
    if let Some((_, site)) = last.as_ref().filter(|(known, _)| *known == listing) {
        return Ok(Arc::clone(site));
    }
    let mut files = Files::new();
    for (name, ..) in &listing {
        files.insert(name.clone(), std::fs::read_to_string(folder.join(name))?.into());
    }
    let site = Arc::new(Site::new(files));
    *last = Some((listing, Arc::clone(&site)));
    Ok(site)
}
