// The command `centralita config`, folders of its files, and a configuration with something in every section.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { persist, user } from "../harness/company.js";
import { assign, flowOf, say, step } from "../harness/flows.js";
import { BINARY, folder, ROOT } from "../harness/processes.js";
import { tone } from "../harness/voice/tones.js";
import { newKey } from "./rest-api.js";

const hashOf = (content) => createHash("sha256").update(content).digest("hex");
export const LOGO = readFileSync(`${ROOT}tier/web/example/src/appearance/logo.png`);
const LOGO_NAME = hashOf(LOGO).slice(0, 16);
const ARTICLE_PICTURE = createHash("sha256").update(LOGO).digest("base64").replace(/\W/g, "").slice(0, 20);
const ARTICLE_PICTURE_FILE = `punctures-${ARTICLE_PICTURE.slice(0, 12).toLowerCase()}.png`;

/** Writes a new folder. A content that is not a buffer is written as JSON. */
export function folderOf(files) {
  const root = folder();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), Buffer.isBuffer(content) ? content : JSON.stringify(content));
  }
  return root;
}

/** The text of each file in a folder, by its path. Audio and pictures are given as their hash. */
export function textsIn(root) {
  const names = readdirSync(root, { recursive: true }).filter((name) => statSync(join(root, name)).isFile());
  const read = (name) => (name.endsWith(".json") ? String : hashOf)(readFileSync(join(root, name)));
  return Object.fromEntries(names.sort().map((name) => [name, read(name)]));
}

/** The command, with an API key at an address. */
export function commandWith(web, secret) {
  const run = (words, env) =>
    new Promise((resolve) => {
      const options = { env: { CENTRALITA_API_KEY: secret, ...env }, timeout: 200_000 };
      execFile(BINARY, [...words, "--url", web], options, (error, output, errors) =>
        resolve({ status: error ? error.code : 0, said: (output + errors).replace(/^Workspace: .*\n/, "").trim() }),
      );
    });
  async function succeed(words, env) {
    const { status, said } = await run(words, env);
    assert.equal(status, 0, said);
    return said;
  }
  return {
    run,
    succeed,
    plan: (files, flags = [], env = {}) => run(["config", "plan", folderOf(files), ...flags], env),
    apply: (files, flags = [], env = {}) => succeed(["config", "apply", folderOf(files), ...flags], env),
    async export() {
      const root = folder();
      await succeed(["config", "export", root]);
      return root;
    },
  };
}

/** A new workspace with nothing in it, its administrator, a key, and the command with that key. */
export async function emptyWorkspace(account) {
  const settings = { name: crypto.randomUUID() };
  const { id: domain } = await user(account, "").call("Admin/CreateDomain", { settings });
  const admin = user(account, domain);
  // A new cluster takes a moment to reach the level that such a change needs.
  await persist(() => admin.call("Admin/ChangeDomain", { settings, mask: ["name"] }));
  const api = await newKey(account.web, { admin });
  return { domain, admin, api, config: commandWith(account.web, api.secret) };
}

/** A value for each variable that a folder's files name. */
export function secretsFor(root) {
  const names = Object.values(textsIn(root)).flatMap((text) => text.match(/CENTRALITA_SECRET_\w+/g) ?? []);
  return Object.fromEntries(names.map((name) => [name, "0123456789abcdef0123456789abcdef"]));
}

export const greeting = flowOf([say("hello", "Olá", "back"), step("back", "return")], { name: "Welcome" });
export const menu = flowOf(
  [step("greet", "sub_flow", { flow: "Welcome" }, { done: "agent" }), assign("agent", "Billing")],
  { name: "Menu", cases: [{ name: "Hi", inputs: [{ says: "Hi" }], expect: { step: "agent", says: ["Olá"] } }] },
);
export const SECRETS = {
  CENTRALITA_SECRET_ORDERS: "s3cr3t-of-orders",
  CENTRALITA_SECRET_SMS: "s3cr3t-of-sms",
  CENTRALITA_SECRET_MODEL: "s3cr3t-of-model",
};

