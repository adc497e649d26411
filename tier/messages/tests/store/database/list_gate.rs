//! The gate and the time limit of lists.

use crate::harness::shops;
use futures::future::join_all;
use messages::{Error, Result, Store, args};

const ENDLESS: &str =
    "WITH RECURSIVE counter (n) AS (SELECT 1 UNION SELECT n + 1 FROM counter) SELECT MAX(n) FROM counter";

async fn code(store: Store, sql: &str) -> &'static str {
    let outcome: Result<bool> = store.any(sql, args![]).await;
    match outcome {
        Ok(_) => "",
        Err(Error::Invalid(wording) | Error::Busy(wording)) => wording.code,
        Err(error) => panic!("{error}"),
    }
}

#[tokio::test]
async fn slow_lists_are_ended_and_hold_up_neither_other_accounts_nor_other_work() {
    for shop in shops().await {
        let slow =
            join_all((0..16).map(|user| code(shop.store.for_lists("busy", &user.to_string()), ENDLESS)));
        let others = async {
            [
                code(shop.store.clone(), "SELECT 1").await,
                code(shop.store.for_lists("other", ""), "SELECT 1").await,
            ]
        };
        tokio::pin!(slow);
        tokio::select! {
            biased;
            _ = &mut slow => panic!("the other work has waited for the slow lists"),
            codes = others => assert_eq!(codes, ["", ""]),
        }
        let codes = slow.await;
        assert_eq!(codes[..3], ["list_too_slow"; 3]);
        // Those that follow have waited about as long as they may.
        assert_eq!(codes[6..], ["lists_busy"; 10]);
    }
}
