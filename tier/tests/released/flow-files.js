// Flow files as a release exports them. They have every kind of step, and cases that say what a run does.

import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { company, PASSWORD, setUp } from "../harness/company.js";
import { assign, flowOf, say, step } from "../harness/flows.js";
import { BINARY, serve } from "../harness/processes.js";
import { fileOf } from "./releases.js";

function ask(name, next, more) {
  const settings = { text: `Your ${name}?`, expects: name, variable: name, ...more };
  return step(name, "question", settings, { answered: next, invalid: "back", timeout: "back" });
}

const QUESTIONS = [
  ask("choice", "number", { choices: ["Red", "Blue"] }),
  ask("number", "code", { min: 1, max: 20 }),
  ask("code", "email"),
  ask("email", "phone"),
  ask("phone", "text"),
  ask("text", "back"),
  step("back", "return"),
];
const ANSWERS = {
  choice: "Blue",
  number: 12,
  code: "A-0042",
  email: "eva@example.com",
  phone: "+34600111222",
  text: "Soon",
};

const FACTS = {
  ...{ channel: "chat", touchpoint: "Shop", subject: "Chains", page: "https://shop.example.com/" },
  contact: { name: "Eva", id: "c-1", email: "eva@example.com", phone: "+34600111222", properties: { size: "L" } },
  form: { topic: "Sales" },
  data: { plan: "gold" },
};
const PLACEHOLDERS = [
  ["{message} {channel} {touchpoint} {subject} {page}", "I need a chain chat Shop Chains https://shop.example.com/"],
  ["{contact.name} {contact.id} {contact.email} {contact.phone}", "Eva c-1 eva@example.com +34600111222"],
  ["{contact.properties.size} {form.topic} {data.plan} {data.other|none} {{", "L Sales gold none {"],
];
const LOOK_UP = { address: "https://shop.example.com/orders/{vars.code}", save: { state: "orders.0.state" } };
const HALVES = ["a", "b"].map((name) => ({ name, percent: 50 }));
const GOLD = { name: "gold", when: '"plan" in data && data.plan.plain() == "gold"' };

const WRITTEN = [
  say("greet", PLACEHOLDERS.map(([text]) => text).join("\n"), "hours"),
  step("hours", "hours", { queue: "Support" }, { open: "plan", closed: "close" }),
  step("plan", "condition", { branches: [GOLD] }, { gold: "split", otherwise: "close" }),
  step("split", "split", { shares: HALVES }, { a: "ask", b: "ask" }),
  step("ask", "sub_flow", { flow: "Questions" }, { done: "set" }),
  step("set", "set", { field: "sum", value: "2 + 3", is_expression: true }, { next: "look" }),
  step("look", "look_up", LOOK_UP, { found: "note", refused: "close" }),
  step("note", "action", { action: { kind: "note", text: "It is {vars.state}" } }, { next: "wait" }),
  step("wait", "wait", { wait_s: 5 }, { next: "bot" }),
  step(
    "bot",
    "bot",
    { bot: "Helper", text: "Anything else?" },
    { solved: "close", hand_over: "person", silence: "close" },
  ),
  assign("person", "Support", { priority: 3 }),
  step("close", "close", { text: "Goodbye" }),
];
const WHOLE_WAY = {
  name: "The whole way",
  facts: FACTS,
  inputs: [
    ...["I need a chain", ...Object.values(ANSWERS)].map((answer) => ({ says: `${answer}` })),
    { response: { status: 200, body: { orders: [{ state: "shipped" }] } } },
    { says: "Can I change the order?" },
    { bot: { messages: [{ text: "One moment" }], next: "hand_over" } },
  ],
  expect: {
    step: "person",
    says: [PLACEHOLDERS.map(([, text]) => text).join("\n"), "One moment"],
    variables: { ...ANSWERS, sum: 5, state: "shipped" },
  },
};
const OTHER_PLAN = { name: "Another plan", inputs: [{ says: "I need a chain" }], expect: { ending: "closed" } };

const CALLS = [
  step(
    "menu",
    "condition",
    { branches: [{ name: "one", when: 'data.menu_choice == "1"' }] },
    { one: "link", otherwise: "callback" },
  ),
  step("link", "send_link", { sender: "Texts", text: "Write to us:", leads_to: "Shop" }),
  step("callback", "callback", { queue: "Support" }),
];
const callCase = (menu_choice, step) => ({
  name: step,
  facts: { channel: "voice", data: { caller: "+34600111222", menu_choice } },
  expect: { step },
});

const FLOWS = [
  flowOf(QUESTIONS, { name: "Questions" }),
  flowOf(WRITTEN, { name: "Written", cases: [WHOLE_WAY, OTHER_PLAN] }),
  flowOf(CALLS, { name: "Calls", cases: [callCase("1", "link"), callCase("2", "callback")] }),
];

export const flowFolder = (release) => fileOf(release, "flows");
export const flowFiles = (release) => readdirSync(flowFolder(release)).map((name) => join(flowFolder(release), name));

export async function recordFlows(release) {
  const server = await serve();
  const { admin, domain } = await company(await setUp(server.web, await server.link()));
  const signIn = ["--url", server.web, "--email", "admin@example.com", "--domain", domain];
  mkdirSync(flowFolder(release));
  for (const flow of FLOWS) {
    await admin.call("flows/save", { flow });
    const file = execFileSync(BINARY, ["flow", "export", flow.name, "--draft", ...signIn], {
      env: { CENTRALITA_PASSWORD: PASSWORD },
    });
    writeFileSync(join(flowFolder(release), `${flow.name.toLowerCase()}.json`), file);
  }
}
