//! Random weeks of a mail team, after each step of which every unsolved case must be in one of its four places.
//!
//! `CENTRALITA_CASE_WEEKS=0..1000` plays other seeds.

use super::cluster;
use super::office::{AGENTS, Office, QUEUES};
use crate::harness::{DOMAIN, Shop};
use messages::accounts::agent_statuses;
use messages::accounts::cluster_config::Kind;
use messages::cases::actions::Update;
use messages::cases::lists::{self, CaseFilter, CaseOrder};
use messages::cases::place::Cause;
use messages::cases::place_facts::Staffing;
use messages::cases::row::{Case, Removal};
use messages::cases::state::State;
use messages::cases::{bulk, check, locking, relations};
use messages::content::message::Author;
use messages::conversations::conversation::{Ending, Stage};
use messages::conversations::routing_events::{self, Change, End};
use messages::imports::cases::{ImportedCase, ImportedMessage, import};
use messages::staff::absences::{self, Absence};
use messages::staff::users;
use messages::{DAY_MS, Error, Result};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const HOUR_MS: i64 = 3_600_000;
/// Rare turns: failed messages in split and merged cases, merged cases with two conversations, and two faults at once.
const ONCE_FAILED: [u64; 7] = [14, 34, 344, 450, 548, 641, 737];
const STEPS_PER_DAY: usize = 9;
const UNSOLVED: &str = "state IN ('open', 'pending', 'on_hold')";
/// This agent stays, with all queues, so that the work can always be done.
const KEEPER: &str = AGENTS[0];

#[derive(Debug, Clone, Copy)]
enum Step {
    NewMail,
    Answer,
    ReplyAndShortAnswer,
    Work,
    Bounce,
    AcceptOffer,
    Assign,
    ChangeQueue,
    SignInOrOut,
    Leave,
    Disable,
    LeaveQueue,
    DeleteQueue,
    ChangeRouting,
    Split,
    Merge,
    Import,
    Bulk,
    Remove,
    LoseConversation,
}

const WEIGHTS: [(Step, u32); 20] = [
    (Step::NewMail, 8),
    (Step::Answer, 8),
    (Step::ReplyAndShortAnswer, 2),
    (Step::Work, 14),
    (Step::Bounce, 3),
    (Step::AcceptOffer, 2),
    (Step::Assign, 5),
    (Step::ChangeQueue, 3),
    (Step::SignInOrOut, 5),
    (Step::Leave, 1),
    (Step::Disable, 1),
    (Step::LeaveQueue, 1),
    (Step::DeleteQueue, 1),
    (Step::ChangeRouting, 1),
    (Step::Split, 3),
    (Step::Merge, 2),
    (Step::Import, 2),
    (Step::Bulk, 1),
    (Step::Remove, 1),
    (Step::LoseConversation, 2),
];

struct Week {
    office: Office,
    random: ChaCha8Rng,
    /// It is printed with a failure.
    story: Vec<String>,
}

/// People ask for much that is refused. Only a failure of the store is wrong.
fn unless_refused<T>(outcome: Result<T>) -> Option<T> {
    match outcome {
        Ok(done) => Some(done),
        Err(Error::Invalid(_) | Error::Conflict(_) | Error::Unknown(_) | Error::Refused { .. }) => None,
        Err(error) => panic!("{error}"),
    }
}

impl Week {
    fn pick<T: Clone>(&mut self, among: &[T]) -> Option<T> {
        among.choose(&mut self.random).cloned()
    }

    async fn pick_case(&mut self, condition: &str) -> Option<Case> {
        let case = self.pick(&self.office.cases(condition).await)?;
        self.story.push(format!("  case {}", case.number));
        Some(case)
    }

