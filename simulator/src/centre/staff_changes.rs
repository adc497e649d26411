//! The schedule of agents' breaks, sign-ins and lost sockets.

use super::desk::{Change, DeskHandle};
use super::profile::{Changes, Profile};
use rand::RngExt;
use rand::distr::Distribution;
use rand::distr::weighted::WeightedIndex;
use rand_chacha::ChaCha8Rng;
use rand_distr::Exp;
use std::collections::VecDeque;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};

/// One in so many agents is on a break at most, so that changes of status cause no shortage of staff.
const AGENTS_PER_BREAK: usize = 20;

/// A Poisson process for the profile's duration. At its end, all agents come back from their breaks.
pub(super) async fn play(profile: &Profile, desks: &[DeskHandle], speed: f64, mut random: ChaCha8Rng) {
    let Changes { statuses, sign_ins, reconnects } = profile.changes;
    let kinds = [(Change::TakeBreak, statuses), (Change::SignIn, sign_ins), (Change::Reconnect, reconnects)];
    let rates = kinds.map(|(_, rate)| rate * speed);
    let (Ok(choice), Ok(gaps)) = (WeightedIndex::new(rates), Exp::new(rates.iter().sum::<f64>())) else {
        return;
    };
    let (mut due, end) = (Instant::now(), Instant::now() + profile.duration);
    let (mut working, mut resting) = (Vec::from_iter(desks), VecDeque::new());
    loop {
        due += Duration::from_secs_f64(gaps.sample(&mut random).min(1e9));
        sleep_until(due.min(end)).await;
        if due >= end {
            break;
        }
        let (desk, change) = match kinds[choice.sample(&mut random)].0 {
            Change::TakeBreak if resting.len() * AGENTS_PER_BREAK >= desks.len() => {
                working.extend(resting.pop_front());
                (working[working.len() - 1], Change::EndBreak)
            }
            Change::TakeBreak => {
                let desk = working.swap_remove(random.random_range(0..working.len()));
                resting.push_back(desk);
                (desk, Change::TakeBreak)
            }
            other => (&desks[random.random_range(0..desks.len())], other),
        };
        let _ = desk.try_send(change);
    }
    for desk in resting {
        let _ = desk.try_send(Change::EndBreak);
    }
}
