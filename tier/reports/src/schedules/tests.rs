use super::*;
use jiff::Timestamp;
use messages::accounts::domains;
use messages::staff::users::{self, Role, User};
use messages::{Clock, DAY_MS, Location, Store};
use tempfile::TempDir;

const DOMAIN: &str = "dom_1";
const HOUR_MS: i64 = DAY_MS / 24;
const ANA: &str = "ana@example.com";
const BEN: &str = "ben@example.com";

fn ms(moment: &str) -> i64 {
    moment.parse::<Timestamp>().unwrap().as_millisecond()
}

fn plan(recurrence: Recurrence, hour: u8, zone: &str) -> ScheduleSettings {
    ScheduleSettings {
        recurrence,
        hour,
        zone: zone.to_owned(),
        addresses: vec![ANA.to_owned(), BEN.to_owned()],
        ..ScheduleSettings::default()
    }
}

/// The next e-mails of a plan: the time of each, and its period.
fn send_times(plan: &ScheduleSettings, now: &str, count: usize) -> Vec<String> {
    let first = plan.first_send_time(ms(now)).unwrap();
    let send_times = std::iter::successors(Some(first), |send_time| plan.send_time_after(send_time.day).ok());
    let describe = |send_time: settings::SendTime| {
        let period = plan.period_before(send_time.day);
        format!("{} {}/{}", Timestamp::from_millisecond(send_time.at).unwrap(), period.from, period.to)
    };
    send_times.take(count).map(describe).collect()
}

#[test]
fn an_email_keeps_its_hour_through_summer_time() {
    let at_two = plan(Recurrence::Daily, 2, "Europe/Madrid");
    assert_eq!(
        send_times(&at_two, "2026-03-28T00:00:00Z", 3),
        [
            "2026-03-28T01:00:00Z 2026-03-27/2026-03-27",
            "2026-03-29T01:00:00Z 2026-03-28/2026-03-28",
            "2026-03-30T00:00:00Z 2026-03-29/2026-03-29",
        ]
    );
    assert_eq!(
        send_times(&at_two, "2026-10-24T12:00:00Z", 2),
        ["2026-10-25T00:00:00Z 2026-10-24/2026-10-24", "2026-10-26T01:00:00Z 2026-10-25/2026-10-25"]
    );
    // Nuuk skips the last hour of a Saturday, so that day's e-mail is sent on Sunday.
    assert_eq!(
        send_times(&plan(Recurrence::Daily, 23, "America/Nuuk"), "2026-03-28T12:00:00Z", 2),
        ["2026-03-29T01:00:00Z 2026-03-27/2026-03-27", "2026-03-30T00:00:00Z 2026-03-28/2026-03-28"]
    );
}

#[test]
fn weeks_and_months_are_those_of_the_zone() {
    assert_eq!(
        send_times(&plan(Recurrence::Weekly, 7, "Pacific/Auckland"), "2026-12-27T17:00:00Z", 2),
        ["2026-12-27T18:00:00Z 2026-12-21/2026-12-27", "2027-01-03T18:00:00Z 2026-12-28/2027-01-03"]
    );
    assert_eq!(
        send_times(&plan(Recurrence::Monthly, 0, "America/Lima"), "2028-01-01T05:00:00Z", 2),
        ["2028-02-01T05:00:00Z 2028-01-01/2028-01-31", "2028-03-01T05:00:00Z 2028-02-01/2028-02-29"]
    );
}

/// A store at noon on 1 June 2026, with a daily e-mail at 07:00 UTC.
struct Fixture {
    store: Store,
    clock: Clock,
    schedule: Schedule,
    _folder: TempDir,
}

impl Fixture {
    async fn new() -> Self {
        let (folder, clock) = (TempDir::new().unwrap(), Clock::stopped_at(ms("2026-06-01T12:00:00Z")));
        let location = Location::File(folder.path().join("store"));
        let store = messages::open(&location, &folder.path().join("key"), clock.clone()).await.unwrap();
        let mut tx = store.begin().await.unwrap();
        domains::add(&tx, DOMAIN, "acct_1", "Shop").await.unwrap();
        let (account, name) = ("acct_1".to_owned(), "Ana".to_owned());
        let user =
            User { account, name, email: ANA.to_owned(), role: Role::Administrator, ..User::default() };
        let owner = users::save(&mut tx, &user).await.unwrap();
        let draft = Draft {
            report: "overview".to_owned(),
            plan: plan(Recurrence::Daily, 7, "UTC"),
            ..Draft::default()
        };
        let schedule = save(&tx, DOMAIN, &owner, draft).await.unwrap();
        tx.commit().await.unwrap();
        Self { store, clock, schedule, _folder: folder }
    }

