// The automatic layout of the flow diagram, without a browser.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { layOut, neighbour } from "../../pages/flows/diagram/layout.js";

/** Lays out steps given as `{ name: exits }`. The first is the start, `next` is the main exit, and `error` is optional. */
function layoutOf(graph, isTaken = () => false) {
  const steps = Object.entries(graph).map(([name, exits]) => ({ name, exits }));
  const exitsOf = (step) => Object.keys(step.exits).map((name) => ({ name, isRequired: name !== "error" }));
  const layout = layOut({ start: steps[0].name, steps }, { exitsOf, mainExit: () => "next", isTaken });
  return { ...layout, ...Object.fromEntries(layout.boxes.map((box) => [box.step.name, box])) };
}

const drawnExits = (box) => box.rows.filter(({ line }) => line).map(({ name }) => name);

describe("the layout of a flow", () => {
  it("puts the main path below a step and a branch to its right, where the arrow keys find them", () => {
    const { boxes, ask, below, beside } = layoutOf({ ask: { next: "below", no: "beside" }, below: {}, beside: {} });
    assert.equal(below.x, ask.x);
    assert.ok(below.y > ask.y + ask.height);
    assert.ok(beside.x > ask.x);
    assert.deepEqual(drawnExits(ask), ["no", "next"]);
    assert.equal(neighbour(boxes, ask, "arrowdown"), below);
    assert.equal(neighbour(boxes, below, "arrowup"), ask);
    assert.equal(neighbour(boxes, ask, "arrowright"), beside);
    assert.equal(neighbour(boxes, beside, "arrowleft"), ask);
  });

  it("draws one line into each step, and prefers an ordinary exit to a failure or a loop", () => {
    const { ask, thank, end } = layoutOf({
      ask: { timeout: "end", next: "thank" },
      thank: { next: "end" },
      end: { next: "ask" },
    });
    assert.deepEqual([ask, thank, end].map(drawnExits), [["next"], ["next"], []]);
  });

  it("shows an unconnected optional exit only if runs take it", () => {
    const shown = (isTaken) =>
      layoutOf({ ask: { next: "", error: "" } }, () => isTaken).ask.rows.map(({ name }) => name);
    assert.deepEqual(shown(false), ["next"]);
    assert.deepEqual(shown(true), ["error", "next"]);
  });

  it("places every step without overlap, including loops, unreachable steps and missing targets", () => {
    for (let size = 1; size <= 60; size++) {
      const target = (number) => `step ${number % (size + 2)}`;
      const entry = (_, at) => [
        target(at),
        { next: target(at * 2 + 1), no: target(at * 3 + 2), error: target(at * 7) },
      ];
      const { boxes, height } = layoutOf(Object.fromEntries(Array.from({ length: size }, entry)));
      assert.equal(boxes.length, size);
      for (const box of boxes) {
        const overlapping = boxes.filter(({ x, y }) => x === box.x && y >= box.y && y < box.y + box.height);
        assert.equal(overlapping.length, 1, `${box.step.name} of ${size}`);
        assert.ok(box.y + box.height < height);
      }
    }
  });
});
