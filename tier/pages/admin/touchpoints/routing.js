// The form of a touchpoint's name, routing and flow.

import { listAll, optional, shortChannel, unchanged } from "../../components/editable-table.js";
import { formHeading } from "../../components/page-form.js";
import { flowChoice } from "../../flows/touchpoint.js";
import { field } from "../../lib/form.js";
import { choices, t } from "../../lib/text.js";
import { explain, toast } from "../../lib/ui.js";
import { named } from "../../shell/labels.js";
import { call, directory } from "../../shell/session.js";

const MODES = ["to_queue", "simplified", "dedicated"];
const CONFIRM_MS = 5000;

/** @param {Json} settings */
export const modeOf = (settings) => MODES.find((mode) => mode in settings) ?? MODES[0];

/** @param {Json} settings @returns {string[]} */
export const queuesOf = (settings) => settings[modeOf(settings)]?.queues ?? [];

/** @param {string} channel as the cluster's API names it */
const hasInbox = (channel) => directory.inbox_channels.some((one) => one === shortChannel(channel));

/** @param {Json} values @returns {string} */
const chosenMode = ({ channel, mode }) => (mode === "simplified" && !hasInbox(channel) ? "to_queue" : mode);

/** @param {Json} settings */
function toValues(settings) {
  const mode = modeOf(settings);
  const { accept, ...routing } = settings[mode] ?? {};
  return {
    priority: 0,
    ...settings,
    ...routing,
    mode,
    accept,
    automatic: Boolean(accept?.automatic),
    ring_ms: accept?.manual?.ring_ms ?? 30_000,
  };
}

/** @param {Json} values */
function toSettings(values) {
  const { address, channel, queues, priority, agent, ring_ms, fallback_queue, fallback_after_ms } = values;
  const accept = values.automatic
    ? { automatic: values.accept?.automatic ?? { confirm_ms: CONFIRM_MS } }
    : { manual: { ring_ms } };
  const fallback = fallback_queue ? { fallback_queue, fallback_after_ms } : {};
  const mode = chosenMode(values);
  if (mode !== "dedicated" && !queues.length) throw new Error(t("choose_queue"));
  return {
    address,
    channel,
    [mode]: {
      to_queue: { queues, priority, accept },
      simplified: { queues },
      dedicated: { agent, accept, ...fallback },
    }[mode],
  };
}

/** @typedef {Awaited<ReturnType<typeof flowChoice>>} FlowChoice */

/** Returns the touchpoint's id. @param {Json} row @param {Json} values @param {FlowChoice} flows */
async function save(row, values, flows) {
  const settings = toSettings(values);
  const response = await call(row ? "Admin/UpdateTouchpoint" : "Admin/CreateTouchpoint", {
    mutation: row && unchanged(row),
    touchpoint: row?.id,
    settings,
  });
  const id = "id" in response ? response.id : row.id;
  if (values.flow === (row?.config?.settings.flow ?? "")) return id;
  // The touchpoint is saved, so its form is left, and a refusal of the flow shows after that.
  await flows.save(id, values).catch((error) => setTimeout(() => toast(explain(error))));
  return id;
}

/** An SMS to an agent's own number should appear in that agent's list without ringing. @param {Json} values */
const isOwnSmsLine = ({ channel, mode }) => channel === "CHANNEL_SMS" && mode === "dedicated";

/** @param {Json} stored the form's first values @returns {Field["fills"]} */
const defaultAcceptance = (stored) => (values, former) => {
  if (isOwnSmsLine(values) === isOwnSmsLine(former)) return {};
  return { automatic: values.mode === stored.mode ? stored.automatic : isOwnSmsLine(values) };
};

/** @param {Json} stored the form's first values @param {Choice[]} queues @param {Choice[]} agents @returns {Field[]} */
function routingFields(stored, queues, agents) {
  const inModes =
    (/** @type {string[]} */ ...modes) =>
    (/** @type {Json} */ values) =>
      modes.includes(chosenMode(values));
  const offers = inModes("to_queue", "dedicated");
  return [
    field("mode", {
      type: "select",
      choices: choices("mode", MODES),
      fills: defaultAcceptance(stored),
      when: ({ channel, mode }) => hasInbox(channel) || mode === "dedicated",
    }),
    field("queues", {
      type: "several",
      choices: queues,
      hint: queues.length ? undefined : t("queue_needed_first"),
      when: inModes("to_queue", "simplified"),
    }),
    field("priority", {
      type: "number",
      min: 0,
      max: 255,
      required: true,
      hint: t("touchpoint_priority_hint"),
      when: inModes("to_queue"),
    }),
    field("agent", { type: "select", choices: agents, required: true, when: inModes("dedicated") }),
    field("fallback_queue", { ...optional(queues), when: inModes("dedicated") }),
    field("after", {
      name: "fallback_after_ms",
      type: "duration",
      when: (values) => values.mode === "dedicated" && Boolean(values.fallback_queue),
    }),
    field("automatic", { type: "checkbox", hint: t("automatic_acceptance_hint"), when: offers }),
    field("ring_time", {
      name: "ring_ms",
      type: "duration",
      required: true,
      when: (values) => offers(values) && !values.automatic,
    }),
  ];
}

/**
 * @param {string} channel as the cluster's API names it @param {Api.Connector[]} connectors
 * @param {import("./status.js").Touchpoint} [touchpoint] nothing for a new one
 */
export async function routingQuestion(channel, connectors, touchpoint) {
  const [queues, agents, flows] = await Promise.all([listAll("Queues"), listAll("Agents"), flowChoice(connectors)]);
  const onlyQueue = { queues: queues.length === 1 ? [queues[0].id] : [] };
  // A mail team takes its work from a list.
  const defaults = channel === "CHANNEL_EMAIL" ? { channel, simplified: onlyQueue } : { channel, ...onlyQueue };
  const values = { ...toValues(touchpoint?.settings ?? defaults), flow: touchpoint?.config?.settings.flow };
  let id = "";
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    fields: [
      field("name", { name: "address", required: true, hint: t("touchpoint_name_hint") }),
      formHeading("form_heading.new_conversations"),
      flows.field(touchpoint),
      ...routingFields(values, named(queues), named(agents)),
    ],
    values,
    async action(typed) {
      id = await save(touchpoint, typed, flows);
    },
  };
  return { question, savedId: () => id };
}
