//! The error texts of providers, which may quote customers and credentials.

use crate::harness::{draft, shops};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::args;
use messages::base::jobs::Place;
use messages::base::jobs::failures::{self, Selection};
use messages::content::message::{self, View};
use messages::conversations::threads;
use messages::delivery::delivery_status::State;
use messages::delivery::outbox::Task;
use messages::delivery::sending;
use messages::touchpoints::health::{self, Kind};
use outside::Cause;

#[test]
fn only_codes_are_kept_of_an_outside_answer() {
    for (text, codes) in [
        ("21211: The number (202) 555 0142 of Irene Sanz is not valid", "21211"),
        ("SMTP mx.test port 465, to i@x.test: permanent error (550): 5.1.1 Irene has left", "550 5.1.1"),
        ("i@x.test: 5.2.2 Irene, born 4.11.1990, is over quota", "5.2.2"),
        ("34600111222 is unknown", ""),
        ("Irene lives at number 221", ""),
    ] {
        assert_eq!(Cause::Rejected.with(text).codes_only().detail, codes);
    }
    assert_eq!(Cause::Gone.with("the app answered 410").codes_only().detail, "the app answered 410");
}

#[test]
fn a_secret_is_recognised_in_base64_after_any_user_name() {
    for secret in ["hunter2", "two wörds", "0123456789abcdef0123456789abcdef"] {
        for before in ["", "a:", "ab:", "abc:", "\0ana@x.test\0"] {
            let text = format!("401 bad Basic {} given", BASE64_STANDARD.encode(format!("{before}{secret}")));
            let credentials = [("token".into(), secret.into())].into();
            assert_eq!(Cause::Credentials.with(text).redacted(&credentials).detail, "401 bad Basic … given");
        }
    }
}

#[tokio::test]
async fn texts_in_clear_are_encrypted_at_the_upgrade_and_stay_readable() {
    const TEXT: &str = "550 Irene Sanz has left";
    const TABLES: [&str; 5] = ["delivery", "job", "failed_job", "exchange", "health"];
    for shop in shops().await {
        let thread = shop.write("one", draft("Hi")).await;
        let fault = Cause::ProviderDown.with("");
        let place = Place { thread: thread.id.to_string(), ..Place::default() };
        let mut tx = shop.store.begin().await.unwrap();
        sending::refuse(&mut tx, &thread, 1, State::Queued, &fault).await.unwrap();
        failures::add(&tx, place, Task::Send(1), &fault.job_error()).await.unwrap();
        health::record(&mut tx, &shop.app, Kind::Send, Some(&fault));
        tx.commit().await.unwrap();
        for table in TABLES {
            shop.store.write(&format!("UPDATE {table} SET detail = $1"), args![TEXT]).await.unwrap();
        }
        shop.store.write("DELETE FROM mark WHERE name LIKE '% errors of %'", args![]).await.unwrap();

        let store = shop.open_at(&shop.location).await.unwrap();
        for table in TABLES {
            let [stored] = shop.lines(&format!("SELECT detail FROM {table}")).await.try_into().unwrap();
            assert!(!stored.contains("Irene"), "{table}");
        }
        let thread = threads::get(&store, &thread.id).await.unwrap();
        assert_eq!(message::get(&store, &thread, View::All, 1).await.unwrap().delivery.unwrap().detail, TEXT);
        assert_eq!(failures::page(&store, Selection::default(), "").await.unwrap()[0].detail, TEXT);
        assert_eq!(health::log(&store, &shop.app.touchpoint).await.unwrap()[0].detail, "550");
    }
}
