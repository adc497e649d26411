//! Markdown tables. A cell has the median of the rounds' ratios, their range, and the median figure.

use crate::load::{Figures, Load};
use crate::systems::System;
use std::io::{self, Write, stdout};
use std::path::PathBuf;

pub struct Row {
    pub name: String,
    pub system: System,
    pub program: PathBuf,
    /// By round, then by load.
    pub rounds: Vec<Vec<Figures>>,
}

/// A quantile of at least one value, interpolated.
pub fn quantile(values: &mut [f64], share: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    let at = (values.len() - 1) as f64 * share;
    let (low, high) = (values[at.floor() as usize], values[at.ceil() as usize]);
    low + (high - low) * at.fract()
}

fn cell(mut figures: Vec<f64>, reference: &[f64]) -> String {
    let mut ratios: Vec<f64> =
        figures.iter().zip(reference).map(|(figure, reference)| figure / reference).collect();
    let [low, ratio, high] = [0.0, 0.5, 1.0].map(|share| quantile(&mut ratios, share));
    let figure = quantile(&mut figures, 0.5);
    let decimals = if figure < 10.0 { 2 } else { 0 };
    format!("**{ratio:.2}** ({low:.2}–{high:.2}) {figure:.decimals$}")
}

pub fn print(loads: &[Load], rows: &[Row]) -> io::Result<()> {
    let table = |title: &str, figure: fn(&Figures) -> f64| {
        let heads: Vec<String> = loads.iter().map(Load::to_string).collect();
        writeln!(stdout(), "\n| {title} | {} |\n|{}", heads.join(" | "), " --- |".repeat(loads.len() + 1))?;
        let rounds =
            |row: &Row, load: usize| row.rounds.iter().map(|round| figure(&round[load])).collect::<Vec<_>>();
        for row in rows {
            let cells: Vec<String> =
                (0..loads.len()).map(|load| cell(rounds(row, load), &rounds(&rows[0], load))).collect();
            writeln!(stdout(), "| {} | {} |", row.name, cells.join(" | "))?;
        }
        Ok(())
    };
    writeln!(stdout(), "Cells: **median ratio to the first row** (lowest–highest round) median figure")?;
    table("lifecycles a second", |figures| figures.lifecycles_per_s)?;
    table("processor µs a command", |figures| figures.processor_us)?;
    table("offer, median ms", |figures| figures.offer_median_ms)?;
    table("offer, p99 ms", |figures| figures.offer_p99_ms)
}

#[cfg(test)]
mod tests {
    use super::cell;

    #[test]
    fn ratios_are_taken_within_each_round() {
        assert_eq!(cell(vec![300.0, 100.0, 200.0], &[100.0, 50.0, 400.0]), "**2.00** (0.50–3.00) 200");
        assert_eq!(cell(vec![1.0, 2.0], &[1.0, 1.0]), "**1.50** (1.00–2.00) 1.50");
    }
}
