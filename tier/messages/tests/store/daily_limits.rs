//! Daily limits under concurrent use.

use crate::harness::{DOMAIN, Shop, shops, touchpoint_config};
use channels::Channel;
use messages::accounts::daily_limits::{self, Change, Kind, Limit};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::{DAY_MS, Error};

fn limit_of(chat: &TouchpointConfig, total: i64) -> Change {
    let limit = Limit { total: Some(total), per_customer: Some(2) };
    Change { id: chat.touchpoint.clone(), kind: Kind::Uploads, limit }
}

/// Uploads one MiB from each address at once, and returns how many were admitted.
async fn upload(shop: &Shop, chat: &TouchpointConfig, addresses: &str) -> usize {
    let uploads =
        addresses.split(' ').map(|address| daily_limits::require_upload(&shop.store, chat, address, 1 << 20));
    let outcomes = futures::future::join_all(uploads).await;
    assert!(outcomes.iter().all(|one| matches!(one, Ok(()) | Err(Error::Refused { .. }))), "{outcomes:?}");
    outcomes.iter().flatten().count()
}

#[tokio::test]
async fn a_daily_limit_holds_among_concurrent_uses_until_it_is_raised_or_the_day_ends() {
    for shop in shops().await {
        let chat = change!(
            shop,
            touchpoint_configs::save(&shop.domain, touchpoint_config("touch_1_9", Channel::Chat))
        )
        .unwrap();
        assert!(change!(shop, daily_limits::save("dom_2", limit_of(&chat, 5))).is_err());
        assert!(change!(shop, daily_limits::save(DOMAIN, limit_of(&chat, i64::MAX))).is_err());
        change!(shop, daily_limits::save(DOMAIN, limit_of(&chat, 5))).unwrap();
        let reached = async || daily_limits::reached(&shop.store).await.unwrap().len();

        assert_eq!((upload(&shop, &chat, "a a a a a a").await, reached().await), (2, 0));
        assert_eq!((upload(&shop, &chat, "b c d e f g h i").await, reached().await), (3, 1));
        change!(shop, daily_limits::save(DOMAIN, limit_of(&chat, 6))).unwrap();
        assert_eq!(reached().await, 0);
        assert_eq!(upload(&shop, &chat, "j k").await, 1);

        shop.clock.advance(DAY_MS);
        assert_eq!(reached().await, 0);
        daily_limits::expire(&shop.store).await.unwrap();
        assert!(!shop.store.any("SELECT customer FROM daily_customer_use", Vec::new()).await.unwrap());
        assert_eq!(upload(&shop, &chat, "a a a").await, 2);
        assert_eq!(upload(&shop, &chat, "b c d e f g").await, 4);
    }
}
