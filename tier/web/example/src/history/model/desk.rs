//! An agent's day: a shift, its pauses, and the conversations that it holds.

use super::calendar::{Day, HOUR_MS, MINUTE_MS, day_number};
use super::random::Random;
use super::{Agent, Centre};
use jiff::civil::Date;
use messages::Result;
use planning::schedule::{Break, BreakKind, Shift};
use reports::history::{CAPACITY, Presence};
use workforce::forecasts::calendar::QUARTER_MS;
use workforce::schedules::period;

/// Conversations at once.
pub(super) const PLACES: usize = 2;
/// The points that each of them takes.
pub(crate) const WEIGHT: i64 = CAPACITY / PLACES as i64;
const SHIFT_MS: i64 = 7 * HOUR_MS;
/// The starts of a team's shifts, after the opening.
const SHIFTS: [i64; 3] = [0, 6 * HOUR_MS, 2 * HOUR_MS + 30 * MINUTE_MS];
/// The minutes into a shift at which the first team's break, lunch and second break are due.
const PAUSES_AFTER: [i64; 3] = [100, 200, 310];
/// The part of all shifts' places that conversations take, if each of them reaches an agent.
const LOAD: f64 = 0.27;
/// Of seven days.
const WORKING_DAYS: f64 = 5.5;
/// The times that agents take, against the mean.
const PACES: [f64; 7] = [1.0, 1.15, 0.85, 0.95, 1.3, 0.75, 1.0];

/// A time without new conversations. The agent finishes those that it has before it goes.
struct Pause {
    reason: &'static str,
    due_at: i64,
    starts_at: i64,
    length_ms: i64,
}

impl Pause {
    fn new(reason: &'static str, due_at: i64, length_ms: i64) -> Self {
        Self { reason, due_at, starts_at: due_at, length_ms }
    }

    fn ends_at(&self) -> i64 {
        self.starts_at + self.length_ms
    }
}

pub(super) struct Desk<'a> {
    pub(super) agent: &'a Agent,
    pub(super) handling_ms: i64,
    starts_at: i64,
    /// In order. The last is the end of the shift.
    pauses: Vec<Pause>,
    ends_at: i64,
    /// For each place.
    free_at: [i64; PLACES],
    last_offer_at: i64,
}

/// The desks of the agents who work on a day.
pub(super) fn roster<'a>(centre: &'a Centre, day: &Day, random: &mut Random) -> Vec<Desk<'a>> {
    let places_a_day = (centre.agents.len() * PLACES) as f64 * WORKING_DAYS / 7.0;
    let handling_ms = LOAD * places_a_day * SHIFT_MS as f64 / f64::from(centre.conversations_a_day.max(1));
    let handling_ms = handling_ms.min(12.0 * MINUTE_MS as f64);
    let working = centre.agents.iter().enumerate().filter(|(number, _)| works(*number, day));
    working.map(|(number, agent)| Desk::new(agent, number, day, handling_ms, random)).collect()
}

/// The shifts of a day as a planner would have published them, each with its agent's id.
pub(crate) fn planned_shifts(centre: &Centre, date: Date) -> Result<Vec<(String, Shift)>> {
    let day = Day::new(centre, date)?;
    let working = centre.agents.iter().enumerate().filter(|(number, _)| works(*number, &day));
    Ok(working.map(|(number, agent)| (agent.id.clone(), planned_shift(number, &day))).collect())
}

fn planned_shift(number: usize, day: &Day) -> Shift {
    let starts_at = day.opens_at + SHIFTS[number % SHIFTS.len()];
    let pause = |kind, after_minutes: i64, minutes: i64| {
        let due_at = starts_at + pause_delay_ms(number) + after_minutes * MINUTE_MS;
        // Agents finish their conversations first, so this rounds up sooner than down.
        let start = (due_at + 10 * MINUTE_MS) / QUARTER_MS * QUARTER_MS;
        Break { period: period(start..start + minutes * MINUTE_MS), kind, is_paid: kind == BreakKind::Break }
    };
    let breaks = vec![
        pause(BreakKind::Break, PAUSES_AFTER[0], 15),
        pause(BreakKind::Lunch, PAUSES_AFTER[1], 30),
        pause(BreakKind::Break, PAUSES_AFTER[2], 15),
    ];
    Shift { period: period(starts_at..starts_at + SHIFT_MS), breaks }
}