    fn pick_agent(&mut self) -> &'static str {
        let agent = self.pick(&AGENTS).unwrap();
        self.story.push(format!("  {agent}"));
        agent
    }

    async fn is_at_work(&self, agent: &str) -> bool {
        self.office.resource(agent).await.online
    }

    /// `None` if the step is not possible now.
    async fn play(&mut self, step: Step) -> Option<()> {
        let customer = format!("customer{}@example.com", self.random.random_range(0..5));
        let now = self.office.shop.store.now();
        match step {
            Step::NewMail => self.office.receive(&customer, "Where is my order?", None).await,
            Step::Answer => {
                let mail = self.pick(&self.office.sent.clone())?;
                self.office.receive(&mail.to, "It has still not come. Please look again.", Some(&mail)).await;
            }
            Step::ReplyAndShortAnswer => {
                self.work(Some(State::Pending)).await?;
                self.office.follow_cluster().await;
                let (mail, text) =
                    (self.office.sent.last()?.clone(), self.pick(&["Ok, thanks", "Vale, gracias"])?);
                self.office.receive(&mail.to, text, Some(&mail)).await;
            }
            Step::Work => {
                let state = self.pick(&[
                    None,
                    Some(State::Pending),
                    Some(State::Pending),
                    Some(State::OnHold),
                    Some(State::Solved),
                ])?;
                self.work(state).await?;
            }
            Step::Bounce => {
                let recent = self.office.sent[self.office.sent.len().saturating_sub(3)..].to_vec();
                let mail = self.pick(&recent)?;
                self.office.bounce(&mail).await;
            }
            Step::AcceptOffer => {
                let case = self
                    .pick_case("conversation IN (SELECT id FROM conversation WHERE stage = 'queued')")
                    .await?;
                let agent = if case.is_reserved() { case.owner.as_str() } else { self.pick_agent() };
                self.is_at_work(agent).await.then_some(())?;
                cluster::decide(&self.office.shop, &case.conversation, Change::Assigned(agent.into())).await;
            }
            Step::Assign => {
                let case = self.pick_case(UNSOLVED).await?;
                let owner = if self.random.random_bool(0.8) { self.pick_agent() } else { "" };
                unless_refused(
                    self.office
                        .update(&case.id, Update { owner: Some(owner.into()), ..Update::default() })
                        .await,
                )?;
            }
            Step::ChangeQueue => {
                let (case, queue) = (self.pick_case(UNSOLVED).await?, self.pick(&QUEUES)?);
                let owner = self.random.random_bool(0.3).then(|| self.pick_agent().to_owned());
                unless_refused(
                    self.office
                        .update(&case.id, Update { queue: Some(queue.into()), owner, ..Update::default() })
                        .await,
                )?;
            }
            Step::SignInOrOut => {
                let at = self.random.random_range(0..AGENTS.len());
                let online = !self.is_at_work(AGENTS[at]).await && !self.office.users[at].disabled;
                change!(self.office.shop, agent_statuses::set_online(AGENTS[at], online)).unwrap();
            }
            Step::Leave => {
                let others = self.office.users[1..].to_vec();
                let user = self.pick(&others)?;
                let deputy = if self.random.random_bool(0.7) { self.pick_agent() } else { "" };
                let absence = Absence {
                    absent_from: Some(now),
                    absent_until: Some(now + 3 * DAY_MS),
                    deputy: deputy.into(),
                };
                unless_refused(change!(self.office.shop, absences::save(&user, absence)))?;
                change!(self.office.shop, agent_statuses::set_online(&user.agent, false)).unwrap();
            }
            Step::Disable => {
                let user = &mut self.office.users[self.random.random_range(1..AGENTS.len())];
                user.disabled = true;
                change!(self.office.shop, users::save(user)).unwrap();
                change!(self.office.shop, agent_statuses::set_online(&user.agent, false)).unwrap();
            }
            Step::LeaveQueue => {
                let (agent, queue) = (self.pick(&AGENTS[1..])?, self.pick(&QUEUES)?);
                self.office.save(Kind::Agent, agent, &[queue], |_| {}).await;
            }
            Step::DeleteQueue => {
                let queue = self.pick(&QUEUES)?;
                // The cluster refuses to delete a queue that a touchpoint leads to.
                (self.office.resource(&self.office.mailbox.touchpoint).await.queues[0] != queue)
                    .then_some(())?;
                self.delete_queue(queue).await;
            }
            Step::ChangeRouting => {
                let (queue, has_inbox) = (self.pick(&QUEUES)?, self.random.random_bool(0.5));
                (!self.office.resource(queue).await.deleted).then_some(())?;
                self.office.route_to(queue, has_inbox).await;
            }
            Step::Split => {
                let case = self.pick_case("conversation_count > 1 AND merged_into = ''").await?;
                let conversations = locking::conversations(&self.office.shop.store, &case.id).await.unwrap();
                let first = self.pick(&conversations[1..])?;
                unless_refused(change!(self.office.shop, relations::split(&first.id, "Sam")))?;
            }
            Step::Merge => {
                let (one, other) =
                    (self.pick_case(UNSOLVED).await?, self.pick_case("state <> 'closed'").await?);
                let (source, target) = if self.random.random_bool(0.7) { (one, other) } else { (other, one) };
                unless_refused(change!(self.office.shop, relations::merge(&source.id, &target.id, "Sam")))?;
            }
            Step::Import => {
                let message = ImportedMessage {
                    sent_at: now,
                    author: Author::Customer,
                    text: "Hello".into(),
                    ..Default::default()
                };
                let case = ImportedCase {
                    external_id: messages::new_id(),
                    state: self.pick(&[State::Open, State::Open, State::Pending])?,
                    customer_email: customer,
                    created_at: now,
                    queue: self.pick(&QUEUES)?.into(),
                    owner: if self.random.random_bool(0.5) { self.pick_agent() } else { "" }.into(),
                    messages: vec![message],
                    ..ImportedCase::default()
                };
                unless_refused(import(&self.office.shop.store, &self.office.mailbox, &case).await)?;
            }
            Step::Bulk => {
                let owner = Update { owner: Some(self.pick_agent().into()), ..Update::default() };
                let state = Update { state: self.pick(&[State::Open, State::Pending]), ..Update::default() };
                let action = bulk::Action::Update(Box::new(self.pick(&[owner, state])?));
                let cases = self.office.cases(UNSOLVED).await;
                change!(self.office.shop, bulk::start(DOMAIN, &self.office.users[0].id, action, &cases))
                    .unwrap();
            }
            Step::Remove => {
                let case = self.pick_case(&format!("{UNSOLVED} OR removal <> ''")).await?;
                let removal = if case.removal == Removal::None {
                    self.pick(&[Removal::Spam, Removal::Deleted])
                } else {
                    Some(Removal::None)
                };
                self.office.update(&case.id, Update { removal, ..Update::default() }).await.unwrap();
            }
            Step::LoseConversation => {
                let live =
                    self.pick(&routing_events::all_live(&self.office.shop.store, DOMAIN).await.unwrap())?;
                if self.random.random_bool(0.5) {
                    change!(self.office.shop, routing_events::lose(&live.id, now + 1)).unwrap();
                } else {
                    self.office.shop.clock.advance(1);
                    let end = End { ending: Ending::Expired, ..End::default() };
                    cluster::decide(&self.office.shop, &live.id, Change::Ended(end)).await;
                }
            }
        }
        Some(())
    }

    /// An agent takes the next case, replies, and perhaps changes its state.
    async fn work(&mut self, state: Option<State>) -> Option<()> {
        let agent = self.pick_agent();
        self.is_at_work(agent).await.then_some(())?;
        self.work_as(agent, state).await
    }

    async fn work_as(&mut self, agent: &str, state: Option<State>) -> Option<()> {
        let (store, user) = (&self.office.shop.store, self.office.visibility(agent).await);
        let waiting = CaseFilter { is_waiting: true, ..CaseFilter::default() };
        let next = lists::next_to_take(store, &user, &waiting, CaseOrder::Priority).await.unwrap();
        let at_desk =
            self.office.cases(&format!("state = 'open' AND is_waiting = 0 AND owner = '{agent}'")).await;
        let id = next.first().or(at_desk.first().map(|case| &case.id))?;
        self.story.push(format!("  case {} to {state:?}", self.office.case(id).await.number));
        let conversation = unless_refused(self.office.take(id, agent).await)?;
        self.office.reply(&conversation, agent).await;
        let until = self.random.random_bool(0.3).then(|| self.office.shop.store.now() + DAY_MS);
        self.office.update(id, Update { state, until, ..Update::default() }).await.unwrap();
        Some(())
    }

    /// Its waiting conversations expire.
    async fn delete_queue(&mut self, queue: &str) {
        let (shop, now) = (&self.office.shop, self.office.shop.store.now());
        change!(shop, routing_events::delete_resource(DOMAIN, queue, now)).unwrap();
        shop.clock.advance(1);
        for live in routing_events::all_live(&shop.store, DOMAIN).await.unwrap() {
            if live.queue == queue && matches!(live.stage, Stage::Queued | Stage::Inbox) {
                cluster::decide(
                    shop,
                    &live.id,
                    Change::Ended(End { ending: Ending::Expired, ..End::default() }),
                )
                .await;
            }
        }
    }

    /// The cases that are in no place, by their numbers.
    async fn misplaced(&self) -> Vec<(i64, Cause)> {
        let (store, cases) = (&self.office.shop.store, self.office.cases(UNSOLVED).await);
        let places = Staffing::of(store, DOMAIN).await.unwrap().places(store, &cases).await.unwrap();
        cases.iter().zip(places).filter_map(|(case, place)| Some((case.number, place.err()?))).collect()
    }

    /// No step leaves a fault for the hourly check to mend, and after that check every case has its place.
    async fn require_places(&mut self) {
        self.office.settle().await;
        let mut misplaced = self.misplaced().await;
        let needs_check = |(_, cause): &(i64, Cause)| matches!(cause, Cause::OwnerLeft | Cause::QueueDeleted);
        if !misplaced.is_empty() && misplaced.iter().all(needs_check) {
            check::check_domain(&self.office.shop.store, DOMAIN).await.unwrap();
            self.office.settle().await;
            misplaced = self.misplaced().await;
        }
        self.require(misplaced.is_empty(), &format!("in no place: {misplaced:?}")).await;
    }

    async fn require(&self, holds: bool, what: &str) {
        if !holds {
            panic!(
                "{}\n{:#?}\n{}: {what}",
                self.story.join("\n"),
                self.office.cases(UNSOLVED).await,
                self.story[0]
            );
        }
    }

    /// Whatever the rule says, one agent with the ordinary lists must be able to finish all open cases once the others have
    /// been away long enough.
    async fn require_all_work_reachable(&mut self) {
        for agent in AGENTS {
            change!(self.office.shop, agent_statuses::set_online(agent, agent == KEEPER)).unwrap();
        }
        for _ in 0..2 {
            self.office.shop.clock.advance(25 * HOUR_MS);
            self.require_places().await;
        }
        for _ in 0..100 {
            if self.work_as(KEEPER, Some(State::Solved)).await.is_none() {
                break;
            }
            self.office.follow_cluster().await;
        }
        let open = Vec::from_iter(self.office.cases("state = 'open'").await.iter().map(|case| case.number));
        self.require(open.is_empty(), &format!("nobody can take {open:?}")).await;
    }
}

