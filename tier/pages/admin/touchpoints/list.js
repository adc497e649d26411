import { flowChoice } from "../../flows/touchpoint.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { choices, t, word } from "../../lib/text.js";
import { attempt, explain, toast } from "../../lib/ui.js";
import { channel, named } from "../../shell/labels.js";
import { call, directory } from "../../shell/session.js";
import {
  channelChoices,
  collection,
  listAll,
  optional,
  shortChannel,
  unchanged,
} from "../components/editable-table.js";
import { signIn, signInOutcome } from "../components/oauth-sign-in.js";
import { truncatedTags } from "../components/truncated-tags.js";
import { touchpointErrorTexts } from "../health/error-texts.js";
import { verdictOf } from "../health/test-report.js";
import { healthTag, showHealth } from "../health/touchpoint-health.js";
import { editProfile } from "./business-profile.js";
import { install, stepsOf } from "./install.js";
import { lineTag } from "./phone-line.js";
import { connectorsOf, editTouchpointConfig } from "./provider-settings.js";

const MODES = ["to_queue", "simplified", "dedicated"];
const CONFIRM_MS = 5000;

/** @param {Json} settings */
const modeOf = (settings) => MODES.find((mode) => mode in settings) ?? MODES[0];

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

/** What a new touchpoint still needs before it carries messages. @param {Api.Connector[]} candidates */
function nextStep([first]) {
  if (first?.transport === "calls") return t("sip.needs_account", { button: t("touchpoint_settings") });
  return first?.transport === "provider" ? t("needs_provider", { button: t("touchpoint_settings") }) : "";
}

/** @typedef {Awaited<ReturnType<typeof flowChoice>>} FlowChoice */

/** @param {Json} row @param {Json} values @param {FlowChoice} flows */
async function save(row, values, flows) {
  const settings = toSettings(values);
  const response = await call(row ? "Admin/UpdateTouchpoint" : "Admin/CreateTouchpoint", {
    mutation: row && unchanged(row),
    touchpoint: row?.id,
    settings,
  });
  const id = "id" in response ? response.id : row.id;
  if (values.flow === (row?.config?.settings.flow ?? "")) return;
  // The touchpoint is saved, so its dialog closes, and a refusal of the flow shows after that.
  await flows.save(id, values).catch((error) => setTimeout(() => toast(explain(error))));
}

/**
 * @param {Json} row @param {Choice[]} queues @param {Choice[]} agents @param {FlowChoice} flows
 * @param {Api.Connector[]} connectors
 * @returns {import("../../lib/dialog.js").Question}
 */
function edit(row, queues, agents, flows, connectors) {
  const inModes =
    (/** @type {string[]} */ ...modes) =>
    (/** @type {Json} */ values) =>
      modes.includes(chosenMode(values));
  const offers = inModes("to_queue", "dedicated");
  return {
    fields: [
      field("name", { name: "address", required: true }),
      field("channel", {
        type: "select",
        choices: channelChoices,
        when: () => !row,
        remark: ({ channel }) => (row ? "" : nextStep(connectorsOf(connectors, { settings: { channel } }))),
      }),
      flows.field(row),
      field("mode", {
        type: "select",
        choices: choices("mode", MODES),
        when: ({ channel, mode }) => hasInbox(channel) || mode === "dedicated",
      }),
      field("queues", { type: "several", choices: queues, when: inModes("to_queue", "simplified") }),
      field("priority", { type: "number", min: 0, max: 255, required: true, when: inModes("to_queue") }),
      field("agent", { type: "select", choices: agents, required: true, when: inModes("dedicated") }),
      field("fallback_queue", { ...optional(queues), when: inModes("dedicated") }),
      field("after", {
        name: "fallback_after_ms",
        type: "duration",
        when: (values) => values.mode === "dedicated" && Boolean(values.fallback_queue),
      }),
      field("automatic", { type: "checkbox", when: offers }),
      field("ring_time", {
        name: "ring_ms",
        type: "duration",
        required: true,
        when: (values) => offers(values) && !values.automatic,
      }),
    ],
    values: { ...toValues(row?.settings ?? {}), flow: row?.config?.settings.flow },
    action: (values) => save(row, values, flows),
  };
}

/** The touchpoints, each with its connector and health if it has them; failing ones first. @param {Api.Connector[]} connectors */
async function load(connectors) {
  const [rows, configs, health] = await Promise.all([
    listAll("Touchpoints"),
    call("entrances"),
    call("entrances/health"),
  ]);
  const used = new Map(configs.map((one) => [one.touchpoint, one]));
  const failing = new Set(health.filter((one) => one.is_lasting).map((one) => one.touchpoint));
  rows.sort((one, other) => Number(failing.has(other.id)) - Number(failing.has(one.id)));
  return rows.map((row) => ({
    ...row,
    candidates: connectorsOf(connectors, row),
    config: used.get(row.id),
    connector: connectors.find(({ name }) => name === used.get(row.id)?.connector),
    health: health.filter(({ touchpoint }) => touchpoint === row.id),
  }));
}

