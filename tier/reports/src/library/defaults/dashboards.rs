//! The default dashboards.

use super::builders::{bars, figures, heat_map, lines, stacks, table};
use super::{Audience, Entry, tables};
use crate::dictionary::Words;
use crate::library::{Chart, Content, Report, Tile, Width};
use crate::{DataSet, Dimension as By, Language, Measure::*, Span};
use DataSet::{Agents, Legs, Traffic};

/// A tile before its language is chosen.
struct Part {
    title: Words,
    width: Width,
    report: Report,
}

fn full(title: Words, report: Report) -> Part {
    Part { title, width: Width::Full, report }
}

fn half(title: Words, report: Report) -> Part {
    Part { title, width: Width::Half, report }
}

pub(super) fn all(language: Language) -> Vec<Entry> {
    let tile =
        |Part { title, width, report }| Tile { title: title.in_language(language).to_owned(), report, width };
    let dashboard = |id, audience, name: Words, about: Words, parts: Vec<Part>| Entry {
        id,
        name: name.in_language(language),
        about: about.in_language(language),
        span: Span::Last7Days,
        content: Content::Dashboard { tiles: parts.into_iter().map(tile).collect() },
        audience,
    };
    vec![
        dashboard(
            "overview",
            Audience::Managers,
            Words("Overview", "Resumen"),
            Words(
                "Demand, service and satisfaction against the former period.",
                "Demanda, servicio y satisfacción frente al periodo anterior.",
            ),
            overview(),
        ),
        dashboard(
            "queues-dashboard",
            Audience::Managers,
            Words("Queues", "Colas"),
            Words("Where and when customers wait or leave.", "Dónde y cuándo esperan o se van los clientes."),
            queues(),
        ),
        dashboard(
            "agents-dashboard",
            Audience::Managers,
            Words("Agents", "Agentes"),
            Words(
                "The work, the time and the offers of agents.",
                "El trabajo, el tiempo y las ofertas de los agentes.",
            ),
            agents(),
        ),
        dashboard(
            "channels-dashboard",
            Audience::Managers,
            Words("Channels", "Canales"),
            Words(
                "Conversations, messages and replies by channel.",
                "Conversaciones, mensajes y respuestas por canal.",
            ),
            channels(),
        ),
        dashboard(
            "my-figures",
            Audience::Agents,
            Words("My figures", "Mis cifras"),
            Words("Your work against the former period.", "Tu trabajo frente al periodo anterior."),
            own(),
        ),
    ]
}

fn overview() -> Vec<Part> {
    let worst = [ServiceLevel, Arrived, Abandonment, WaitMeanMs, WaitP90Ms];
    vec![
        full(
            Words("Service", "Servicio"),
            figures(Legs, &[Arrived, Answered, ServiceLevel, Abandonment, WaitMeanMs, WaitP90Ms]),
        ),
        half(Words("Arrivals", "Llegadas"), lines(Legs, &[Arrived]).compared()),
        half(Words("Service level", "Nivel de servicio"), lines(Legs, &[ServiceLevel]).compared()),
        full(
            Words("Work and satisfaction", "Trabajo y satisfacción"),
            figures(
                Agents,
                &[FirstReplyP50Ms, HandlingMeanMs, ResolutionP50Ms, Occupancy, Satisfaction, Ratings],
            ),
        ),
        full(
            Words("Arrivals by weekday and hour", "Llegadas por día de la semana y hora"),
            heat_map(Legs, Arrived),
        ),
        Part {
            title: Words("Queues with the lowest service level", "Colas con peor nivel de servicio"),
            width: Width::TwoThirds,
            report: table(Legs, &[By::Queue], &worst).lowest_first(ServiceLevel).top(8),
        },
        Part {
            title: Words("Arrivals by channel", "Llegadas por canal"),
            width: Width::Third,
            report: bars(Legs, By::Channel, Arrived).compared(),
        },
    ]
}

