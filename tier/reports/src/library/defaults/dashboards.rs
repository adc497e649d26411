//! The default dashboards.

use super::builders::{bars, figures, heat_map, lines, stacks, table};
use super::{Audience, Entry, tables};
use crate::library::{Chart, Content, Report, Tile, Width};
use crate::{DataSet, Dimension as By, Language, Measure::*, Span};
use DataSet::{Agents, Legs, Traffic};
use texts::{Text, text};

/// A tile before its language is chosen.
struct Part {
    title: Text,
    width: Width,
    report: Report,
}

fn full(title: Text, report: Report) -> Part {
    Part { title, width: Width::Full, report }
}

fn half(title: Text, report: Report) -> Part {
    Part { title, width: Width::Half, report }
}

pub(super) fn all(language: Language) -> Vec<Entry> {
    let tile =
        |Part { title, width, report }| Tile { title: title.in_language(language).to_owned(), report, width };
    let dashboard = |id, audience, name: Text, about: Text, parts: Vec<Part>| Entry {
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
            text!("report.overview.name"),
            text!("report.overview.about"),
            overview(),
        ),
        dashboard(
            "queues-dashboard",
            Audience::Managers,
            text!("report.queues-dashboard.name"),
            text!("report.queues-dashboard.about"),
            queues(),
        ),
        dashboard(
            "agents-dashboard",
            Audience::Managers,
            text!("report.agents-dashboard.name"),
            text!("report.agents-dashboard.about"),
            agents(),
        ),
        dashboard(
            "channels-dashboard",
            Audience::Managers,
            text!("report.channels-dashboard.name"),
            text!("report.channels-dashboard.about"),
            channels(),
        ),
        dashboard(
            "cases-dashboard",
            Audience::Managers,
            text!("report.cases-dashboard.name"),
            text!("report.cases-dashboard.about"),
            cases(),
        ),
        dashboard(
            "my-figures",
            Audience::Agents,
            text!("report.my-figures.name"),
            text!("report.my-figures.about"),
            own(),
        ),
        dashboard(
            "quality-dashboard",
            Audience::All,
            text!("report.quality-dashboard.name"),
            text!("report.quality-dashboard.about"),
            quality(),
        ),
        dashboard(
            "planning-dashboard",
            Audience::Managers,
            text!("report.planning-dashboard.name"),
            text!("report.planning-dashboard.about"),
            planning(),
        ),
    ]
}

fn overview() -> Vec<Part> {
    let worst = [ServiceLevel, Inbound, InboundAbandonment, InboundWaitMeanMs, InboundWaitP90Ms];
    vec![
        full(
            text!("tile.service"),
            figures(
                Legs,
                &[
                    Inbound,
                    InboundAnswered,
                    ServiceLevel,
                    InboundAbandonment,
                    InboundWaitMeanMs,
                    InboundWaitP90Ms,
                ],
            ),
        ),
        half(text!("tile.inbound"), lines(Legs, &[Inbound]).compared()),
        half(
            text!("tile.service_level"),
            lines(Legs, &[ServiceLevel, Inbound]).drawn_as(Chart::Combo).compared(),
        ),
        full(
            text!("tile.work_and_csat"),
            figures(
                Agents,
                &[FirstReplyP50Ms, HandlingMeanMs, ResolutionP50Ms, Occupancy, Satisfaction, Ratings],
            ),
        ),
        full(text!("tile.inbound_heat_map"), heat_map(Legs, Inbound)),
        Part {
            title: text!("tile.lowest_service_level"),
            width: Width::TwoThirds,
            report: table(Legs, &[By::Queue], &worst).lowest_first(ServiceLevel).top(8),
        },
        Part {
            title: text!("tile.inbound_by_channel"),
            width: Width::Third,
            report: bars(Legs, By::Channel, Inbound).compared(),
        },
    ]
}

fn queues() -> Vec<Part> {
    let by_queue = [
        ServiceLevel,
        Inbound,
        InboundAnswered,
        InboundAbandonment,
        InboundWaitMeanMs,
        InboundWaitP90Ms,
        InboundWaitMaxMs,
        Overflowed,
        Transferred,
    ];
    vec![
        full(
            text!("tile.service"),
            figures(
                Legs,
                &[
                    Inbound,
                    ServiceLevel,
                    InboundAbandonment,
                    InboundWaitMeanMs,
                    InboundWaitP90Ms,
                    InboundWaitMaxMs,
                ],
            ),
        ),
        half(
            text!("tile.answered_and_abandoned"),
            lines(Legs, &[Answered, Abandoned, Overflowed]).drawn_as(Chart::Stacked),
        ),
        half(text!("tile.waits"), lines(Legs, &[InboundWaitP90Ms, InboundWaitMeanMs, InboundWaitP50Ms])),
        half(
            text!("tile.service_level"),
            lines(Legs, &[ServiceLevel, Inbound]).drawn_as(Chart::Combo).compared(),
        ),
        half(text!("tile.most_abandons"), bars(Legs, By::Queue, InboundAbandoned).compared()),
        full(text!("tile.wait_heat_map"), heat_map(Legs, InboundWaitMeanMs)),
        full(
            text!("tile.queues_worst_first"),
            table(Legs, &[By::Queue], &by_queue).lowest_first(ServiceLevel),
        ),
        // A queue that gets transfers has more work than its inbound conversations.
        full(
            text!("measure.arrived.title"),
            table(Legs, &[By::Queue], &[Arrived, Answered, Abandoned, WaitMeanMs]).highest_first(Arrived),
        ),
    ]
}