    async fn pass(&self, ms: i64) {
        self.clock.advance(ms);
        while queue_due(&self.store).await.unwrap() {}
    }

    async fn take(&self) -> Option<Attempt> {
        Attempt::take(&self.store, "acct_1").await.unwrap()
    }

    async fn replan(&mut self, plan: ScheduleSettings) {
        let Schedule { id, revision, report, owner, .. } = self.schedule.clone();
        let tx = self.store.begin().await.unwrap();
        self.schedule = save(&tx, DOMAIN, &owner, Draft { id, revision, report, plan }).await.unwrap();
        tx.commit().await.unwrap();
    }

    async fn mailings(&self) -> Vec<Mailing> {
        let listed = mailings(&self.store, std::slice::from_ref(&self.schedule)).await.unwrap();
        listed.into_values().flatten().collect()
    }

    /// Each mailing's day, and the states of its copies.
    async fn outcomes(&self) -> Vec<String> {
        let describe = |mailing: Mailing| {
            let states: Vec<_> = mailing.copies.iter().map(|copy| copy.state.word()).collect();
            format!("{} {}", mailing.period.from, states.join(" "))
        };
        self.mailings().await.into_iter().map(describe).collect()
    }
}

#[tokio::test]
async fn a_copy_that_may_have_been_sent_is_not_repeated_and_the_others_are_sent() {
    let fixture = Fixture::new().await;
    fixture.pass(DAY_MS).await;
    let mut stalled = fixture.take().await.unwrap();
    stalled.note_sending(&fixture.store, ANA).await.unwrap();
    assert!(fixture.take().await.is_none());

    fixture.pass(HOUR_MS).await;
    let mut next = fixture.take().await.unwrap();
    assert_eq!(next.waiting(), [BEN]);
    assert!(stalled.note_sending(&fixture.store, BEN).await.is_err());
    next.note(&fixture.store, BEN, &Outcome::Sent).await.unwrap();
    next.finish(&fixture.store).await.unwrap();
    fixture.pass(HOUR_MS).await;
    assert!(fixture.take().await.is_none());
    assert_eq!(fixture.outcomes().await, ["2026-06-01 unclear sent"]);
}

#[tokio::test]
async fn attempts_end_within_a_day() {
    let fixture = Fixture::new().await;
    fixture.pass(19 * HOUR_MS).await;
    let mut attempts = 0;
    while let Some(attempt) = fixture.take().await {
        attempts += 1;
        attempt
            .finish_with(&fixture.store, &Outcome::Postponed(MailingFailure::MailServer.into()))
            .await
            .unwrap();
        let retry_at = fixture.mailings().await[0].retry_at;
        fixture.pass(retry_at.map_or(0, |at| at - fixture.store.now())).await;
    }
    assert_eq!(attempts, 11);
    assert_eq!(fixture.outcomes().await, ["2026-06-01 failed failed"]);
}

#[tokio::test]
async fn after_an_outage_only_the_newest_period_is_mailed() {
    let fixture = Fixture::new().await;
    fixture.pass(30 * DAY_MS).await;
    let outcomes = fixture.outcomes().await;
    assert_eq!(outcomes[..2], ["2026-06-30 waiting waiting", "2026-06-29 failed failed"]);
    assert_eq!(outcomes.len(), 10);
}

#[tokio::test]
async fn a_changed_plan_neither_skips_nor_repeats_a_period() {
    let mut fixture = Fixture::new().await;
    fixture.pass(18 * HOUR_MS).await;
    fixture.replan(plan(Recurrence::Daily, 5, "UTC")).await;
    fixture.pass(0).await;
    fixture.take().await.unwrap().finish_with(&fixture.store, &Outcome::Sent).await.unwrap();

    fixture.replan(ScheduleSettings { is_paused: true, ..plan(Recurrence::Daily, 9, "UTC") }).await;
    fixture.replan(plan(Recurrence::Daily, 9, "UTC")).await;
    fixture.pass(4 * HOUR_MS).await;
    assert_eq!(fixture.outcomes().await, ["2026-06-01 sent sent"]);
}

#[tokio::test]
async fn an_email_from_before_a_restore_is_unconfirmed() {
    let fixture = Fixture::new().await;
    fixture.clock.advance(DAY_MS);
    let sql = "INSERT INTO mark (name, made_at) VALUES ('restore', $1)";
    fixture.store.write(sql, args![fixture.store.now()]).await.unwrap();
    fixture.pass(0).await;
    assert!(fixture.take().await.is_none());
    fixture.pass(DAY_MS).await;
    assert_eq!(fixture.outcomes().await, ["2026-06-02 waiting waiting", "2026-06-01 unclear unclear"]);
}
