// The account's audit log.

import { matcher } from "../components/searchable-choices.js";
import { truncatedTags } from "../components/truncated-tags.js";
import { pick } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { addTexts, dateTime, labelOfField, t, word } from "../lib/text.js";
import { attempt, button, iconButton, table } from "../lib/ui.js";
import { has, hasAny } from "../shell/rights.js";
import { call, directory, url } from "../shell/session.js";

/** @typedef {Api.AuditPage["names"]} Names */
/** @typedef {{name: string, actor: string, detail: string}} Actor a user or an API key */

const STORED_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const SETTING = "setting:";
const CLUSTER_ID = /^[a-z]+(_\d+)+$/;
const ABOUT_CONVERSATION =
  /^(conversations\/|download\/(?!set-aside$)|html$|reporting\/conversation$|rules\/(try|firing)$|Supervisor\/)/;

/** @param {Api.AuditEntry} entry */
function result({ outcome }) {
  if (outcome === "OK") return h("span", "tag good", t("succeeded"));
  return h(
    "span",
    { class: "tag warm", title: outcome },
    outcome ? word("refusal", outcome, t("audit_refused")) : t("not_known"),
  );
}

/** The log holds no customer's name: a link leads to the record while it exists. @param {string} action @param {string} id @param {string} domain */
function reference(action, id, domain) {
  const isAboutContact = action.startsWith("contacts/") || action === "download/person";
  if (isAboutContact && !hasAny("contacts.search", "contacts.view")) return t("contact");
  if (isAboutContact) return h("a", { href: url(`/contacts/${id}`) }, t("contact"));
  // A case has the id of its first conversation.
  const isAboutCase = /^cases\/(update|merge|split|link)$/.test(action);
  if (!isAboutCase && !ABOUT_CONVERSATION.test(action)) return null;
  if (!has("conversations.view")) return t("conversation");
  // A link into another workspace needs a full page load.
  const target = domain === directory.domain.id ? null : "_self";
  return h("a", { href: url(`/history/${id}`, { domain }), target }, t("conversation"));
}

/** The label that a setting has in its form, or else its name in configuration files. @param {string} name */
const settingName = (name) => labelOfField(name) ?? name;

/** The text of a built-in role, a right or another word of the server. @param {string} action @param {string} part */
function fixedWord(action, part) {
  if (part.startsWith(SETTING)) return settingName(part.slice(SETTING.length));
  if (action === "sign-in-rule/save") return word("sign_in_rule", part);
  return word("role", part, "") || word("right", part, "") || word("subject", part);
}

/** @param {Api.AuditEntry} entry @param {Names} names */
function target({ action, subject }, names) {
  const parts = subject.split(", ").filter(Boolean);
  const domain = parts[0]?.startsWith("dom_") ? String(parts.shift()) : directory.domain.id;
  const isNameless = (/** @type {string} */ part) => !names[part] && (STORED_ID.test(part) || CLUSTER_ID.test(part));
  /** @param {string} part */
  const nameOf = (part) => names[part] ?? fixedWord(action, part);
  const things = new Set(parts.filter((part) => !isNameless(part)).map(nameOf));
  const records = parts.filter((part) => isNameless(part) && STORED_ID.test(part));
  return [
    things.size > 0 && truncatedTags([...things]),
    records.map((id) => [reference(action, id, domain), " "]),
    domain !== directory.domain.id && h("small", {}, t("in_domain", { name: names[domain] ?? domain })),
  ];
}

/** @param {string} id a user's e-mail address, or a key's id @param {Names} names */
function actor(id, names) {
  if (!names[id]) return word("subject", id);
  return [h("div", {}, names[id]), h("small", {}, id.includes("@") ? id : t("api_key"))];
}

/** @returns {Promise<Actor[]>} */
async function loadActors() {
  const [users, keys] = await Promise.all([call("users"), has("api_keys.manage") ? call("api-keys") : []]);
  return [
    ...users.map(({ name, email }) => ({ name, actor: email, detail: email })),
    ...keys.map(({ name, id }) => ({ name, actor: id, detail: t("api_key") })),
  ];
}

/** @param {Actor[]} actors @param {string} search */
function findActors(actors, search) {
  const fits = matcher(search);
  const found = actors.filter(({ name, detail }) => fits(fold(`${name} ${detail}`)));
  return found.map((one) => ({ label: one.name, detail: one.detail, value: one }));
}

/** @param {HTMLElement} element */
export async function audit(element) {
  const who = h("div", { class: "bar", tabindex: -1 });
  const results = h("div", { class: "stack audit", tabindex: -1 });
  const kinds = ["", "sign_ins", "acts"].map((value) => h("option", { value }, word("entries", value)));
  const kind = h("select", { "aria-label": t("entries"), onchange: () => attempt(() => turn([])) }, kinds);
  /** @type {Actor | undefined} */
  let person;

  /** @param {Actor | undefined} chosen */
  function filterBy(chosen) {
    person = chosen;
    return turn([]);
  }

  async function choose() {
    const actors = loadActors();
    const chosen = await pick(t("by_person"), async (search) => findActors(await actors, search));
    if (chosen) await filterBy(chosen);
  }

  /** @param {string[]} trail the ends of the pages before this one */
  async function turn(trail) {
    const filter = {
      before: trail.at(-1),
      actor: person?.actor,
      sign_ins: kind.value ? kind.value === "sign_ins" : null,
    };
    const texts = addTexts("audit", "organisation/rights", "organisation/administration");
    const [{ rows, next, names }] = await Promise.all([call("audit", filter), texts]);
    patch(
      who,
      button(person?.name ?? t("by_person"), choose, { icon: "person", look: person && "active" }),
      person && iconButton("close", t("everybody"), () => filterBy(undefined)),
    );
    /** @type {Parameters<typeof table<Api.AuditEntry>>[2]} */
    const columns = [
      [t("action"), (one) => word("audit_action", one.action)],
      [t("target"), (one) => target(one, names), "prose"],
      [t("actor"), (one) => actor(one.actor, names), "prose"],
      [t("made_at"), (one) => dateTime(one.made_at), "unbroken"],
      [t("outcome"), result, "unbroken"],
    ];
    patch(
      results,
      table(t("audit"), rows, columns, t(person || kind.value ? "no_match" : "nothing_yet")),
      h(
        "div",
        "buttons",
        trail.length > 1 && button(t("first_page"), () => turn([])),
        trail.length > 0 && button(t("previous_page"), () => turn(trail.slice(0, -1))),
        next && button(t("next_page"), () => turn([...trail, next]).then(() => element.scrollIntoView())),
      ),
    );
  }

  await turn([]);
  element.append(h("div", {}, h("div", "list-filters", kind, who)), results);
}
