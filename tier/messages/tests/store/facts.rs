//! The reporting data that conversations and agents leave.

use crate::harness::{DOMAIN, NOW, Shop, draft, shops};
use messages::DAY_MS;
use messages::accounts::cluster_config::{self, Resource};
use messages::accounts::domains;
use messages::conversations::agent_actions;
use messages::conversations::conversation::{Ending, Stage};
use messages::conversations::routing_events::{Change, End, Wait};
use messages::conversations::threads::{self, Thread};
use messages::maintenance::erasure;
use messages::reporting::facts::legs::Cause;
use messages::reporting::facts::offers::{self, Offer, Outcome};
use messages::reporting::facts::{self, closed_hours, presence};

const MINUTE: i64 = 60_000;
const TABLES: [&str; 3] = ["leg", "offer", "traffic"];

fn wait(queue: &str, cause: Cause) -> Change {
    Change::Waiting(Wait { stage: Stage::Queued, queues: vec![queue.into()], cause })
}

fn offer(id: &str, agent: &str, queue: &str) -> Change {
    Change::Offered(Offer { id: id.into(), agent: agent.into(), queue: Some(queue.into()) })
}

fn end(ending: Ending) -> Change {
    Change::Ended(End { ending, ..End::default() })
}

impl Shop {
    /// Moves the clock to this many minutes after its start, and returns that time.
    fn at(&self, minutes: i64) -> i64 {
        self.clock.advance(NOW + minutes * MINUTE - self.clock.now());
        self.clock.now()
    }

    /// Two segments: Ana's desk is lost, and Ben completes it in another queue.
    async fn two_segments(&self) -> Thread {
        for (id, target_ms) in [("a", 20_000), ("b", 30_000)] {
            let queue = Resource { id: id.into(), target_ms: Some(target_ms), ..Resource::default() };
            change!(self, cluster_config::save(&queue)).unwrap();
        }
        let thread = self.write("one", draft("hello")).await;
        let answer = async |agent, text| {
            change!(self, agent_actions::answer(&thread.conversation, agent, draft(text))).unwrap()
        };
        self.decide(&thread, wait("a", Cause::default()), self.at(0)).await;
        self.decide(&thread, offer("1", "ben", "a"), self.at(1)).await;
        change!(
            self,
            offers::end(
                DOMAIN,
                offers::End { id: "1", routing: "", outcome: Outcome::Declined, reason: "Break" },
                self.at(2)
            )
        )
        .unwrap();
        self.decide(&thread, offer("2", "ana", "a"), self.at(2)).await;
        change!(
            self,
            offers::end(
                DOMAIN,
                offers::End { id: "2", routing: "", outcome: Outcome::Accepted, reason: "" },
                self.at(3)
            )
        )
        .unwrap();
        self.decide(&thread, Change::Assigned("ana".into()), self.at(3)).await;
        self.write("one", self.with_files("anyone?", &[b"x"]).await).await;
        self.at(5);
        answer("ana", "yes").await;
        answer("ana", "one moment").await;
        change!(self, agent_actions::note(&thread.conversation, "Ana", draft("a note"))).unwrap();
        self.decide(&thread, Change::Released, self.at(6)).await;
        self.write("one", draft("hello?")).await;
        self.decide(&thread, wait("a", Cause::DeskLost), self.at(6)).await;
        self.decide(&thread, offer("3", "ben", "b"), self.at(7)).await;
        change!(
            self,
            offers::end(
                DOMAIN,
                offers::End { id: "3", routing: "", outcome: Outcome::Accepted, reason: "" },
                self.at(8)
            )
        )
        .unwrap();
        self.decide(&thread, Change::Assigned("ben".into()), self.at(8)).await;
        self.at(9);
        answer("ben", "solved").await;
        self.decide(&thread, Change::ContactEnded, self.at(10)).await;
        self.decide(&thread, end(Ending::Completed), self.at(12)).await;
        thread
    }
}

#[tokio::test]
async fn a_conversation_records_its_segments_offers_and_traffic() {
    for shop in shops().await {
        shop.two_segments().await;
        let minute = |time| format!("({time} - {NOW}) / {MINUTE}");
        let (reply, contact, end) =
            (minute("first_reply_at"), minute("contact_ended_at"), minute("ended_at"));
        let legs = format!(
            "SELECT queue, agent, outcome, channel, origin, target_ms, {reply}, {contact}, {end},
                customer_messages, agent_messages FROM leg ORDER BY part"
        );
        assert_eq!(
            shop.lines(&legs).await,
            [
                "a ana desk_lost digital_connect inbound 20000 5 6 6 2 2",
                "b ben completed digital_connect inbound 30000 9 10 12 1 1",
            ]
        );
        assert_eq!(
            shop.lines("SELECT part, queue, agent, outcome, reason FROM offer ORDER BY id").await,
            ["1 a ben declined Break", "1 a ana accepted", "2 b ben accepted"]
        );
        let traffic =
            format!("SELECT part, author, has_file, reply_ms / {MINUTE} FROM traffic ORDER BY number");
        assert_eq!(
            shop.lines(&traffic).await,
            [
                "1 customer 0 -",
                "1 customer 1 -",
                "1 agent 0 5",
                "1 agent 0 -",
                "2 customer 0 -",
                "2 agent 0 3"
            ]
        );
    }
}

