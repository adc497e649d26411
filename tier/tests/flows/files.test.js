// `centralita flow`, and CEL's own conformance cases through it.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { tests as conformance } from "@bufbuild/cel-spec/testdata/conformance.js";
import { company, PASSWORD } from "../harness/company.js";
import { assign, flowOf, say, step } from "../harness/flows.js";
import { BINARY, folder } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount();

function file(content) {
  const path = join(folder(), "flow.json");
  writeFileSync(path, Buffer.isBuffer(content) ? content : JSON.stringify(content));
  return path;
}

function flow(args, password = PASSWORD) {
  const options = { env: { CENTRALITA_PASSWORD: password }, encoding: "utf8", timeout: 120_000 };
  const { status, stdout, stderr } = spawnSync(BINARY, ["flow", ...args], options);
  return { status, stdout, said: (stdout + stderr).replace(/\S+flow\.json: /g, "").trim() };
}

describe("files of flows", () => {
  const part = flowOf([say("hello", "Olá", "back"), step("back", "return")], { name: "Greeting" });
  const main = flowOf(
    [step("greet", "sub_flow", { flow: "Greeting" }, { done: "agent" }), assign("agent", "Billing")],
    {
      name: "Shop",
      cases: [{ name: "Hi", inputs: [{ says: "Hi" }], expect: { step: "agent", says: ["Olá"] } }],
    },
  );

  it("are checked and tested without an installation", () => {
    const utf16 = Buffer.from(`\ufeff${JSON.stringify(part, null, 2).replaceAll("\n", "\r\n")}`, "utf16le");
    const wrong = { ...main, cases: [{ ...main.cases[0], expect: { step: "greet" } }] };
    for (const [args, status, said] of [
      [["test", file(main), file(utf16)], 0, /^1 of 1 cases pass\n0 of 0 cases pass; no case takes hello > next$/],
      [["check", file(main)], 1, /^step 'greet': there is no published flow 'Greeting'/],
      [["check", file(wrong), file(part)], 0, /^no faults/],
      [["test", file(wrong), file(part)], 1, /^case 'Hi': the run ends at 'agent', not at 'greet'/],
      [["check", file({ ...part, format: 2 })], 1, /format 2, which this release does not know/],
      [["check", file({ step: [] })], 2, /unknown field `step`/],
    ]) {
      const result = flow(args);
      assert.match(result.said, said);
      assert.equal(result.status, status, result.said);
    }
  });

  it("move between domains by their names", async () => {
    const [one, other] = [await company(account), await company(account)];
    const at = ({ domain }) => ["--url", `${account.web}/`, "--email", "admin@example.com", "--domain", domain];
    const imported = flow(["import", file(main), file(part), "--publish", ...at(one)]);
    assert.equal(imported.said, "published as version 1\npublished as version 1");
    const exported = ["Shop", "Greeting"].map((name) => flow(["export", name, ...at(one)]).stdout);
    assert.doesNotMatch(exported.join(), /queue_\d/);
    const files = exported.map((text) => file(Buffer.from(text)));
    for (const _ of [1, 2]) assert.equal(flow(["import", ...files, "--publish", ...at(other)]).said, imported.said);
    assert.equal(flow(["export", "Shop", ...at(other)]).stdout, exported[0]);

    const unknown = flow(["import", file({ ...part, fallback_queue: "Sales" }), "--publish", ...at(other)]);
    assert.deepEqual([unknown.status, unknown.said.split("\n")[0]], [1, "there is no queue 'Sales'"]);
    assert.equal(flow(["export", "Greeting", ...at(other)]).stdout, exported[1]);
    const refused = flow(["export", "Shop", ...at(one)], randomUUID());
    assert.deepEqual([refused.status, refused.said], [6, "error: the e-mail address or the password is wrong"]);
  });
});

describe("CEL", () => {
  /** Each with its number of cases within the subset. */
  const SUITES = {
    basic: 38,
    logic: 30,
    comparisons: 322,
    string: 51,
    lists: 39,
    integer_math: 64,
    fp_math: 30,
    conversions: 58,
  };
  const STEPS = 200;
  const ERROR = "(error)";

  const number = (value) => (Number.isFinite(value) ? value.toExponential() : `(${Math.sign(value)}.0 / 0.0)`);
  function literal(value) {
    const [[type, content]] = Object.entries(value);
    const entry = ({ key, value }) => `${literal(key)}: ${literal(value)}`;
    return {
      nullValue: () => "null",
      boolValue: () => `${content}`,
      int64Value: () => content,
      uint64Value: () => `${content}u`,
      doubleValue: () => number(Number(content)),
      stringValue: () => JSON.stringify(content),
      bytesValue: () => `b"${Buffer.from(content, "base64").toString("hex").replace(/../g, "\\x$&")}"`,
      listValue: () => `[${(content.values ?? []).map(literal)}]`,
      mapValue: () => `{${(content.entries ?? []).map(entry)}}`,
    }[type]?.();
  }

  /** A variable keeps the type of a bool, a text and a safe int. Other values are compared within CEL. */
  function probe({ expr, value = { boolValue: true }, evalError }) {
    if (evalError) return [`size([${expr}])`, ERROR];
    const whole = Number(value.int64Value);
    const exact = value.boolValue ?? value.stringValue ?? (Number.isSafeInteger(whole) ? whole : undefined);
    if (exact !== undefined) return [expr, exact];
    return [
      value.doubleValue === "NaN" ? `(${expr}) != (${expr})` : `(${expr}) == ${literal(value) ?? "unknown"}`,
      true,
    ];
  }

  /** The names that the check refuses, and the wrong results, by case. */
  function judge(cases) {
    const probes = cases.map(probe);
    const steps = probes.map(([value], at) => {
      const next = `c${at + 1}`;
      return step(`c${at}`, "set", { field: `c${at}`, value, is_expression: true }, { next, error: next });
    });
    const each = (value) => Object.fromEntries(probes.map((one, at) => [`c${at}`, value(one)]));
    const test = { name: "all", inputs: [{ says: "" }], expect: { variables: each(([, expected]) => expected) } };
    const content = flowOf([...steps, step(`c${cases.length}`, "close")], {
      variables: each(() => ERROR),
      cases: [test],
    });
    const { said } = flow(["test", file(content)]);
    assert.match(said, /of 1 cases pass/);
    return cases.map(({ name, expr }, at) => {
      const lines = said.split("\n").filter((line) => line.includes(`'c${at}'`));
      return { name, expr, lines, isOutside: lines.some((line) => line.includes("is not known")) };
    });
  }

  for (const [name, count] of Object.entries(SUITES))
    it(`passes the cases of ${name} that use only its promised names`, () => {
      const groups = conformance.suites.find((suite) => suite.name === name).suites;
      const cases = groups.flatMap(({ tests = [] }) => tests.map(({ original }) => original));
      const results = [];
      for (let at = 0; at < cases.length; at += STEPS) results.push(...judge(cases.slice(at, at + STEPS)));
      const within = results.filter(({ isOutside }) => !isOutside);
      assert.deepEqual(
        within.filter(({ lines }) => lines.length),
        [],
      );
      assert.equal(within.length, count);
    });
});
