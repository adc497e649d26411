//! The reason for which a node must stop.

use tokio::sync::watch;

/// The first failure is the cause, which a person must look at; later ones are its consequences.
pub fn report(failed: &watch::Sender<Option<String>>, why: String) {
    if first(failed, why.clone()) {
        tracing::error!("this node must stop: {why}");
    } else {
        tracing::debug!("it must stop already: {why}");
    }
}

/// Whether it is the first.
pub fn first(failed: &watch::Sender<Option<String>>, why: String) -> bool {
    failed.send_if_modified(|present| {
        let first = present.is_none();
        if first {
            *present = Some(why);
        }
        first
    })
}
