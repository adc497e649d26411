// `centralita config export`, `plan` and `apply`.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { LOOPBACK } from "../harness/automations/rules.js";
import { setUp } from "../harness/company.js";
import { example } from "../harness/example.js";
import { assignment } from "../harness/organisation.js";
import { freeAddress } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { tone } from "../harness/voice/tones.js";
import {
  commandWith,
  emptyWorkspace,
  folderOf,
  greeting,
  handWritten,
  LOGO,
  menu,
  SECRETS,
  secretsFor,
  textsIn,
} from "./configuration-files.js";
import { newKey } from "./rest-api.js";

const account = sharedAccount({ args: LOOPBACK });
const NOTHING = /There is nothing to change\.$/;
const ID = /\b(queue|touch|agent|dom)_\d|[0-9a-f]{8}-[0-9a-f]{4}-7/;
const QUEUES = [{ name: "Billing" }, { name: "Support" }];
let numbers = 0;

/** Fields and roles belong to the account, so only a new account is really empty. */
const newAccount = async () => setUp(account.web, await account.cluster.link(), `${crypto.randomUUID()}@example.com`);
const queueNames = async ({ admin }) =>
  (await admin.call("Admin/ListQueues", { limit: 1_000 })).queues.map(({ settings }) => settings.name);

async function configured() {
  const workspace = await emptyWorkspace(await newAccount());
  const files = handWritten(`http://${await freeAddress()}`, `+1415555${2670 + numbers++}`);
  await workspace.config.apply(files, [], SECRETS);
  return { ...workspace, files };
}

describe("an export, applied to an empty workspace, exports the same bytes", () => {
  async function copy(source, target) {
    await target.succeed(["config", "apply", source], secretsFor(source));
    assert.deepEqual(textsIn(await target.export()), textsIn(source));
    assert.match(await target.succeed(["config", "plan", source, "--delete", "--fail-on-changes"]), NOTHING);
  }

  it("of files that a person wrote, without ids and secrets", async () => {
    const { config, admin, files } = await configured();
    assert.match((await config.plan(files, ["--fail-on-changes"], SECRETS)).said, NOTHING);
    const exported = await config.export();
    for (const [name, text] of Object.entries(textsIn(exported))) {
      assert.doesNotMatch(text, ID, name);
      assert.doesNotMatch(text, /s3cr3t/, name);
      assert.ok(text.length > 10, name);
    }
    assert.deepEqual(
      Object.keys(textsIn(exported)),
      Object.keys(files).sort(),
      "give each section a file in handWritten",
    );

    // The pages see ids where the files have names.
    const [billing, support] = (await admin.call("Admin/ListQueues")).queues;
    assert.equal(billing.policy.policy.rules[0].add_queue, support.id);
    const { rules, connections } = await admin.call("rules");
    assert.deepEqual(rules[0].rule.trigger.queues, [billing.id]);
    assert.equal(rules[0].rule.actions[0].connection, connections[0].id);
    const chat = (await admin.call("entrances")).find(({ channel }) => channel === "chat");
    assert.equal(chat.settings.flow, (await admin.call("flows")).find(({ name }) => name === "Menu").id);

    assert.deepEqual(
      Buffer.from(await (await fetch(`${account.web}/pictures/${chat.settings.logo}`)).arrayBuffer()),
      LOGO,
    );

    // A phone number and the address of a help centre can be in one workspace only.
    await config.apply({ "touchpoints.json": [], "help_centre.json": { address: "moved", chat: null } }, ["--delete"]);
    await copy(exported, (await emptyWorkspace(await newAccount())).config);
  });

  it("of the example company", async () => {
    const { web, admin, server } = await example();
    const exported = await commandWith(web, (await newKey(web, { admin })).secret).export();
    await server.stop();
    for (const [name, text] of Object.entries(textsIn(exported))) assert.doesNotMatch(text, ID, name);
    await copy(exported, (await emptyWorkspace(await newAccount())).config);
  });

  it("of more audio than fits one request", async () => {
    const { config } = await emptyWorkspace(account);
    const names = ["a", "b", "c", "d"];
    await config.apply({
      "prompts.json": names.map((name) => ({ name, file: `${name}.wav` })),
      ...Object.fromEntries(names.map((name, at) => [`prompts/${name}.wav`, tone(1000 + 150 * at, 240)])),
    });
    const exported = await config.export();
    assert.equal(readFileSync(join(exported, "prompts/d.wav")).length, tone(0, 240).length);
    await copy(exported, (await emptyWorkspace(account)).config);
  });
});

