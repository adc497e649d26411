// The keys of the REST API and of SCIM.

import { localListing } from "../../components/editable-table.js";
import { NEW } from "../../components/item-page.js";
import { showItemForm } from "../../components/page-form.js";
import { ask, dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { addTexts, locale, moment, t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { brokenMarks } from "../../references/marks.js";
import { postponeReload } from "../../shell/postponed-reload.js";
import { call, navigate, now, url } from "../../shell/session.js";
import { networksCell, networksField } from "../key-networks.js";
import { snippet } from "../touchpoints/install.js";
import { assignmentControl, roleName, scopeText } from "./assignment-field.js";
import { keyCreator } from "./key-creator.js";

const DAYS_USUAL = 365;
/** The server's limit. */
const DAYS_MAX = 730;
/** A key is marked for this long before it expires. */
const WARNING_MS = 14 * 24 * 3600 * 1000;

const REST_ADDRESS = `${location.origin}/api/v1`;
const SCIM_ADDRESS = `${location.origin}/scim/v2`;

const date = new Intl.DateTimeFormat(locale, { dateStyle: "medium" }).format;

/** @param {string} secret @param {string} role */
function showSecret(secret, role) {
  const address =
    role === "provisioning" ? snippet("scim_api_address", SCIM_ADDRESS) : snippet("rest_api_address", REST_ADDRESS);
  const content = h("div", "stack", h("p", "notice", t("shown_once")), snippet("api_key", secret), address);
  dialog(t("new_api_key"), content, "wide").addEventListener("close", postponeReload());
}

/** @param {HTMLElement} element @param {Api.RoleList} roles */
const newKeyPage = (element, roles) =>
  showItemForm(element, "api-keys", t("new_api_key"), {
    fields: [
      field("name", { required: true, hint: t("report_key_name_hint") }),
      field("api_key_days", {
        name: "days",
        type: "number",
        min: 1,
        max: DAYS_MAX,
        required: true,
        hint: t("api_key_days_hint", { count: DAYS_MAX }),
      }),
      field("role", { name: "assignment", control: assignmentControl(roles) }),
      networksField(),
    ],
    values: { days: DAYS_USUAL },
    verb: t("create"),
    async action(settings) {
      const { secret } = await call("api-keys/create", settings);
      showSecret(secret, settings.assignment.role);
    },
  });

/** @param {Api.ListedApiKey} key */
const changeNetworks = ({ id, name, networks }) =>
  ask(name, {
    fields: [networksField()],
    values: { networks },
    action: (values) => call("api-keys/change", { id, ...values, original: { networks } }),
  });

/** @param {Api.ListedApiKey} key */
const revoke = ({ id, name }) =>
  ask(t("report_key_revoke"), {
    text: t("report_key_revoke_text", { name }),
    verb: t("report_key_revoke"),
    danger: true,
    action: () => call("api-keys/revoke", { id }),
  });

/** @param {Api.ListedApiKey} key */
function expiry({ expires_at }) {
  const left = expires_at - now();
  const day = h("div", {}, date(expires_at));
  if (left <= 0) return [day, h("span", "tag bad", t("api_key_expired"))];
  return [day, left < WARNING_MS && h("span", "tag warm", t("api_key_expires_soon"))];
}

/** @param {Child} first @param {Child} second */
const twoLines = (first, second) => [h("div", {}, first), h("small", {}, second)];

/** @param {TextKey} label @param {string} address @param {string} page @param {TextKey} guide */
const addressWithGuide = (label, address, page, guide) =>
  h("div", {}, snippet(label, address), h("a", { href: `/manual/${page}`, target: "_blank" }, t(guide)));

/** @param {HTMLElement} element @param {string} [id] */
export async function apiKeysPage(element, id) {
  const [roles] = await Promise.all([call("roles"), addTexts("organisation/administration")]);
  if (id === NEW) return newKeyPage(element, roles);

  /** @param {Api.ListedApiKey} key @returns {Child} */
  const controls = (key) => [
    iconButton(
      "edit",
      t("change_networks"),
      list.changing(() => changeNetworks(key)),
    ),
    button(
      t("report_key_revoke"),
      list.changing(() => revoke(key)),
    ),
  ];

  /** @param {Api.ListedApiKey} key */
  const lastUse = ({ used_at }) => (used_at ? moment(used_at) : t("report_key_unused"));

  const marks = await brokenMarks("api_key");
  const list = localListing({
    title: t("section.api-keys"),
    load: () => call("api-keys"),
    columns: [
      [t("name"), (key) => twoLines([key.name, marks(key.id)], `…${key.ending}`)],
      [t("role"), ({ assignment }) => twoLines(roleName(roles, assignment.role), scopeText(assignment)), "prose"],
      [t("networks"), networksCell],
      [t("api_key_expiry"), expiry, "", (key) => key.expires_at],
      [t("report_key_used"), lastUse, "unbroken", (key) => key.used_at],
      [
        t("report_key_made"),
        (key) => [h("div", {}, date(key.created_at)), keyCreator(key.creator, key.created_by)],
        "prose",
        (key) => key.created_at,
      ],
    ],
    controls,
    none: t("empty_keys"),
  });
  const add = () => navigate(url(`/admin/api-keys/${NEW}`));
  await list.reload();
  element.append(
    h(
      "div",
      "bar toolbar",
      list.search,
      button(t("new_api_key"), add, { icon: "plus", look: "primary", keys: "Alt+N" }),
    ),
    list.element,
    addressWithGuide("rest_api_address", REST_ADDRESS, "integrate/rest-api", "rest_api_guide"),
    addressWithGuide("scim_api_address", SCIM_ADDRESS, "administer/provisioning", "scim_api_guide"),
  );
}
