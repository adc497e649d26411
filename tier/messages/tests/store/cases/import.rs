//! An import of cases into a mailbox that has just been added.

use crate::harness::{DOMAIN, NOW, shops, touchpoint_config};
use channels::Channel;
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::imports::cases::{ImportedCase, import};
use messages::sql::Json;
use messages::touchpoints::touchpoint_configs;

#[tokio::test]
async fn a_case_is_refused_until_the_queue_of_its_mailbox_is_known() {
    for shop in shops().await {
        let mut config = touchpoint_config("touch_1_2", Channel::Email);
        config.connector = "email_simulated".into();
        config.settings.own.insert("address".into(), "help@shop.test".into());
        let mailbox = change!(shop, touchpoint_configs::save(&shop.domain, config)).unwrap();
        let case = ImportedCase {
            external_id: "4711".into(),
            customer_email: "ida@example.com".into(),
            created_at: NOW,
            ..ImportedCase::default()
        };
        let refusal = import(&shop.store, &mailbox, &case).await.unwrap_err();
        assert!(refusal.to_string().contains("still being set up"), "{refusal}");

        let touchpoint = Resource {
            id: mailbox.touchpoint.clone(),
            domain: DOMAIN.into(),
            kind: Kind::Touchpoint,
            queues: Json(vec!["queue_1_1".to_owned()]),
            ..Resource::default()
        };
        change!(shop, cluster_config::save(&touchpoint)).unwrap();
        import(&shop.store, &mailbox, &case).await.unwrap();
        assert_eq!(shop.lines("SELECT queue FROM support_case").await, ["queue_1_1"]);
    }
}
