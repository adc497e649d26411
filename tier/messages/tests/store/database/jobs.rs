//! The order, limits and failures of the job queue.

use crate::harness::{DOMAIN, NOW, Shop, draft, shops};
use messages::base::jobs::failures::{self, LATE_MS, PAGE, Selection};
use messages::base::jobs::{self, Limits, Place};
use messages::conversations::routing_events::{Change, End};
use messages::delivery::outbox::{Cause, Job, Task};
use messages::maintenance::erasure;
use messages::touchpoints::touchpoint_configs;
use messages::{DAY_MS, key_rotation};

const LIMITS: Limits =
    Limits { places: 7, per_account: 3, per_destination: 2, lease_ms: 20_000, is_throttled: false };

/// The first e-mail of a destination is its account.
fn place(destination: &str, thread: &str) -> Place {
    Place {
        lane: "test".into(),
        account: destination[..1].into(),
        domain: DOMAIN.into(),
        destination: destination.into(),
        thread: thread.into(),
        subject: String::new(),
    }
}

impl Shop {
    async fn push(&self, place: &Place, positions: std::ops::Range<i64>) {
        let mut tx = self.store.begin().await.unwrap();
        for position in positions {
            jobs::push(&mut tx, place, &Task::Deliver(position), None).await.unwrap();
        }
        tx.commit().await.unwrap();
        self.clock.advance(1);
    }

    /// Takes as a worker does: until none has room.
    async fn take(&self) -> Vec<Job> {
        let mut running: Vec<Job> = Vec::new();
        loop {
            let places: Vec<&Place> = running.iter().map(|job| &job.place).collect();
            let taken = jobs::take(&self.store, "test", &LIMITS, &places).await.unwrap();
            if taken.is_empty() {
                return running;
            }
            running.extend(taken);
        }
    }
}

#[tokio::test]
async fn a_backlog_takes_only_the_places_of_its_destination_and_account() {
    for shop in shops().await {
        for (destination, count) in [("a1", 300), ("a2", 300), ("a3", 1), ("b1", 1), ("c1", 9), ("d1", 9)] {
            shop.push(&place(destination, ""), 0..count).await;
        }
        let taken: Vec<_> = shop.take().await.into_iter().map(|job| job.place.destination).collect();
        assert_eq!(taken, ["a1", "a1", "a2", "b1", "c1", "c1", "d1"]);
    }
}

#[tokio::test]
async fn trying_to_lock_a_job_does_not_wait_for_its_holder() {
    let Some(shop) = Shop::on_postgres().await else { return };
    shop.push(&place("a1", ""), 0..1).await;
    let job = shop.take().await.remove(0);
    let holder = shop.store.begin().await.unwrap();
    assert_eq!(jobs::try_lock(&holder, &job).await, Ok(true));
    assert_eq!(change!(shop, jobs::try_lock(&job)), Ok(false));
    holder.commit().await.unwrap();
    assert_eq!(change!(shop, jobs::try_lock(&job)), Ok(true));
    assert_eq!(change!(shop, jobs::try_lock(&Job { attempts: 2, ..job.clone() })), Ok(false));
}

#[tokio::test]
async fn a_held_job_keeps_its_place_until_it_yields() {
    for shop in shops().await {
        let (tickets, posts) = (place("a1", "thread"), place("b1", "thread"));
        change!(shop, jobs::push_held(&tickets, &Task::Wake, None)).unwrap();
        change!(shop, jobs::push_held(&posts, &Task::Wake, Some(NOW + DAY_MS))).unwrap();
        shop.push(&tickets, 0..1).await;
        shop.push(&posts, 0..1).await;
        assert!(shop.take().await.is_empty());
        shop.clock.advance(DAY_MS);
        let taken: Vec<_> = shop.take().await.into_iter().map(|job| (job.place, job.task)).collect();
        assert_eq!(taken, [(posts, Task::Deliver(0))]);
    }
}

#[tokio::test]
async fn a_job_waits_for_its_time_and_remembers_a_send_without_a_result() {
    for shop in shops().await {
        change!(shop, jobs::push(&place("a1", ""), &Task::Wake, Some(NOW + DAY_MS))).unwrap();
        shop.clock.advance(DAY_MS - 1);
        assert!(shop.take().await.is_empty());
        assert_eq!(jobs::backlog(&shop.store, "test").await.unwrap().count, 0);
        shop.clock.advance(1);
        let frozen = shop.take().await.remove(0);
        assert!(!frozen.may_be_sent);
        change!(shop, jobs::mark_sending(&frozen)).unwrap();
        shop.clock.advance(LIMITS.lease_ms - 1);
        jobs::renew(&shop.store, &LIMITS, &[&frozen.id]).await.unwrap();
        shop.clock.advance(LIMITS.lease_ms - 1);
        assert!(shop.take().await.is_empty(), "a renewed job stays with its instance");

        shop.clock.advance(1);
        let mut next = shop.take().await.remove(0);
        assert_eq!((next.may_be_sent, next.attempts), (true, 2));
        let job_error = Cause::Throttled.with("429").job_error();
        assert!(change!(shop, jobs::mark_sending(&frozen)).is_err());
        assert_eq!(change!(shop, jobs::retry(&frozen, &job_error, 0)), Ok(false));
        assert_eq!(change!(shop, failures::give_up(&frozen, &job_error)), Ok(false));
        assert_eq!(change!(shop, jobs::retry(&next, &job_error, 0)), Ok(true));
        next = shop.take().await.remove(0);
        assert!(next.may_be_sent, "a retry keeps the mark");
        next.may_be_sent = false;
        assert_eq!(change!(shop, jobs::retry(&next, &job_error, 0)), Ok(true));
        assert!(!shop.take().await[0].may_be_sent, "its sender has cleared it");
    }
}

