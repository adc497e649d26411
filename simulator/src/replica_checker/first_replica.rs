//! Checks all invariants on the first replica that reaches a log position.

use super::domain_state::{DomainState, Verdict};
use super::findings::Findings;
use super::moves::{Turn, changed};
use super::{Applied, Broken, Options};
use routing::command::MovePart;
use routing::{Command, DomainId, Entry, Event, LogTime, Outcome, Position, Shard, Whereabouts};
use std::collections::{BTreeMap, VecDeque};

/// A shard as its first replica left it: the state of each domain, and the last applied entry.
#[derive(Debug)]
pub(super) struct FirstReplica {
    options: Options,
    domain_states: BTreeMap<DomainId, DomainState>,
    entries: VecDeque<(Entry, Outcome)>,
    checked: u64,
    now: LogTime,
    /// Whether an entry was missed, so that views no longer fit each other.
    blind: bool,
}

impl FirstReplica {
    pub(super) fn new(options: Options) -> Self {
        Self {
            options,
            domain_states: BTreeMap::new(),
            entries: VecDeque::new(),
            checked: 0,
            now: LogTime::default(),
            blind: false,
        }
    }

    /// From here on only agreement is checked.
    pub(super) fn blind(&mut self) {
        self.blind = true;
    }

    pub(super) fn now(&self) -> LogTime {
        self.now
    }

    /// Entities and remembered answers, about: what hashing the state walks over.
    pub(super) fn size(&self) -> u64 {
        self.domain_states.values().map(DomainState::size).sum()
    }

    /// Checks every invariant around one entry.
    pub(super) fn check(&mut self, seen: &Applied<'_>, findings: &mut Findings) {
        self.now = seen.shard.now();
        findings.figures.entries_checked += 1;
        findings.figures.refused += u64::from(seen.outcome.is_err());
        self.checked += 1;
        if self.entries.len() == self.options.entries_kept {
            self.entries.pop_front();
        }
        self.entries.push_back((seen.entry.clone(), seen.outcome.clone()));
        let target = seen.entry.request.domain;
        let part = match &seen.entry.request.command {
            Command::Move(part) => Some(part),
            _ => None,
        };
        // What comes along with a move happened elsewhere.
        if part.is_none() {
            seen.events.iter().for_each(|event| findings.figures.count(event));
        }
        if self.blind {
            return;
        }
        if let Some(part) = part {
            let found = self.step_of_a_move(seen, part, findings);
            found.into_iter().for_each(|verdict| self.report(seen, target, verdict, findings));
            return;
        }
        let crossings = findings.crossings.follow(seen, &mut findings.figures);
        if !self.domain_states.contains_key(&target)
            && seen.shard.whereabouts(target) == Whereabouts::Here
            && let Some(domain_state) = DomainState::new(seen.shard, target, self.options)
        {
            match findings.moves.is_new(target, seen.shard.id()) {
                Ok(()) => drop(self.domain_states.insert(target, domain_state)),
                Err(verdict) => self.report(seen, target, verdict, findings),
            }
        }
        // In turn, so that each domain is looked at though nobody has business in it.
        let every = u64::from(self.options.others_every.max(1));
        let turn = self.checked.is_multiple_of(every).then(|| {
            let at = (self.checked / every) % (self.domain_states.len() as u64).max(1);
            usize::try_from(at).unwrap_or_default()
        });
        let mut verdicts = Vec::new();
        for (place, (domain, domain_state)) in self.domain_states.iter_mut().enumerate() {
            let own = *domain == target;
            if own || domain_state.is_concerned(seen) || turn == Some(place) {
                verdicts.extend(
                    domain_state.check(seen, &mut findings.figures).map(|verdict| (*domain, verdict)),
                );
            }
        }
        for what in crossings {
            self.report(seen, target, Verdict { promise: "R-17", seen: what }, findings);
        }
        for (domain, verdict) in verdicts {
            self.report(seen, domain, verdict, findings);
        }
    }

    /// A domain comes or goes, or is about to. Nothing else happens in such an entry.
    fn step_of_a_move(
        &mut self,
        seen: &Applied<'_>,
        part: &MovePart,
        findings: &mut Findings,
    ) -> Vec<Verdict> {
        if seen.outcome.is_err() {
            return Vec::new();
        }
        let domain = seen.entry.request.domain;
        let here = self.domain_states.contains_key(&domain);
        let (turn, mut found) = findings.moves.follow(seen, part, here, &mut findings.figures);
        match turn {
            Turn::None => {}
            Turn::Blind => self.blind(),
            Turn::Arrived(domain_state) => drop(self.domain_states.insert(domain, *domain_state)),
            Turn::Rests => {
                let mut domain_state = self.domain_states.remove(&domain).expect("it is here");
                found.extend(changed("rests", domain, &domain_state.rests(seen.shard)));
                findings.moves.rests(domain, domain_state, &mut findings.figures);
            }
        }
        found
    }

    fn report(&self, seen: &Applied<'_>, domain: DomainId, verdict: Verdict, findings: &mut Findings) {
        let Verdict { promise, seen: what } = verdict;
        let (mut text, mut events) = (what, Vec::new());
        if findings.has_room() {
            if let Some(domain_state) = self.domain_states.get(&domain) {
                events = domain_state.events_about(&text);
            }
            text = format!("{text}\n  entry {:?} answered {:?}", seen.entry, seen.outcome);
        }
        findings.add(Broken {
            promise,
            shard: seen.shard.id(),
            position: seen.entry.position,
            at: seen.shard.now(),
            node: seen.node,
            text,
            events,
        });
    }

    /// The last events of the entities that a text names.
    pub(super) fn events_about(&self, text: &str) -> Vec<Event> {
        self.domain_states.values().flat_map(|domain_state| domain_state.events_about(text)).collect()
    }

    /// What was applied at a position, as far as it is still known.
    pub(super) fn describe(&self, position: Position) -> String {
        let found = self.entries.binary_search_by_key(&position, |(entry, _)| entry.position);
        let Some((entry, outcome)) = found.ok().and_then(|at| self.entries.get(at)) else {
            return "too long ago to be known in full".to_owned();
        };
        let events: Vec<_> =
            self.domain_states.values().flat_map(|domain_state| domain_state.events_at(position)).collect();
        format!("{entry:?} answered {outcome:?} with {events:?}")
    }

    /// How another replica's state differs from the first replica's, if both are at this index.
    pub(super) fn differences(&self, shard: &Shard, index: u64) -> String {
        let here = self.entries.back().is_some_and(|(entry, _)| entry.position.index == index);
        if !here || self.blind {
            return String::new();
        }
        let names: Vec<_> =
            self.domain_states.values().flat_map(|domain_state| domain_state.differences(shard)).collect();
        if names.is_empty() {
            ", in nothing that a picture shows".to_owned()
        } else {
            format!(", in {}", names.join(", "))
        }
    }
}
