// A connection's form and the steps after saving it, for its page and its dialog alike.

import { folded, fromValues, toField, toValues } from "../../components/server-form.js";
import { patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { reportArea, verdictOf } from "../health/test-report.js";
import { connectionErrorTexts, serviceName } from "./error-texts.js";
import { askToSignIn, showSecret, testConnection } from "./setup-steps.js";

await addStyles("admin/connections");

/** @typedef {Api.Calls["connections"]["answer"]["connections"][number]} Connection */
/** @typedef {Api.Calls["connections"]["answer"]["services"][number]} Service */

/** @type {Record<Service["service"], import("../../lib/icons.js").Icon>} */
export const SIGNS = { zendesk: "tag", salesforce: "person", slack: "chat", mail: "email", http: "link" };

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

/** The first connection to a service is named after it. @param {Service} service @param {Connection[]} connections @returns {Json} */
function defaults({ service, has_records }, connections) {
  const isFirst = !connections.some((one) => one.service === service);
  return { name: isFirst && service !== "http" ? serviceName(service) : "", shows_records: has_records };
}

/** @param {Service} service @param {Connection[]} connections all that exist @param {Connection} [former] the one to change */
export function connectionForm(service, connections, former) {
  let id = former?.id ?? "";
  /** @type {{connection?: Connection, secret?: string | null, verdict?: ReturnType<typeof verdictOf>}} */
  const saved = {};
  const report = reportArea();

  /** @param {Json} values */
  async function save({ connection_name: name, shows_records, advanced: _, ...values }) {
    patch(report);
    const settings = fromValues(service.form, values);
    const original = saved.connection ?? former;
    const change = { id, name, service: service.service, shows_records, ...settings };
    const answer = await call("connections/save", {
      ...change,
      original: original && { name: original.name, settings: original.settings, shows_records: original.shows_records },
    });
    id = answer.id;
    saved.secret ??= answer.signing_secret;
    saved.connection = await stored(id);
  }

  /** Says whether the form is done. After a failed test it stays, for a correction. */
  async function test() {
    // The test cannot pass before the receiver has the secret, or before the sign-in.
    if (saved.secret || saved.connection?.needs_sign_in) return true;
    const outcome = await testConnection({ id, service: service.service }, report, t("connection_saved_but"));
    if (!outcome.failure) saved.verdict = verdictOf(outcome, connectionErrorTexts(service.service));
    return !outcome.failure;
  }

  /** The steps that follow once the form is gone. Resolves with the connection, if it was saved. */
  async function finish() {
    const { connection, secret, verdict } = saved;
    if (verdict)
      toast(`${t("connection_saved")} ${verdict.text}`, verdict.look !== "good" && ` ${t("test_see_health")}`);
    if (connection && secret) await showSecret(connection, secret);
    if (connection?.needs_sign_in) await askToSignIn(connection);
    return connection;
  }

  const { name, shows_records, settings } = former ?? defaults(service, connections);
  // A rate limit that was set explains a backlog, so it is not hidden.
  const advanced = Boolean(settings?.per_minute || settings?.connections);
  const question = {
    text: word("service_set_up", service.service),
    fields: fieldsOf(service, former?.has_credentials),
    values: { ...toValues(service.form, settings ?? {}), connection_name: name, shows_records, advanced },
    more: report,
    action: save,
  };
  const title = former?.name ?? `${t("connection_new")}: ${serviceName(service.service)}`;
  return { title, question, test, finish };
}
