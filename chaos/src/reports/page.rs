//! The verdict as a self-contained HTML page.

use super::verdict::{Check, Impact, Status, Verdict};
use super::{chart, text};
use simulator::report::html::{self, Tile, escaped};

const STYLE: &str = "<style>
.Failed { color: #b3261e; } .Passed { color: #1a7340; } .Skipped { color: #5b6570; }
td { vertical-align: top; } td.figure, td.name { white-space: nowrap; } small { color: #5b6570; display: block; }
li { white-space: pre-wrap; overflow-wrap: anywhere; } .failure { border-color: #b3261e; } svg { min-width: 760px; }
</style>";

pub fn page(verdict: &Verdict) -> String {
    let title =
        format!("{} has {}", escaped(&verdict.name), if verdict.passed { "passed" } else { "failed" });
    let mut page = html::opening(&title, &escaped(&format!("{} Seed {}.", verdict.question, verdict.seed)));
    page = page.replace("</head>", &format!("{STYLE}</head>"));
    page += &html::tiles(&tiles(verdict));
    page.extend(verdict.checks.iter().filter(|check| check.status == Status::Failed).map(failure));
    page += &card("Time line", &chart::time_line(verdict));
    if !verdict.faults.is_empty() {
        let heads: String = text::FIGURES.iter().map(|head| format!("<th>{head}</th>")).collect();
        let rows: String =
            (1..).zip(&verdict.faults).map(|(number, impact)| fault_row(number, impact)).collect();
        page +=
            &card("Effect on customers", &format!("<table><tr><th>fault</th>{heads}</tr>\n{rows}</table>"));
    }
    let rows: String = verdict.checks.iter().map(check_row).collect();
    page += &card("Checks", &format!("<table>{rows}</table>"));
    page + "</body></html>\n"
}

fn card(title: &str, inside: &str) -> String {
    format!("<div class=\"card wide\" tabindex=\"0\"><h2>{title}</h2>{inside}</div>\n")
}

fn tiles(verdict: &Verdict) -> Vec<Tile> {
    let failed = verdict.checks.iter().filter(|check| check.status == Status::Failed).count();
    let tile = |name, value| Tile { name, value, is_bad: false };
    let worst = |name, figure: fn(&Impact) -> Option<f64>| {
        verdict
            .faults
            .iter()
            .filter_map(figure)
            .reduce(f64::max)
            .map(|worst| tile(name, text::seconds(worst)))
    };
    let tiles = [
        Some(Tile { name: "checks failed", value: failed.to_string(), is_bad: failed > 0 }),
        worst("longest without offers", |impact| Some(impact.without_offers_s)),
        worst("slowest message", |impact| impact.message_delay_s),
        worst("longest recovery", |impact| impact.recovery_s),
        Some(tile("calls acknowledged", verdict.calls_acknowledged.to_string())),
        verdict.messages_acknowledged.map(|count| tile("messages acknowledged", count.to_string())),
    ];
    tiles.into_iter().flatten().collect()
}

fn failure(check: &Check) -> String {
    let findings: String =
        check.findings.iter().map(|finding| format!("<li>{}</li>", escaped(finding))).collect();
    format!(
        "<div class=\"card above failure\"><h2 class=\"Failed\">Failed: {}</h2><ul>{findings}</ul></div>\n",
        check.name
    )
}

fn fault_row(number: usize, impact: &Impact) -> String {
    let alerts: String =
        impact.alerts.iter().map(|one| format!("<small>{}</small>", escaped(&text::response(one)))).collect();
    let figures: String =
        text::figures(impact).iter().map(|figure| format!("<td class=\"figure\">{figure}</td>")).collect();
    format!("<tr><td>{number}. {}{alerts}</td>{figures}</tr>\n", escaped(&impact.fault))
}

fn check_row(Check { name, status, summary, .. }: &Check) -> String {
    let (word, summary) = (status.word(), escaped(summary));
    format!(
        "<tr><td class=\"{status:?}\">{word}</td><td class=\"words name\">{name}</td><td class=\"words\">{summary}</td></tr>\n"
    )
}