fn agents() -> Vec<Part> {
    vec![
        full(
            text!("tile.work"),
            figures(
                Agents,
                &[Handled, HandlingMeanMs, FirstReplyAcceptedMeanMs, Occupancy, Acceptance, Satisfaction],
            ),
        ),
        half(text!("tile.handled"), lines(Agents, &[Handled]).compared()),
        half(text!("tile.handle_time"), lines(Agents, &[HandlingMeanMs, HandlingP50Ms, HandlingP90Ms])),
        half(text!("tile.time_in_status"), bars(Agents, By::Presence, PresenceMs).compared()),
        half(text!("tile.rejection_reasons"), bars(Agents, By::DeclineReason, Declined).compared()),
        full(text!("tile.occupancy_heat_map"), heat_map(Agents, Occupancy)),
        full(text!("tile.agents"), tables::agents()),
    ]
}

fn channels() -> Vec<Part> {
    vec![
        full(
            text!("tile.conversations_and_replies"),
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
        half(text!("tile.conversations_by_channel"), stacks(Legs, By::Channel, Conversations)),
        half(
            text!("tile.messages_by_author"),
            lines(Traffic, &[CustomerMessages, AgentMessages, BotMessages]).drawn_as(Chart::Stacked),
        ),
        full(text!("tile.channels"), tables::channels(&[By::Channel]).compared()),
        half(text!("tile.busiest_touchpoints"), bars(Legs, By::Touchpoint, Conversations).compared()),
        half(text!("tile.csat_by_channel"), bars(DataSet::Ratings, By::Channel, Satisfaction).compared()),
        full(
            text!("tile.bots"),
            figures(DataSet::Flows, &[BotTalks, BotSolvedRate, BotSolved, BotHandedOver, BotLeft, BotFailed]),
        ),
        full(
            text!("tile.deliveries"),
            figures(DataSet::Deliveries, &[Deliveries, FailedDeliveries, FailureRate]),
        ),
    ]
}

fn cases() -> Vec<Part> {
    let data = DataSet::Cases;
    let main =
        [CasesSolved, CaseResolutionP50Ms, FirstContactResolution, ReopenRate, SlaAttainment, SlaMissed];
    vec![
        full(text!("tile.cases"), figures(data, &main)),
        half(text!("tile.cases_created"), lines(data, &[CasesCreated, CasesSolved])),
        half(text!("tile.backlog"), lines(data, &[Backlog, OverdueBacklog])),
        half(text!("tile.cases_solved"), lines(data, &[CasesSolved, CasesReopened])),
        half(text!("tile.sla_attainment"), lines(data, &[SlaAttainment]).compared()),
        full(text!("tile.queues"), table(data, &[By::Queue], &main).highest_first(CasesSolved)),
        full(
            text!("tile.sla_targets"),
            table(data, &[By::SlaPolicy, By::SlaTarget], &[SlaTargets, SlaMissed, SlaAttainment]),
        ),
    ]
}

fn quality() -> Vec<Part> {
    let data = DataSet::Quality;
    let main = [QualityScore, Satisfaction, QualityPassRate, QualityReviews, CriticalFailures, Appeals];
    let brief = [QualityScore, Satisfaction, QualityReviews];
    vec![
        full(text!("tile.quality"), figures(data, &main)),
        half(text!("tile.quality_and_csat"), lines(data, &[QualityScore, Satisfaction])),
        half(text!("tile.quality_reviews"), lines(data, &[QualityReviews, CriticalFailures, Appeals])),
        full(text!("tile.agents"), tables::quality()),
        half(text!("tile.queues"), table(data, &[By::Queue], &brief).highest_first(QualityReviews)),
        half(text!("tile.channels"), table(data, &[By::Channel], &brief).highest_first(QualityReviews)),
    ]
}

fn planning() -> Vec<Part> {
    vec![
        half(text!("tile.forecast"), lines(DataSet::Forecasts, &[ForecastVolume, ActualVolume])),
        half(text!("tile.adherence"), lines(DataSet::Adherence, &[Adherence, Conformance])),
        full(text!("tile.queues"), tables::forecast(&[By::Queue]).highest_first(ActualVolume)),
        full(text!("tile.adherence_by_team"), tables::adherence(&[By::Team]).lowest_first(Adherence)),
        full(text!("tile.agents"), tables::adherence(&[By::Agent]).lowest_first(Adherence)),
    ]
}

fn own() -> Vec<Part> {
    let by_queue =
        [Handled, FirstReplyAcceptedMeanMs, HandlingMeanMs, WrapUpMeanMs, Transferred, Satisfaction];
    vec![
        full(
            text!("tile.work"),
            figures(
                Agents,
                &[Handled, FirstReplyAcceptedMeanMs, HandlingMeanMs, Occupancy, Satisfaction, Ratings],
            ),
        ),
        half(text!("tile.handled"), lines(Agents, &[Handled]).compared()),
        half(text!("tile.handle_time"), lines(Agents, &[HandlingMeanMs, HandlingP50Ms, HandlingP90Ms])),
        half(text!("tile.time_in_status"), bars(Agents, By::Presence, PresenceMs).compared()),
        half(text!("tile.offers"), figures(Agents, &[Accepted, Declined, Missed])),
        full(text!("tile.queues"), table(Agents, &[By::Queue], &by_queue).highest_first(Handled)),
    ]
}
