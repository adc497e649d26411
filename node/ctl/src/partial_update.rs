//! Partial updates of compound settings. Parts that a command does not name keep their values.

use super::client::mutation;
use node::failure::{Failure, Kind};
use proto::v1;
use std::future::Future;

/// How often a change is retried after a conflict with a concurrent one.
const TRIES_MAX: u32 = 5;

/// A mutation that is refused if what it was made from has changed since it had this version.
pub(super) fn mutation_of(version: u64) -> Option<v1::Mutation> {
    mutation().map(|once| v1::Mutation { expected_version: Some(version), ..once })
}

/// Reads the settings, changes parts of them and writes them, all by `attempt`: again where they have changed in
/// between.
pub(super) async fn change<T, W>(attempt: impl Fn() -> W) -> Result<T, Failure>
where
    W: Future<Output = Result<T, Failure>>,
{
    for _ in 1..TRIES_MAX {
        match attempt().await {
            Err(failure) if failure.message.starts_with("VERSION_MISMATCH") => {}
            done => return done,
        }
    }
    attempt().await
}

/// Merges what is given into a list whose entries have names. `clear` is `--clear`: without names it takes everything away
/// first, else the entries of these names.
///
/// # Errors
/// When there is nothing of a name that is to be cleared.
pub(super) fn merge<T>(
    present: Vec<T>,
    clear: Option<&[String]>,
    given: Vec<T>,
    name: impl Fn(&T) -> String,
) -> Result<Vec<T>, Failure> {
    let there: Vec<String> = present.iter().map(&name).collect();
    let mut gone: Vec<String> = given.iter().map(&name).collect();
    match clear {
        None => {}
        Some([]) => gone.clone_from(&there),
        Some(names) => {
            if let Some(unknown) = names.iter().find(|name| !there.contains(name)) {
                let there = if there.is_empty() { "nothing".to_owned() } else { there.join(", ") };
                return Err(Failure::new(Kind::Config, format!("there is no '{unknown}' to clear"))
                    .remedy(format!("name one of these: {there}")));
            }
            gone.extend_from_slice(names);
        }
    }
    let stays = present.into_iter().filter(|one| !gone.contains(&name(one)));
    // What is given twice is left for the cluster to refuse.
    Ok(stays.chain(given).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::Cell;

    #[test]
    fn what_is_not_named_stays() {
        let merged = |clear: Option<&[&str]>, given: &[&str]| {
            let clear: Option<Vec<String>> =
                clear.map(|names| names.iter().map(ToString::to_string).collect());
            let name = |one: &&str| one.split('=').next().unwrap_or_default().to_owned();
            let merged = merge(vec!["a=1", "b=2"], clear.as_deref(), given.to_vec(), name);
            merged.map(|all| all.join(" ")).map_err(|failure| failure.message)
        };
        for (clear, given, result) in [
            (None, &["b=3"][..], Ok("a=1 b=3")),
            (None, &["c=3", "c=4"], Ok("a=1 b=2 c=3 c=4")),
            (Some(&["a"][..]), &[], Ok("b=2")),
            (Some(&["a"]), &["a=5"], Ok("b=2 a=5")),
            (Some(&[]), &["c=3"], Ok("c=3")),
            (Some(&[]), &[], Ok("")),
            (Some(&["c"]), &[], Err("there is no 'c' to clear")),
            (Some(&[""]), &[], Err("there is no '' to clear")),
        ] {
            let result = result.map(ToOwned::to_owned).map_err(ToOwned::to_owned);
            assert_eq!(merged(clear, given), result, "{clear:?} {given:?}");
        }
    }

    #[tokio::test]
    async fn a_change_that_crossed_another_one_is_made_anew() {
        let tries = Cell::new(0);
        let crossed = |crossings: u32| {
            tries.set(0);
            let tries = &tries;
            move || async move {
                tries.set(tries.get() + 1);
                let of = |reason: &str| Failure::new(Kind::Refused, format!("{reason}: no"));
                if tries.get() > crossings { Err::<(), _>(of("OTHER")) } else { Err(of("VERSION_MISMATCH")) }
            }
        };
        assert_eq!(change(crossed(2)).await.unwrap_err().message, "OTHER: no");
        assert_eq!(tries.get(), 3);
        assert_eq!(change(crossed(99)).await.unwrap_err().message, "VERSION_MISMATCH: no");
        assert_eq!(tries.get(), TRIES_MAX);
    }
}
