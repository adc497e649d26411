//! Provider tests that need a stopped clock or the tables themselves. `tier/tests/channels/connectors.test.js` has the
//! rest.

use crate::harness::{ACCOUNT, DOMAIN, NOW, Shop, draft, identity, shops, touchpoint_config};
use channels::Channel;
use channels::incoming::{Event, Media, Message, Sender, Source, Status};
use messages::base::jobs::throttle::{self, Rate, Throttle};
use messages::base::refusals;
use messages::content::message::{self, View};
use messages::content::uploads::Missing;
use messages::conversations::agent_actions;
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::{self, Change, End};
use messages::conversations::threads::{self, Thread};
use messages::customers::contacts;
use messages::delivery::delivery_status::{Delivery, State};
use messages::delivery::{ingest, sending};
use messages::maintenance::erasure;
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::touchpoints::{credentials, rate_limits};
use messages::{DAY_MS, Location, SCHEMA, copy};
use outside::Cause;
use std::time::Duration;

impl Shop {
    pub(crate) async fn test_channel(&self) -> TouchpointConfig {
        let mut change = touchpoint_config("touch_1_2", Channel::Email);
        change.connector = "test".into();
        change.settings.own.insert("server".into(), "https://provider.test".into());
        change.settings.file_mib = Some(1);
        change.credentials.insert("token".into(), "SECRET".into());
        change!(self, touchpoint_configs::save(&self.domain, change)).unwrap()
    }

    /// A message of Eva, in a conversation that Ana owns.
    async fn receive(&self, touchpoint_config: &TouchpointConfig, message: Message) -> Thread {
        let from = Sender { address: "eva".into(), is_verified: true, ..Sender::default() };
        ingest::take(&self.store, touchpoint_config, Event::Message(Box::new(Message { from, ..message })))
            .await
            .unwrap();
        let handle = threads::handle(&touchpoint_config.touchpoint, "sender", "eva");
        let thread = threads::find(&self.store, &handle).await.unwrap().unwrap();
        self.decide(&thread, Change::Assigned("ana".into()), self.store.now()).await;
        thread
    }

    async fn record_request(&self, kind: Kind, cause: Option<Cause>) -> bool {
        let mut tx = self.store.begin().await.unwrap();
        health::record(&mut tx, &self.app, kind, cause.map(|cause| cause.with("")).as_ref());
        tx.commit().await.unwrap();
        !health::lasting(&self.store, Some(DOMAIN)).await.unwrap().is_empty()
    }
}

#[tokio::test]
async fn the_window_runs_from_the_senders_time() {
    for shop in shops().await {
        let touchpoint_config = shop.test_channel().await;
        let thread = shop
            .receive(&touchpoint_config, Message { written_at: Some(NOW - 1_000), ..Message::default() })
            .await;
        shop.clock.advance(DAY_MS - 1_001);
        let number =
            change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("last"))).unwrap();
        shop.clock.advance(1);
        let answer =
            async |text| change!(shop, agent_actions::answer(&thread.conversation, "ana", draft(text)));
        assert_eq!(answer("late").await, Err(refusals::reply_forbidden(Cause::WindowClosed)));
        assert_eq!(answer("last").await, Ok(number), "a retry learns that it was stored");
    }
}

#[tokio::test]
async fn a_watermark_counts_only_for_an_attempt_that_the_provider_confirms() {
    for shop in shops().await {
        let config = shop.test_channel().await;
        let thread = shop.receive(&config, Message::default()).await;
        let state = async |number| {
            let thread = threads::get(&shop.store, &thread.id).await.unwrap();
            message::get(&shop.store, &thread, View::All, number).await.unwrap().delivery.unwrap().state
        };
        let mut numbers = Vec::new();
        for text in ["confirmed", "overtaken", "lost", "repeated"] {
            let number =
                change!(shop, agent_actions::answer(&thread.conversation, "ana", draft(text))).unwrap();
            change!(shop, sending::record_attempt(&thread, number)).unwrap();
            numbers.push(number);
        }
        let [confirmed, overtaken, lost, repeated] = numbers[..] else { unreachable!() };
        change!(shop, sending::accept(&thread, confirmed, &["a".to_owned()])).unwrap();
        change!(shop, sending::settle(&thread, lost, &Delivery::of(State::PerhapsSent))).unwrap();

        let to = Sender { address: "eva".into(), ..Sender::default() };
        let watermark = Event::Watermark { to, until: shop.store.now(), status: Status::Read };
        ingest::take(&shop.store, &config, watermark).await.unwrap();
        assert_eq!(state(confirmed).await, State::Read);
        assert_eq!(state(overtaken).await, State::Queued);
        assert_eq!(state(lost).await, State::PerhapsSent);

        change!(shop, sending::accept(&thread, overtaken, &["b".to_owned()])).unwrap();
        assert_eq!(state(overtaken).await, State::Read);
        shop.clock.advance(1);
        change!(shop, sending::record_attempt(&thread, repeated)).unwrap();
        change!(shop, sending::accept(&thread, repeated, &["c".to_owned()])).unwrap();
        assert_eq!(state(repeated).await, State::Sent, "it has left after the watermark");
    }
}

