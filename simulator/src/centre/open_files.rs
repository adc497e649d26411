//! The limit on open files. Each desk and visitor has a socket, and the usual soft limit is 1,024.

use super::profile::Profile;
use anyhow::{Result, ensure};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// For requests under way, and the connections to the generator's providers.
const RESERVE: u64 = 200;

pub(super) const REMEDY: &str = "raise the hard limit of `ulimit -n`, or divide the run with --generators";

/// Raises the limit as far as the system allows, and gives it. `None` is no limit.
pub(super) fn raise_limit() -> Option<u64> {
    let maximum = getrlimit(Resource::Nofile).maximum;
    let _ = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum });
    getrlimit(Resource::Nofile).current
}

/// Fails before the set-up if a profile would run out of files.
pub(super) fn check(profile: &Profile, limit: Option<u64>) -> Result<()> {
    let (needed, limit) = (needed(profile), limit.unwrap_or(u64::MAX));
    ensure!(
        needed <= limit,
        "the profile needs about {needed} open files, and the generator may have {limit}: {REMEDY}"
    );
    Ok(())
}

/// The speed makes no difference: it shortens conversations as much as it raises their rate.
fn needed(profile: &Profile) -> u64 {
    let Profile { arrivals, conversations, queues, staff, .. } = profile;
    let chat_length = (conversations.customer_typing + conversations.agent_typing) * conversations.turns;
    let visitors = arrivals.chat * chat_length.as_secs_f64();
    // An app polls, and the tier holds a connection to each of the generator's mailboxes.
    let each_queue =
        usize::from(arrivals.app > 0.0) + usize::from(arrivals.mail > 0.0 && profile.mail.is_none());
    (staff.agents + staff.supervisors + queues.count() * each_queue) as u64 + visitors as u64 + RESERVE
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn a_profile_that_needs_more_files_than_the_limit_is_refused() {
        let [small, huge] =
            ["small-centre", "huge-centre"].map(|name| Profile::read(Path::new(name)).unwrap());
        assert!(check(&small, Some(256)).is_ok() && check(&huge, None).is_ok());
        // That is enough for the desks, but not for the visitors too.
        let refusal = check(&huge, Some(8_192)).unwrap_err().to_string();
        assert!(refusal.contains("may have 8192: raise the hard limit of `ulimit -n`"), "{refusal}");
    }
}
