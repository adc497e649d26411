//! Calculates the wait, handle time and service level of one leg, which the screens call a segment.

use super::Values;
use super::leg_traffic::LegTraffic;
use super::source::Observed;
use crate::Time;
use crate::dictionary::Series;
use messages::sql::{Json, Parameter, Value};
use messages::voice::calls::{AudioProblem, AudioQuality};

record! {
    /// A leg's times and counts.
    pub struct Leg {
        pub(crate) part: i64,
        pub(crate) continues_case: bool,
        pub(crate) origin: String,
        pub(crate) channel: String,
        pub(crate) outcome: String,
        pub(crate) priority: Option<i64>,
        pub(crate) waiting_at: i64,
        pub(crate) answered_at: Option<i64>,
        pub(crate) contact_ended_at: Option<i64>,
        pub(crate) target_ms: Option<i64>,
        pub(crate) short_abandon_ms: Option<i64>,
        pub(crate) has_gap: bool,
        pub(crate) agent_messages: Option<i64>,
        pub(crate) business_wait_ms: Option<i64>,
        pub(crate) business_ms: Option<i64>,
        pub(crate) shared_ms: Option<i64>,
        pub(crate) resolution_ms: Option<i64>,
        pub(crate) business_resolution_ms: Option<i64>,
        pub(crate) talk_ms: Option<i64>,
        pub(crate) hold_ms: Option<i64>,
        pub(crate) audio_quality: Json<Vec<AudioQuality>>,
        pub(crate) target_percent: Option<i64>,
        /// The wait in the conversation's earlier legs. `None` if an agent accepted one of those.
        pub(crate) earlier_wait_ms: Option<i64>,
        pub(crate) earlier_business_ms: Option<i64>,
        /// The leg that followed, if no agent accepted this one.
        pub(crate) next_part: Option<i64>,
        pub(crate) ended_at: Option<i64>,
        pub(crate) business_reply_ms: Option<i64>,
        pub(crate) first_reply_at: Option<i64>,
    }
}

fn between(from: Option<i64>, to: Option<i64>) -> Option<i64> {
    Some((to? - from?).max(0))
}

impl Leg {
    /// For a SELECT from `leg f`.
    pub(crate) const SELECTED: &str = Self::COLUMNS;

    /// Whether the values of [`Self::SELECTED`] are those of a leg that has not ended.
    pub(super) fn is_open(columns: &[Value]) -> bool {
        matches!(columns, [.., Value::Null, _, _])
    }

    /// Puts the first reply into such values. It is stored on a leg only when that ends.
    pub(super) fn set_first_reply(columns: &mut [Value], traffic: &LegTraffic) {
        if let [.., business_reply_ms, first_reply_at] = columns {
            *business_reply_ms = traffic.business_reply_ms.value();
            *first_reply_at = traffic.first_reply_at.value();
        }
    }

    /// An agent started it, so no customer waited.
    fn is_outreach(&self) -> bool {
        self.origin == "outbound" && self.part == 1
    }

    /// An inbound conversation counts once: with the first leg that an agent accepted, or else with its last.
    fn counts_as_inbound(&self) -> bool {
        self.origin != "outbound" && self.earlier_wait_ms.is_some() && self.next_part.is_none()
    }

    /// The customer's whole wait for a first agent, across overflows.
    fn inbound_wait_ms(&self, time: Time) -> Option<i64> {
        let earlier_ms = match time {
            _ if !self.counts_as_inbound() => None,
            Time::Calendar => self.earlier_wait_ms,
            Time::Business => self.earlier_business_ms,
        };
        Some(earlier_ms? + self.wait_ms(time)?)
    }

    fn is_abandoned(&self) -> bool {
        self.outcome == "abandoned" && self.answered_at.is_none()
    }

    pub(crate) fn is_transferred(&self) -> bool {
        self.outcome == "transferred"
    }

    pub(crate) fn wait_ms(&self, time: Time) -> Option<i64> {
        match time {
            _ if self.is_outreach() => None,
            Time::Calendar => between(Some(self.waiting_at), self.answered_at.or(self.ended_at)),
            Time::Business if self.answered_at.is_some() => self.business_wait_ms,
            Time::Business => self.business_ms,
        }
    }

