// A client of the REST API, and a company with one of everything that the API shows.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { delimiter, dirname, join } from "node:path";
import { simulatedMailbox } from "../harness/cases/company.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { onPath, ROOT, until } from "../harness/processes.js";
import { answers, QUESTIONS, step } from "../harness/reports/quality-reviews.js";

const PYTHON = process.env.CENTRALITA_PYTHON ?? join(ROOT, ".venv/bin/python");
export const FILE_TEXT = "Invoice 17";

/** `send` returns any response. The other functions return the body of a success. */
export function apiClient(web, secret) {
  async function send(method, path, body, headers) {
    const response = await fetch(`${web}/api/v1${path}`, {
      method,
      body: body instanceof Uint8Array ? body : body && JSON.stringify(body),
      headers: { authorization: `Bearer ${secret}`, ...headers },
    });
    const text = await response.text();
    const json = response.headers.get("content-type") === "application/json" ? JSON.parse(text) : undefined;
    return { status: response.status, headers: response.headers, text, body: json, code: json?.error?.code };
  }
  async function succeed(method, path, body) {
    const response = await send(method, path, body);
    assert.ok(response.status < 300, `${method} ${path}: ${response.text}`);
    return response.body;
  }
  const get = (path) => succeed("GET", path);
  return {
    secret,
    send,
    get,
    post: (path, body) => succeed("POST", path, body),
    patch: (path, body) => succeed("PATCH", path, body),
    delete: (path) => succeed("DELETE", path),
    upload: (name, content) => succeed("POST", `/files?${new URLSearchParams({ name })}`, Buffer.from(content)),
    /** The rows of all pages. `between` runs after each page but the last. */
    async all(path, limit = 100, between = () => {}) {
      const first = `${path}${path.includes("?") ? "&" : "?"}limit=${limit}`;
      let page = await get(first);
      const rows = [...page.data];
      while (page.next_cursor) {
        assert.ok(page.data.length <= limit);
        await between(rows);
        page = await get(`${first}&cursor=${page.next_cursor}`);
        rows.push(...page.data);
      }
      return rows;
    },
  };
}

/** A client with a new key; by default an administrator's for the whole account. */
export async function newKey(web, firm, role = assignment("administrator", "account"), days = 30) {
  const name = `Key ${randomUUID()}`;
  const { id, secret } = await firm.admin.call("api-keys/create", { name, assignment: role, days });
  return { id, name, ...apiClient(web, secret) };
}

export const importedCase = (touchpoint_id, more) => ({
  touchpoint_id,
  external_id: randomUUID(),
  customer_email: `${randomUUID()}@example.com`,
  subject: "Helmet",
  state: "open",
  created_at: new Date(Date.now() - 60_000).toISOString(),
  messages: [
    { kind: "customer", text: "My helmet is too small", sent_at: new Date(Date.now() - 60_000).toISOString() },
  ],
  ...more,
});

export const caseOpening = (touchpoint_id, more) => ({
  touchpoint_id,
  customer_email: `${randomUUID()}@example.com`,
  subject: "Bell",
  text: "My bell is broken",
  ...more,
});

/** Has a new member of a team serve a customer, and submits a review of that work. It returns the review's id. */
export async function submittedReview(firm, team) {
  const agent = await firm.agent("Rita", [firm.billing]);
  await firm.move([agent], team);
  const desk = await agent.desk();
  const app = await firm.app({}, { to_queue: { ...firm.offered.to_queue, queues: [firm.billing] } });
  await app.begin("Rolf", "Hello");
  const { id: conversation, routing } = await until(() => desk.work.find(({ name }) => name === "Rolf"));
  await desk.command("EndContact", { conversation: routing });
  await firm.settle();
  const scorecard = { name: "Service", pass_mark: 80, questions: QUESTIONS };
  const saved = await firm.admin.call("quality/scorecards/save", { scorecard });
  const { id } = await firm.admin.call("quality/reviews/add", { conversation, scorecard: saved.id });
  await step(firm.admin, "submit", id, { answers: answers(1, 2, 1), notes: ["", "No date"], summary: "Friendly" });
  return id;
}

/** A new workspace. `ids` has a value for each parameter of the API's paths. */
export async function companyWithData(account) {
  const firm = withOrganisation(account, await company(account));
  const api = await newKey(account.web, firm);
  await firm.admin.call("settings/save", { settings: { tags: ["outage", "vip"] } });
  await firm.admin.call("statuses/save", { statuses: [{ name: "Lunch", expected_minutes: 30 }] });
  const [app, mailbox] = [await firm.app(), await simulatedMailbox(firm, `${randomUUID()}@centre.test`)];
  const team = await api.post("/teams", { name: "Day shift" });
  const email = `${randomUUID()}@example.com`;
  const person = await api.post("/people", { name: "Ana", email, team_id: team.id, queue_ids: [firm.support] });
  const customers = await api.post("/companies", { name: `Cycles ${randomUUID()}` });

  // An ended conversation that Ana had, with a file.
  const past = await api.post("/cases/import", importedCase(mailbox, { agent_id: person.agent_id }));
  const file = { name: "invoice.txt", data: btoa(FILE_TEXT) };
  const note = { conversation: past.conversation_id, id: randomUUID(), text: "Her invoice", note: true, file };
  const { number } = await firm.admin.call("conversations/send", note);

  await app.begin("Bea", "Your shop is down");
  await firm.settle();
  const [live] = await api.all("/conversations");
  const ids = {
    person_id: person.id,
    team_id: team.id,
    company_id: customers.id,
    contact_id: past.contact_id,
    case_id: past.id,
    conversation_id: past.conversation_id,
    number,
    position: 0,
  };
  return Object.assign(firm, { api, mailbox, ana: person, liveConversation: live, ids, customersApp: app });
}

/** Runs a program of the tests' Python environment, and returns its output if it succeeds. */
export function runTool(name, args, { cwd, env }) {
  const program = onPath(name, [dirname(PYTHON)]);
  assert.ok(program, `${name} is not installed: see tests/requirements.txt`);
  const PATH = `${dirname(program)}${delimiter}${process.env.PATH}`;
  return new Promise((resolve, reject) => {
    const options = { cwd, env: { PATH, HOME: cwd, NO_COLOR: "1", ...env }, maxBuffer: 1 << 26 };
    execFile(program, args, options, (error, output, errors) =>
      error ? reject(new Error(`${name} has failed:\n${output}\n${errors}`)) : resolve(output + errors),
    );
  });
}
