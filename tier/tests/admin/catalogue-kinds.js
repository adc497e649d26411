// A row for each kind of configured thing. catalogue.test.js runs the same checks on every row.
//
// create     makes one with a name, and returns its id. `uses` has the thing that it must name, by that thing's kind.
// remove     deletes it. For settings that a workspace has once, it returns them to their defaults.
// endpoint   the endpoint that deletes it.
// effects    what the deletion of each kind that it uses does to it.
// elsewhere  the kind that it can name only in another workspace, which has a test of its own.
// open       reads it as its form does, and returns a function that saves the form with a number from 1 to 3.
// changes    the setting that this form changes from 1 to 2, with its old and new value in the audit log.
// partOf     the kind under which the audit log has its values.
// removeOnPage  deletes it as a page does, where `remove` does it as a service.
// nameFor    gives its name, if that is not the one that `create` got.
// exempt     the checks that do not apply, each with its reason: audit, creation, dialog, draft, duplicate, export,
//            remove or stale.

import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { assign, flowOf, publish, step } from "../harness/flows.js";
import { assignment } from "../harness/organisation.js";
import { ROOT } from "../harness/processes.js";
import { saveQueueAudio, uploadPrompt } from "../harness/voice/speech-server.js";
import { newKey } from "../integrations/rest-api.js";

const LOGO = readFileSync(`${ROOT}tier/web/example/src/appearance/logo.png`);
const HOUR = { allowance: { counts: "calendar_time", ms: 3_600_000 } };
const ACCEPT = { manual: { ring_ms: 9_000 } };
const BOT_EXITS = { solved: "last", hand_over: "last", silence: "last", error: "last" };
const ONCE = "a workspace has these settings once";
const A_VALUE = "it is a value in the form of another kind";
const IN_CLUSTER = "the cluster allows it, and its released API stays as it is";
const NOT_IN_FILES = "docs/reference/configuration-files.md says why it is left out";
const NEVER_EDITED = "it cannot be changed, only replaced";
let numbers = 0;

const idsOf = (thing) => (thing ? [thing.id] : []);
const idOf = async (firm, endpoint, input) => (await firm.admin.call(endpoint, input)).id;
const byId = (rows, { id }) => rows.find((row) => row.id === id);
const deleteWith = (endpoint) => ({ endpoint, remove: ({ admin }, { id }) => admin.call(endpoint, { id }) });
/** Without the tier, as a service does. */
const deleteInCluster = (endpoint) => ({
  endpoint,
  remove: ({ cluster }, { id }) => cluster.ctl("delete", id),
  removeOnPage: deleteWith(endpoint.split(" ")[0]).remove,
});
const keyOf = ({ id }) => id.split(":")[1];
const fieldsOf = ({ field, field_choice }) => (field || field_choice ? { [keyOf(field ?? field_choice)]: "Bike" } : {});
const scopeOf = ({ domain }, { role, queue, team }) => {
  if (queue || team) return assignment("read_only", queue ? "queues" : "teams", (queue ?? team).id);
  return assignment(role?.id ?? "read_only", "domains", domain);
};

/** What pages get with each load. */
async function directoryOf({ web, admin, domain }) {
  const response = await fetch(`${web}/admin?domain=${domain}`, { headers: { cookie: admin.cookie } });
  return JSON.parse((await response.text()).match(/<script type="application\/json"[^>]*>(.*?)<\/script>/s)[1]);
}

const storedField = async (firm, thing) => (await directoryOf(firm)).fields.find(({ name }) => name === keyOf(thing));
const changeTags = async (firm, change) => {
  const { tags } = (await directoryOf(firm)).domain.settings;
  await firm.admin.call("settings/save", { settings: { tags: change(tags) }, original: { tags } });
};
const setDispositions = ({ admin, billing }, dispositions) =>
  admin.call("Admin/ChangeQueue", { queue: billing, settings: { dispositions }, mask: ["dispositions"] });
const setHours = ({ admin }, name, number, original) =>
  admin.call("Admin/SetSchedule", {
    name,
    schedule: { zone: "UTC", week: [{ day: "WEEKDAY_MONDAY", from_s: 3_600 * number, to_s: 61_200 }] },
    original,
  });

