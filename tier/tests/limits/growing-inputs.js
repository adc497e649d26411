// Inputs that repeat a few pieces of syntax up to their limit, which is what makes a parser's work outgrow its input.

import { randomUUID } from "node:crypto";
import { assign, flowOf, step } from "../harness/flows.js";
import { parts } from "../harness/imports.js";
import { folder, freeAddress, start } from "../harness/processes.js";
import { tone } from "../harness/voice/tones.js";
import { newKey } from "../integrations/rest-api.js";
import { importFiles } from "../knowledge/bank.js";

const MARKDOWN = [
  "|",
  "|-",
  "|a",
  "|x\n",
  "\n",
  "\n\n",
  "> ",
  "- ",
  "1. ",
  "  ",
  "*",
  "_a ",
  "~~",
  "[",
  "]",
  "[a]",
  "[a]: #b\n",
  "![",
  "](#b)",
  "(",
  "`",
  "<",
  "<!--",
  "<a ",
  "# ",
  "&",
  "\\",
];
const HTML = [
  "<table>",
  "<tr>",
  "<td>",
  '<td colspan="999" rowspan="999">',
  "</table>",
  "<ul>",
  "<li>",
  "<blockquote>",
  "<b>",
  "<i>",
  "</b>",
  "<br>",
  "<pre>",
  "<code>",
  "`",
  "<a href=x>",
  "<h1>",
  "<p>",
  "x",
  " ",
  "\n",
  "&amp;",
  "<!--",
];
const CSV = [",", ";", "\t", "\n", "\r", '"', '""', "name", "email", "field:a", "a@b.test", " ", "=", "\ufeff"];
const CEL = ["(", ")", "[", "]", "message", " + ", " && ", "!", "-", "'a'", "1", "?", ":", ".", "size(", "{", "}"];
const PATTERN = ["\\\\w{150}", "(", ")", "{9}", "*", "a|", "\\\\pL", "(?i)", ".", "[^a]"];
const PLACEHOLDERS = ["{", "}", "{message}", "{contact.name|", "{{", "|", "a"];
const JSON_PIECES = ["[", "]", "{", "}", '"a":', '{"text":"a"}', ",", "\n", "1"];

/** Gives whole numbers below a limit. */
export function randomOf(seed) {
  let state = Math.imul(seed, 0x9e3779b9) || 1;
  return (limit) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % limit;
  };
}

/** A unit of up to four runs, repeated up to a length. */
function repeated(below, pieces, length) {
  const piece = () => pieces[below(pieces.length)];
  const run = () => (piece() + (below(2) ? piece() : "")).repeat(1 + below(Math.ceil(length / 4 ** below(7))));
  const unit = Array.from({ length: 1 + below(4) }, run).join("");
  return unit.repeat(Math.ceil(length / unit.length)).slice(0, length);
}

/** Half of the texts start as a wide table, which random pieces would seldom make. */
function markdown(below) {
  const columns = 1 + below(2_000);
  const head = below(2) ? `${"|a".repeat(columns)}\n${"|-".repeat(columns)}\n` : "";
  return head + repeated(below, MARKDOWN, 100_000 - head.length);
}

const expression = (below) =>
  below(2) ? repeated(below, CEL, 1_000) : `message.matches("${repeated(below, PATTERN, 8 * (1 + below(4)))}" )`;

/** A flow with up to 200 conditions of 20 branches. */
function flow(below) {
  const [when, count] = [expression(below), 1 + below(200)];
  const condition = (_, number) => {
    const branches = Array.from({ length: 20 }, (_, at) => ({
      name: `b${at}`,
      when: `${when} || '${number} ${at}' == ''`.slice(-200),
    }));
    return step(`s${number}`, "condition", { branches }, { otherwise: number + 1 < count ? `s${number + 1}` : "end" });
  };
  const steps = Array.from({ length: Math.min(count, 40) }, condition);
  return flowOf([
    ...steps,
    step("say", "message", { text: repeated(below, PLACEHOLDERS, 4_000) }),
    assign("end", "Support"),
  ]);
}

/** A sound file whose header has some random bytes. */
function wav(below) {
  const file = tone(700, 1 + below(60));
  for (let change = below(4); change > 0; change--) file[16 + below(28)] = [0, 1, 255, below(256)][below(4)];
  return file.toString("base64");
}

/** By the name of each parser, a function that sends it one input. It fails with a refusal, or gives the answer. */
export async function parsers(web, firm) {
  const { admin } = firm;
  const key = await newKey(web, firm);
  const file = (name, pieces) => (below) =>
    importFiles(admin, { [name]: repeated(below, pieces, 900_000) }, { step: "preview" });
  return {
    Markdown: (below) => admin.call("knowledge/articles/preview", { body: markdown(below) }),
    "Markdown file": file("a.md", MARKDOWN),
    "HTML file": file("a.html", HTML),
    "JSON file": file("a.jsonl", JSON_PIECES),
    CSV: (below) =>
      parts(admin.call, "imports/preview", "contacts", `name,email\n${repeated(below, CSV, 120_000)}`).next(),
    audio: (below) => admin.call("prompts/save", { name: randomUUID(), content: wav(below) }),
    rule: (below) =>
      admin.call("rules/check", { rule: { name: "Rule", trigger: { kind: "started" }, condition: expression(below) } }),
    flow: (below) => admin.call("flows/check", { flow: flow(below) }),
    async configuration(below) {
      const { status, text } = await key.send("POST", "/configuration/plan", {
        configuration: { flows: [flow(below)] },
      });
      if (status >= 400) throw Object.assign(new Error(text), { status });
      return text;
    },
  };
}

/** A node with the tier, which aborts if it takes more memory than the chart gives an instance. */
export async function serveWithin2Gib(args = []) {
  const addresses = ["--listen", await freeAddress(), "--web", await freeAddress()];
  const capped = ["sh", "-c", `ulimit -d ${2 << 20} && exec "$0" "$@"`];
  return start(["serve", "--data", folder(), "--shards", "1", ...addresses, ...args], {}, capped);
}
