//! Endpoints that run a draft: the test chat, and replay.

use flows::Flow;
use flows::replay::{self, End};
use flows::run::{Input, Outcome};
use flows::test_cases::{self, Case, Mismatch, TestRun};
use messages::ConversationId;
use messages::base::computing::{Work, compute};
use messages::organisation::rights::Right;
use messages::self_service::flows as stored;
use messages::self_service::runs::{self, EndedRun};
use std::sync::Arc;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, answers, requests};
use web_base::auth::caller::missing_right;
use web_services::flows::{Answer, Requester, bot_turns};

/// Real requests of one call of the test chat.
const REQUESTS_MAX: usize = 10;
const REPLAYED_MAX: usize = 1_000;
/// Conversations that a group names.
const EXAMPLES_MAX: usize = 5;

requests! {
    pub(crate) struct TryFlow {
        flow: Flow,
        case: Case,
        /// Whether look-ups and bots are asked for real, when the case has no result for them.
        is_live: bool,
    }
}

answers! {
    pub(crate) struct TriedFlow {
        /// With the real results.
        case: Case,
        trial: TestRun,
    }

    #[derive(Default)]
    pub(crate) struct FlowReplay {
        /// Those that were looked at.
        runs: usize,
        /// Those that would end as they did.
        same: usize,
        /// Those whose inputs were too large to keep.
        skipped: usize,
        /// The others, the largest first.
        groups: Vec<ReplayGroup>,
    }

    /// Runs that would change in one way.
    pub(crate) struct ReplayGroup {
        before: Outcome,
        /// None if that is not known.
        after: Option<Outcome>,
        /// Then, the step that needs an input which these runs never had.
        step: String,
        count: usize,
        conversations: Vec<ConversationId>,
    }
}

pub(crate) async fn try_case(
    caller: &Caller,
    TryFlow { flow, mut case, is_live }: TryFlow,
) -> Result<TriedFlow> {
    let compiled = Arc::new(stored::compile(caller.store(), &caller.domain.id, flow, Vec::new()).await?);
    let requester = Requester { tier: &caller.tier, domain: &caller.domain.id, bindings: &compiled.bindings };
    if compiled.program.asks_dates && case.facts.now.is_empty() {
        case.facts.set_now(caller.store().now());
    }
    let run = |case: &Case| {
        let (compiled, case) = (Arc::clone(&compiled), case.clone());
        compute(&caller.user.account, Work::Checks, move || test_cases::run(&compiled.program, &case))
    };
    let mut trial = run(&case).await?;
    for _ in 0..REQUESTS_MAX {
        let has_stopped = trial.mismatches.iter().any(|mismatch| matches!(mismatch, Mismatch::Input { .. }));
        let Some(request) = trial.request.as_ref().filter(|_| is_live && !has_stopped) else { break };
        case.inputs.push(
            match requester.ask(request, &bot_turns::of_test_run(&caller.user.id, &case, &trial)).await? {
                Answer::Now(input) | Answer::Unanswered(input, _) => input,
                Answer::Later { .. } => {
                    Input::Failure("this bot answers later, and a test chat cannot wait for that".to_owned())
                }
            },
        );
        trial = run(&case).await?;
    }
    Ok(TriedFlow { case, trial })
}

pub(crate) async fn replay(caller: &Caller, Id { id }: Id) -> Result<FlowReplay> {
    // Its examples quote customers.
    if !caller.has_everywhere(Right::ViewConversations) {
        return Err(missing_right(Right::ViewConversations));
    }
    let (store, domain) = (caller.store(), &caller.domain.id);
    let draft = stored::get(store, domain, &id).await?.draft.0;
    let compiled = Arc::new(stored::compile(store, domain, draft, Vec::new()).await?);
    let (mut report, mut last) = (FlowReplay::default(), None);
    while report.runs < REPLAYED_MAX {
        let (mut page, compiled) = (runs::recent(store, &id, last.as_ref()).await?, Arc::clone(&compiled));
        page.truncate(REPLAYED_MAX - report.runs);
        (report, last) = compute(&caller.user.account, Work::Checks, move || {
            page.iter()
                .for_each(|one| report.add(one, replay::replay(&compiled.program, &one.run.recording)));
            (report, page.pop())
        })
        .await?;
        if last.is_none() {
            break;
        }
    }
    report.groups.sort_by_key(|group| std::cmp::Reverse(group.count));
    Ok(report)
}

impl FlowReplay {
    fn add(&mut self, EndedRun { conversation, run, .. }: &EndedRun, end: End) {
        self.runs += 1;
        let Some(before) = run.outcome().filter(|_| run.recording.is_whole()) else {
            return self.skipped += 1;
        };
        let (after, step) = match end {
            End::Ended(after) if after == *before => return self.same += 1,
            End::Ended(after) => (Some(after), String::new()),
            End::Unknown(place) => (None, place.step),
        };
        let known = self
            .groups
            .iter()
            .position(|one| one.before == *before && one.after == after && one.step == step);
        let index = known.unwrap_or_else(|| {
            self.groups.push(ReplayGroup {
                before: before.clone(),
                after,
                step,
                count: 0,
                conversations: Vec::new(),
            });
            self.groups.len() - 1
        });
        let group = &mut self.groups[index];
        group.count += 1;
        if group.conversations.len() < EXAMPLES_MAX {
            group.conversations.push(conversation.clone());
        }
    }
}
