//! Data sets: the measures and dimensions that go together.

use super::{Dimension, Measure, Words};
use crate::Language;
use strum::VariantArray;

words! {
    /// The subject of a question.
    #[derive(Hash, ts_rs::TS, VariantArray)]
    #[ts(rename = "ReportDataSet")]
    pub enum DataSet {
        Legs = "legs",
        Agents = "agents",
        Traffic = "traffic",
        Ratings = "ratings",
        Flows = "flows",
        Deliveries = "deliveries",
    }
}

impl DataSet {
    /// All.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// Its name for people.
    #[must_use]
    pub fn title(self, language: Language) -> &'static str {
        let words = match self {
            Self::Legs => Words("Contacts", "Contactos"),
            Self::Agents => Words("Agents", "Agentes"),
            Self::Traffic => Words("Messages", "Mensajes"),
            Self::Ratings => Words("Ratings", "Valoraciones"),
            Self::Flows => Words("Flows and bots", "Flujos y bots"),
            Self::Deliveries => Words("Deliveries", "Envíos"),
        };
        words.in_language(language)
    }

    /// A sentence about it.
    #[must_use]
    pub fn about(self, language: Language) -> &'static str {
        let words = match self {
            Self::Legs => Words(
                "Legs: each is one wait and the work of one agent.",
                "Tramos: cada uno es una espera y el trabajo de un agente.",
            ),
            Self::Agents => Words(
                "The work, offers, time and ratings of agents.",
                "El trabajo, las ofertas, el tiempo y las valoraciones de los agentes.",
            ),
            Self::Traffic => Words("Messages, without their text.", "Mensajes, sin su texto."),
            Self::Ratings => {
                Words("The scores that customers gave.", "Las puntuaciones que dieron los clientes.")
            }
            Self::Flows => {
                Words("Runs of flows, and talks with bots.", "Ejecuciones de flujos y charlas con bots.")
            }
            Self::Deliveries => Words(
                "Outgoing messages that a provider carries.",
                "Mensajes salientes que lleva un proveedor.",
            ),
        };
        words.in_language(language)
    }

    /// Its measures.
    #[must_use]
    pub fn measures(self) -> &'static [Measure] {
        use Measure::*;
        match self {
            Self::Legs => &[
                Arrived,
                Conversations,
                Answered,
                Abandoned,
                ShortAbandons,
                Overflowed,
                Transferred,
                Open,
                Uncertain,
                InTime,
                ServiceLevel,
                Abandonment,
                WaitMeanMs,
                WaitP50Ms,
                WaitP90Ms,
                WaitP95Ms,
                WaitMaxMs,
                AnswerMeanMs,
                AbandonMeanMs,
                Handled,
                HandlingMs,
                HandlingMeanMs,
                HandlingP50Ms,
                HandlingP90Ms,
                SharedHandlingMeanMs,
                WrapUpMeanMs,
                Calls,
                TalkMs,
                TalkMeanMs,
                HoldMeanMs,
                FirstReplyMeanMs,
                FirstReplyP50Ms,
                FirstReplyP90Ms,
                FirstReplyAcceptedMeanMs,
                NoReply,
                ResolutionMeanMs,
                ResolutionP50Ms,
                ResolutionP90Ms,
            ],
            Self::Agents => &[
                Answered,
                Transferred,
                Open,
                Handled,
                HandlingMs,
                HandlingMeanMs,
                HandlingP50Ms,
                HandlingP90Ms,
                SharedHandlingMeanMs,
                WrapUpMeanMs,
                Calls,
                TalkMs,
                TalkMeanMs,
                HoldMeanMs,
                FirstReplyMeanMs,
                FirstReplyP50Ms,
                FirstReplyP90Ms,
                FirstReplyAcceptedMeanMs,
                NoReply,
                ResolutionMeanMs,
                ResolutionP50Ms,
                ResolutionP90Ms,
                Offers,
                Accepted,
                Declined,
                Missed,
                Acceptance,
                PresenceMs,
                BusyMs,
                IdleMs,
                Occupancy,
                Concurrency,
                Load,
                AgentMessages,
                ReplyMeanMs,
                ReplyP50Ms,
                ReplyP90Ms,
                Ratings,
                RatingMean,
                Satisfaction,
            ],
            Self::Traffic => &[
                Messages,
                CustomerMessages,
                AgentMessages,
                BotMessages,
                EarlierMessages,
                FileMessages,
                ReplyMeanMs,
                ReplyP50Ms,
                ReplyP90Ms,
            ],
            Self::Ratings => &[
                Ratings,
                RatingMean,
                PositiveRatings,
                NegativeRatings,
                Satisfaction,
                RatingRequests,
                ResponseRate,
            ],
            Self::Flows => &[
                Runs,
                RunsAssigned,
                RunsClosed,
                RunsFallback,
                RunsLeft,
                FlowMeanMs,
                BotTalks,
                BotSolved,
                BotHandedOver,
                BotLeft,
                BotFailed,
                BotSolvedRate,
                BotMeanMs,
            ],
            Self::Deliveries => &[Deliveries, FailedDeliveries, FailureRate],
        }
    }

    /// Whether it can be grouped and filtered by a dimension.
    #[must_use]
    pub fn has(self, dimension: Dimension) -> bool {
        use Dimension::*;
        let own: &[Dimension] = match self {
            Self::Legs => {
                &[Queue, Agent, Channel, Touchpoint, Direction, Priority, Outcome, Disposition, Tag]
            }
            Self::Agents => &[Queue, Agent, Channel, Touchpoint, DeclineReason, Presence],
            Self::Traffic => &[Queue, Agent, Channel, Touchpoint, Direction, Author],
            Self::Ratings => &[Queue, Agent, Channel, Touchpoint, Score],
            Self::Flows => &[Queue, Channel, Touchpoint, Outcome, Flow, Bot],
            Self::Deliveries => &[Queue, Agent, Channel, Touchpoint, Author, Cause],
        };
        dimension.is_time() || own.contains(&dimension)
    }
}
