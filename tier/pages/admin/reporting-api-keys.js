// The keys with which other systems read reports.

import { collection } from "../components/editable-table.js";
import { NEW, showMissing } from "../components/item-page.js";
import { showItemForm } from "../components/page-form.js";
import { compare } from "../components/searchable-choices.js";
import { truncatedTags } from "../components/truncated-tags.js";
import { ask, dialog } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { choices, dateTime, moment, t, word } from "../lib/text.js";
import { call, directory } from "../shell/session.js";
import { networksCell, networksField } from "./key-networks.js";
import { keyCreator } from "./organisation/key-creator.js";
import { snippet } from "./touchpoints/install.js";

const API = `${location.origin}/reporting/v1`;

/** @param {string} id */
const queueName = (id) => directory.queues.find((queue) => queue.id === id)?.name ?? id;

/** @param {Api.NewReportingKey} key */
function showSecret({ secret }) {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const example = `curl -H 'Authorization: Bearer ${secret}' '${API}/reports/queues?span=last_7_days&zone=${zone}'`;
  const content = [
    h("p", "notice", t("shown_once")),
    snippet("api_key", secret),
    snippet("report_key_example", example),
  ];
  dialog(t("new_report_key"), h("div", "stack", content), "wide");
}

/** @param {Api.ListedReportingKey} [key] @returns {import("../lib/dialog.js").Question} */
function settingsOf(key) {
  const offered = directory.queues.filter(({ id, deleted }) => !deleted || key?.queues.includes(id));
  return {
    values: key,
    verb: t(key ? "save" : "create"),
    fields: [
      field("name", { required: true, hint: t("report_key_name_hint") }),
      {
        name: "access",
        label: t("report_key_access"),
        type: "select",
        choices: choices("report_key_access", ["figures", "customers"]),
        hint: t("report_key_access_hint"),
        remark: ({ access }) => (access === "customers" ? t("report_key_customers") : ""),
      },
      field("queues", {
        type: "several",
        choices: offered.map(({ id, name }) => [id, name]),
        hint: t("report_key_queues_hint"),
      }),
      networksField(),
    ],
    action: async (values) =>
      key
        ? call("report-keys/change", {
            ...values,
            original: { name: key.name, access: key.access, queues: key.queues, networks: key.networks },
          })
        : showSecret(await call("report-keys/create", values)),
  };
}

/** @param {Api.ListedReportingKey} key */
const revoke = (key) =>
  ask(t("report_key_revoke"), {
    text: t("report_key_revoke_text", { name: key.name }),
    verb: t("report_key_revoke"),
    danger: true,
    action: () => call("report-keys/revoke", { id: key.id }),
  });

/** @param {Api.ListedReportingKey} key */
const access = (key) =>
  h("span", key.access === "customers" ? "tag warm" : "tag", word("report_key_access", key.access));

/** @param {HTMLElement} element @param {string} id */
async function keyPage(element, id) {
  const key = (await call("report-keys")).find((one) => one.id === id);
  if (!key && id !== NEW) return showMissing(element, "report-keys");
  showItemForm(element, "report-keys", key?.name ?? t("new_report_key"), settingsOf(key));
}

/** @param {HTMLElement} element @param {string} [id] */
export async function reportKeys(element, id) {
  if (id) return keyPage(element, id);
  await collection(element, {
    kind: "report_key",
    add: "new_report_key",
    none: t("empty_keys"),
    load: () => call("report-keys"),
    columns: [
      [t("report_key_ending"), (key) => `…${key.ending}`, "unbroken"],
      [t("report_key_access"), access],
      [
        t("queues"),
        (key) =>
          key.queues.length ? truncatedTags(key.queues.map(queueName).sort(compare)) : t("report_key_all_queues"),
      ],
      [t("networks"), networksCell],
      [
        t("report_key_made"),
        (key) => [h("div", {}, dateTime(key.made_at)), keyCreator(key.creator)],
        "",
        (key) => key.made_at,
      ],
      [
        t("report_key_used"),
        (key) => (key.used_at ? moment(key.used_at) : t("report_key_unused")),
        "",
        (key) => key.used_at,
      ],
    ],
    actions: (key) => [["report_key_revoke", () => revoke(key)]],
    section: "report-keys",
  });
  element.append(
    snippet("api_address", `${API}/`),
    h("p", {}, h("a", { href: `${API}/openapi.json`, target: "_blank" }, t("report_key_openapi"))),
  );
}