describe("a plan", () => {
  it("names people, skills, companies and other workspaces, which must exist first", async () => {
    const [other, { config, admin, api }] = [await emptyWorkspace(account), await emptyWorkspace(account)];
    const inbox = { address: "Head office", channel: "CHANNEL_SMS", simplified: { queues: ["Support"] } };
    await other.config.apply({ "queues.json": QUEUES, "touchpoints.json": [inbox] });
    const outside = `${(await other.api.get("/me")).workspace.name} / Head office`;
    const [email, company] = [`${crypto.randomUUID()}@example.com`, crypto.randomUUID()];
    const ask = { steps: [{ required: [{ name: "Spanish", level: 1 }] }] };
    const rules = [
      { after_ms: 1_000, ask },
      { after_ms: 9_000, send_to: outside },
    ];
    const first_reply = { allowance: { counts: "calendar_time", ms: 60_000 } };
    const files = {
      "queues.json": [{ name: "Support", policy: { rules } }],
      "sla_policies.json": [{ name: "Gold", applies_to: { companies: [company] }, first_reply }],
      "touchpoints.json": [
        { address: "Ana", channel: "CHANNEL_SMS", dedicated: { agent: email, accept: { manual: { ring_ms: 9_000 } } } },
      ],
    };
    const { said } = await config.plan(files);
    for (const cause of ["no agent has the skill 'Spanish'", `no company '${company}'`, `no agent '${email}'`])
      assert.ok(said.includes(cause), `${cause}\n${said}`);

    await config.apply({ "queues.json": [{ name: "Support" }] });
    const queue_ids = (await api.all("/queues")).map(({ id }) => id);
    const { agent_id: agent } = await api.post("/people", { name: "Ana", email, queue_ids });
    await admin.call("Supervisor/SetSkills", { agent, skills: [{ name: "Spanish", level: 2 }] });
    await api.post("/companies", { name: company });
    await config.apply(files);
    const exported = Object.values(textsIn(await config.export())).join();
    for (const name of [email, company, outside]) assert.ok(exported.includes(`"${name}"`), name);
    assert.equal((await admin.call("Admin/ListTouchpoints")).touchpoints[0].settings.dedicated.agent, agent);
  });

  it("shows what differs, changes nothing, and is what an apply then does", async () => {
    const { config, admin, files } = await configured();
    const before = textsIn(await config.export());
    const channel_targets = { email: { percent: 90, within_ms: 3_600_000 } };
    const changed = {
      "routing.json": { by_priority: {}, idle_timeout_ms: null },
      "queues.json": [
        { name: "Billing", wrap_up_max_ms: 1_000, hours: null, channel_targets },
        { name: "Sales", channel_targets },
      ],
      "connections.json": files["connections.json"],
      "flows/welcome.json": { ...greeting, steps: [{ ...greeting.steps[0], text: "Olá!" }, greeting.steps[1]] },
      "rules.json": files["rules.json"].toReversed(),
      "sla_policies.json": files["sla_policies.json"].toReversed(),
      "statuses.json": [{ name: "Coaching" }, ...files["statuses.json"]],
    };
    const env = { CENTRALITA_SECRET_ORDERS: "rotated" };
    const { status, said } = await config.plan(changed, ["--fail-on-changes"], env);
    assert.equal(status, 1);
    for (const line of [
      "    idle_timeout_ms: 600000 -> null",
      "~ queues 'Billing'",
      "    wrap_up_max_ms: 120000 -> 1000",
      "+ queues 'Sales'",
      "  queues 'Support' is not in the files, and stays",
      "    secrets.secret: (hidden) -> (a new value)",
      '    steps[hello].text: "Olá" -> "Olá!"',
      '    order: ["Tell the shop","Escalate"] -> ["Escalate","Tell the shop"]',
      "2 to create, 7 to change, 0 to delete.",
    ])
      assert.ok(said.split("\n").includes(line), `${line}\n${said}`);
    assert.deepEqual(textsIn(await config.export()), before);

    await config.apply(changed, [], env);
    assert.match((await config.plan(changed, [], env)).said, NOTHING);
    const { rows } = await admin.call("audit");
    assert.ok(rows.some(({ action, subject }) => action === "configuration/save" && /queues, Sales$/.test(subject)));
    assert.doesNotMatch(JSON.stringify(rows), /rotated|s3cr3t/);
  });

  it("names each mistake, and then nothing is applied", async () => {
    const { config, files } = await configured();
    const before = textsIn(await config.export());
    const [orders] = files["connections.json"];
    const [shop] = files["touchpoints.json"];
    const playing = (prompt) => ({ ...greeting, steps: [{ ...greeting.steps[0], prompt }, greeting.steps[1]] });
    const inDays = { allowance: { counts: "working_days", days: 2 } };
    const wrongGreeting = { ...greeting, steps: [{ ...greeting.steps[0], text: "Hi" }, greeting.steps[1]] };
    for (const [wrong, expected, flags = [], env = {}] of [
      [{ "flows/a.json": menu, "flows/b.json": wrongGreeting }, /^problem: flows 'Menu': case 'Hi': .*Olá/m],
      [{ "flows/a.json": { ...menu, fallback_queue: "Sales" } }, /flows 'Menu': there is no queue 'Sales'/],
      [{ "queues.json": [{ name: "Billing", wrapup: 1 }] }, /queues 'Billing': .*'wrapup'.* wrap_up_max_ms/],
      [{ "queues.json": [{ name: "A", wrap_up_max_ms: "60s" }] }, /wrap_up_max_ms: .* number of milliseconds/],
      [{ "queues.json": [{ name: "A", pick: "fair" }] }, /pick: .* one of these: PICK_POLICY_LONGEST_IDLE, /],
      [{ "queues.json": [{ name: "A", hours: "Office" }] }, /hours: .* these fields: schedule, closing/],
      [{ "queues.json": [{ name: "A", hours: { schedule: "Night" } }] }, /no schedule of opening hours 'Night'/],
      [{ "queues.json": [{ name: "A" }, { name: "A " }] }, /queues 'A': it is listed twice/],
      [{ "flows/a.json": playing("Jingle") }, /^problem: flows 'Welcome': .*there is no prompt 'Jingle'/m],
      [{ "queue_audio.json": [{ queue: "Billing", music: "Jazz" }] }, /^problem: .*there is no prompt 'Jazz'/m],
      [{ "recording.json": { queues: ["Sales"] } }, /^problem: recording: there is no queue 'Sales'/m],
      [{ "prompts.json": [{ name: "Jingle" }] }, /^problem: prompts 'Jingle': .*file/m],
      [{ "touchpoints.json": [{ ...shop, settings: { logo: "0123" } }] }, /^problem: .*there is no picture '0123'/m],
      [{ "case_views.json": [{ name: "A", filter: { queues: ["B"] } }] }, /^problem: .*there is no queue 'B'/m],
      [{ "queues.json": [{}] }, /queues: item 1 needs its name/],
      [{ "sla_policies.json": [{ name: "A" }] }, /^problem: sla_policies 'A': the policy has no target/m],
      [{ "sla_policies.json": [{ name: "A", resolution: inDays }] }, /^problem: .* need opening hours/m],
      [{ "settings.json": { retension_days: 30 } }, /settings: retension_days: there is no such setting/],
      [{ "settings.json": { tags: "vip" } }, /settings: tags: invalid type/],
      [{ "queues.json": [QUEUES[0]] }, /queues 'Billing': there is no queue 'Support'/, ["--delete"]],
      [{ "rules.json": [{ name: "A", actions: [{ kind: "tag", add: ["new"] }] }] }, /rules 'A': action 1, .*new/],
      [{ "connections.json": [{ ...orders, name: "B" }] }, /secrets.secret: set the variable CENTRALITA_SECRET_ORDERS/],
      // A stored secret never goes to another server, and no other variable is ever sent.
      [{ "connections.json": [{ ...orders, settings: { address: "https://b.test", auth: "bearer" } }] }, /set the var/],
      [{ "connections.json": [{ ...orders, secrets: { secret: "OTHER" } }] }, /never its value/, [], { OTHER: "x" }],
    ]) {
      const folder = folderOf({ ...wrong, "templates.json": [{ name: "New", texts: [{ text: "Hello" }] }] });
      const only = flags.length ? ["--only", "queues"] : [];
      const { status, said } = await config.run(["config", "apply", folder, ...flags, ...only], env);
      assert.match(said, expected);
      assert.equal(status, 1, said);
    }
    assert.deepEqual(textsIn(await config.export()), before);
  });

  it("names what uses the items that it would delete", async () => {
    const { config, files } = await configured();
    const noted = await config.plan({ "queues.json": [files["queues.json"][1]] }, ["--delete"]);
    assert.match(noted.said, /^note: queues 'Billing': it is used by the published flow 'Menu': that will stop/m);
    assert.match(noted.said, /^note: queues 'Billing': it is used by the marked day 'Christmas': .* deleted too/m);
    const refused = await config.plan({ "connections.json": [] }, ["--delete"]);
    assert.match(refused.said, /^problem: connections 'Orders': it is used by the rule 'Tell the shop': change that/m);
    assert.equal(refused.status, 1);
  });

  it("takes a picture's id, as an earlier release has exported it", async () => {
    const { config, admin, files } = await configured();
    const { logo } = (await admin.call("entrances")).find(({ channel }) => channel === "chat").settings;
    const [shop] = files["touchpoints.json"];
    const earlier = { "touchpoints.json": [{ ...shop, settings: { ...shop.settings, logo } }] };
    assert.match((await config.plan(earlier)).said, NOTHING);
  });

  it("reads files as Windows saves them, and names one that it cannot read", async () => {
    const { config } = await emptyWorkspace(account);
    const text = `\ufeff${JSON.stringify([{ name: "Atención" }], null, 2).replaceAll("\n", "\r\n")}`;
    for (const [files, status, expected] of [
      [{ "queues.json": Buffer.from(text) }, 0, /^\+ queues 'Atención'/],
      [{ "Queues.JSON": Buffer.from(text, "utf16le") }, 0, /^\+ queues 'Atención'/],
      [{ "queues.json": Buffer.from(text.slice(1), "latin1") }, 2, /queues.json: it is not UTF-8/],
      [{ "queues.json": Buffer.from('[{"name": "A"},]') }, 2, /queues.json: it is not JSON: .* line 1/],
      [{ "prompts.json": [{ name: "A", file: "a.wav" }] }, 2, /prompts.a.wav: /],
      [{ "prompts.json": [{ name: "A", file: "../prompts.json" }] }, 2, /must be the name of a file in this folder/],
      [{ "prompts.json": [{ name: "A", file: "a.wav" }], "prompts/a.wav": LOGO }, 1, /^problem: prompts 'A': .*WAV/m],
      [{ "queus.json": [] }, 2, /'queus' is not a section: use fields, /],
      [{ "queues.json": {} }, 2, /'queues' must be a list of objects/],
      [{ "README.md": Buffer.from("Hello") }, 2, /it has no configuration files/],
    ]) {
      const result = await config.plan(files);
      assert.match(result.said, expected);
      assert.equal(result.status, status, result.said);
    }
  });
});