/// Teams take their pauses in turn.
fn pause_delay_ms(number: usize) -> i64 {
    (number / SHIFTS.len() % 3) as i64 * 25 * MINUTE_MS
}

fn works(number: usize, day: &Day) -> bool {
    let team = number / SHIFTS.len();
    let turn = day_number(day.date).unsigned_abs() as usize;
    match day.weekday() {
        5.. => (team + turn).is_multiple_of(2),
        _ if day.is_bad => team % 3 != 2,
        _ => !(number + turn).is_multiple_of(11),
    }
}

impl<'a> Desk<'a> {
    fn new(agent: &'a Agent, number: usize, day: &Day, handling_ms: f64, random: &mut Random) -> Self {
        let starts_at = day.opens_at + SHIFTS[number % SHIFTS.len()];
        let ends_at = starts_at + SHIFT_MS;
        let turn_ms = pause_delay_ms(number);
        let last_reason = if random.chance(0.3) { "meeting" } else { "break" };
        let mut pause = |reason, after_minutes: i64, minutes: i64| {
            let due_at = starts_at + turn_ms + after_minutes * MINUTE_MS + random.between(0..5 * MINUTE_MS);
            Pause::new(reason, due_at, minutes * MINUTE_MS + random.between(0..5 * MINUTE_MS))
        };
        let pauses = vec![
            pause("break", PAUSES_AFTER[0], 8),
            pause("lunch", PAUSES_AFTER[1], 28),
            pause(last_reason, PAUSES_AFTER[2], 10),
            Pause::new("", ends_at, 0),
        ];
        Self {
            agent,
            handling_ms: (handling_ms * PACES[number % PACES.len()]) as i64,
            starts_at,
            pauses,
            ends_at,
            free_at: [starts_at; PLACES],
            last_offer_at: starts_at,
        }
    }

    /// The first moment from `at` on when it can be offered a conversation. None after its shift.
    pub(super) fn next_free(&self, at: i64) -> Option<i64> {
        let mut at = at.max(self.free_at[self.first_free_place()]).max(self.last_offer_at);
        for pause in &self.pauses {
            if (pause.due_at..pause.ends_at()).contains(&at) {
                at = pause.ends_at();
            }
        }
        Some(at).filter(|at| *at < self.ends_at)
    }

    pub(super) fn idle_from(&self) -> i64 {
        self.free_at.into_iter().max().unwrap_or(self.starts_at)
    }

    /// Takes a place from a moment that [`Self::next_free`] has given.
    pub(super) fn take(&mut self, offered_at: i64, until: i64) {
        self.free_at[self.first_free_place()] = until;
        self.last_offer_at = offered_at;
        for pause in self.pauses.iter_mut().filter(|pause| pause.due_at > offered_at) {
            pause.starts_at = pause.starts_at.max(until);
        }
    }

    fn first_free_place(&self) -> usize {
        (0..PLACES).min_by_key(|place| self.free_at[*place]).unwrap_or_default()
    }

    /// The spans of its shift, up to a moment.
    pub(super) fn presence(&self, until: i64) -> Vec<Presence> {
        let mut spans = Vec::new();
        let mut began_at = self.starts_at;
        for pause in &self.pauses {
            let changes = [
                ("available", "", pause.due_at),
                ("draining", "", pause.starts_at),
                ("unavailable", pause.reason, pause.ends_at()),
            ];
            for (intent, reason, ended_at) in changes {
                let ended_at = ended_at.min(until);
                if ended_at > began_at {
                    spans.push(Presence::past(&self.agent.id, intent, reason, began_at..ended_at));
                    began_at = ended_at;
                }
            }
        }
        spans
    }
}
