//! Revocations and audit trails. Each account has its own, so that none can fill another's; `None` is the cluster.

use crate::{Act, Tokens};
use routing::{AccountId, Rejected};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};

/// Either list fits into one answer.
const REVOCATIONS_MAX: usize = 10_000;
const ACTS_MAX: usize = 2_000;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Access {
    /// With the wall time of the revocation.
    pub(crate) revoked: BTreeMap<Option<AccountId>, BTreeMap<Tokens, u64>>,
    /// With their wall times, oldest first.
    pub(crate) acts: BTreeMap<Option<AccountId>, VecDeque<(u64, Act)>>,
}

impl Access {
    pub(super) fn revoke(
        &mut self,
        account: Option<AccountId>,
        tokens: &Tokens,
        wall_ms: u64,
    ) -> Result<(), Rejected> {
        let revoked = self.revoked.entry(account).or_default();
        // Only for room: a clock that jumps ahead should bring no token back.
        if revoked.len() >= REVOCATIONS_MAX {
            revoked.retain(|_, at_ms| wall_ms.saturating_sub(*at_ms) < Tokens::REVOKED_FOR_MS);
        }
        if revoked.len() >= REVOCATIONS_MAX && !revoked.contains_key(tokens) {
            let (what, remedy) = ("revocations".to_owned(), "retire the tokens' key instead".to_owned());
            return Err(Rejected::Full { what, limit: REVOCATIONS_MAX as u64, remedy });
        }
        let at_ms = revoked.entry(tokens.clone()).or_default();
        *at_ms = wall_ms.max(*at_ms);
        Ok(())
    }

    pub(crate) fn is_revoked(&self, account: Option<AccountId>, id: &str, name: &str, issued_s: u64) -> bool {
        [None, account].iter().filter_map(|of| self.revoked.get(of)).any(|revoked| {
            revoked.contains_key(&Tokens::Id(id.to_owned()))
                || revoked.get(&Tokens::Name(name.to_owned())).is_some_and(|at_ms| issued_s <= at_ms / 1_000)
        })
    }

    pub(super) fn record(&mut self, account: Option<AccountId>, act: &Act, wall_ms: u64) {
        let acts = self.acts.entry(account).or_default();
        if acts.len() >= ACTS_MAX {
            acts.pop_front();
        }
        acts.push_back((wall_ms, act.clone()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWN: Option<AccountId> = Some(AccountId(1));
    const OTHER: Option<AccountId> = Some(AccountId(2));

    #[test]
    fn a_revocation_stays_within_its_account_and_spares_later_tokens() {
        let mut access = Access::default();
        access.revoke(OWN, &Tokens::Name("ivr".into()), 10_500).unwrap();
        access.revoke(OWN, &Tokens::Id("a".into()), 10_500).unwrap();
        access.revoke(None, &Tokens::Id("b".into()), 10_500).unwrap();
        for (account, id, name, issued_s, revoked) in [
            (OWN, "x", "ivr", 10, true),
            (OWN, "x", "ivr", 11, false),
            (OWN, "a", "bot", 11, true),
            (OTHER, "a", "ivr", 10, false),
            (None, "a", "ivr", 10, false),
            (OTHER, "b", "bot", 10, true),
        ] {
            assert_eq!(
                access.is_revoked(account, id, name, issued_s),
                revoked,
                "{account:?} {id} {name} {issued_s}"
            );
        }
    }

    #[test]
    fn a_full_list_refuses_until_its_tokens_have_expired() {
        let mut access = Access::default();
        (0..REVOCATIONS_MAX).for_each(|id| access.revoke(OWN, &Tokens::Id(id.to_string()), 0).unwrap());
        let more = Tokens::Id("more".into());
        assert!(matches!(access.revoke(OWN, &more, Tokens::REVOKED_FOR_MS - 1), Err(Rejected::Full { .. })));
        assert_eq!(access.revoke(OTHER, &more, 1), Ok(()));
        assert_eq!(access.revoke(OWN, &more, Tokens::REVOKED_FOR_MS), Ok(()));
    }
}
