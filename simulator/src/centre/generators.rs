//! Generators that share a run. Each has its part of the people and queues, in one domain.
//!
//! They need no way to each other: they meet by notes, which they leave among the domain's templates.

use super::http::{Caller, PAUSE};
use super::profile::{Arrivals, Changes, Profile};
use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::json;
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// Time for the slowest generator's set-up, or for its last conversations.
const WAIT_MAX: Duration = Duration::from_secs(3_600);

/// One generator's place in a run.
#[derive(Debug, Clone)]
pub struct Share {
    /// The run's name, the same at all generators.
    pub run: String,
    /// From 0.
    pub index: usize,
    /// The count of generators.
    pub count: usize,
}

/// The state that a generator tells the others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Well,
    /// Its stage has broken a threshold.
    Broken,
    /// It has also left conversations, which would burden another stage.
    Clogged,
    /// It has failed, or was interrupted.
    Stopped,
}

#[derive(Deserialize)]
struct Note {
    collection: String,
    name: String,
}

impl Share {
    pub(super) fn is_first(&self) -> bool {
        self.index == 0
    }

    /// A number that no other generator has for any of its own.
    pub(super) fn number(&self, own: u64) -> u64 {
        own * self.count as u64 + self.index as u64
    }

    /// This generator's part of a profile. The first has all mail for a real mailbox, since there is only one.
    pub(super) fn of(&self, whole: &Profile) -> Result<Profile> {
        let part = |count: usize| (count + self.count - 1 - self.index) / self.count;
        let mut own = whole.clone();
        let (arrivals, queues, staff) = (&mut own.arrivals, &mut own.queues, &mut own.staff);
        let Changes { statuses, sign_ins, reconnects } = &mut own.changes;
        let Arrivals { chat, app, sms, whatsapp, call, .. } = arrivals;
        for rate in [chat, app, sms, whatsapp, call, statuses, sign_ins, reconnects] {
            *rate /= self.count as f64;
        }
        if whole.mail.is_none() {
            arrivals.mail /= self.count as f64;
        } else if !self.is_first() {
            arrivals.mail = 0.0;
        }
        let counts = [&mut queues.offers, &mut queues.inbox, &mut queues.flow, &mut queues.backlog];
        for count in
            counts.into_iter().chain([&mut staff.agents, &mut staff.supervisors, &mut staff.cases_screens])
        {
            *count = part(*count);
        }
        ensure!(
            queues.count() > 0 && staff.agents * staff.queues_each >= queues.count(),
            "the profile has too few queues or agents for {} generators: use fewer",
            self.count
        );
        Ok(own)
    }

    pub(super) async fn tell(&self, admin: &Caller, point: &str, state: State) -> Result<()> {
        if self.count > 1 {
            let name = format!("{point} {} {state:?}", self.index);
            let template = json!({ "collection": self.run, "name": name, "texts": [{ "text": name }] });
            admin.post("/api/templates/save", json!({ "template": template })).await?;
        }
        Ok(())
    }

    /// Waits until `count` generators have reached a point, or a generator has stopped. Gives their worst state.
    pub(super) async fn hear(&self, admin: &Caller, point: &str, count: usize) -> Result<State> {
        let listen = async {
            loop {
                let mut notes: Vec<Note> = admin.call("/api/templates", json!({})).await?;
                notes.retain(|note| note.collection == self.run);
                let says = |note: &Note, state: State| note.name.ends_with(&format!(" {state:?}"));
                if point != END && notes.iter().any(|note| says(note, State::Stopped)) {
                    return Ok(State::Stopped);
                }
                notes.retain(|note| note.name.starts_with(&format!("{point} ")));
                if notes.len() >= count {
                    let is_told = |state: &State| notes.iter().any(|note| says(note, *state));
                    return anyhow::Ok(
                        [State::Clogged, State::Broken].into_iter().find(is_told).unwrap_or(State::Well),
                    );
                }
                sleep(PAUSE).await;
            }
        };
        timeout(WAIT_MAX, listen).await.context("another generator does not answer: look at its output")?
    }

    /// Waits for all generators at a point, and gives their worst state.
    pub(super) async fn meet(&self, admin: &Caller, point: &str, own: State) -> Result<State> {
        if self.count == 1 {
            return Ok(own);
        }
        self.tell(admin, point, own).await?;
        eprintln!("waiting for the other generators");
        self.hear(admin, point, self.count).await
    }
}

/// The last point, which every generator tells of, also one that has stopped.
pub(super) const END: &str = "end";

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn the_parts_of_a_profile_add_up() {
        let whole = Profile::read(Path::new("huge-centre")).unwrap();
        for count in [1, 3, 7] {
            let part = |index| Share { run: String::new(), index, count }.of(&whole).unwrap();
            let parts: Vec<Profile> = (0..count).map(part).collect();
            let sum = |of: fn(&Profile) -> usize| parts.iter().map(of).sum::<usize>();
            assert_eq!(sum(|part| part.staff.agents), whole.staff.agents);
            assert_eq!(sum(|part| part.queues.count()), whole.queues.count());
            let arrivals: f64 = parts.iter().map(|part| part.arrivals.sum()).sum();
            assert!((arrivals - whole.arrivals.sum()).abs() < 1e-9);
            assert!(parts.iter().all(|part| part.arrivals.mail > 0.0));
        }
        assert!(Share { run: String::new(), index: 399, count: 400 }.of(&whole).is_err());
    }
}
