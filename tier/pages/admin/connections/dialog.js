// Adding and changing a connection, from any screen of an administrator.

import { dialog, form } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { icon } from "../../lib/icons.js";
import { addStyles } from "../../lib/styles.js";
import { t, word } from "../../lib/text.js";
import { button, toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { folded, fromValues, toField, toValues } from "../components/server-form.js";
import { reportArea, verdictOf } from "../health/test-report.js";
import { connectionErrorTexts, serviceName } from "./error-texts.js";
import { askToSignIn, showSecret, testConnection } from "./setup-steps.js";

await addStyles("admin/connections");

/** @typedef {Api.Calls["connections"]["answer"]["connections"][number]} Connection */
/** @typedef {Api.Calls["connections"]["answer"]["services"][number]} Service */

/** @type {Record<Service["service"], import("../../lib/icons.js").Icon>} */
const SIGNS = { zendesk: "tag", salesforce: "person", slack: "chat", mail: "email", http: "link" };

/** @param {Service[]} services @returns {Promise<Service | undefined>} */
function chooseService(services) {
  return new Promise((resolve) => {
    /** @param {Service} one */
    function choice(one) {
      function onclick() {
        element.close();
        resolve(one);
      }
      return h(
        "button",
        { type: "button", onclick },
        icon(SIGNS[one.service]),
        h("strong", {}, serviceName(one.service)),
        h("small", {}, word("service_use", one.service)),
      );
    }
    const choices = services.map(choice);
    const element = dialog(t("connection_new"), h("div", "services", choices));
    element.addEventListener("close", () => resolve(undefined));
    choices[0].focus();
  });
}

/** @param {Service} service @param {string[]} [kept] the names of stored credentials */
function fieldsOf({ form: settings, has_records }, kept) {
  /** @param {boolean} isAdvanced */
  const own = (isAdvanced) =>
    settings.filter(({ advanced }) => advanced === isAdvanced).map((one) => toField(one, kept));
  const records = field("connection_shows_records", { name: "shows_records", type: "checkbox" });
  const first = [
    // A mail account has a setting `name` of its own.
    field("name", { name: "connection_name", required: true, hint: t("connection_name_advice") }),
    ...own(false),
    ...(has_records ? [records] : []),
  ];
  return own(true).length ? folded(first, own(true)) : first;
}

/** @param {string} id */
const stored = async (id) => (await call("connections")).connections.find((one) => one.id === id);

/**
 * Saves and tests. After a failed test the form stays, for a correction.
 * @param {Service} service @param {Connection | undefined} former @param {Json} presets of a new one
 * @returns {Promise<{connection?: Connection, secret?: string | null}>} when the dialog closes
 */
function askSettings(service, former, presets = {}) {
  return new Promise((resolve) => {
    let id = former?.id ?? "";
    /** @type {Awaited<ReturnType<typeof askSettings>>} */
    const saved = {};
    let saving = Promise.resolve();
    const report = reportArea();
    const cancel = button(t("cancel"), () => element.close());

    /** @param {Json} values */
    async function save({ connection_name: name, shows_records, advanced: _, ...values }) {
      const settings = fromValues(service.form, values);
      const answer = await call("connections/save", { id, name, service: service.service, shows_records, ...settings });
      id = answer.id;
      saved.secret ??= answer.signing_secret;
      saved.connection = await stored(id);
    }

    /** @param {Json} values */
    async function action(values) {
      patch(report);
      saving = save(values);
      await saving;
      patch(cancel, t("close"));
      // Its test cannot pass before the receiver has the secret, or before the sign-in.
      if (saved.secret || saved.connection?.needs_sign_in) return element.close();
      const outcome = await testConnection({ id, service: service.service }, report, t("connection_saved_but"));
      const { look, text } = verdictOf(outcome, connectionErrorTexts(service.service));
      if (outcome.failure) return;
      element.close();
      toast(`${t("connection_saved")} ${text}`, look !== "good" && ` ${t("test_see_health")}`);
    }

    const { name, shows_records, settings } = former ?? { shows_records: service.has_records, ...presets };
    // A rate limit that was set explains a backlog, so it is not hidden.
    const advanced = Boolean(settings?.per_minute || settings?.connections);
    const question = {
      text: word("service_set_up", service.service),
      fields: fieldsOf(service, former?.has_credentials),
      values: { ...toValues(service.form, settings ?? {}), connection_name: name, shows_records, advanced },
      action,
    };
    const title = former?.name ?? `${t("connection_new")}: ${serviceName(service.service)}`;
    const element = dialog(title, form(question, [report, cancel]), "connection");
    // The server returns a secret only once, so it is shown even if the dialog has been closed.
    element.addEventListener("close", () => Promise.allSettled([saving]).then(() => resolve(saved)));
  });
}

/** The form, and the step that may follow it. @param {Parameters<typeof askSettings>} question */
async function setUp(...question) {
  const { connection, secret } = await askSettings(...question);
  if (connection && secret) await showSecret(connection, secret);
  if (connection?.needs_sign_in) await askToSignIn(connection);
  return connection;
}

/** Resolves with the new connection, unless the user cancels. @param {string[]} [wanted] the services on offer; else all */
export async function addConnection(wanted) {
  const { services, connections } = await call("connections");
  const offered = services.filter(({ service }) => wanted?.includes(service) ?? true);
  const service = offered.length === 1 ? offered[0] : await chooseService(offered);
  if (!service) return;
  const isFirst = !connections.some((one) => one.service === service.service);
  return setUp(service, undefined, { name: isFirst && service.service !== "http" ? serviceName(service.service) : "" });
}

/** @param {Connection} connection @param {Service[]} services */
export async function editConnection(connection, services) {
  const service = services.find((one) => one.service === connection.service);
  if (service) await setUp(service, connection);
}
