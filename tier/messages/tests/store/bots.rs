//! The list of questions that a bot could not answer.

use crate::harness::{DOMAIN, NOW, Shop, draft, shops};
use messages::conversations::routing_events::{Change, End};
use messages::maintenance::erasure;
use messages::self_service::bots::{self, Bot, unanswered};
use messages::{DAY_MS, args};

async fn new_bot(shop: &Shop) -> String {
    change!(shop, bots::save(DOMAIN, Bot { name: "Shop".into(), ..Bot::default() })).unwrap().id
}

#[tokio::test]
async fn an_unanswered_question_is_listed_once_and_goes_with_its_conversation() {
    for shop in shops().await {
        let bot = new_bot(&shop).await;
        let old = shop.assigned("one", "old").await;
        shop.decide(&old, Change::Ended(End::default()), NOW - 2 * DAY_MS).await;
        let thread = shop.write("one", draft("new")).await;
        let numbers: Vec<i64> =
            shop.store.all("SELECT number FROM message WHERE author = 'customer'", args![]).await.unwrap();
        for number in numbers.iter().chain(&numbers).chain(&[99]) {
            change!(shop, bots::note_unanswered(&bot, &thread.id, *number)).unwrap();
            change!(shop, bots::note_unanswered("a deleted bot", &thread.id, *number)).unwrap();
        }
        assert_eq!(shop.rows("unanswered").await, 2);

        erasure::expire(&shop.store, DOMAIN, NOW).await.unwrap();
        assert_eq!(shop.rows("unanswered").await, 1);
        assert_eq!(unanswered::list(&shop.store, &bot).await.unwrap()[0].text, "new");
        change!(shop, bots::delete(DOMAIN, &bot)).unwrap();
        assert_eq!(shop.rows("unanswered").await, 0);
    }
}

#[tokio::test]
async fn the_oldest_unanswered_questions_make_room() {
    for shop in shops().await {
        let bot = new_bot(&shop).await;
        let sql = "WITH RECURSIVE old (number) AS (SELECT 1 UNION ALL SELECT number + 1 FROM old WHERE number < 1000)
            INSERT INTO unanswered (thread, number, bot, asked_at) SELECT 'old', number, $1, number FROM old";
        shop.store.write(sql, args![bot]).await.unwrap();
        let thread = shop.write("one", draft("new")).await;
        change!(shop, bots::note_unanswered(&bot, &thread.id, 1)).unwrap();
        let left = shop.lines("SELECT COUNT(*), MIN(asked_at), MAX(asked_at) FROM unanswered").await;
        assert_eq!(left, [format!("1000 2 {NOW}")]);
    }
}