describe("an apply", () => {
  it("deletes only on request, and neither drafts nor what the account shares", async () => {
    const { config, admin, files } = await configured();
    await admin.call("flows/save", { flow: { name: "Idea" } });
    const lists = Object.keys(files).filter((name) => Array.isArray(files[name]));
    const none = Object.fromEntries([...lists, "flows.json", "bots.json", "articles.json"].map((name) => [name, []]));
    await config.apply({ "recording.json": { queues: [], announcement: "" } });
    assert.match(await config.apply(none), NOTHING);
    assert.doesNotMatch(await config.apply(none, ["--delete"]), /^- (fields|roles)/m);
    const left = Object.entries(textsIn(await config.export())).filter(([, text]) => text !== "[]\n");
    assert.deepEqual(
      left.map(([name]) => name),
      "contracts fields help_centre models recording roles routing settings speech staffing"
        .split(" ")
        .map((section) => `${section}.json`),
    );
    assert.equal((await admin.call("flows"))[0].name, "Idea");
  });

  it("gives the default to a field that is null, and to a mailbox without file types", async () => {
    const { config } = await emptyWorkspace(account);
    const { hostname: host, port } = new URL(`http://${await freeAddress()}`);
    const settings = {
      address: "help@shop.test",
      imap_host: host,
      imap_port: Number(port),
      smtp_host: host,
      smtp_port: Number(port),
    };
    const secrets = { password: "CENTRALITA_SECRET_SMS" };
    const mailbox = { address: "Help", channel: "CHANNEL_EMAIL", simplified: { queues: ["A"] }, settings, secrets };
    const files = { "queues.json": [{ name: "A", wrap_up_max_ms: null }], "touchpoints.json": [mailbox] };
    await config.apply(files, [], SECRETS);
    const exported = textsIn(await config.export());
    assert.equal(JSON.parse(exported["queues.json"])[0].wrap_up_max_ms, 120_000);
    assert.ok(JSON.parse(exported["touchpoints.json"])[0].settings.file_types.includes("pdf"));
    assert.match((await config.plan(files)).said, NOTHING);
  });

  it("follows a queue that was deleted or renamed on the screen", async () => {
    const { config, admin } = await emptyWorkspace(account);
    const first_reply = { allowance: { counts: "calendar_time", ms: 60_000 } };
    const files = {
      "queues.json": QUEUES,
      "sla_policies.json": [{ name: "Gold", applies_to: { queues: ["Billing"] }, first_reply }],
      "flows/welcome.json": { ...greeting, fallback_queue: "Support" },
    };
    const queue = async (name) =>
      (await admin.call("Admin/ListQueues")).queues.find((one) => one.settings.name === name).id;
    await config.apply(files);
    await admin.call("Admin/DeleteQueue", { id: await queue("Billing") });
    await config.apply(files);
    assert.deepEqual((await admin.call("sla-policies")).policies[0].applies_to.queues, [await queue("Billing")]);

    await admin.call("Admin/ChangeQueue", {
      queue: await queue("Support"),
      settings: { name: "Help" },
      mask: ["name"],
    });
    assert.match(await config.succeed(["config", "plan", await config.export()]), NOTHING);
  });

  it("names the queue whose waiting rule keeps another from being deleted", async () => {
    const workspace = await emptyWorkspace(account);
    const overflowing = (name, add_queue) => ({ name, policy: { rules: [{ after_ms: 60_000, add_queue }] } });
    await workspace.config.apply({ "queues.json": [overflowing("A", "B"), overflowing("B", "A")] });
    const { said } = await workspace.config.run(["config", "apply", folderOf({ "queues.json": [] }), "--delete"]);
    assert.match(said, /queues 'B': in use: the policy of 'A' names it/);
    await workspace.config.apply({ "queues.json": [{ name: "A", policy: null }] });
    await workspace.config.apply({ "queues.json": [] }, ["--delete"]);
    assert.deepEqual(await queueNames(workspace), []);
  });

  it("that the cluster refuses half way is finished by the next", async () => {
    const workspace = await emptyWorkspace(account);
    const queues = (simultaneous_offers) => [QUEUES[0], { name: "Sales", simultaneous_offers }, QUEUES[1]];
    const { status, said } = await workspace.config.run(["config", "apply", folderOf({ "queues.json": queues(999) })]);
    assert.match(said, /error: queues 'Sales': .*the next apply continues/);
    assert.deepEqual([status, await queueNames(workspace)], [6, ["Billing"]]);
    await workspace.config.apply({ "queues.json": queues(2) });
    assert.deepEqual(await queueNames(workspace), ["Billing", "Sales", "Support"]);
  });

  it("waits for another, so that nothing is created twice", async () => {
    const workspace = await emptyWorkspace(account);
    const names = Array.from({ length: 30 }, (_, index) => `Queue ${100 + index}`);
    const files = { "queues.json": names.map((name) => ({ name })) };
    await Promise.all([workspace.config.apply(files), workspace.config.apply(files)]);
    assert.deepEqual(await queueNames(workspace), names);
  });
});

