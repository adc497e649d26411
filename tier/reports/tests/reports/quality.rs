//! The scores of quality reviews count when their conversations ended, and follow appeals and deletions.

use crate::harness::{DOMAIN, Shop, shops};
use crate::support::{lines, query};
use messages::ConversationId;
use messages::organisation::team_changes;
use messages::reporting::facts::{self, quality_scores};
use quality_scores::QualityScore as Score;
use reports::Dimension::{Agent, Team};
use reports::Measure::{
    Appeals, CriticalFailures, QualityPassRate, QualityReviews, QualityScore, ReviewsRescored,
};
use reports::{Dimension, Query, Rights};

const ANA: &str = "agent_1_1";
const BEN: &str = "agent_1_2";

fn by(grouping: Dimension) -> Query {
    let measures =
        [QualityReviews, QualityScore, QualityPassRate, CriticalFailures, Appeals, ReviewsRescored];
    query(&measures, &[grouping])
}

fn passed<'a>(conversation: &'a ConversationId, review: &'a str, agent: &'a str, ended_at: i64) -> Score<'a> {
    Score {
        review,
        domain: DOMAIN,
        conversation,
        agent,
        queue: "a",
        channel: "chat",
        ended_at,
        basis_points: 10_000,
        is_passed: true,
        has_critical_failure: false,
        is_appealed: false,
        is_rescored: false,
    }
}

async fn rows(shop: &Shop, rights: &Rights, grouping: Dimension) -> Vec<String> {
    let mut rows = lines(&shop.ask_as(rights, &by(grouping)).await);
    rows.sort();
    rows
}

#[tokio::test]
async fn an_appeal_a_deletion_and_the_expiry_correct_the_figures() {
    for shop in shops().await {
        let (id, all) = (ConversationId::from("one".to_owned()), Rights::whole(DOMAIN));
        let first = passed(&id, "first", ANA, shop.at(10));
        let second = passed(&id, "second", ANA, shop.at(20));
        let failed = Score { basis_points: 0, is_passed: false, has_critical_failure: true, ..second };
        shop.at(7_200);
        change!(shop, quality_scores::set(&first)).unwrap();
        change!(shop, quality_scores::set(&failed)).unwrap();
        assert_eq!(rows(&shop, &all, Agent).await, ["agent_1_1: 2 0.5 0.5 1 0 0"]);

        let rescored = Score { basis_points: 8_000, is_appealed: true, is_rescored: true, ..second };
        change!(shop, quality_scores::set(&rescored)).unwrap();
        assert_eq!(rows(&shop, &all, Agent).await, ["agent_1_1: 2 0.9 1 0 1 1"]);

        change!(shop, quality_scores::remove(&id, "first")).unwrap();
        assert_eq!(rows(&shop, &all, Agent).await, ["agent_1_1: 1 0.8 1 0 1 1"]);
        shop.assert_aggregates_equal_rebuilt_ones().await;

        facts::expire(&shop.store, DOMAIN, second.ended_at + 1).await.unwrap();
        assert_eq!(rows(&shop, &all, Agent).await, [""; 0]);
        assert!(!quality_scores::exist_in(&shop.store, DOMAIN).await.unwrap());
    }
}

#[tokio::test]
async fn a_score_belongs_to_the_team_that_its_agent_was_in_when_the_conversation_ended() {
    for shop in shops().await {
        let (id, all) = (ConversationId::from("one".to_owned()), Rights::whole(DOMAIN));
        shop.at(0);
        change!(shop, team_changes::record(ANA, "north")).unwrap();
        let ended_at = shop.at(10);
        shop.at(20);
        change!(shop, team_changes::record(ANA, "south")).unwrap();
        shop.at(30);
        change!(shop, quality_scores::set(&passed(&id, "first", ANA, ended_at))).unwrap();
        change!(shop, quality_scores::set(&passed(&id, "second", BEN, ended_at))).unwrap();
        assert_eq!(rows(&shop, &all, Team).await, [": 1 1 1 0 0 0", "north: 1 1 1 0 0 0"]);

        let lead_of = |team: &str| Rights { teams: Some(vec![team.into()]), ..all.clone() };
        assert_eq!(rows(&shop, &lead_of("north"), Agent).await, ["agent_1_1: 1 1 1 0 0 0"]);
        assert_eq!(rows(&shop, &lead_of("south"), Agent).await, [""; 0]);
        let ben = Rights { agent: Some(BEN.into()), ..all.clone() };
        assert_eq!(rows(&shop, &ben, Agent).await, ["agent_1_2: 1 1 1 0 0 0"]);
    }
}
