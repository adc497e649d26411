//! Draws the timeline as SVG, with faults, rates, problems and alerts on one axis.

use super::text;
use super::verdict::{Sample, Verdict};
use crate::checks::alerts::State;
use crate::checks::timeline::Cause;
use simulator::report::html::escaped;
use std::collections::BTreeSet;
use std::ops::Range;

const WIDTH: f64 = 1_060.0;
/// The room for the rows' names.
const LEFT: f64 = 190.0;
const RIGHT: f64 = WIDTH - 20.0;
const LANE: f64 = 22.0;
const PLOT: f64 = 64.0;
const TICKS_MAX: f64 = 14.0;

const FAULT: &str = "#6b4fa0";
const RATE: &str = "#2563af";
const DELAY: &str = "#d66a1a";
const TROUBLE: &str = "#b3261e";
const PENDING: &str = "#e0b341";

struct Chart {
    seconds: Range<f64>,
    /// The top of the next row.
    y: f64,
    svg: String,
}

/// A period in a lane.
struct Bar {
    seconds: Range<f64>,
    colour: &'static str,
    tip: String,
}

pub fn time_line(verdict: &Verdict) -> String {
    let (Some(first), Some(last)) = (verdict.samples.first(), verdict.samples.last()) else {
        return String::new();
    };
    let mut chart = Chart { seconds: first.began_s..last.ended_s, y: 0.0, svg: String::new() };
    chart.faults(verdict);
    chart.plot("offers a second", RATE, &verdict.samples, |sample| Some(sample.offers_per_s));
    chart.plot("messages a second", RATE, &verdict.samples, |sample| sample.messages_per_s);
    chart.plot("slowest message, seconds", DELAY, &verdict.samples, |sample| sample.message_delay_s);
    chart.y += 8.0;
    for cause in Cause::ALL {
        let troubles = verdict.troubles.iter().filter(|trouble| trouble.cause == cause);
        let bars = troubles.map(|one| Bar {
            seconds: one.began_s..one.ended_s,
            colour: TROUBLE,
            tip: cause.words().into(),
        });
        chart.lane(cause.words(), bars.collect());
    }
    for name in verdict.alerts.iter().map(|alert| &alert.alert).collect::<BTreeSet<_>>() {
        let bars = verdict.alerts.iter().filter(|alert| alert.alert == *name).map(|alert| Bar {
            seconds: alert.began_s..alert.ended_s,
            colour: if alert.state == State::Rang { TROUBLE } else { PENDING },
            tip: format!("{name} {}", alert.state.words()),
        });
        chart.lane(&format!("alert {}", name.trim_start_matches("Centralita")), bars.collect());
    }
    let background = chart.background(verdict);
    let legend = if verdict.alerts.is_empty() {
        ""
    } else {
        " An alert is yellow while it is pending, and red while it rings."
    };
    format!(
        "<svg viewBox=\"0 0 {WIDTH} {}\" role=\"img\" aria-label=\"Time line\" font-size=\"13\" fill=\"#45505b\">{background}{}</svg>\
         <small>Seconds from the steady state.{legend}</small>",
        chart.y + LANE,
        chart.svg
    )
}

fn rectangle(x: Range<f64>, y: Range<f64>, colour: &str, tip: &str) -> String {
    let (width, height) = ((x.end - x.start).max(1.0), y.end - y.start);
    format!(
        "<rect x=\"{:.1}\" y=\"{:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" fill=\"{colour}\"><title>{}</title></rect>",
        x.start,
        y.start,
        escaped(tip)
    )
}

fn label(x: f64, y: f64, anchor: &str, words: &str) -> String {
    format!("<text x=\"{x:.1}\" y=\"{y:.1}\" text-anchor=\"{anchor}\">{}</text>", escaped(words))
}

impl Chart {
    fn x(&self, seconds: f64) -> f64 {
        let share = (seconds - self.seconds.start) / (self.seconds.end - self.seconds.start);
        LEFT + share.clamp(0.0, 1.0) * (RIGHT - LEFT)
    }

    fn xs(&self, seconds: &Range<f64>) -> Range<f64> {
        self.x(seconds.start)..self.x(seconds.end)
    }

    /// Each has a row, with its name on the side that has more room.
    fn faults(&mut self, verdict: &Verdict) {
        for (number, impact) in (1..).zip(&verdict.faults) {
            let (x, y) = (self.xs(&(impact.began_s..impact.ended_s)), self.y);
            self.svg += &label(0.0, y + 15.0, "start", &format!("fault {number}"));
            self.svg += &match x.start - LEFT > RIGHT - x.start {
                true => label(x.end, y + 12.0, "end", &impact.fault),
                false => label(x.start, y + 12.0, "start", &impact.fault),
            };
            self.svg += &rectangle(x, y + 17.0..y + 23.0, FAULT, &impact.fault);
            self.y += 30.0;
        }
    }

    fn plot(&mut self, name: &str, colour: &str, samples: &[Sample], value: fn(&Sample) -> Option<f64>) {
        let Some(top) = samples.iter().filter_map(value).reduce(f64::max) else { return };
        let (top, bottom) = (top.max(0.01), self.y + 12.0 + PLOT);
        self.svg += &label(0.0, bottom - PLOT / 2.0 + 5.0, "start", name);
        self.svg += &label(
            LEFT - 6.0,
            bottom - PLOT + 9.0,
            "end",
            &format!("{top:.*}", if top < 10.0 { 2 } else { 0 }),
        );
        self.svg += &label(LEFT - 6.0, bottom, "end", "0");
        self.svg += &rectangle(LEFT..RIGHT, bottom..bottom + 1.0, "#c5cbd1", name);
        for sample in samples {
            if let Some(value) = value(sample).filter(|value| *value > 0.0) {
                let (x, tip) = (
                    self.xs(&(sample.began_s..sample.ended_s)),
                    format!("{value:.2} at {:.0} s", sample.began_s),
                );
                self.svg +=
                    &rectangle(x.start..x.end - 0.6, bottom - PLOT * value / top..bottom, colour, &tip);
            }
        }
        self.y = bottom + 4.0;
    }

    fn lane(&mut self, name: &str, bars: Vec<Bar>) {
        if bars.is_empty() {
            return;
        }
        self.svg += &label(0.0, self.y + 15.0, "start", name);
        for Bar { seconds, colour, tip } in bars {
            let tip = format!("{tip}: {}", text::seconds(seconds.end - seconds.start));
            self.svg += &rectangle(self.xs(&seconds), self.y + 5.0..self.y + LANE - 5.0, colour, &tip);
        }
        self.y += LANE;
    }

    /// The faults' shades, and the axis.
    fn background(&self, verdict: &Verdict) -> String {
        let mut svg = String::new();
        for impact in &verdict.faults {
            svg +=
                &rectangle(self.xs(&(impact.began_s..impact.ended_s)), 0.0..self.y, "#f0ecf7", &impact.fault);
        }
        let least = (self.seconds.end - self.seconds.start) / TICKS_MAX;
        let step = [1.0, 2.0, 5.0, 10.0, 20.0, 30.0, 60.0, 120.0, 300.0, 600.0]
            .into_iter()
            .find(|step| *step >= least);
        let step = step.unwrap_or(1_800.0);
        for count in (self.seconds.start / step).ceil() as i32..=(self.seconds.end / step).floor() as i32 {
            let seconds = f64::from(count) * step;
            let x = self.x(seconds);
            svg += &rectangle(x..x, self.y..self.y + 4.0, "#8a939c", "");
            svg += &label(x, self.y + 18.0, "middle", &format!("{seconds}"));
        }
        svg
    }
}