#[tokio::test]
async fn business_time_leaves_out_a_weekend() {
    // Friday 16:30 to Monday 09:15 across the end of summer time, with hours from 9 to 17.
    let (closes, opens, answered) = (30, 65 * 60 + 30, 65 * 60 + 45);
    for shop in shops().await {
        let set_open = async |is_open, minutes| {
            change!(shop, closed_hours::set_open(DOMAIN, "a", is_open, NOW + minutes * MINUTE)).unwrap();
        };
        set_open(false, -1_410).await;
        set_open(true, -450).await;
        let thread = shop.write("one", draft("hello")).await;
        shop.decide(&thread, wait("a", Cause::default()), shop.at(0)).await;
        set_open(false, closes).await;
        set_open(false, closes + 5).await;
        set_open(true, opens).await;
        shop.decide(&thread, Change::Assigned("ana".into()), shop.at(answered)).await;
        shop.at(answered + 2);
        change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("hello"))).unwrap();
        set_open(false, answered + 10).await;
        shop.decide(&thread, end(Ending::Completed), shop.at(answered + 100)).await;
        let sql = format!(
            "SELECT business_wait_ms / {MINUTE}, business_reply_ms / {MINUTE}, business_ms / {MINUTE} FROM leg"
        );
        assert_eq!(shop.lines(&sql).await, ["45 47 55"]);
    }
}

#[tokio::test]
async fn a_refusal_counts_and_a_late_message_counts_in_the_next_conversation() {
    for shop in shops().await {
        let refused = shop.write("one", draft("hello")).await;
        shop.decide(&refused, end(Ending::Refused), NOW).await;
        assert_eq!(shop.lines("SELECT queue, outcome, customer_messages FROM leg").await, ["refused 1"]);

        let first = shop.assigned("two", "hello").await;
        shop.write("two", draft("wait!")).await;
        shop.decide(&first, end(Ending::Completed), NOW).await;
        let next = threads::get(&shop.store, &first.id).await.unwrap();
        for conversation in [first.conversation, next.conversation] {
            assert_eq!(shop.rows(&format!("traffic WHERE conversation = '{conversation}'")).await, 1);
        }
    }
}

#[tokio::test]
async fn presence_is_a_chain_of_spans_and_a_gap_marks_all_that_is_open() {
    for shop in shops().await {
        let agent = Resource { id: "ana".into(), presence: "available".into(), ..Resource::default() };
        change!(shop, cluster_config::save(&agent)).unwrap();
        for (at, online, presence) in [
            (1, Some(true), None),
            (2, None, Some("available")),
            (3, None, Some("unavailable:Lunch: late")),
            (4, Some(false), None),
        ] {
            change!(shop, presence::record(DOMAIN, "ana", presence::Change { online, presence }, at))
                .unwrap();
        }
        let thread = shop.write("one", draft("hello")).await;
        shop.decide(&thread, wait("a", Cause::default()), 4).await;
        shop.decide(&thread, offer("1", "ana", "a"), 4).await;
        change!(shop, facts::mark_gap(DOMAIN, 9)).unwrap();
        let sql = "SELECT began_at, ended_at, online, intent, reason, has_gap FROM presence ORDER BY number";
        assert_eq!(
            shop.lines(sql).await,
            ["1 3 1 available 0", "3 4 1 unavailable Lunch: late 0", "4 - 0 unavailable Lunch: late 1"]
        );
        assert_eq!(shop.lines("SELECT has_gap FROM leg").await, ["1"]);
        assert_eq!(shop.lines("SELECT outcome, ended_at FROM offer").await, ["unknown 9"]);
    }
}

#[tokio::test]
async fn facts_outlast_erasure_and_have_their_own_retention() {
    for shop in shops().await {
        let counts = async || futures::future::join_all(TABLES.map(|table| shop.rows(table))).await;
        let thread = shop.two_segments().await;
        let live = shop.assigned("two", "hello").await;
        assert_eq!(counts().await, [3, 3, 7]);
        change!(shop, erasure::erase(&thread.contact)).unwrap();
        assert!(!facts::expire(&shop.store, DOMAIN, NOW).await.unwrap());
        assert_eq!(counts().await, [3, 3, 7]);

        facts::expire(&shop.store, DOMAIN, NOW + DAY_MS).await.unwrap();
        assert_eq!(counts().await, [1, 0, 1], "those of a stored conversation stay");
        shop.decide(&live, end(Ending::Completed), NOW).await;
        erasure::expire(&shop.store, DOMAIN, i64::MAX).await.unwrap();
        assert_eq!(counts().await, [1, 0, 1]);

        for (retention_days, facts_retention_days, is_taken) in
            [(0, 0, true), (30, 0, true), (30, 30, true), (30, 29, false), (0, 400, false)]
        {
            let settings = domains::Settings { retention_days, facts_retention_days, ..Default::default() };
            assert_eq!(change!(shop, domains::configure(DOMAIN, settings)).is_ok(), is_taken);
        }
    }
}
