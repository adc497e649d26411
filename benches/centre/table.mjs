// Prints the figures of runs.

export const figure = (value) => (Number.isFinite(value) ? `${Number(value.toPrecision(3))}` : "-");

/** Prints a table with a column for each of one or two runs, and the first one's ratio to the second. */
export function show(title, rows, runs) {
  const line = (label, cells) => console.log(label.padEnd(40) + cells.map((cell) => cell.padStart(14)).join(""));
  const withRatio = (cells, ratio) => (cells.length === 2 ? [...cells, ratio] : cells);
  console.log(`\n${title}`);
  line("", withRatio(Object.keys(runs), "ratio"));
  for (const [label, read] of Object.entries(rows)) {
    const values = Object.values(runs).map(read);
    line(`  ${label}`, withRatio(values, values[0] / values[1]).map(figure));
  }
  for (const [name, { stage, remark }] of Object.entries(runs))
    for (const words of [...stage.breaches, remark].filter(Boolean)) console.log(`  ${name}: ${words}`);
}
