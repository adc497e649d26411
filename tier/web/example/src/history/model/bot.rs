//! Simulates the flow and the bot that a customer meets before the queue.

use super::calendar::SECOND_MS;
use super::conversation::Conversation;
use super::random::Random;
use messages::conversations::conversation::Author;
use messages::reporting::facts::flow_runs::BotOutcome;
use reports::history::{BotTalk, Journey, JourneyOutcome};

/// The outcomes of a bot session, with their weights.
const OUTCOMES: [(BotOutcome, u32); 4] =
    [(BotOutcome::Solved, 31), (BotOutcome::HandedOver, 59), (BotOutcome::Left, 8), (BotOutcome::Failed, 2)];

/// Returns the time at which the conversation joins its queue, unless it ends here.
pub(super) fn serve(conversation: &mut Conversation<'_>, random: &mut Random) -> Option<i64> {
    let (touchpoint, began_at) = (conversation.touchpoint, conversation.started_at);
    let Some(flow) = &touchpoint.flow else { return Some(began_at) };
    let mut at = began_at + random.about(SECOND_MS);
    conversation.write(Author::Bot, at, random);
    while random.chance(0.35) {
        at += random.about(30 * SECOND_MS);
        conversation.write(Author::Customer, at, random);
        at += random.about(SECOND_MS);
        conversation.write(Author::Bot, at, random);
    }
    let ended_at = at + random.about(25 * SECOND_MS);
    let (talk_outcome, _) = *random.by_weight(&OUTCOMES, |(_, weight)| *weight)?;
    let outcome = match talk_outcome {
        BotOutcome::Solved => JourneyOutcome::Closed,
        BotOutcome::Left => JourneyOutcome::Left,
        BotOutcome::HandedOver => JourneyOutcome::Assigned,
        BotOutcome::Failed => JourneyOutcome::Fallback,
    };
    conversation.facts.bot_talks.push(BotTalk {
        conversation: conversation.id.clone(),
        position: 1,
        flow: flow.id.clone(),
        bot: flow.bot.clone(),
        touchpoint: touchpoint.id.clone(),
        channel: touchpoint.channel,
        began_at,
        ended_at,
        outcome: talk_outcome,
    });
    conversation.facts.journeys.push(Journey {
        conversation: conversation.id.clone(),
        flow: flow.id.clone(),
        touchpoint: touchpoint.id.clone(),
        channel: touchpoint.channel,
        began_at,
        ended_at,
        outcome,
    });
    matches!(outcome, JourneyOutcome::Assigned | JourneyOutcome::Fallback).then_some(ended_at)
}
