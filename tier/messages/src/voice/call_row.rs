//! The row of a call, as the state of its thread keeps it.

use crate::ConversationId;
use crate::sql::Json;

words! {
    /// The side that has dialled.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallDirection")]
    pub enum Direction {
        Inbound = "inbound",
        Outbound = "outbound",
        /// The customer has called, and is called back.
        Callback = "callback",
    }
}

words! {
    /// The state of a call's phones.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallState")]
    pub enum State {
        Waiting = "waiting",
        RingingAgent = "ringing_agent",
        RingingCustomer = "ringing_customer",
        Talking = "talking",
        Held = "held",
        Ended = "ended",
    }
}

words! {
    /// The way in which a call has ended.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallOutcome")]
    pub enum Outcome {
        /// It has not ended.
        Live = "",
        /// Customer and agent have talked.
        Completed = "completed",
        /// The caller hung up before an answer.
        Abandoned = "abandoned",
        /// The agent hung up before an answer.
        Cancelled = "cancelled",
        Busy = "busy",
        NoAnswer = "no_answer",
        WrongNumber = "wrong_number",
        Failed = "failed",
        /// The phone of the agent who started it did not answer.
        AgentUnreached = "agent_unreached",
        /// The cluster refused its start, or the dialer its number.
        Refused = "refused",
        /// A flow, a queue's rule or a supervisor ended it before an answer.
        Closed = "closed",
        /// A flow has sent the caller a link instead.
        TextSent = "text_sent",
        /// The caller has left a message.
        Voicemail = "voicemail",
        /// A flow has connected the caller to an outside number.
        Forwarded = "forwarded",
        /// Its instance or its conversation was lost.
        Interrupted = "interrupted",
    }
}

words! {
    /// The side that has ended a call.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallSide")]
    pub enum Side { System = "system", Customer = "customer", Agent = "agent" }
}

words! {
    /// Whether a call is being recorded. The owner's requests stay `Pausing` and `Resuming` until they take effect.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallRecordingStatus")]
    pub enum RecordingStatus {
        Off = "",
        Announcing = "announcing",
        Recording = "recording",
        Pausing = "pausing",
        Paused = "paused",
        Resuming = "resuming",
        /// The call has moved to a queue that is not recorded.
        Stopped = "stopped",
        /// The announcement could not be played.
        NoAnnouncement = "no_announcement",
        StorageFull = "storage_full",
        TooLong = "too_long",
    }
}

words! {
    /// The side whose audio does not arrive.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallAudioSide")]
    pub enum AudioSide { None = "", Customer = "customer", Agent = "agent" }
}

words! {
    /// Why a side's audio was missing for some seconds.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallAudioProblem")]
    pub enum AudioProblem {
        None = "",
        NeverArrived = "never_arrived",
        Stopped = "stopped",
        /// It came from another address than the negotiated one.
        OtherAddress = "other_address",
        /// It could not be decrypted.
        WrongKey = "wrong_key",
    }
}

/// The network between the media server and one side of a call. Counts are of packets.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "CallAudioQuality")]
pub struct AudioQuality {
    /// The agent's id; empty for the customer.
    pub agent: String,
    /// Those of this side that were played.
    pub received: u64,
    /// Those that were lost, or came too late.
    pub lost: u64,
    /// Their mean jitter.
    pub jitter_ms: Option<u32>,
    /// Those that were sent to this side.
    pub sent: u64,
    /// Those that it has missed. This and the round trip are known only if it sends RTCP.
    pub sent_lost: Option<u64>,
    /// The mean.
    pub round_trip_ms: Option<u32>,
    /// The first of each phone counts.
    pub problem: AudioProblem,
}

impl AudioQuality {
    /// The lost packets and all packets, in the directions whose loss is known.
    #[must_use]
    pub fn loss(&self) -> (u64, u64) {
        let (sent_lost, sent) = self.sent_lost.map_or((0, 0), |lost| (lost, self.sent));
        (self.lost + sent_lost, self.received + self.lost + sent)
    }
}

impl Outcome {
    /// Whether it says more than the ending of its conversation, and so is the outcome of the last segment.
    pub(crate) fn is_reported(self) -> bool {
        !matches!(
            self,
            Self::Live
                | Self::Completed
                | Self::Abandoned
                | Self::Refused
                | Self::Closed
                | Self::TextSent
                | Self::Voicemail
                | Self::Forwarded
        )
    }
}

record! {
    /// A call.
    #[derive(ts_rs::TS)]
    pub struct Call in "call" {
        #[serde(skip)]
        pub conversation: ConversationId,
        #[serde(skip)]
        pub touchpoint: String,
        /// The switchboard that has its parties; empty: none.
        #[serde(skip)]
        pub holder: String,
        #[serde(skip)]
        pub begun_by: String,
        /// Whether no contact had its caller's number.
        #[serde(skip)]
        pub(super) has_new_contact: bool,
        pub direction: Direction,
        pub state: State,
        #[serde(skip)]
        pub(crate) offers: Json<Vec<String>>,
        /// Whether its customer is to be called back, and has not been reached yet.
        pub is_booked: bool,
        pub attempts: i64,
        /// Whether its owner wants the customer on hold.
        pub is_held: bool,
        /// Whether its audio passes through a media server.
        pub has_audio: bool,
        /// Increases with each change of its guests.
        #[serde(skip)]
        pub guest_changes: i64,
        pub recording: RecordingStatus,
        /// The name of the API key that has asked for the last pause or its end; empty if the owner has.
        #[serde(skip)]
        pub(super) recording_asked_by: String,
        pub side_without_audio: AudioSide,
        /// It is stored at the end.
        #[ts(as = "Vec<AudioQuality>")]
        pub audio_quality: Json<Vec<AudioQuality>>,
        #[serde(skip)]
        pub(super) counted_until: Option<i64>,
        pub answered_at: Option<i64>,
        pub ended_at: Option<i64>,
        pub outcome: Outcome,
        pub ended_by: Side,
    }
}

impl Call {
    pub(crate) const CHANGING: [&str; 19] = [
        "holder",
        "has_new_contact",
        "direction",
        "state",
        "offers",
        "is_booked",
        "attempts",
        "is_held",
        "has_audio",
        "guest_changes",
        "recording",
        "recording_asked_by",
        "side_without_audio",
        "audio_quality",
        "counted_until",
        "answered_at",
        "ended_at",
        "outcome",
        "ended_by",
    ];

    /// Whether it has ended.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.state == State::Ended
    }
}