#[tokio::test]
async fn failures_are_counted_paged_and_retried_in_their_order() {
    const COUNT: i64 = PAGE as i64 + 5;
    for shop in shops().await {
        shop.push(&place("a1", "one"), 0..COUNT).await;
        let mut ids = Vec::new();
        for _ in 0..COUNT {
            let job = shop.take().await.remove(0);
            assert_eq!(
                change!(shop, failures::give_up(&job, &Cause::Gone.with("410").job_error())),
                Ok(true)
            );
            ids.push(job.id);
        }
        shop.push(&place("b1", "two"), 0..2).await;
        let pausing = shop.take().await.remove(0);
        change!(shop, jobs::retry(&pausing, &Cause::Refused.with("404").job_error(), DAY_MS)).unwrap();
        shop.clock.advance(LATE_MS);

        let all = Selection { domain: DOMAIN, ..Selection::default() };
        let troubles = failures::troubles(&shop.store, all).await.unwrap();
        let troubles: Vec<_> =
            troubles.iter().map(|one| (one.late, one.given_up, &*one.job_error.cause)).collect();
        assert_eq!(troubles, [(0, COUNT, "gone"), (2, 0, "refused")]);
        let first = failures::page(&shop.store, all, "").await.unwrap();
        let second = failures::page(&shop.store, all, &first[PAGE - 1].id).await.unwrap();
        assert!(first.iter().chain(&second).map(|one| &one.id).eq(ids.iter().rev()));

        let foreign = Selection { domain: "dom_2", id: &ids[0], ..all };
        assert_eq!(failures::retry(&shop.store, foreign).await, Ok(0));
        assert_eq!(failures::dismiss(&shop.store, foreign).await, Ok(0));
        assert_eq!(failures::dismiss(&shop.store, Selection { id: &ids[0], ..all }).await, Ok(1));
        assert_eq!(
            failures::retry(&shop.store, Selection { destination: "a1", ..all }).await,
            Ok(ids.len() - 1)
        );
        for id in &ids[1..] {
            let [job] = &shop.take().await[..] else { panic!("one job of a thread at a time") };
            assert_eq!((&job.id, job.attempts), (id, 1));
            change!(shop, jobs::finish(job)).unwrap();
        }
        assert_eq!(failures::retry(&shop.store, all).await, Ok(1));
        assert_eq!(shop.take().await[0].id, pausing.id);
        assert_eq!(failures::retry(&shop.store, all).await, Ok(0), "a running job is not started twice");
    }
}

#[tokio::test]
async fn failures_go_with_their_contact_and_after_thirty_days() {
    for shop in shops().await {
        let thread = shop.write("one", draft("hello")).await;
        shop.push(&place("a1", &thread.id), 0..1).await;
        shop.push(&place("a1", ""), 0..1).await;
        for job in shop.take().await {
            change!(shop, failures::give_up(&job, &Cause::Gone.with("410").job_error())).unwrap();
        }
        shop.decide(&thread, Change::Ended(End::default()), NOW).await;
        change!(shop, erasure::erase(&thread.contact)).unwrap();
        for (days, left) in [(29, 1), (1, 0)] {
            shop.clock.advance(days * DAY_MS);
            failures::expire(&shop.store).await.unwrap();
            assert_eq!(shop.rows("failed_job").await, left);
        }
    }
}

#[tokio::test]
async fn a_former_secret_signs_for_a_day_on_request_and_follows_the_master_key() {
    for shop in shops().await {
        let touchpoint = &shop.app.touchpoint;
        let renew =
            async |overlap| change!(shop, touchpoint_configs::renew_secrets(touchpoint, overlap)).unwrap().1;
        let signing = async |store: &messages::Store| {
            touchpoint_configs::get(store, touchpoint)
                .await
                .unwrap()
                .unwrap()
                .webhook_secrets(store)
                .await
                .unwrap()
        };
        renew(true).await;
        let former = renew(false).await;
        assert_eq!(signing(&shop.store).await, [former.as_str()]);
        let present = renew(true).await;

        let key_file = shop.folder.path().join("key");
        key_rotation::add(&key_file).unwrap();
        let store = shop.open_at(&shop.location).await.unwrap();
        key_rotation::rewrap(&store).await.unwrap();
        key_rotation::retire(&store, &key_file, &shop.folder.path().join("old")).await.unwrap();
        let store = shop.open_at(&shop.location).await.unwrap();
        assert_eq!(signing(&store).await, [present.as_str(), &former]);
        shop.clock.advance(DAY_MS);
        assert_eq!(signing(&store).await, [present]);
    }
}