#[tokio::test]
async fn a_customer_waits_after_a_burst_and_others_do_not() {
    for shop in shops().await {
        let (one, other) = (shop.write("one", draft("a")).await, shop.write("other", draft("a")).await);
        let rate = Rate { every_us: 6_000_000, burst: 2 };
        for (after_ms, thread, expected) in [
            (0, &one, None),
            (0, &one, None),
            (2_000, &one, Some(4_001)),
            (0, &other, None),
            (4_000, &one, None),
        ] {
            shop.clock.advance(after_ms);
            assert_eq!(rate_limits::customer_wait_ms(&shop.store, rate, thread).await, Ok(expected));
        }
        shop.clock.advance(DAY_MS);
        rate_limits::expire(&shop.store).await.unwrap();
        assert_eq!(shop.rows("pace").await, 0);
    }
}

#[tokio::test]
async fn a_failure_is_lasting_after_five_minutes_or_at_once_if_it_needs_an_administrator() {
    for shop in shops().await {
        for (minutes, kind, cause, is_lasting) in [
            (0, Kind::Send, Some(Cause::ProviderDown), false),
            (9, Kind::Send, Some(Cause::ProviderDown), false),
            (0, Kind::Send, Some(Cause::NoRecipient), false),
            (0, Kind::Fetch, Some(Cause::BadAddress), false),
            (0, Kind::Send, Some(Cause::ProviderDown), true),
            (0, Kind::Receive, None, true),
            (0, Kind::Test, None, false),
            (0, Kind::Send, Some(Cause::ProviderDown), false),
            (0, Kind::Send, Some(Cause::ProviderDown), false),
            (4, Kind::Send, Some(Cause::ProviderDown), false),
            (0, Kind::Send, Some(Cause::Credentials), true),
        ] {
            shop.clock.advance(minutes * 60_000);
            assert_eq!(shop.record_request(kind, cause).await, is_lasting, "{minutes} {kind:?} {cause:?}");
        }
        for _ in 0..30 {
            shop.record_request(Kind::Send, None).await;
        }
        let log = health::log(&shop.store, &shop.app.touchpoint).await.unwrap();
        let failures = log.iter().filter(|entry| !entry.cause.is_empty()).count();
        assert_eq!((failures, log.len() - failures), (9, 11), "successes push out no failure");
    }
}

#[tokio::test]
async fn saving_successes_waits_for_a_save_that_is_under_way() {
    for shop in shops().await {
        health::count_success(&shop.store, &shop.app, Kind::Send, health::Measurement::default());
        let in_background = health::save_successes(&shop.store);
        let reader = async {
            health::save_successes(&shop.store).await.unwrap();
            health::log(&shop.store, &shop.app.touchpoint).await.unwrap()
        };
        let (saved, log) = tokio::join!(biased; in_background, reader);
        assert_eq!((saved, log.len()), (Ok(1), 1));
    }
}