async function addField(firm, label) {
  const field = { entity: "case", name: `field_${++numbers}`, label, kind: "choice", choices: ["Bike", "Helmet"] };
  return `case:${await idOf(firm, "fields/save", { field })}`;
}

async function saveModels({ admin }, uses, revision) {
  const stored = await admin.call("knowledge/settings/get");
  await admin.call("knowledge/settings/save", { revision: revision ?? stored.revision, settings: { uses } });
}

/** The filters of a report that name a thing. */
function filtersOf(uses) {
  const [[kind, thing] = []] = Object.entries(uses).filter(([kind]) => !["saved_report", "person"].includes(kind));
  if (!kind) return [];
  if (kind === "field_choice") return [{ dimension: "field", values: [thing.name] }];
  return [{ dimension: kind, values: [thing.id] }];
}

function reportOf(uses) {
  const filters = filtersOf(uses);
  const data = {
    flow: ["flows", "runs"],
    bot: ["flows", "bot_talks"],
    company: ["cases", "cases_solved"],
    sla_policy: ["cases", "cases_solved"],
    field: ["cases", "cases_solved"],
  };
  const [data_set, measure] = data[filters[0]?.dimension] ?? ["legs", "handled"];
  return { kind: "report", data_set, measures: [measure], filters };
}

const FILTERED = Object.fromEntries(
  "queue agent team touchpoint tag flow bot company sla_policy field_choice".split(" ").map((kind) => [kind, "broken"]),
);

/** A form that sends what it has shown as `original`. */
const form = (read, save) => async (firm, thing) => {
  const original = await read(firm, thing);
  return (number) => save(firm.admin, original, number, thing);
};

