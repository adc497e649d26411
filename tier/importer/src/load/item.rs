//! Decides what happens to an item of a small set. Only what an import wrote, and nobody changed since, is written again.

use crate::Result;
use crate::api_client::Refusable;
use crate::records::{LeftOut, Thing};
use crate::report::Outcome;
use crate::run::Run;
use crate::state::{Fingerprint, Remembered};

pub(super) struct Item<'a> {
    pub(super) thing: Thing,
    pub(super) id: &'a str,
    pub(super) name: &'a str,
    /// What it becomes, for a dry run.
    pub(super) target: String,
    pub(super) wanted: Fingerprint,
    /// Its counterpart: the one with the remembered key, or else one with the same name.
    pub(super) present: Option<Stored>,
    /// The reason why it cannot be created.
    pub(super) obstacle: Option<String>,
}

pub(super) struct Stored {
    pub(super) key: String,
    pub(super) fingerprint: Fingerprint,
}

impl Stored {
    pub(super) fn new(key: &str, content: &impl serde::Serialize) -> Self {
        Self { key: key.to_owned(), fingerprint: Fingerprint::of(content) }
    }
}

impl Run<'_> {
    pub(super) fn remembered(&self, thing: Thing, id: &str) -> Option<Remembered> {
        self.state.borrow().items.get(&thing)?.get(id).cloned()
    }

    pub(super) fn remembered_key(&self, thing: Thing, id: &str) -> Option<String> {
        self.remembered(thing, id).map(|remembered| remembered.key)
    }

    /// The source's id and our key of each item, also of those that the source no longer has.
    pub(super) fn remembered_keys(&self, thing: Thing) -> Vec<(String, String)> {
        let state = self.state.borrow();
        let items = state.items.get(&thing).into_iter().flatten();
        items.map(|(id, remembered)| (id.clone(), remembered.key.clone())).collect()
    }

    pub(super) fn remember(&self, thing: Thing, id: &str, remembered: Remembered) {
        self.state.borrow_mut().items.entry(thing).or_default().insert(id.to_owned(), remembered);
    }

    /// Calls `write` if the item is to be created or updated. It returns whether the workspace has the item afterwards.
    pub(super) async fn bring(
        &self,
        item: Item<'_>,
        write: impl AsyncFnOnce() -> Result<Refusable<Stored>>,
    ) -> Result<bool> {
        let Item { thing, id, name, .. } = item;
        let (mut outcome, remark) = self.decide(&item);
        if matches!(outcome, Outcome::Created | Outcome::Updated) {
            let stored = match item.obstacle.filter(|_| outcome == Outcome::Created) {
                Some(obstacle) => Err(obstacle),
                None if self.options.is_dry_run => Ok(Stored::new(name, &())),
                None => write().await?,
            };
            match stored {
                Ok(_) if self.options.is_dry_run => {}
                Ok(Stored { key, fingerprint }) => {
                    self.remember(thing, id, Remembered { key, read: item.wanted, written: fingerprint });
                    self.save()?;
                }
                Err(reason) => {
                    self.leave_out(&LeftOut::new(thing, id, name, reason))?;
                    outcome = Outcome::LeftOut;
                }
            }
        } else if let Some(present) = item.present.as_ref().filter(|_| self.remembered(thing, id).is_none()) {
            let (key, wanted) = (present.key.clone(), item.wanted);
            self.remember(thing, id, Remembered { key, read: wanted.clone(), written: wanted });
        }
        if outcome != Outcome::LeftOut {
            self.count(thing, outcome);
        }
        if self.options.is_dry_run && outcome != Outcome::LeftOut {
            let line = format!("'{name}' becomes {} ({})", item.target, outcome.word());
            println!("{}", node::terminal::line(&line));
        }
        if let Some(remark) = remark {
            self.remark(thing, id, name, remark)?;
        }
        let is_stored = item.present.is_some() || (outcome == Outcome::Created && !self.options.is_dry_run);
        self.report.borrow_mut().of(thing).here += u64::from(is_stored);
        Ok(is_stored || outcome == Outcome::Created)
    }

    fn decide(&self, Item { thing, id, wanted, present, .. }: &Item<'_>) -> (Outcome, Option<&'static str>) {
        let present = present.as_ref().map(|present| &present.fingerprint);
        if present.is_some_and(|present| self.state.borrow().unfinished.contains(present)) {
            return (Outcome::Updated, None);
        }
        decide(self.remembered(*thing, id).as_ref(), wanted, present)
    }
}

fn decide(
    remembered: Option<&Remembered>,
    wanted: &Fingerprint,
    present: Option<&Fingerprint>,
) -> (Outcome, Option<&'static str>) {
    match (remembered, present) {
        (None, None) => (Outcome::Created, None),
        (None, Some(present)) if present == wanted => (Outcome::Unchanged, None),
        (None, Some(_)) => (Outcome::Kept, Some("the workspace has it already, and it stays as it is")),
        (Some(_), None) => (Outcome::Kept, Some("it was deleted or renamed here, and is not brought again")),
        (Some(former), Some(_)) if former.read == *wanted => (Outcome::Unchanged, None),
        (Some(former), Some(present)) if former.written == *present || present == wanted => {
            (Outcome::Updated, None)
        }
        (Some(_), Some(_)) => (Outcome::Kept, Some("it has changed on both sides, and stays as it is here")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_item_that_nobody_has_changed_here_is_written() {
        for (imported, wanted, present, expected) in [
            (None, 1, None, Outcome::Created),
            (None, 1, Some(1), Outcome::Unchanged),
            (None, 1, Some(9), Outcome::Kept),
            (Some(1), 1, Some(9), Outcome::Unchanged),
            (Some(1), 2, Some(1), Outcome::Updated),
            (Some(1), 2, Some(9), Outcome::Kept),
            (Some(1), 2, None, Outcome::Kept),
        ] {
            let of = |version: u8| Fingerprint::of(&version);
            let former =
                imported.map(|one| Remembered { key: String::new(), read: of(one), written: of(one) });
            let (outcome, _) = decide(former.as_ref(), &of(wanted), present.map(of).as_ref());
            assert_eq!(outcome, expected, "{imported:?} {wanted} {present:?}");
        }
    }
}