    pub(crate) fn duration_ms(&self) -> Option<i64> {
        between(Some(self.waiting_at), self.ended_at)
    }

    pub(crate) fn handling_ms(&self) -> Option<i64> {
        between(self.answered_at, self.ended_at)
    }

    pub(crate) fn shared_handling_ms(&self) -> Option<i64> {
        self.handling_ms().and(self.shared_ms)
    }

    pub(crate) fn wrap_up_ms(&self) -> Option<i64> {
        self.answered_at.and(between(self.contact_ended_at, self.ended_at))
    }

    pub(crate) fn talk_ms(&self) -> Option<i64> {
        self.handling_ms().and(self.talk_ms)
    }

    pub(crate) fn hold_ms(&self) -> Option<i64> {
        self.handling_ms().and(self.hold_ms)
    }

    /// The customer's figures are those of the whole call.
    pub(crate) fn customer_audio(&self) -> Option<&AudioQuality> {
        self.audio_quality.iter().find(|side| side.agent.is_empty())
    }

    pub(crate) fn agent_audio(&self) -> Option<&AudioQuality> {
        self.audio_quality.iter().find(|side| !side.agent.is_empty())
    }

    /// `None` if no audio was measured.
    pub(crate) fn has_missing_audio(&self) -> Option<bool> {
        self.audio_quality.iter().map(|side| side.problem != AudioProblem::None).max()
    }

    fn observe_audio(&self, values: &mut Values) {
        use Series::*;
        values.count(MissingAudio, self.has_missing_audio() == Some(true));
        for (side, [packets, lost_packets, jitter, round_trip]) in [
            (
                self.customer_audio(),
                [CustomerPackets, CustomerLostPackets, CustomerJitter, CustomerRoundTrip],
            ),
            (self.agent_audio(), [AgentPackets, AgentLostPackets, AgentJitter, AgentRoundTrip]),
        ] {
            let Some(side) = side else { continue };
            let (lost, all) = side.loss();
            values.add(packets, Some(all as i64));
            values.add(lost_packets, Some(lost as i64));
            values.add(jitter, side.jitter_ms.map(i64::from));
            values.add(round_trip, side.round_trip_ms.map(i64::from));
        }
    }

    pub(crate) fn first_reply_ms(&self, time: Time) -> Option<i64> {
        match time {
            _ if self.is_outreach() => None,
            Time::Calendar => between(Some(self.waiting_at), self.first_reply_at),
            Time::Business => self.business_reply_ms,
        }
    }

    pub(crate) fn reply_after_accepting_ms(&self) -> Option<i64> {
        between(self.answered_at, self.first_reply_at).filter(|_| !self.is_outreach())
    }

    fn is_unreplied(&self) -> Option<bool> {
        let expects_reply = !self.is_outreach() && self.origin != "external" && self.channel != "voice";
        self.agent_messages.filter(|_| expects_reply).map(|count| count == 0)
    }

    fn is_short_abandon(&self) -> Option<bool> {
        let limit_ms = self.short_abandon_ms?;
        Some(self.is_abandoned() && self.duration_ms().is_some_and(|waited_ms| waited_ms < limit_ms))
    }

    /// Follows the routing core's service level. Returns `None` for a leg that does not count towards it.
    pub(crate) fn is_in_time(&self, time: Time) -> Option<bool> {
        let target_ms = self.target_ms?;
        match self.answered_at {
            Some(_) => self.wait_ms(time).map(|wait_ms| wait_ms <= target_ms),
            None if !self.is_abandoned() || self.is_short_abandon() == Some(true) => None,
            None => self.wait_ms(time).map(|_| false),
        }
    }

    /// Release 126654f, which stored no priority, called an overflow a transfer.
    fn is_overflow(&self) -> Option<bool> {
        let is_overflow = self.outcome == "overflow";
        (is_overflow || self.priority.is_some()).then_some(is_overflow)
    }

