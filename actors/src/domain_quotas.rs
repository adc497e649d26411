//! Concurrency quotas that keep a busy domain from starving the others.

use routing::DomainId;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A domain may hold at most this many times as many places as are free. Of `n` domains that take all they get, each has
/// `4 / (4 n + 1)` of the places: one has four fifths, two have four ninths each, and some stay free.
///
/// A. K. Choudhury, E. L. Hahne, "Dynamic queue length thresholds for shared-memory packet switches", IEEE/ACM Transactions
/// on Networking 6(2), 1998, where it is called alpha.
const PER_FREE_PLACE: usize = 4;

/// Slots for concurrent work. None is reserved. The more slots are free, the more a domain may hold, and a domain that
/// holds none gets one as long as any is free. With fewer than five slots, one domain may take all.
#[derive(Debug)]
pub struct DomainQuotas {
    places: usize,
    held: Mutex<Held>,
}

/// Places that are taken.
#[derive(Debug, Default)]
struct Held {
    all: usize,
    /// Only of domains that hold any.
    by: BTreeMap<DomainId, usize>,
}

/// Why there is no place.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoPlace {
    /// All of them are taken: so many.
    Full(usize),
    /// This domain has its share; what is free is for others.
    Share(DomainId),
}

impl DomainQuotas {
    /// So many places, all of them free.
    #[must_use]
    pub fn new(places: usize) -> Arc<Self> {
        Arc::new(Self { places, held: Mutex::default() })
    }

    /// Takes a place for a domain; without one, for nobody, who has no share and is refused only when all are taken.
    ///
    /// # Errors
    /// See [`NoPlace`].
    pub fn take(self: &Arc<Self>, domain: Option<DomainId>) -> Result<Place, NoPlace> {
        let mut held = self.held();
        let free = self.places - held.all;
        if free == 0 {
            return Err(NoPlace::Full(self.places));
        }
        if let Some(domain) = domain {
            held.count(domain, free)?;
        }
        held.all += 1;
        Ok(Place { shares: Arc::clone(self), domain })
    }

    fn held(&self) -> MutexGuard<'_, Held> {
        self.held.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Held {
    /// Counts one more for a domain that may take one of so many free places.
    fn count(&mut self, domain: DomainId, free: usize) -> Result<(), NoPlace> {
        let own = self.by.get(&domain).copied().unwrap_or(0);
        if own >= free.saturating_mul(PER_FREE_PLACE) {
            return Err(NoPlace::Share(domain));
        }
        self.by.insert(domain, own + 1);
        Ok(())
    }
}

/// One of the places of [`DomainQuotas`]: free again when this is dropped.
#[derive(Debug)]
pub struct Place {
    shares: Arc<DomainQuotas>,
    domain: Option<DomainId>,
}

impl Place {
    /// Whose it is.
    #[must_use]
    pub fn domain(&self) -> Option<DomainId> {
        self.domain
    }

    /// Gives nobody's place to a domain, for what says only later whose it is. One that has a domain keeps it.
    ///
    /// # Errors
    /// [`NoPlace::Share`]; then it is still nobody's.
    pub fn give_to(&mut self, domain: DomainId) -> Result<(), NoPlace> {
        if self.domain.is_some() {
            return Ok(());
        }
        let mut held = self.shares.held();
        // As if it were taken only now: this one is among the free ones.
        let free = self.shares.places - held.all + 1;
        held.count(domain, free)?;
        self.domain = Some(domain);
        Ok(())
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut held = self.shares.held();
        held.all -= 1;
        if let Some(domain) = self.domain
            && let Some(own) = held.by.get_mut(&domain)
        {
            *own -= 1;
            if *own == 0 {
                held.by.remove(&domain);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FLOODS: DomainId = DomainId(1);
    const OTHER: DomainId = DomainId(2);

    /// All that a domain gets.
    fn flood(shares: &Arc<DomainQuotas>, domain: DomainId) -> Vec<Place> {
        std::iter::from_fn(|| shares.take(Some(domain)).ok()).collect()
    }

    #[test]
    fn one_that_floods_has_four_fifths_and_others_get_in() {
        let shares = DomainQuotas::new(1_000);
        let mut flooding = flood(&shares, FLOODS);
        assert_eq!(flooding.len(), 800);
        assert_eq!(shares.take(Some(FLOODS)).err(), Some(NoPlace::Share(FLOODS)));
        let others: Vec<Place> =
            (2..=100).map(|domain| shares.take(Some(DomainId(domain))).expect("a place")).collect();
        assert_eq!(others.len(), 99);
        assert!(shares.take(None).is_ok(), "nobody has no share");

        // Fewer are free now, so its share is less than it has: what comes back is for others.
        drop(flooding.pop());
        assert_eq!(shares.take(Some(FLOODS)).err(), Some(NoPlace::Share(FLOODS)));
        drop(flooding);
        assert_eq!(flood(&shares, FLOODS).len(), 721, "four fifths of the 901 that others leave");
    }

    #[test]
    fn two_that_flood_have_four_ninths_each() {
        let shares = DomainQuotas::new(900);
        let mut places = Vec::new();
        while let (Ok(one), Ok(two)) = (shares.take(Some(FLOODS)), shares.take(Some(OTHER))) {
            places.extend([one, two]);
        }
        assert_eq!(places.len(), 800);
        assert_eq!(shares.held().by, BTreeMap::from([(FLOODS, 400), (OTHER, 400)]));
    }

    #[test]
    fn of_few_places_one_domain_has_at_least_one() {
        let alone = |places| flood(&DomainQuotas::new(places), FLOODS).len();
        assert_eq!([1, 2, 3, 4, 5, 6, 10].map(alone), [1, 2, 3, 4, 4, 5, 8]);
    }

    #[test]
    fn there_are_never_more_than_all_and_what_is_given_back_is_forgotten() {
        let shares = DomainQuotas::new(100);
        let mut places: Vec<Place> = (1..=200).flat_map(|domain| flood(&shares, DomainId(domain))).collect();
        assert_eq!(places.len(), 100);
        assert_eq!(shares.take(Some(DomainId(201))).err(), Some(NoPlace::Full(100)));
        assert_eq!(shares.take(None).err(), Some(NoPlace::Full(100)));
        drop(places.pop());
        places.push(shares.take(Some(DomainId(201))).expect("the one that came back"));
        drop(places);
        let held = shares.held();
        assert_eq!((held.all, held.by.len()), (0, 0));
    }

    #[test]
    fn a_place_may_say_later_whose_it_is() {
        let shares = DomainQuotas::new(10);
        let flooding = flood(&shares, FLOODS);
        assert_eq!(flooding.len(), 8);
        let mut place = shares.take(None).expect("two are free");
        assert_eq!(place.give_to(FLOODS), Err(NoPlace::Share(FLOODS)));
        assert_eq!(place.domain(), None);
        assert_eq!(place.give_to(OTHER), Ok(()));
        assert_eq!(place.give_to(FLOODS), Ok(()), "it is another's already");
        assert_eq!(place.domain(), Some(OTHER));
        drop((place, flooding));
        assert_eq!(flood(&shares, FLOODS).len(), 8);
    }
}