export const KINDS = {
  touchpoint: {
    ...deleteInCluster("Admin/DeleteTouchpoint"),
    async create(firm, address, { queue, agent, flow, picture }) {
      const mode = agent ? { dedicated: { agent: agent.id, accept: ACCEPT } } : firm.offered;
      const settings = { address, channel: "CHANNEL_CHAT", ...mode };
      const touchpoint = await idOf(firm, "Admin/CreateTouchpoint", { settings });
      const routes = idsOf(queue).map((id) => ({ field: "topic", value: "Invoices", queue: id }));
      const own = { routes, flow: flow?.id, logo: picture?.id };
      await firm.admin.call("entrances/save", { touchpoint, channel: "chat", settings: own });
      return touchpoint;
    },
    effects: { queue: "broken", agent: "refused", flow: "refused", picture: "refused" },
    open: form(
      async ({ admin }, { id }) => (await admin.call("entrances")).find(({ touchpoint }) => touchpoint === id),
      (admin, { touchpoint, settings }, file_mib) =>
        admin.call("entrances/save", { touchpoint, settings: { ...settings, file_mib }, original: { settings } }),
    ),
    changes: ["file_mib", 1, 2],
  },
  flow: {
    ...deleteWith("flows/delete"),
    async create(firm, name, { queue, agent, bot, connection, flow, tag, touchpoint, prompt }) {
      const act = (action) => step("first", "action", { action }, { next: "last" });
      const link = {
        sender: "Texts",
        text: "Write to us:",
        leads_to: touchpoint?.name,
        page: "https://shop.example.com",
      };
      if (touchpoint) await addSmsLine(firm);
      const first =
        (bot && step("first", "bot", { bot: bot.name }, BOT_EXITS)) ||
        (connection && act({ kind: "call", connection: connection.name })) ||
        (tag && act({ kind: "tag", add: [tag.name] })) ||
        (flow && step("first", "sub_flow", { flow: flow.name }, { done: "last" })) ||
        (touchpoint && step("first", "send_link", link, { error: "last" })) ||
        (prompt && step("first", "message", { prompt: prompt.name }, { next: "last" }));
      const last = assign("last", queue?.name ?? "Support", { agent: agent?.name });
      return publish(firm, flowOf(first ? [first, last] : [last], { name }));
    },
    effects: {
      ...{ queue: "broken", agent: "broken", tag: "broken", touchpoint: "broken" },
      ...{ bot: "refused", connection: "refused", flow: "refused", prompt: "refused" },
    },
    open: form(
      ({ admin }, { id }) => admin.call("flows/get", { id }),
      (admin, { revision, draft }, number, { id }) =>
        admin.call("flows/save", { id, revision, flow: { ...draft, timeout_s: 600 * number } }),
    ),
    exempt: { draft: "only a published version enters the audit log" },
  },
  queue: {
    ...deleteInCluster("Admin/DeleteQueue"),
    async create(firm, name, { queue, hours, agent, touchpoint }) {
      const id = await idOf(firm, "Admin/CreateQueue", { settings: { name } });
      const rule =
        (queue && { add_queue: queue.id }) ||
        (agent && { ask: { steps: [{ agents: [agent.id] }] } }) ||
        (touchpoint && { send_to: touchpoint.id });
      const change = {
        policy: { rules: rule ? [{ after_ms: 60_000, ...rule }] : [] },
        hours: hours && { schedule: hours.id },
      };
      await firm.admin.call("Admin/ChangeQueue", { queue: id, ...change, mask: ["policy", "hours"] });
      return id;
    },
    effects: { queue: "refused", hours: "refused", agent: "broken", touchpoint: "broken" },
    elsewhere: "touchpoint",
    open: form(
      async ({ admin }, thing) => byId((await admin.call("Admin/ListQueues")).queues, thing),
      (admin, { id, version }, number) =>
        admin.call("Admin/ChangeQueue", {
          queue: id,
          settings: { waiting_max: number },
          mask: ["waiting_max"],
          mutation: { expected_version: version },
        }),
    ),
    changes: ["waiting_max", 1, 2],
    exempt: { duplicate: IN_CLUSTER },
  },
  disposition: {
    create: (firm, name) => setDispositions(firm, [name]).then(() => name),
    remove: (firm) => setDispositions(firm, []),
    partOf: "queue",
    exempt: { audit: A_VALUE, duplicate: A_VALUE, stale: A_VALUE },
  },
  hours: {
    create: (firm, name) => setHours(firm, name, 0).then(() => name),
    remove: ({ cluster, domain }, { id }) => cluster.ctl("schedule", domain, id, "--none"),
    removeOnPage: ({ admin }, { id }) => admin.call("Admin/SetSchedule", { name: id }),
    async open(firm, { id }) {
      const { schedule } = (await firm.admin.call("Admin/ListSchedules")).schedules.find(({ name }) => name === id);
      return (number) => setHours(firm, id, number, { schedule });
    },
    exempt: { duplicate: "its name is its id" },
  },
  bot: {
    ...deleteWith("bots/delete"),
    create: (firm, name, { queue }) =>
      idOf(firm, "bots/save", { bot: { name, settings: { queues: queue ? [queue.name] : [] } } }),
    effects: { queue: "broken" },
    open: form(
      ({ admin }, { id }) => admin.call("bots/get", { id }),
      (admin, bot, number) => admin.call("bots/save", { bot: { ...bot, out_of_scope: [`Question ${number}`] } }),
    ),
  },
  rule: {
    ...deleteWith("rules/delete"),
    async create(firm, name, uses) {
      const { queue, agent, touchpoint, connection, tag, disposition, field, field_choice } = uses;
      const condition =
        (touchpoint && `touchpoint == "${touchpoint.name}"`) ||
        (disposition && `disposition in ["${disposition.name}"]`);
      const action =
        ((queue || agent) && { kind: "assign", queue: queue?.id, agent: agent?.id }) ||
        (connection && { kind: "call", connection: connection.id }) ||
        (tag && { kind: "tag", add: [tag.name] }) ||
        ((field || field_choice) && { kind: "fields", fields: fieldsOf(uses) });
      const trigger = { kind: condition ? "ended" : "manual" };
      const rule = { name, trigger, condition, actions: [action ?? { kind: "note", text: "Seen" }] };
      return idOf(firm, "rules/save", { rule, is_enabled: true });
    },
    effects: {
      ...{ queue: "broken", agent: "broken", touchpoint: "broken", connection: "refused" },
      ...{ tag: "broken", disposition: "broken", field: "broken", field_choice: "broken" },
    },
    open: form(
      async ({ admin }, thing) => byId((await admin.call("rules")).rules, thing),
      (admin, { id, revision, rule }, number) =>
        admin.call("rules/save", { id, revision, rule: { ...rule, actions: [{ kind: "note", text: `${number}` }] } }),
    ),
  },
  connection: {
    ...deleteWith("connections/delete"),
    create: (firm, name) =>
      idOf(firm, "connections/save", { name, service: "http", settings: { address: "https://orders.example.com" } }),
    open: form(
      async ({ admin }, thing) => byId((await admin.call("connections")).connections, thing),
      (admin, { id, name, service, settings }, number) => {
        const changed = { ...settings, address: `https://orders.example.com/${number}` };
        return admin.call("connections/save", { id, name, service, settings: changed, original: { settings } });
      },
    ),
    changes: ["address", "https://orders.example.com/…", "https://orders.example.com/…"],
  },
  template: {
    ...deleteWith("templates/delete"),
    async create({ admin }, name) {
      await admin.call("templates/save", { template: { name, texts: [{ text: "Hello" }] } });
      return (await admin.call("templates")).find((template) => template.name === name).id;
    },
    open: form(
      async ({ admin }, thing) => byId(await admin.call("templates"), thing),
      (admin, original, number) =>
        admin.call("templates/save", { template: { ...original, texts: [{ text: `${number}` }] }, original }),
    ),
  },
  picture: {
    // An account stores the same bytes once.
    create: (firm, name) =>
      idOf(firm, "pictures/upload", { content: Buffer.concat([LOGO, Buffer.from(name)]).toString("base64") }),
    exempt: {
      remove: "only unused ones are deleted, when the account needs room",
      audit: "it has no name",
      duplicate: "it is named after its content",
      stale: NEVER_EDITED,
      export: "configuration-files.test.js copies those that are used",
    },
  },
  settings: {
    create: async () => "",
    open: form(
      async (firm) => (await directoryOf(firm)).domain.settings,
      (admin, { farewell_seconds }, number) =>
        admin.call("settings/save", { settings: { farewell_seconds: number }, original: { farewell_seconds } }),
    ),
    changes: ["farewell_seconds", 1, 2],
    exempt: { creation: ONCE, remove: ONCE, audit: ONCE, duplicate: ONCE, export: ONCE },
  },
  tag: {
    create: (firm, name) => changeTags(firm, (tags) => [...tags, name]).then(() => name),
    remove: (firm) => changeTags(firm, () => []),
    partOf: "settings",
    exempt: { audit: A_VALUE, duplicate: A_VALUE, stale: A_VALUE },
  },
  status: {
    async create(firm, name) {
      const statuses = [...(await directoryOf(firm)).statuses, { name }];
      return (await firm.admin.call("statuses/save", { statuses })).at(-1).reason;
    },
    remove: ({ admin }) => admin.call("statuses/save", { statuses: [] }),
    open: form(directoryOf, (admin, { statuses }, expected_minutes) =>
      admin.call("statuses/save", { statuses: [{ ...statuses[0], expected_minutes }], original: { statuses } }),
    ),
    exempt: { audit: "all statuses are saved as one list" },
  },
  sla_policy: {
    ...deleteWith("sla-policies/delete"),
    create(firm, name, uses) {
      const applies_to = { queues: idsOf(uses.queue), companies: idsOf(uses.company), case_fields: fieldsOf(uses) };
      return idOf(firm, "sla-policies/save", {
        policy: { name, applies_to, schedule: uses.hours?.id ?? "", first_reply: HOUR },
      });
    },
    effects: { queue: "broken", hours: "broken", company: "broken", field: "broken", field_choice: "broken" },
    open: form(
      async ({ admin }, thing) => byId((await admin.call("sla-policies")).policies, thing),
      (admin, original, warning_percent) =>
        admin.call("sla-policies/save", { policy: { ...original, warning_percent }, original }),
    ),
  },
  case_view: {
    ...deleteWith("cases/delete-view"),
    create(firm, name, uses) {
      const { queue, agent, team, company, tag } = uses;
      const lists = { queues: idsOf(queue), owners: idsOf(agent), teams: idsOf(team) };
      const filter = { ...lists, company: company?.id, tag: tag?.name, fields: fieldsOf(uses) };
      return idOf(firm, "cases/save-view", { view: { name, is_shared: true, filter } });
    },
    effects: {
      ...{ queue: "broken", agent: "broken", team: "broken", company: "broken" },
      ...{ tag: "broken", field: "broken", field_choice: "broken" },
    },
    open: form(
      async ({ admin }, thing) => byId(await admin.call("cases/views"), thing),
      (admin, original, priority_min) =>
        admin.call("cases/save-view", { view: { ...original, filter: { priority_min } }, original }),
    ),
  },
  field: {
    create: addField,
    endpoint: "fields/delete",
    remove: ({ admin }, thing) => admin.call("fields/delete", { entity: "case", name: keyOf(thing) }),
    open: form(storedField, (admin, original, number) =>
      admin.call("fields/save", { field: { ...original, choices: [`Size ${number}`] }, original }),
    ),
    exempt: { audit: "its id is a name" },
  },
  field_choice: {
    create: async (firm, label) => `${await addField(firm, label)}:Bike`,
    nameFor: (label) => `${label}: Bike`,
    partOf: "field",
    remove: async (firm, thing) =>
      firm.admin.call("fields/save", { field: { ...(await storedField(firm, thing)), choices: ["Helmet"] } }),
    exempt: { audit: A_VALUE, duplicate: A_VALUE, stale: A_VALUE, export: A_VALUE },
  },
  company: {
    ...deleteWith("companies/delete"),
    create: (firm, name) => idOf(firm, "companies/save", { company: { name } }),
    open: form(
      async ({ admin }, { name }) => (await admin.call("companies", { search: name })).rows[0],
      (admin, original, number) =>
        admin.call("companies/save", {
          company: { ...original, domains: [`${number}.${original.id}.example`] },
          original,
        }),
    ),
    exempt: { export: NOT_IN_FILES },
  },
  prompt: {
    ...deleteWith("prompts/delete"),
    create: async ({ admin }, name) => (await uploadPrompt(admin, { name })).id,
    open: form(
      async ({ admin }, thing) => byId((await admin.call("prompts/list")).prompts, thing),
      (admin, { id, name, text }, number) =>
        admin.call("prompts/save", { id, name, text: `${number}`, original: { text } }),
    ),
  },
  queue_audio: {
    async create({ admin, billing }, _, { queue, prompt }) {
      await saveQueueAudio(admin, queue?.id ?? billing, { music: prompt?.name });
      return queue?.id ?? billing;
    },
    endpoint: "queue-audio/remove",
    remove: ({ admin }, { id }) => admin.call("queue-audio/remove", { queue: id }),
    effects: { queue: "deleted", prompt: "refused" },
    open: form(
      async ({ admin }) => (await admin.call("queue-audio/list")).entries[0],
      (admin, { queue, revision }, number) =>
        admin.call("queue-audio/save", { queue, revision, settings: { interval_s: 10 * number } }),
    ),
    nameFor: () => "Billing",
    changes: ["interval_s", 10, 20],
    exempt: { duplicate: "a queue has it once" },
  },
  recording: {
    async create({ admin }, name, { queue, prompt }) {
      const announcement = prompt?.name ?? (await uploadPrompt(admin, { name })).name;
      await admin.call("recordings/save-settings", { queues: idsOf(queue), records_outgoing: true, announcement });
      return "";
    },
    remove: ({ admin }) => admin.call("recordings/save-settings", {}),
    effects: { queue: "broken", prompt: "refused" },
    open: form(
      async ({ admin }) => (await admin.call("recordings/settings")).settings,
      (admin, original, retention_days) =>
        admin.call("recordings/save-settings", { ...original, retention_days, original }),
    ),
    changes: ["retention_days", 1, 2],
    exempt: { audit: ONCE, duplicate: ONCE },
  },
  speech: {
    create: async () => "",
    open: form(
      ({ admin }) => admin.call("speech/get"),
      (admin, { revision }, number) => {
        const transcription = { address: "https://speech.example.com", model: `model-${number}` };
        return admin.call("speech/save", { revision, settings: { transcription } });
      },
    ),
    changes: ["transcription.model", "model-1", "model-2"],
    exempt: { creation: ONCE, remove: ONCE, audit: ONCE, duplicate: ONCE, export: ONCE },
  },
  help_centre: {
    async create({ admin, domain }, name, { touchpoint }) {
      await admin.call("knowledge/help-centre/save", { address: domain.replace("_", "-"), name, chat: touchpoint?.id });
      return "";
    },
    remove: (firm) => KINDS.help_centre.create(firm, "", {}),
    effects: { touchpoint: "broken" },
    open: form(
      async ({ admin }) => (await admin.call("knowledge/help-centre")).settings,
      (admin, original, number) =>
        admin.call("knowledge/help-centre/save", { ...original, name: `${number}`, original }),
    ),
    changes: ["name", "1", "2"],
    exempt: { audit: ONCE, duplicate: ONCE },
  },
  models: {
    create: (firm, _, { queue }) => saveModels(firm, { draft: { off_in_queues: idsOf(queue) } }).then(() => ""),
    remove: (firm) => saveModels(firm, {}),
    effects: { queue: "broken" },
    async open(firm) {
      const { revision } = await firm.admin.call("knowledge/settings/get");
      return (number) => saveModels(firm, { draft: { is_on: number === 2 } }, revision);
    },
    changes: ["uses.draft.is_on", false, true],
    exempt: { audit: ONCE, duplicate: ONCE, export: ONCE },
  },
  article: {
    async create(firm, name, { article_category }) {
      const settings = { category: article_category && Number(article_category.id) };
      const slug = name.toLowerCase().replace(" ", "-");
      await firm.admin.call("knowledge/articles/create", { slug, settings, text: { language: "en", title: name } });
      return slug;
    },
    endpoint: "knowledge/articles/delete",
    remove: ({ admin }, { id }) => admin.call("knowledge/articles/delete", { slugs: [id] }),
    effects: { article_category: "removed" },
    exempt: {
      audit: "its id is a name",
      duplicate: "two articles may have one title",
      stale: "its texts have revisions, which knowledge/library.test.js tries",
    },
  },
  article_category: {
    create: async (firm, name) => `${await idOf(firm, "knowledge/categories/save", { name })}`,
    endpoint: "knowledge/categories/delete",
    remove: async (firm, thing) =>
      firm.admin.call("knowledge/categories/delete", { slug: (await storedCategory(firm, thing)).slug }),
    open: form(storedCategory, (admin, original, position) =>
      admin.call("knowledge/categories/save", { ...original, position, original }),
    ),
    exempt: { audit: "its requests have its name or its slug" },
  },
  person: {
    async create(firm, name, uses) {
      const user = { name, email: `${randomUUID()}@example.com`, role: "none", domains: [firm.domain] };
      return idOf(firm, "people/save", { user, assignments: [scopeOf(firm, uses)] });
    },
    async remove(firm, { id }) {
      const { secret } = await newKey(firm.web, firm);
      const headers = { authorization: `Bearer ${secret}` };
      const response = await fetch(`${firm.web}/scim/v2/Users/${id}`, { method: "DELETE", headers });
      if (!response.ok) throw new Error(await response.text());
    },
    effects: { role: "refused", queue: "broken", team: "broken" },
    exempt: {
      dialog: "only provisioning deletes one",
      duplicate: "two people may have one name",
      stale: "its form is merged, which organisation/concurrent-changes.test.js tries",
      export: NOT_IN_FILES,
    },
  },
  agent: {
    ...deleteInCluster("Admin/DeleteAgent people/delete"),
    async create(firm, name, { queue, contract }) {
      const id = await idOf(firm, "Admin/CreateAgent", { settings: { name, queues: idsOf(queue) } });
      if (contract) await firm.admin.call("planning/contracts/assign", { agents: [id], contract: contract.id });
      return id;
    },
    effects: { queue: "removed", contract: "refused" },
    exempt: { duplicate: IN_CLUSTER, stale: "it is a part of a person's form", export: NOT_IN_FILES },
  },
  team: {
    ...deleteWith("teams/delete"),
    create: (firm, name, { person }) => idOf(firm, "teams/save", { team: { name, leads: idsOf(person) } }),
    effects: { person: "removed" },
    exempt: { stale: "its form is merged, which organisation/concurrent-changes.test.js tries", export: NOT_IN_FILES },
  },
  role: {
    ...deleteWith("roles/delete"),
    create: (firm, name) => idOf(firm, "roles/save", { role: { name, rights: ["live.view"] } }),
    open: form(
      async ({ admin }, thing) => byId((await admin.call("roles")).roles, thing),
      (admin, original, number) =>
        admin.call("roles/save", { role: { ...original, description: `${number}` }, original }),
    ),
  },
  group_mapping: {
    ...deleteWith("provisioning/delete-mapping"),
    create(firm, group_name, { role, queue, team }) {
      const place = team && { team: team.id, team_position: "member" };
      const mapping = { group_name, assignment: scopeOf(firm, { role }), queues: idsOf(queue), ...place };
      return idOf(firm, "provisioning/save-mapping", { mapping });
    },
    effects: { role: "refused", queue: "broken", team: "broken" },
    open: form(
      async ({ admin }, thing) => byId((await admin.call("provisioning")).mappings, thing),
      (admin, original, level) =>
        admin.call("provisioning/save-mapping", {
          mapping: { ...original, skills: [{ name: "French", level }] },
          original,
        }),
    ),
    exempt: { duplicate: "a group may have several mappings", export: NOT_IN_FILES },
  },
  api_key: {
    ...deleteWith("api-keys/revoke"),
    create: (firm, name, uses) => idOf(firm, "api-keys/create", { name, assignment: scopeOf(firm, uses), days: 1 }),
    effects: { role: "refused", queue: "broken", team: "broken" },
    open: form(
      async ({ admin }, thing) => byId(await admin.call("api-keys"), thing),
      (admin, { id, networks }, number) =>
        admin.call("api-keys/change", { id, networks: [`10.0.0.${number}`], original: { networks } }),
    ),
    changes: ["networks[0]", "10.0.0.1/32", "10.0.0.2/32"],
    exempt: { export: NOT_IN_FILES },
  },
  scorecard: {
    ...deleteWith("quality/scorecards/delete"),
    create: (firm, name) =>
      idOf(firm, "quality/scorecards/save", {
        scorecard: { name, pass_mark: 80, questions: [{ text: "Polite?", weight: 1, points_max: 1 }] },
      }),
    open: form(
      async ({ admin }, thing) => byId(await admin.call("quality/scorecards"), thing),
      (admin, scorecard, pass_mark) =>
        admin.call("quality/scorecards/save", { scorecard: { ...scorecard, pass_mark } }),
    ),
    exempt: { export: NOT_IN_FILES },
  },
  saved_report: {
    ...deleteWith("reports/delete"),
    create: (firm, name, uses) => idOf(firm, "reports/save", { name, span: "today", content: reportOf(uses) }),
    effects: FILTERED,
    open: form(
      async ({ admin }, thing) => byId((await admin.call("reports/library")).saved, thing),
      (admin, saved, number) => admin.call("reports/save", { ...saved, is_shared: number === 2 }),
    ),
    exempt: { export: NOT_IN_FILES },
  },
  report_schedule: {
    ...deleteWith("reports/unschedule"),
    async create(firm, name, uses) {
      const content = { ...reportOf(uses), filters: [] };
      const report = uses.saved_report?.id ?? (await idOf(firm, "reports/save", { name, span: "today", content }));
      const users = [uses.person?.id ?? (await directoryOf(firm)).user.id];
      return idOf(firm, "reports/schedule", {
        report,
        plan: { hour: 6, zone: "UTC", users, filters: filtersOf(uses) },
      });
    },
    effects: { ...FILTERED, saved_report: "deleted", person: "broken" },
    open: form(
      async ({ admin }, thing) => byId(await admin.call("reports/schedules"), thing),
      (admin, schedule, hour) => admin.call("reports/schedule", { ...schedule, plan: { ...schedule.plan, hour } }),
    ),
    exempt: { duplicate: "it has the name of its report", export: NOT_IN_FILES },
  },
  report_key: {
    ...deleteWith("report-keys/revoke"),
    create: (firm, name, { queue }) => idOf(firm, "report-keys/create", { name, queues: idsOf(queue) }),
    effects: { queue: "broken" },
    open: form(
      async ({ admin }, thing) => byId(await admin.call("report-keys"), thing),
      (admin, { id, name }, number) => admin.call("report-keys/change", { id, name: `${number}`, original: { name } }),
    ),
    exempt: { export: NOT_IN_FILES },
  },
  wallboard_link: {
    ...deleteWith("wallboard-links/revoke"),
    async create(firm, name, { person, queue, team }) {
      const creator = person ? await firm.signInAs(person) : firm.admin;
      return (
        await creator.call("wallboard-links/create", { name, view: { queues: idsOf(queue), teams: idsOf(team) } })
      ).id;
    },
    effects: { person: "deleted", queue: "broken", team: "broken" },
    exempt: { duplicate: "nothing refers to one by its name", stale: NEVER_EDITED, export: NOT_IN_FILES },
  },
  contract: {
    ...deleteWith("planning/contracts/delete"),
    create: (firm, name) => idOf(firm, "planning/contracts/save", { contract: { name } }),
    open: form(
      async ({ admin }, thing) => byId((await admin.call("planning/contracts")).contracts, thing),
      (admin, contract, number) =>
        admin.call("planning/contracts/save", { contract: { ...contract, name: `${number}` } }),
    ),
  },
  marked_day: {
    async create({ admin }, name, { queue }) {
      await admin.call("planning/marked-days/save", { day: "2030-12-25", queue: queue?.id, kind: "closed", name });
      return `2030-12-25 ${queue?.id ?? ""}`.trim();
    },
    endpoint: "planning/marked-days/remove",
    remove: ({ admin }, { id }) =>
      admin.call("planning/marked-days/remove", { day: "2030-12-25", queue: id.split(" ")[1] }),
    effects: { queue: "deleted" },
    exempt: { audit: "its id is its day", duplicate: "its day is its id", stale: NEVER_EDITED },
  },
  staffing: {
    async create({ admin }, _, { queue }) {
      await admin.call("planning/staffing/save-settings", { queue: queue?.id, settings: { concurrency: 5 } });
      return queue?.id ?? "";
    },
    remove: ({ admin }, { id }) => admin.call("planning/staffing/save-settings", { queue: id, settings: {} }),
    effects: { queue: "deleted" },
    open: form(
      async ({ admin }) => (await admin.call("planning/staffing/settings")).defaults,
      (admin, settings, concurrency) =>
        admin.call("planning/staffing/save-settings", { settings: { concurrency }, original: { settings } }),
    ),
    changes: ["concurrency", 1, 2],
    exempt: { audit: ONCE, duplicate: ONCE, export: ONCE },
  },
};

