//! The default reports.

use super::builders::table;
use super::{Audience, Entry};
use crate::dictionary::Words;
use crate::library::{Content, Report, RowList};
use crate::rows::List;
use crate::{DataSet, Dimension as By, Language, Measure::*, Span};

pub(super) fn all(language: Language) -> Vec<Entry> {
    let list = |id, name: Words, about: Words, rows| Entry {
        id,
        name: name.in_language(language),
        about: about.in_language(language),
        span: Span::Last7Days,
        content: Content::Rows(RowList { rows, filters: Vec::new() }),
        audience: Audience::All,
    };
    let report = |id, audience, name: Words, about: Words, report: Report| Entry {
        id,
        name: name.in_language(language),
        about: about.in_language(language),
        span: Span::Last7Days,
        content: Content::Report(report),
        audience,
    };
    vec![
        list(
            "contacts",
            Words("Contacts", "Contactos"),
            Words(
                "A row for each leg, with a link to its conversation.",
                "Una fila por tramo, con un enlace a su conversación.",
            ),
            List::Legs,
        ),
        list(
            "traffic",
            Words("Message traffic", "Tráfico de mensajes"),
            Words("A row for each message, without its text.", "Una fila por mensaje, sin su texto."),
            List::Traffic,
        ),
        report(
            "queues",
            Audience::Managers,
            Words("Queues by interval", "Colas por intervalo"),
            Words(
                "Arrivals, service and waits of each queue over time.",
                "Llegadas, servicio y esperas de cada cola a lo largo del tiempo.",
            ),
            service(&[By::Day, By::Queue]).with_fitting_step(),
        ),
        report(
            "queue-totals",
            Audience::Managers,
            Words("Queue totals", "Totales por cola"),
            Words(
                "Each queue’s figures for the whole period.",
                "Las cifras de cada cola en todo el periodo.",
            ),
            service(&[By::Queue]).highest_first(Arrived).compared(),
        ),
        report(
            "agents",
            Audience::All,
            Words("Agents’ work", "Trabajo de los agentes"),
            Words(
                "Handling, first reply, occupancy, offers and ratings of each agent.",
                "Gestión, primera respuesta, ocupación, ofertas y valoraciones de cada agente.",
            ),
            agents(),
        ),
        report(
            "presence",
            Audience::All,
            Words("Time in each presence", "Tiempo en cada presencia"),
            Words(
                "Each agent’s time available, on a break or away.",
                "El tiempo de cada agente disponible, en pausa o ausente.",
            ),
            table(DataSet::Agents, &[By::Agent, By::Presence], &[PresenceMs, BusyMs]),
        ),
        report(
            "channels",
            Audience::Managers,
            Words("Channels and touchpoints", "Canales y puntos de contacto"),
            Words(
                "Where customers write, and how they are served.",
                "Por dónde escriben los clientes y cómo se les atiende.",
            ),
            channels(&[By::Channel, By::Touchpoint]),
        ),
        report(
            "dispositions",
            Audience::All,
            Words("Dispositions", "Tipificaciones"),
            Words("How agents have classed their work.", "Cómo han clasificado los agentes su trabajo."),
            table(DataSet::Legs, &[By::Disposition], &[Handled, HandlingMs, HandlingMeanMs, WrapUpMeanMs])
                .highest_first(Handled)
                .compared(),
        ),
        report(
            "tags",
            Audience::All,
            Words("Tags", "Etiquetas"),
            Words(
                "The work behind each tag. A conversation counts under all of its tags.",
                "El trabajo tras cada etiqueta. Una conversación cuenta en todas las suyas.",
            ),
            table(DataSet::Legs, &[By::Tag], &[Conversations, Handled, HandlingMeanMs, ResolutionP50Ms])
                .highest_first(Conversations)
                .compared(),
        ),
        report(
            "ratings",
            Audience::All,
            Words("Ratings", "Valoraciones"),
            Words("Customers’ scores for each agent.", "Las puntuaciones de los clientes a cada agente."),
            table(
                DataSet::Ratings,
                &[By::Agent],
                &[Ratings, Satisfaction, RatingMean, NegativeRatings, RatingRequests, ResponseRate],
            )
            .highest_first(Ratings)
            .compared(),
        ),
        report(
            "flows",
            Audience::Managers,
            Words("Flows", "Flujos"),
            Words(
                "How the runs of each flow have ended.",
                "Cómo han terminado las ejecuciones de cada flujo.",
            ),
            table(
                DataSet::Flows,
                &[By::Flow],
                &[
                    Runs,
                    RunsAssigned,
                    RunsClosed,
                    RunsLeft,
                    RunsFallback,
                    FlowMeanMs,
                    BotTalks,
                    BotSolvedRate,
                ],
            )
            .highest_first(Runs)
            .compared(),
        ),
        report(
            "bots",
            Audience::Managers,
            Words("Bots", "Bots"),
            Words(
                "The talks that each bot has solved, handed over, lost or failed in.",
                "Las charlas que cada bot ha resuelto, traspasado, perdido o fallado.",
            ),
            table(
                DataSet::Flows,
                &[By::Bot],
                &[BotTalks, BotSolvedRate, BotSolved, BotHandedOver, BotLeft, BotFailed, BotMeanMs],
            )
            .highest_first(BotTalks)
            .compared(),
        ),
        report(
            "deliveries",
            Audience::Managers,
            Words("Failed deliveries", "Envíos fallidos"),
            Words(
                "Messages that did not reach the customer, by touchpoint and cause.",
                "Mensajes que no llegaron al cliente, por punto de contacto y causa.",
            ),
            table(DataSet::Deliveries, &[By::Touchpoint, By::Cause], &[FailedDeliveries])
                .highest_first(FailedDeliveries)
                .compared(),
        ),
    ]
}

/// A mail has room for the first few measures, so those say most.
fn service(groupings: &[By]) -> Report {
    let measures = [
        Arrived,
        Answered,
        Abandoned,
        ServiceLevel,
        WaitMeanMs,
        WaitP90Ms,
        WaitMaxMs,
        Abandonment,
        InTime,
        Overflowed,
        Transferred,
        Open,
        FirstReplyP50Ms,
        HandlingMeanMs,
    ];
    table(DataSet::Legs, groupings, &measures)
}

pub(super) fn agents() -> Report {
    let measures = [
        Handled,
        FirstReplyAcceptedMeanMs,
        HandlingMeanMs,
        Occupancy,
        Declined,
        Missed,
        HandlingP90Ms,
        WrapUpMeanMs,
        Transferred,
        Concurrency,
        PresenceMs,
        Satisfaction,
    ];
    table(DataSet::Agents, &[By::Agent], &measures).highest_first(Handled)
}

pub(super) fn channels(groupings: &[By]) -> Report {
    let measures = [
        Conversations,
        ServiceLevel,
        Abandonment,
        FirstReplyP50Ms,
        FirstReplyP90Ms,
        HandlingMeanMs,
        ResolutionP50Ms,
        NoReply,
    ];
    table(DataSet::Legs, groupings, &measures).highest_first(Conversations)
}