/** @param {Json} row */
const needsSetUp = ({ connector, candidates }) => !connector && candidates[0]?.transport === "provider";

/** A voice touchpoint without a PBX is fully set up, because another service handles its calls. @param {Json} row */
const isExternal = ({ connector, candidates }) => !connector && candidates[0]?.transport === "calls";

/** A widget calls no server. @param {Json} row */
const hasHealth = ({ connector }) => Boolean(connector) && connector.transport !== "widget";

/** A provider without a webhook needs nothing from us. @param {Json} row */
const hasInstall = (row) =>
  row.candidates.length > 0 &&
  !needsSetUp(row) &&
  !isExternal(row) &&
  (row.connector?.transport !== "provider" || row.connector.hook);

/** @param {Json} row */
function queuesOf({ settings }) {
  /** @type {string[]} */
  const ids = toValues(settings).queues ?? [];
  return truncatedTags(ids.map((id) => directory.queues.find((queue) => queue.id === id)?.name ?? id));
}

/** @param {Json} row */
function standing(row) {
  if (row.config?.needs_sign_in) return h("span", "tag warm", t("not_signed_in"));
  if (needsSetUp(row)) return [h("span", "tag warm", t("not_set_up")), h("small", {}, t("carries_nothing"))];
  if (isExternal(row)) return t("sip.is_external");
  // A line can be registered while all its calls are refused.
  if (row.health.some((/** @type {Api.Health} */ one) => one.traffic_cause)) return healthTag(row.health);
  if (row.connector?.transport === "calls") return lineTag(row.config, row.health);
  return hasHealth(row) ? healthTag(row.health) : "–";
}

/** Returns the touchpoint that is signed in now. */
function reportSignIn() {
  const outcome = signInOutcome("touchpoint");
  if (!outcome) return;
  toast(t(outcome.succeeded ? "signed_in" : "sign_in_failed"));
  return outcome.succeeded ? outcome.id : undefined;
}

/** @param {Json} row */
const isGuided = (row) => row.candidates.some((/** @type {Api.Connector} */ { name }) => stepsOf(name).length);

/** A guided set-up goes on with its second step; a later change is tested at once. @param {Json} row @param {Choice[]} queues */
async function editSettings(row, queues) {
  const saved = await editTouchpointConfig(row, row.candidates, queues);
  if (saved && row.candidates[0].transport === "calls") return install(row, row.candidates);
  if (!saved || !isGuided(row)) return;
  if (saved.isNew) return install(row, row.candidates);
  const outcome = await call("entrances/test", { touchpoint: row.id, subscribe: false });
  const { look, text } = verdictOf(outcome, touchpointErrorTexts(row.config));
  toast(text, look !== "good" && ` ${t("test_see_health")}`);
}

/** @param {Json} row @param {Choice[]} queues */
function actions(row, queues) {
  /** @type {[TextKey, () => unknown][]} */
  const all = [];
  if (row.config?.signs_in) all.push(signIn(row.config));
  if (row.connector?.capabilities.has_profile) all.push(["profile", () => editProfile(row)]);
  if (hasHealth(row)) all.push(["health", () => showHealth(row, row.connector)]);
  const isChat = row.candidates[0]?.transport === "widget";
  if (row.candidates.length)
    all.push([isChat ? "chat_widget" : "touchpoint_settings", () => editSettings(row, queues)]);
  if (hasInstall(row)) all.push(["install", () => install(row, row.candidates)]);
  return all;
}

/** @param {HTMLElement} element */
export async function touchpoints(element) {
  const [queues, agents] = (await Promise.all([listAll("Queues"), listAll("Agents")])).map(named);
  const connectors = await call("connectors");
  const flows = await flowChoice(connectors);
  const signedIn = reportSignIn();
  const resumed = signedIn && (await load(connectors)).find(({ id }) => id === signedIn);
  if (resumed && isGuided(resumed)) attempt(() => install(resumed, resumed.candidates));
  element.classList.add("touchpoint-list");
  await collection(element, {
    add: "new_touchpoint",
    load: () => load(connectors),
    columns: [
      [t("channel"), (row) => channel(shortChannel(row.settings.channel))],
      [t("mode"), (row) => [word("mode", modeOf(row.settings)), flows.tag(row)]],
      [t("queues"), queuesOf, "prose"],
      [t("health"), standing],
    ],
    edit: (row) => edit(row, queues, agents, flows, connectors),
    remove: ({ id }) => call("Admin/DeleteTouchpoint", { id }),
    actions: (row) => actions(row, queues),
  });
}
