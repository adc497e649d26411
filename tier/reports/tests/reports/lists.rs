use crate::harness::{DOMAIN, NOW, Shop, draft, shops};
use crate::support::{PastLeg, SECOND, TODAY, end, filter, lines, period, query, wait};
use messages::DAY_MS;
use messages::accounts::domains;
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::Change;
use messages::conversations::{agent_actions, tags};
use messages::maintenance::erasure;
use messages::reporting::facts::legs::Cause;
use messages::reporting::facts::offers::{self, Offer, Outcome};
use reports::Dimension::{HourOfDay, Queue, Tag};
use reports::Measure::{Abandoned, AgentMessages, Arrived, Declined, InTime};
use reports::rows::{self, Cell, List, RowQuery};
use reports::{Language, Measure, Rights};

fn today() -> RowQuery {
    RowQuery::new(period(TODAY, TODAY, "UTC"))
}

impl Shop {
    /// Some columns of all pages.
    async fn list(&self, rights: &Rights, list: List, mut query: RowQuery, columns: &[&str]) -> Vec<String> {
        let all = list.columns(Language::ENGLISH);
        let show = |cells: &[Cell], id: &str| match &cells[all.iter().position(|it| it.id == id).unwrap()] {
            Cell::Empty => "-".to_owned(),
            Cell::Text(text) | Cell::Word(text) => text.clone(),
            Cell::Count(number) | Cell::Ms(number) | Cell::Time(number) => number.to_string(),
            Cell::Flag(flag) => flag.to_string(),
            Cell::Link(_) => "link".to_owned(),
        };
        let mut lines = Vec::new();
        loop {
            let page = rows::page(&self.store, rights, list, &query, Language::ENGLISH).await.unwrap();
            for row in page.rows {
                lines.push(columns.iter().map(|id| show(&row.cells, id)).collect::<Vec<_>>().join("|"));
            }
            query.cursor = page.next;
            if query.cursor.is_none() {
                return lines;
            }
        }
    }
}

#[tokio::test]
async fn a_row_has_its_customer_until_erasure_and_rights_hold_behind_every_figure() {
    for shop in shops().await {
        let settings = domains::Settings { tags: vec!["late".into(), "vip".into()], ..Default::default() };
        change!(shop, domains::configure(DOMAIN, settings.clone())).unwrap();
        let thread = shop.queued("a").await;
        let offer = Offer { id: "1".into(), agent: "ben".into(), queue: Some("a".into()) };
        shop.decide(&thread, Change::Offered(offer), shop.at(1)).await;
        change!(
            shop,
            offers::end(
                DOMAIN,
                offers::End { id: "1", routing: "", outcome: Outcome::Declined, reason: "" },
                shop.at(2)
            )
        )
        .unwrap();
        shop.decide(&thread, Change::Assigned("ana".into()), shop.at(3)).await;
        change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("yes"))).unwrap();
        change!(shop, agent_actions::note(&thread.conversation, "Ana", draft("a note"))).unwrap();
        shop.decide(&thread, wait("b", Cause::default()), shop.at(5)).await;
        shop.decide(&thread, Change::Assigned("eva".into()), shop.at(6)).await;
        assert_eq!(lines(&shop.ask(&query(&[Arrived], &[Tag])).await), [": 2"]);
        change!(shop, tags::change(&thread.conversation, &settings.tags, &[])).unwrap();
        shop.decide(&thread, end(Ending::Completed), shop.at(10)).await;

        let whole = Rights::whole(DOMAIN);
        let columns = [
            "customer_name",
            "conversation",
            "notes",
            "agent",
            "outcome",
            "tags",
            "conversation_duration_ms",
        ];
        assert_eq!(
            shop.list(&whole, List::Legs, today(), &columns).await,
            [
                "Visitor #1|link|a note|ana|transferred|late, vip|10000",
                "Visitor #1|link|-|eva|completed|late, vip|10000"
            ]
        );
        let hidden = RowQuery { hides_customers: true, ..today() };
        assert_eq!(
            shop.list(&whole, List::Legs, hidden, &["customer_name", "customer_id", "notes"]).await,
            ["-|-|-"; 2]
        );
        assert_eq!(
            shop.list(&whole, List::Traffic, today(), &["direction", "queue", "reply_ms", "customer_name"])
                .await,
            ["inbound|a|-|Visitor #1", "outbound|a|3000|Visitor #1"]
        );

        let behind = |measure| RowQuery { measure: Some(measure), ..today() };
        let (ben, of_b) = (
            Rights { agent: Some("ben".into()), ..whole.clone() },
            Rights { queues: Some(vec!["b".into()]), ..whole.clone() },
        );
        assert_eq!(shop.list(&whole, List::Legs, behind(Declined), &["agent"]).await, ["ana"]);
        assert_eq!(shop.list(&whole, List::Traffic, behind(AgentMessages), &["author"]).await, ["agent"]);
        for measure in Measure::ALL {
            assert_eq!(
                shop.list(&ben, measure.list(), behind(*measure), &["agent"]).await,
                [""; 0],
                "{measure:?}"
            );
            assert!(
                shop.list(&of_b, List::Legs, behind(*measure), &["queue"])
                    .await
                    .iter()
                    .all(|queue| queue == "b")
            );
        }

        change!(shop, erasure::erase(&thread.contact)).unwrap();
        assert_eq!(
            shop.list(&whole, List::Legs, today(), &columns).await,
            ["-|-|-|ana|transferred|late, vip|10000", "-|-|-|eva|completed|late, vip|10000"]
        );
        let by_tag = shop.ask(&query(&[Arrived], &[Tag])).await;
        assert_eq!(
            (lines(&by_tag), by_tag.totals),
            (vec!["late: 2".to_owned(), "vip: 2".to_owned()], vec![Some(2.0)])
        );
        shop.assert_aggregates_equal_rebuilt_ones().await;
    }
}