/** The endpoints that delete something which is not a configured thing. */
export const OTHER_DELETIONS = [
  ...["me/second-factor/remove", "my-week/revoke-link", "people/remove-role", "recordings/delete", "set-aside/delete"],
  ...["quality/reviews/delete", "quality/reviews/delete-unfinished", "quality/calibrations/delete"],
  ...["planning/forecasts/remove-change", "planning/imports/remove", "knowledge/articles/remove-language"],
  ...["conferences/remove", "cases/bulk/remove"],
];

async function storedCategory({ admin }, { id }) {
  const { categories } = await admin.call("knowledge/articles/overview");
  return categories.map((one) => one.category ?? one).find((category) => `${category.id}` === id);
}

/** The touchpoint from which a flow sends its link. Nothing is sent. */
async function addSmsLine(firm) {
  const settings = { address: "Texts", channel: "CHANNEL_SMS", ...firm.offered };
  const touchpoint = await idOf(firm, "Admin/CreateTouchpoint", { settings });
  const own = { number: `+1415555${3000 + ++numbers}`, account_sid: `AC${"0".repeat(32)}`, server: firm.web };
  await firm.admin.call("entrances/save", {
    touchpoint,
    channel: "sms",
    settings: own,
    credentials: { token: "unused" },
  });
}
