//! The columns of the list of legs.

use super::column::{Cell, Column, Kind, columns};
use super::customers::Customer;
use super::legs::LegRow;
use crate::Time;
use messages::voice::calls::AudioQuality;

pub(super) const COLUMNS: &[Column<LegRow>] = columns! { "contacts_column", row: LegRow;
    "queued_at", Time brief, Cell::Time(row.own.leg.waiting_at);
    "customer_name", Text personal brief,
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.name));
    "channel", Word brief, Cell::word(&row.own.leg.channel);
    "queue", Text brief, Cell::text(row.names.of(&row.own.details.queue));
    "agent", Text brief, Cell::text(row.names.of(&row.own.details.agent));
    "wait_ms", Ms brief, Cell::ms(row.own.leg.wait_ms(Time::Calendar));
    "handling_ms", Ms brief, Cell::ms(row.own.leg.handling_ms());
    "outcome", Word brief, Cell::word(&row.own.leg.outcome);
    "conversation", Link, row.customer.as_ref().map_or(Cell::Empty, Customer::link);
    "conversation_id", Text, Cell::text(&row.own.details.conversation);
    "leg_id", Text, Cell::leg_id(&row.own.details.conversation, row.own.leg.part);
    "direction", Word, Cell::word(&row.own.leg.origin);
    "touchpoint", Text, Cell::text(row.names.of(&row.own.details.touchpoint));
    "priority", Count, Cell::count(row.own.leg.priority);
    "offered_at", Time, Cell::time(row.own.details.offered_at);
    "assigned_at", Time, Cell::time(row.own.leg.answered_at);
    "ended_at", Time, Cell::time(row.own.leg.ended_at);
    "duration_ms", Ms, Cell::ms(row.own.leg.duration_ms());
    "first_reply_ms", Ms, Cell::ms(row.own.leg.first_reply_ms(Time::Calendar));
    "first_reply_accepted_ms", Ms, Cell::ms(row.own.leg.reply_after_accepting_ms());
    "shared_handling_ms", Ms, Cell::ms(row.own.leg.shared_handling_ms());
    "wrap_up_ms", Ms, Cell::ms(row.own.leg.wrap_up_ms());
    "talk_ms", Ms, Cell::ms(row.own.leg.talk_ms());
    "hold_ms", Ms, Cell::ms(row.own.leg.hold_ms());
    "business_wait_ms", Ms, Cell::ms(row.own.leg.wait_ms(Time::Business));
    "business_first_reply_ms", Ms, Cell::ms(row.own.leg.first_reply_ms(Time::Business));
    "target_ms", Ms, Cell::ms(row.own.leg.target_ms);
    "is_in_time", Flag, Cell::flag(row.own.leg.is_in_time(Time::Calendar));
    "is_direct", Flag, Cell::flag(row.own.leg.answered_at.map(|_| row.own.details.queue.is_empty()));
    "is_transferred", Flag, Cell::flag(row.own.leg.ended_at.map(|_| row.own.leg.is_transferred()));
    "disposition", Text, Cell::text(&row.own.details.disposition);
    "tags", Text, Cell::text(&row.own.related.tags);
    "notes", Text personal, Cell::text(&row.notes);
    "rating", Count, Cell::count(row.own.related.score);
    "customer_messages", Count, Cell::count(row.own.details.customer_messages);
    "agent_messages", Count, Cell::count(row.own.leg.agent_messages);
    "earlier_messages", Count, Cell::count(row.is_leg().then_some(row.own.earlier_messages));
    "flow", Text, Cell::text(row.names.of(&row.own.related.flow));
    "bot", Text, Cell::text(row.names.of(&row.own.related.bot));
    "conversation_started_at", Time, Cell::time(row.conversation_started_at());
    "conversation_ended_at", Time, Cell::time(row.conversation_ended_at());
    "conversation_duration_ms", Ms, Cell::ms(row.conversation_duration_ms());
    "conversation_handling_ms", Ms, Cell::ms(row.conversation_handling_ms());
    "conversation_queues", Text, Cell::text(&row.queues_of(|_| true));
    "handling_queues", Text, Cell::text(&row.queues_of(|leg| leg.answered_at.is_some()));
    "customer_id", Text personal,
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.id));
    "customer_address", Text personal,
        row.customer.as_ref().map_or(Cell::Empty, |customer| Cell::text(&customer.address));
    "queue_id", Text, Cell::text(&row.own.details.queue);
    "agent_id", Text, Cell::text(&row.own.details.agent);
    "touchpoint_id", Text, Cell::text(&row.own.details.touchpoint);
    "has_gap", Flag, Cell::Flag(row.own.leg.has_gap);
    "quality_percent", Count, Cell::count(row.own.related.quality_percent);
    "has_missing_audio", Flag, Cell::flag(row.own.leg.has_missing_audio());
    "customer_packets", Count, audio(row.own.leg.customer_audio(), |side| Some(side.loss().1));
    "customer_lost_packets", Count, audio(row.own.leg.customer_audio(), |side| Some(side.loss().0));
    "customer_jitter", Count, audio(row.own.leg.customer_audio(), |side| side.jitter_ms.map(u64::from));
    "customer_round_trip", Count, audio(row.own.leg.customer_audio(), |side| side.round_trip_ms.map(u64::from));
    "agent_packets", Count, audio(row.own.leg.agent_audio(), |side| Some(side.loss().1));
    "agent_lost_packets", Count, audio(row.own.leg.agent_audio(), |side| Some(side.loss().0));
    "agent_jitter", Count, audio(row.own.leg.agent_audio(), |side| side.jitter_ms.map(u64::from));
    "agent_round_trip", Count, audio(row.own.leg.agent_audio(), |side| side.round_trip_ms.map(u64::from));
};

fn audio(side: Option<&AudioQuality>, figure: impl Fn(&AudioQuality) -> Option<u64>) -> Cell {
    Cell::count(side.and_then(figure).map(u64::cast_signed))
}
