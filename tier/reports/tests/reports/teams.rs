//! Facts count for the team that their agent was in at the time.

use crate::harness::{DOMAIN, shops};
use crate::support::{lines, query};
use messages::conversations::routing_events::Change;
use messages::organisation::team_changes;
use reports::Dimension::{Agent, Team};
use reports::Measure::{Answered, PresenceMs};
use reports::Rights;

const ANA: &str = "agent_1_1";
const BEN: &str = "agent_1_2";

#[tokio::test]
async fn a_move_splits_an_agents_time_and_work_at_that_moment() {
    for shop in shops().await {
        for (agent, queue) in [(ANA, "a"), (BEN, "b")] {
            shop.add_agent(agent, queue).await;
            shop.set_presence(agent, "available", 0).await;
        }
        change!(shop, team_changes::record(ANA, "north")).unwrap();
        let (first, second, third) = (shop.queued("a").await, shop.queued("a").await, shop.queued("b").await);
        shop.decide(&first, Change::Assigned(ANA.into()), shop.at(10)).await;
        shop.decide(&third, Change::Assigned(BEN.into()), shop.at(10)).await;
        shop.at(90);
        change!(shop, team_changes::record(ANA, "south")).unwrap();
        shop.decide(&second, Change::Assigned(ANA.into()), shop.at(100)).await;
        shop.at(120);

        let by_team = query(&[Answered, PresenceMs], &[Team]);
        let mut rows = lines(&shop.ask(&by_team).await);
        rows.sort();
        assert_eq!(rows, [": 1 120000", "north: 1 90000", "south: 1 30000"]);

        let by_agent = query(&[Answered, PresenceMs], &[Agent]);
        let lead = Rights { teams: Some(vec!["north".into()]), ..Rights::whole(DOMAIN) };
        let expected = ["agent_1_1: 1 90000", "agent_1_2: 1 120000"];
        assert_eq!(lines(&shop.ask_as(&lead, &by_agent).await), expected[..1]);
        let with_queue = Rights { queues: Some(vec!["b".into()]), ..lead.clone() };
        assert_eq!(lines(&shop.ask_as(&with_queue, &by_agent).await), expected);
        let with_own_work = Rights { own_agent: Some(BEN.into()), ..lead };
        assert_eq!(lines(&shop.ask_as(&with_own_work, &by_agent).await), expected);
        shop.assert_aggregates_equal_rebuilt_ones().await;
    }
}