#[tokio::test]
async fn the_new_tables_are_copied_erased_and_deleted_with_their_touchpoint() {
    for shop in shops().await {
        let touchpoint_config = shop.test_channel().await;
        let media =
            [Source::Bytes(b"a".into()), Source::Bytes(vec![0; 2 << 20]), Source::Reference("b".into())];
        let media = media.map(|source| Media { name: "a.txt".into(), source }).into();
        let thread = shop
            .receive(&touchpoint_config, Message { html: "<b>a</b>".into(), media, ..Message::default() })
            .await;
        let number =
            change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("answer"))).unwrap();
        change!(shop, sending::accept(&thread, number, &["out".to_owned()])).unwrap();
        let status = Event::status("foreign".into(), Status::Read);
        let consent =
            Event::Consent { id: String::new(), from: Sender::default(), at: NOW, is_allowed: false };
        for event in [status, consent] {
            ingest::take(&shop.store, &touchpoint_config, event).await.unwrap();
        }
        shop.record_request(Kind::Send, None).await;
        let limits = Throttle { rate: Rate::per_second(1), connections: 1 };
        change!(shop, throttle::set("provider", &touchpoint_config.touchpoint, limits)).unwrap();

        let (backup, target) =
            (Location::File(shop.folder.path().join("backup")), shop.empty_location().await);
        copy::copy(&SCHEMA, &shop.location, None, &backup).await.unwrap();
        copy::copy(&SCHEMA, &backup, None, &target).await.unwrap();
        messages::maintenance::restore::mark(&target).await.unwrap();
        let restored = shop.open_at(&target).await.unwrap();
        let marked = restored.all("SELECT kind FROM job WHERE may_be_sent = 1", Vec::new()).await;
        assert_eq!(marked, Ok(vec!["send".to_owned()]));
        for table in
            ["credential", "provider_id", "delivery", "early_status", "consent", "health", "exchange"]
        {
            let rows = restored.one(&format!("SELECT COUNT(*) FROM {table}"), Vec::new()).await.unwrap();
            assert!(rows > Some(0) && rows == Some(shop.rows(table).await), "{table}");
        }
        assert_eq!(credentials::get(&restored, "touch_1_2").await.unwrap()["token"], "SECRET");
        let html = message::html(&restored, &thread, View::All, 1).await.unwrap();
        assert_eq!(html.whole().await.unwrap(), b"<b>a</b>");
        let files = message::get(&restored, &thread, View::All, 1).await.unwrap().body.files;
        let missing: Vec<_> = files.iter().map(|file| file.missing).collect();
        assert_eq!(missing, [None, Some(Missing::TooLarge), Some(Missing::Fetching)]);

        shop.decide(&thread, Change::Ended(End { ending: Ending::Closed, ..End::default() }), NOW + 1).await;
        change!(shop, erasure::erase(&thread.contact)).unwrap();
        for touchpoint in ["touch_1_1", "touch_1_2"] {
            change!(shop, routing_events::delete_resource(DOMAIN, touchpoint, NOW)).unwrap();
        }
        shop.clock.advance(DAY_MS);
        sending::expire(&shop.store).await.unwrap();
        for table in [
            "provider_id",
            "delivery",
            "attachment",
            "job",
            "credential",
            "health",
            "exchange",
            "early_status",
            "throttle",
        ] {
            assert_eq!(shop.rows(table).await, 0, "{table}");
        }
        assert_eq!(shop.rows("consent").await, 1);
    }
}

#[tokio::test]
async fn a_known_contact_without_news_does_not_wait_for_its_account() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let eva = identity("Eva", &["c-1", "eva@example.com"]);
    let id = change!(shop, contacts::resolve(ACCOUNT, &eva)).unwrap();
    let holder = shop.store.begin().await.unwrap();
    holder.exclusively(ACCOUNT).await.unwrap();
    assert_eq!(change!(shop, contacts::resolve(ACCOUNT, &eva)), Ok(id));
    let renamed = identity("Eva Ruiz", &["c-1", "eva@example.com"]);
    let waiting = async { change!(shop, contacts::resolve(ACCOUNT, &renamed)) };
    assert!(tokio::time::timeout(Duration::from_millis(200), waiting).await.is_err());
}

#[tokio::test]
async fn a_failure_that_comes_and_goes_causes_one_mail_an_hour() {
    for shop in shops().await {
        for (after_ms, mails) in [(0, 1), (60_000, 1), (3_540_000, 2), (1, 2)] {
            shop.clock.advance(after_ms);
            for fault in [None, Some(Cause::UnverifiedSender.with(""))] {
                let mut tx = shop.store.begin().await.unwrap();
                health::record(&mut tx, &shop.app, Kind::Send, fault.as_ref());
                tx.commit().await.unwrap();
            }
            assert_eq!(shop.rows("job").await, mails, "after {after_ms} ms");
        }
    }
}

#[tokio::test]
async fn sending_counts_as_working_only_after_a_message() {
    for shop in shops().await {
        let touchpoint_config = shop.test_channel().await;
        for (kind, expected) in
            [(Kind::Test, true), (Kind::Fetch, true), (Kind::Send, false), (Kind::Check, false)]
        {
            let mut tx = shop.store.begin().await.unwrap();
            health::record(&mut tx, &touchpoint_config, kind, None);
            tx.commit().await.unwrap();
            let health = health::of(&shop.store, &touchpoint_config.touchpoint).await.unwrap();
            assert_eq!(health[0].is_only_tested, expected, "{kind:?}");
        }
    }
}