    fn observe_in(&self, time: Time, values: &mut Values) {
        let own = |series: Series| if time == Time::Business { series.in_business_time() } else { series };
        let (wait_ms, is_in_time) = (self.wait_ms(time), self.is_in_time(time));
        let resolution_ms =
            if time == Time::Business { self.business_resolution_ms } else { self.resolution_ms };
        values.add(own(Series::Wait), wait_ms);
        values.add(own(Series::AnswerWait), self.answered_at.and(wait_ms));
        values.add(own(Series::InboundWait), self.inbound_wait_ms(time));
        values.add(own(Series::InboundAnswerWait), self.answered_at.and(self.inbound_wait_ms(time)));
        values.flag(own(Series::Service), is_in_time);
        values.flag(own(Series::IsInTime), self.target_ms.and(wait_ms).map(|_| is_in_time == Some(true)));
        values.add(own(Series::FirstReply), self.first_reply_ms(time));
        values.add(own(Series::Resolution), self.answered_at.and(resolution_ms));
    }
}

impl Observed for Leg {
    /// [`Leg::is_open`] and [`Leg::set_first_reply`] rely on the last three.
    const COLUMNS: &str = "f.part, f.continues_case, f.origin, f.channel, f.outcome, f.priority, f.waiting_at,
        f.answered_at, f.contact_ended_at, f.target_ms, f.short_abandon_ms, f.has_gap, f.agent_messages,
        f.business_wait_ms, f.business_ms, f.shared_ms, f.resolution_ms, f.business_resolution_ms, f.talk_ms, f.hold_ms,
        f.audio_quality, f.target_percent,
        CASE WHEN f.part = 1 THEN 0 ELSE (
            SELECT CASE WHEN COUNT(e.answered_at) = 0 THEN CAST(SUM(e.ended_at - e.waiting_at) AS BIGINT) END
            FROM leg e WHERE e.conversation = f.conversation AND e.part < f.part) END,
        CASE WHEN f.part = 1 THEN 0 ELSE (
            SELECT CAST(SUM(e.business_ms) AS BIGINT)
            FROM leg e WHERE e.conversation = f.conversation AND e.part < f.part) END,
        CASE WHEN f.answered_at IS NULL AND f.ended_at IS NOT NULL THEN (
            SELECT MIN(n.part) FROM leg n WHERE n.conversation = f.conversation AND n.part > f.part) END,
        f.ended_at, f.business_reply_ms, f.first_reply_at";

    fn observe(&self, values: &mut Values) {
        values.count(Series::Leg, true);
        values.count(Series::FirstLeg, self.part == 1);
        values.count(Series::NewCase, self.part == 1 && !self.continues_case);
        values.count(Series::Open, self.ended_at.is_none());
        values.count(Series::HasGap, self.has_gap);
        values.count(Series::Answered, self.answered_at.is_some());
        values.count(Series::Abandoned, self.is_abandoned());
        values.count(Series::Inbound, self.counts_as_inbound());
        values.count(Series::InboundAnswered, self.counts_as_inbound() && self.answered_at.is_some());
        values.count(Series::InboundAbandoned, self.counts_as_inbound() && self.is_abandoned());
        values.add(Series::ServiceTarget, self.is_in_time(Time::Calendar).and(self.target_percent));
        values.count(Series::Transferred, self.is_transferred());
        values.flag(Series::IsShortAbandon, self.is_short_abandon());
        values.flag(Series::IsOverflow, self.is_overflow());
        values.flag(Series::IsUnreplied, self.is_unreplied());
        values.add(Series::AbandonWait, self.wait_ms(Time::Calendar).filter(|_| self.is_abandoned()));
        values.add(Series::Handling, self.handling_ms());
        values.add(Series::SharedHandling, self.shared_handling_ms());
        values.add(Series::WrapUp, self.wrap_up_ms());
        values.add(Series::Talk, self.talk_ms());
        values.add(Series::Hold, self.hold_ms());
        values.add(Series::ReplyAfterAccepting, self.reply_after_accepting_ms());
        self.observe_audio(values);
        self.observe_in(Time::Calendar, values);
        self.observe_in(Time::Business, values);
    }
}