describe("a key", () => {
  it("reaches only the sections of its rights, and gives no right that it lacks", async () => {
    const { admin } = await emptyWorkspace(await newAccount());
    const { id: role } = await admin.call("roles/save", {
      role: { name: "Deploy", rights: ["flows.manage", "roles.manage"] },
    });
    const api = await newKey(account.web, { admin }, assignment(role, "account"));
    const { configuration, left_out } = await api.get("/configuration");
    assert.deepEqual(Object.keys(configuration), ["bots", "flows", "prompts", "roles"]);
    for (const section of left_out) {
      const content = ["settings", "routing", "models", "help_centre", "speech", "recording"].includes(section)
        ? {}
        : [];
      for (const [method, path] of [
        ["POST", "/configuration/plan"],
        ["PATCH", "/configuration"],
      ])
        assert.equal((await api.send(method, path, { configuration: { [section]: content } })).status, 403, section);
    }
    const roles = [{ name: "Deploy", rights: ["flows.manage", "roles.manage", "people.manage"] }];
    assert.equal((await api.send("PATCH", "/configuration", { configuration: { roles } })).code, "invalid_value");
    assert.deepEqual((await api.get("/configuration")).configuration, configuration);
  });

  it("exports and imports single flows, and a plan warns before it replaces their drafts", async () => {
    const { config } = await emptyWorkspace(account);
    await config.apply({ "queues.json": QUEUES });
    const root = folderOf({ "menu.json": menu, "welcome.json": greeting });
    const [main, part] = [join(root, "menu.json"), join(root, "welcome.json")];
    const imported = await config.succeed(["flow", "import", main, part, "--publish"]);
    assert.match(imported, /welcome.json: published as version 1\n.*menu.json: published as version 1$/);

    writeFileSync(part, JSON.stringify({ ...greeting, fallback_queue: "Sales" }));
    const refused = await config.run(["flow", "import", part, "--publish"]);
    assert.match(refused.said, /there is no queue 'Sales'/);
    const fallback = async (...flags) =>
      JSON.parse(await config.succeed(["flow", "export", "Welcome", ...flags])).fallback_queue;
    assert.deepEqual([refused.status, await fallback(), await fallback("--draft")], [1, "Support", "Sales"]);

    const { said } = await config.plan({ "flows/a.json": { ...greeting, fallback_queue: "Billing" } });
    assert.match(said, /note: flows 'Welcome': this replaces a draft by Key .* that is not published/);
  });

  it("is required, and an export replaces files only on request", async () => {
    const { config } = await emptyWorkspace(account);
    const root = folderOf({ "flows/mine.json": greeting });
    const missing = await config.run(["config", "plan", root], { CENTRALITA_API_KEY: "" });
    assert.match(missing.said, /the API key is missing: set CENTRALITA_API_KEY/);
    const wrong = await config.run(["config", "plan", root], { CENTRALITA_API_KEY: "cak_wrong" });
    assert.match(wrong.said, /the key in CENTRALITA_API_KEY is wrong/);
    assert.match((await config.run(["config", "export", root])).said, /give --overwrite/);
    assert.deepEqual(Object.keys(textsIn(root)), ["flows/mine.json"]);
    await config.succeed(["config", "export", root, "--overwrite", "--only", "flows,queues"]);
    assert.deepEqual(Object.keys(textsIn(root)), ["queues.json"]);
  });
});
