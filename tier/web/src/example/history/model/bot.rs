//! Simulates the flow and the bot that a customer meets before the queue.

use super::calendar::SECOND_MS;
use super::conversation::Visit;
use super::random::Random;
use messages::conversations::conversation::Author;
use messages::reporting::facts::flow_runs::BotOutcome;
use reports::history::{BotTalk, Journey, JourneyOutcome};

/// The outcomes of a bot session, with their weights.
const OUTCOMES: [(BotOutcome, u32); 4] =
    [(BotOutcome::Solved, 31), (BotOutcome::HandedOver, 59), (BotOutcome::Left, 8), (BotOutcome::Failed, 2)];

/// Returns the time at which the conversation joins its queue, unless it ends here.
pub(super) fn serve(visit: &mut Visit<'_>, dice: &mut Random) -> Option<i64> {
    let (touchpoint, began_at) = (visit.touchpoint, visit.started_at);
    let Some(flow) = &touchpoint.flow else { return Some(began_at) };
    let mut at = began_at + dice.about(SECOND_MS);
    visit.write(Author::Bot, at, dice);
    while dice.chance(0.35) {
        at += dice.about(30 * SECOND_MS);
        visit.write(Author::Customer, at, dice);
        at += dice.about(SECOND_MS);
        visit.write(Author::Bot, at, dice);
    }
    let ended_at = at + dice.about(25 * SECOND_MS);
    let (talk_outcome, _) = *dice.by_weight(&OUTCOMES, |(_, weight)| *weight)?;
    let outcome = match talk_outcome {
        BotOutcome::Solved => JourneyOutcome::Closed,
        BotOutcome::Left => JourneyOutcome::Left,
        BotOutcome::HandedOver => JourneyOutcome::Assigned,
        BotOutcome::Failed => JourneyOutcome::Fallback,
    };
    visit.facts.bot_talks.push(BotTalk {
        conversation: visit.id.clone(),
        position: 1,
        flow: flow.id.clone(),
        bot: flow.bot.clone(),
        touchpoint: touchpoint.id.clone(),
        channel: touchpoint.channel,
        began_at,
        ended_at,
        outcome: talk_outcome,
    });
    visit.facts.journeys.push(Journey {
        conversation: visit.id.clone(),
        flow: flow.id.clone(),
        touchpoint: touchpoint.id.clone(),
        channel: touchpoint.channel,
        began_at,
        ended_at,
        outcome,
    });
    matches!(outcome, JourneyOutcome::Assigned | JourneyOutcome::Fallback).then_some(ended_at)
}