fn queues() -> Vec<Part> {
    let by_queue = [
        ServiceLevel,
        Arrived,
        Answered,
        Abandonment,
        WaitMeanMs,
        WaitP90Ms,
        WaitMaxMs,
        Overflowed,
        Transferred,
    ];
    vec![
        full(
            Words("Service", "Servicio"),
            figures(Legs, &[Arrived, ServiceLevel, Abandonment, WaitMeanMs, WaitP90Ms, WaitMaxMs]),
        ),
        half(
            Words("Answered and abandoned", "Atendidas y abandonadas"),
            lines(Legs, &[Answered, Abandoned, Overflowed]).drawn_as(Chart::Stacked),
        ),
        half(Words("Waits", "Esperas"), lines(Legs, &[WaitP90Ms, WaitMeanMs, WaitP50Ms])),
        half(Words("Service level", "Nivel de servicio"), lines(Legs, &[ServiceLevel]).compared()),
        half(Words("Most abandons", "Más abandonos"), bars(Legs, By::Queue, Abandoned).compared()),
        full(
            Words("Mean wait by weekday and hour", "Espera media por día de la semana y hora"),
            heat_map(Legs, WaitMeanMs),
        ),
        full(
            Words("Queues, the worst first", "Colas, la peor primero"),
            table(Legs, &[By::Queue], &by_queue).lowest_first(ServiceLevel),
        ),
    ]
}

fn agents() -> Vec<Part> {
    vec![
        full(
            Words("Work", "Trabajo"),
            figures(
                Agents,
                &[Handled, HandlingMeanMs, FirstReplyAcceptedMeanMs, Occupancy, Acceptance, Satisfaction],
            ),
        ),
        half(Words("Handled", "Gestionadas"), lines(Agents, &[Handled]).compared()),
        half(
            Words("Handling time", "Tiempo de gestión"),
            lines(Agents, &[HandlingMeanMs, HandlingP50Ms, HandlingP90Ms]),
        ),
        half(
            Words("Time in each presence", "Tiempo en cada presencia"),
            bars(Agents, By::Presence, PresenceMs).compared(),
        ),
        half(
            Words("Reasons for declining", "Motivos de rechazo"),
            bars(Agents, By::DeclineReason, Declined).compared(),
        ),
        full(
            Words("Occupancy by weekday and hour", "Ocupación por día de la semana y hora"),
            heat_map(Agents, Occupancy),
        ),
        full(Words("Agents", "Agentes"), tables::agents()),
    ]
}

fn channels() -> Vec<Part> {
    vec![
        full(
            Words("Conversations and replies", "Conversaciones y respuestas"),
            figures(
                Legs,
                &[
                    Conversations,
                    FirstReplyMeanMs,
                    FirstReplyP50Ms,
                    FirstReplyP90Ms,
                    NoReply,
                    ResolutionP50Ms,
                ],
            ),
        ),
        half(
            Words("Conversations by channel", "Conversaciones por canal"),
            stacks(Legs, By::Channel, Conversations),
        ),
        half(
            Words("Messages by author", "Mensajes por autor"),
            lines(Traffic, &[CustomerMessages, AgentMessages, BotMessages]).drawn_as(Chart::Stacked),
        ),
        full(Words("Channels", "Canales"), tables::channels(&[By::Channel]).compared()),
        half(
            Words("Busiest touchpoints", "Puntos de contacto con más conversaciones"),
            bars(Legs, By::Touchpoint, Conversations).compared(),
        ),
        half(
            Words("Satisfaction by channel", "Satisfacción por canal"),
            bars(DataSet::Ratings, By::Channel, Satisfaction).compared(),
        ),
        full(
            Words("Bots", "Bots"),
            figures(DataSet::Flows, &[BotTalks, BotSolvedRate, BotSolved, BotHandedOver, BotLeft, BotFailed]),
        ),
        full(
            Words("Deliveries", "Envíos"),
            figures(DataSet::Deliveries, &[Deliveries, FailedDeliveries, FailureRate]),
        ),
    ]
}

fn own() -> Vec<Part> {
    let by_queue =
        [Handled, FirstReplyAcceptedMeanMs, HandlingMeanMs, WrapUpMeanMs, Transferred, Satisfaction];
    vec![
        full(
            Words("Work", "Trabajo"),
            figures(
                Agents,
                &[Handled, FirstReplyAcceptedMeanMs, HandlingMeanMs, Occupancy, Satisfaction, Ratings],
            ),
        ),
        half(Words("Handled", "Gestionadas"), lines(Agents, &[Handled]).compared()),
        half(
            Words("Handling time", "Tiempo de gestión"),
            lines(Agents, &[HandlingMeanMs, HandlingP50Ms, HandlingP90Ms]),
        ),
        half(
            Words("Time in each presence", "Tiempo en cada presencia"),
            bars(Agents, By::Presence, PresenceMs).compared(),
        ),
        half(Words("Offers", "Ofertas"), figures(Agents, &[Accepted, Declined, Missed])),
        full(Words("Queues", "Colas"), table(Agents, &[By::Queue], &by_queue).highest_first(Handled)),
    ]
}