#[tokio::test]
async fn pages_have_each_leg_once_and_in_order() {
    for shop in shops().await {
        // Three at a time, 13 hours apart. Each is known by its wait.
        let leg = |number: i64| PastLeg {
            at: NOW - 20 * DAY_MS + number / 3 * 13 * 3_600_000,
            wait_ms: number * SECOND,
            queue: ["a", "b"][number as usize % 2].into(),
            agent: ["", "ana", "ana"][number as usize % 3].into(),
            target_ms: Some(20 * SECOND),
            ..PastLeg::default()
        };
        shop.add_past(&(0..60).map(leg).collect::<Vec<_>>()).await;
        let month = RowQuery { limit: Some(7), ..RowQuery::new(period("2026-12-20", TODAY, "UTC")) };
        let check = async |query: RowQuery, is_kept: fn(&i64) -> bool| {
            let waits =
                async |query| shop.list(&Rights::whole(DOMAIN), List::Legs, query, &["wait_ms"]).await;
            let mut expected: Vec<String> =
                (0..60).filter(is_kept).map(|number| (number * SECOND).to_string()).collect();
            assert_eq!(waits(query.clone()).await, expected);
            expected.reverse();
            assert_eq!(waits(RowQuery { is_newest_first: true, ..query }).await, expected);
        };
        check(month.clone(), |_| true).await;
        check(RowQuery { measure: Some(InTime), ..month.clone() }, |number| number % 3 > 0 && *number <= 20)
            .await;
        let filters = vec![filter(Queue, &["a"])];
        check(RowQuery { measure: Some(Abandoned), filters, ..month.clone() }, |number| number % 6 == 0)
            .await;
        let filters = vec![filter(HourOfDay, &["21", "10"])];
        check(RowQuery { filters, ..month.clone() }, |number| (3..9).contains(number)).await;

        let damaged = RowQuery { cursor: Some("1~x~y".into()), ..month };
        let refusal =
            rows::page(&shop.store, &Rights::whole(DOMAIN), List::Legs, &damaged, Language::ENGLISH).await;
        assert!(refusal.unwrap_err().to_string().contains("start again"));
    }
}

#[tokio::test]
async fn messages_have_the_keys_of_their_leg_and_an_open_leg_has_its_first_reply() {
    for shop in shops().await {
        for (number, (queue, agent)) in (0..).zip([("a", "ana"), ("b", "ben"), ("a", "eva")]) {
            shop.at(number * 10);
            let thread = shop.queued(queue).await;
            shop.decide(&thread, Change::Assigned(agent.into()), shop.at(number * 11 + 1)).await;
            change!(shop, agent_actions::answer(&thread.conversation, agent, draft("yes"))).unwrap();
        }
        let whole = Rights::whole(DOMAIN);
        assert_eq!(
            shop.list(&whole, List::Legs, today(), &["first_reply_ms"]).await,
            ["1000", "2000", "3000"]
        );
        assert_eq!(shop.totals(&[Measure::FirstReplyMeanMs]).await, "2000");

        let one_by_one = || RowQuery { limit: Some(1), ..today() };
        let of_a = Rights { queues: Some(vec!["a".into()]), ..whole.clone() };
        assert_eq!(
            shop.list(&of_a, List::Traffic, one_by_one(), &["agent"]).await,
            ["ana", "ana", "eva", "eva"]
        );
        let ben = Rights { agent: Some("ben".into()), ..whole };
        assert_eq!(shop.list(&ben, List::Traffic, one_by_one(), &["queue"]).await, ["b", "b"]);
    }
}
