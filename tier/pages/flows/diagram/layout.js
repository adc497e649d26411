// Computes the positions of a flow's steps and lines, in pixels.
//
// Each step hangs on one exit that leads to it: below a main exit, or to the right of another. These make a tree, whose
// lines never cross. Every other connection, and one that would be long, is a jump: a label in place of a line.

import { nextOf, stepOf } from "../model.js";

/** flows.css has the same sizes. */
const WIDTH = 264;
const HEAD = 68;
const ROW = 24;
const GAP = 32;
const GUTTER = 56;
const MARGIN = 24;
/** The room for the start's label. */
const TOP = 72;
/** The height at which a line enters a step from the left. */
const ENTRY = 18;
const LINE_MAX = 640;
const CORNER = 6;
/** The room between an arrow and its step. */
const TIP = 4;

/** A step hangs on one of these only if no ordinary exit leads to it. */
const FAILURE_EXITS = ["invalid", "timeout", "silence", "nobody", "error"];

/**
 * @typedef {import("../kinds.js").Exit & {target: string, isMain: boolean, line: string}} Row an exit, and the path of its line if it has one
 * @typedef {object} Box
 * @property {Step} step
 * @property {Row[]} rows the main exit is the last
 * @property {{box: Box, row: Row}} [parent]
 * @property {number} column
 * @property {number} x
 * @property {number} y
 * @property {number} height
 */

/**
 * @typedef {object} ExitInfo
 * @property {(step: Step) => import("../kinds.js").Exit[]} exitsOf
 * @property {(step: Step) => string | undefined} mainExit
 * @property {(step: string, exit: string) => boolean} isTaken an unconnected optional exit is shown only if runs take it
 */

/** @param {Step} step @param {ExitInfo} exits @returns {Box} */
function newBox(step, exits) {
  const rows = exits
    .exitsOf(step)
    .map((exit) => ({ ...exit, target: nextOf(step, exit.name), isMain: exit.name === exits.mainExit(step), line: "" }))
    .filter((row) => row.isRequired || row.isOwn || row.target || exits.isTaken(step.name, row.name))
    .sort((one, other) => Number(one.isMain) - Number(other.isMain));
  return { step, rows, column: 0, x: 0, y: 0, height: HEAD + rows.length * ROW };
}

/** Gives parents to all that a root leads to, each by its shortest path. @param {Box} root @param {Map<string, Box>} loose */
function assignParents(root, loose) {
  /** @type {{box: Box, row: Row}[]} */
  const ordinary = [];
  /** @type {typeof ordinary} */
  const failures = [];
  /** @param {Box} box */
  function visit(box) {
    loose.delete(box.step.name);
    for (const row of box.rows) {
      const waiting = !row.isOwn && FAILURE_EXITS.includes(row.name) ? failures : ordinary;
      waiting.push({ box, row });
    }
  }
  visit(root);
  for (;;) {
    const parent = ordinary.shift() ?? failures.shift();
    if (!parent) return;
    const child = loose.get(parent.row.target);
    if (!child) continue;
    child.parent = parent;
    visit(child);
  }
}

/** The start, and then the first steps of the parts that nothing leads to. @param {Flow} flow @param {Map<string, Box>} boxes */
function roots(flow, boxes) {
  const loose = new Map(boxes);
  const targets = new Set(flow.steps.flatMap((step) => Object.values(step.exits)));
  const names = [...boxes.keys()];
  const found = [];
  for (const name of [flow.start, ...names.filter((one) => !targets.has(one)), ...names]) {
    const root = loose.get(name);
    if (!root) continue;
    assignParents(root, loose);
    found.push(root);
  }
  return found;
}

/** @param {Box} box @param {Row} row */
const rowOffset = (box, row) => HEAD + (box.rows.indexOf(row) + 0.5) * ROW;

/** @param {number} x @param {number} y */
const arrowRight = (x, y) => `H${x}M${x - 5} ${y - 4}l5 4-5 4`;