/** As a person would write it: without defaults. `server` is a stand-in's address, which nothing calls. */
export const handWritten = (server, number) => ({
  "fields.json": [{ entity: "case", name: "product", label: "Product", kind: "choice", choices: ["Bike", "Helmet"] }],
  "roles.json": [{ name: "Night lead", rights: ["reports.view", "live.view"] }],
  "settings.json": { tags: ["vip", "outage"], time_zone: "Europe/Madrid", reply_target_minutes: { chat: 2 } },
  "statuses.json": [
    { name: "Training", is_productive: true },
    { name: "Lunch", expected_minutes: 30 },
  ],
  "routing.json": {
    by_aging: { credits: [{ priority: 5, credit_ms: 60_000 }] },
    wrap_up_hold_points: 10,
    overdraft: false,
    hold_max_ms: 500_000,
    miss_limit: 4,
    idle_timeout_ms: 600_000,
    offer_rate_limit: { offers: 3, per_ms: 60_000 },
    interruptible: ["CHANNEL_EMAIL"],
    devices: 2,
    decline_reasons: [{ reason: "Busy", excluded_ms: 1_000 }],
    skip_absent_last_agent: true,
    transfer_wrap_up_ms: 5_000,
  },
  "hours.json": [
    { name: "Office", zone: "Europe/Madrid", week: [{ day: "WEEKDAY_MONDAY", from_s: 32_400, to_s: 61_200 }] },
  ],
  "queues.json": [
    {
      name: "Billing",
      hours: { schedule: "Office" },
      // Support is created after it.
      policy: { rules: [{ after_ms: 60_000, add_queue: "Support" }], target: { within_ms: 20_000, percent: 80 } },
    },
    { name: "Support", dispositions: ["Solved", "Spam"], pick: "PICK_POLICY_ROUND_ROBIN", waiting_max: 100 },
  ],
  "sla_policies.json": [
    {
      name: "Helmets",
      applies_to: { queues: ["Support"], case_fields: { product: "Helmet" } },
      schedule: "Office",
      resolution: { allowance: { counts: "working_days", days: 2 } },
    },
    { name: "All", first_reply: { allowance: { counts: "calendar_time", ms: 3_600_000 } } },
  ],
  "templates.json": [{ collection: "Billing", name: "Refund", texts: [{ text: "Dear {contact.name}, ¡ya está!" }] }],
  "connections.json": [
    {
      name: "Orders",
      service: "http",
      settings: { address: server, auth: "bearer" },
      secrets: { secret: "CENTRALITA_SECRET_ORDERS" },
    },
  ],
  "bots/questions.json": {
    name: "Questions",
    settings: { queues: ["Support"] },
    answers: [{ name: "Repairs", text: "Bring it in.", examples: ["repair my bicycle", "I have a puncture"] }],
  },
  "touchpoints.json": [
    {
      address: "Shop",
      channel: "CHANNEL_CHAT",
      to_queue: { queues: ["Support"], accept: { manual: { ring_ms: 30_000 } } },
      settings: { flow: "Menu", logo: LOGO_NAME, sites: ["https://shop.example.com"] },
    },
    {
      address: "Shop",
      channel: "CHANNEL_SMS",
      to_queue: { queues: ["Billing"], accept: { manual: { ring_ms: 20_000 } } },
      criteria: { steps: [{ last_agent: true, lasts_ms: 10_000 }, { widen: ["Support"] }] },
      settings: { number, account_sid: `AC${"0".repeat(32)}`, server },
      secrets: { token: "CENTRALITA_SECRET_SMS" },
    },
  ],
  "models.json": {
    language_model: { address: server, model: "small" },
    uses: { draft: { off_in_queues: ["Support", "Billing"] } },
    secrets: { language_model: "CENTRALITA_SECRET_MODEL" },
  },
  "speech.json": { transcription: { address: server, model: "small" } },
  "prompts.json": [{ name: "Notice", text: "We record this call.", file: "notice.wav" }],
  "prompts/notice.wav": tone(1000, 1),
  "pictures.json": [{ name: LOGO_NAME, file: `${LOGO_NAME}.png` }],
  [`pictures/${LOGO_NAME}.png`]: LOGO,
  "queue_audio.json": [{ queue: "Billing", music: "Notice" }],
  "recording.json": { queues: ["Billing"], announcement: "Notice" },
  "case_views.json": [{ name: "Helmets", filter: { queues: ["Support"], tag: "vip" } }],
  "contracts.json": [{ name: "Part time" }],
  "marked_days.json": [{ day: "2030-12-25", queue: "Billing", kind: "closed", name: "Christmas" }],
  "staffing.json": [{ queue: "Support", concurrency: 3 }],
  "article_pictures.json": [{ article: "punctures", name: ARTICLE_PICTURE, file: ARTICLE_PICTURE_FILE }],
  [`article_pictures/${ARTICLE_PICTURE_FILE}`]: LOGO,
  "help_centre.json": { is_on: true, address: `shop-${number.slice(1)}`, chat: "Shop" },
  "article_categories.json": [{ name: "Repairs", translations: { es: "Reparaciones" } }],
  "articles/punctures.json": {
    name: "punctures",
    category: "Repairs",
    original_language: "es",
    texts: {
      es: { title: "Pinchazos", body: "Tráela.\r\n", is_published: true },
      en: { title: "Punctures", body: `![A tyre](picture:${ARTICLE_PICTURE})` },
    },
  },
  "flows/menu.json": menu,
  "flows/welcome.json": greeting,
  "rules.json": [
    {
      name: "Tell the shop",
      trigger: { kind: "queue", queues: ["Billing"], measure: "waiting", above: 10 },
      actions: [{ kind: "call", connection: "Orders", method: "post", path: "/busy" }],
    },
    {
      name: "Escalate",
      trigger: { kind: "manual" },
      actions: [
        { kind: "tag", add: ["vip"] },
        { kind: "assign", queue: "Billing" },
      ],
    },
  ],
});
