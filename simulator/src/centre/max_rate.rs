//! Searches for the highest sustainable rate. It doubles or halves the rate until a stage's result changes, then
//! bisects.

const STAGES_MAX: usize = 12;
/// The search ends when the speed that broke is within this factor of the one that held.
const PRECISION: f64 = 1.1;

#[derive(Default)]
pub(super) struct Search {
    held: Option<f64>,
    broken: Option<f64>,
    stages: usize,
}

impl Search {
    /// Takes a stage's result, and gives the next speed.
    pub(super) fn after(&mut self, speed: f64, has_held: bool) -> Option<f64> {
        *(if has_held { &mut self.held } else { &mut self.broken }) = Some(speed);
        self.stages += 1;
        let next = match (self.held, self.broken) {
            (Some(held), Some(broken)) => (broken > held * PRECISION).then(|| (held * broken).sqrt()),
            _ => Some(if has_held { speed * 2.0 } else { speed / 2.0 }),
        };
        // A centre that breaks at an eighth of its load has no limit worth finding.
        next.filter(|next| self.stages < STAGES_MAX && *next >= 0.125)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn speeds(limit: f64) -> Vec<f64> {
        let mut search = Search::default();
        std::iter::successors(Some(1.0), |speed| search.after(*speed, *speed <= limit)).collect()
    }

    #[test]
    fn the_search_ends_within_a_tenth_of_the_limit() {
        for limit in [0.13, 0.6, 1.0, 1.5, 7.0, 100.0] {
            let found = speeds(limit).into_iter().filter(|speed| *speed <= limit).fold(0.0, f64::max);
            assert!(found * PRECISION >= limit, "{found} for {limit}");
        }
    }

    #[test]
    fn the_search_ends_without_a_limit() {
        assert_eq!(speeds(0.0), [1.0, 0.5, 0.25, 0.125]);
        assert_eq!(speeds(f64::MAX).len(), STAGES_MAX);
    }
}
