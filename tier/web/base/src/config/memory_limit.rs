//! The memory that this process may take.

use rustix::process::{Resource, getrlimit};
use std::sync::LazyLock;

/// A container's limit, with version 2 or 1 of Linux's control groups.
const FILES: [&str; 2] = ["/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"];

/// The lowest limit of the container and of `ulimit -d`, in bytes.
pub(super) static BYTES: LazyLock<Option<usize>> = LazyLock::new(|| {
    let of_container =
        FILES.iter().filter_map(|file| std::fs::read_to_string(file).ok()?.trim().parse().ok());
    let of_process = getrlimit(Resource::Data).current.and_then(|bytes| usize::try_from(bytes).ok());
    of_container.chain(of_process).min()
});