async fn play_week(shop: Shop, seed: u64) {
    println!("seed {seed}");
    let mut random = ChaCha8Rng::seed_from_u64(seed);
    let office = Office::open(shop, random.random_bool(0.5)).await;
    let mut week = Week { office, random, story: vec![format!("seed {seed}")] };
    for _ in 0..7 * STEPS_PER_DAY {
        let (step, _) = *WEIGHTS.choose_weighted(&mut week.random, |(_, weight)| *weight).unwrap();
        week.story.push(format!("{step:?}"));
        if week.play(step).await.is_some() {
            week.require_places().await;
        }
        // Most steps follow each other within minutes.
        let pause_max =
            if week.random.random_bool(0.25) { 8 * DAY_MS / STEPS_PER_DAY as i64 } else { HOUR_MS / 4 };
        week.office.shop.clock.advance(week.random.random_range(1..pause_max));
    }
    week.require_all_work_reachable().await;
}

#[tokio::test]
async fn no_week_leaves_a_case_in_no_place() {
    let wanted = std::env::var("CENTRALITA_CASE_WEEKS").unwrap_or_else(|_| "0..4".to_owned());
    let (first, end) = wanted.split_once("..").expect("a range, such as 0..1000");
    let seeds = first.parse().unwrap()..end.parse().unwrap();
    for seed in seeds.clone().chain(ONCE_FAILED) {
        Box::pin(play_week(Shop::on_sqlite().await, seed)).await;
    }
    if let Some(shop) = Shop::on_postgres().await {
        Box::pin(play_week(shop, seeds.end)).await;
    }
}