/** A higher exit takes a lane further right. @param {Box} box @param {Row} row @param {Box} child @param {number} lane from 0 to 1 */
function sideLine(box, row, child, lane) {
  const from = box.y + rowOffset(box, row);
  const to = child.y + ENTRY;
  if (to - from > LINE_MAX) return "";
  const start = `M${box.x + WIDTH} ${from}`;
  const x = Math.round(box.x + WIDTH + 8 + lane * (GUTTER - 20));
  const bend = Math.min(CORNER, (to - from) / 2);
  const turns = `H${x - bend}q${bend} 0 ${bend} ${bend}V${to - bend}q0 ${bend} ${bend} ${bend}`;
  return start + turns + arrowRight(child.x - TIP, to);
}

/** @param {Box} box @param {Box} child */
function downLine(box, child) {
  const from = box.y + box.height;
  const x = box.x + MARGIN;
  const to = child.y - TIP;
  return to - from > LINE_MAX ? "" : `M${x} ${from}V${to}M${x - 4} ${to - 5}l4 5 4-5`;
}

/** @param {Flow} flow @param {ExitInfo} exits */
export function layOut(flow, exits) {
  const steps = flow.steps.filter((step) => stepOf(flow, step.name) === step);
  const byName = new Map(steps.map((step) => [step.name, newBox(step, exits)]));
  /** In the order of reading. @type {Box[]} */
  const boxes = [];
  /** The first free height of each column. @type {number[]} */
  const free = [];

  /** @param {Box} box */
  const childrenOf = (box) =>
    box.rows.flatMap((row) => {
      const child = byName.get(row.target);
      return child?.parent?.row === row ? [{ row, child }] : [];
    });

  /** @param {Box} box @param {number} column @param {number} least */
  function place(box, column, least) {
    const beside = childrenOf(box).filter(({ row }) => !row.isMain);
    const below = childrenOf(box).find(({ row }) => row.isMain);
    // The lines of previous steps have left the gutter before this step's start.
    const clear = beside.length ? (free[column + 1] ?? 0) + ENTRY - rowOffset(box, beside[0].row) : 0;
    box.column = column;
    box.x = MARGIN + column * (WIDTH + GUTTER);
    box.y = Math.max(least, free[column] ?? 0, clear);
    free[column] = box.y + box.height + GAP;
    boxes.push(box);
    for (const [at, { row, child }] of beside.entries()) {
      // A branch of several steps starts below all previous ones, so that it can be read as a whole.
      const previous = childrenOf(child).length ? free.slice(column + 1) : [];
      place(child, column + 1, Math.max(box.y + rowOffset(box, row) - ENTRY, ...previous));
      row.line = sideLine(box, row, child, (beside.length - at) / (beside.length + 1));
    }
    if (!below) return;
    place(below.child, column, 0);
    below.row.line = downLine(box, below.child);
  }

  for (const root of roots(flow, byName)) place(root, 0, Math.max(TOP, ...free.map((y) => y + GAP)));
  const width = 2 * MARGIN + Math.max(1, free.length) * (WIDTH + GUTTER) - GUTTER;
  return { boxes, width, height: Math.max(TOP, ...free) + MARGIN };
}

/** The step that an arrow key leads to. @param {Box[]} boxes @param {Box} box @param {string} key in lower case @returns {Box | undefined} */
export function neighbour(boxes, box, key) {
  const inColumn = (/** @type {number} */ column) => boxes.filter((one) => one.column === column);
  if (key === "arrowdown") return inColumn(box.column).find(({ y }) => y > box.y);
  if (key === "arrowup") return inColumn(box.column).findLast(({ y }) => y < box.y);
  if (key === "arrowright") {
    const right = inColumn(box.column + 1);
    return right.find(({ parent }) => parent?.box === box) ?? right.find(({ y }) => y >= box.y) ?? right.at(-1);
  }
  let left = box.parent?.box;
  while (left?.column === box.column) left = left.parent?.box;
  return left;
}
