// The account's audit log.

import { matcher } from "../../components/searchable-choices.js";
import { pick } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { addTexts, dateTime, t, word } from "../../lib/text.js";
import { attempt, button, iconButton, table } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call, url } from "../../shell/session.js";
import { actor, result, target } from "./cells.js";

/** @typedef {{name: string, detail: string, filter: {actor_id?: string, actor?: string}}} Actor a user or an API key */

/** @type {Record<string, Partial<Api.AuditRequest>>} */
const KINDS = { "": {}, sign_ins: { sign_ins: true }, acts: { sign_ins: false }, refusals: { is_refused: true } };
const KEY_KINDS = ["api_key", "report_key"];

/** Revoked keys are in no other list. @param {Api.AuditPage} page */
function keysIn({ rows, names }) {
  const acting = rows.filter(({ actor, actor_id }) => actor === actor_id).map(({ actor }) => actor);
  const changed = rows.flatMap(({ changes }) => changes.list).filter(({ kind }) => KEY_KINDS.includes(kind));
  const ids = new Set([...acting, ...changed.map(({ id }) => id)]);
  return [...ids].filter((id) => names[id]).map((id) => ({ id, name: names[id] }));
}

/** @param {Api.AuditPage} shown @returns {Promise<Actor[]>} */
async function loadActors(shown) {
  const [users, working] = await Promise.all([call("users"), has("api_keys.manage") ? call("api-keys") : []]);
  const keys = [...working, ...keysIn(shown).filter((key) => !working.some(({ id }) => id === key.id))];
  return [
    ...users.map(({ name, id, email }) => ({ name, detail: email, filter: { actor_id: id } })),
    ...keys.map(({ name, id }) => ({ name, detail: t("api_key"), filter: { actor: id } })),
  ];
}

/** An address also finds a deleted user's entries, and those of earlier releases. @param {Actor[]} actors @param {string} search */
function findActors(actors, search) {
  const fits = matcher(search);
  const found = actors.filter(({ name, detail }) => fits(fold(`${name} ${detail}`)));
  const address = search.trim().toLowerCase();
  if (/.@./.test(address)) found.push({ name: address, detail: t("audit_by_address"), filter: { actor: address } });
  return found.map((one) => ({ label: one.name, detail: one.detail, value: one }));
}

/** The start of a chosen day, or of a later one, in the browser's zone. @param {HTMLInputElement} input */
function startOfDay({ value }, daysLater = 0) {
  if (!value) return null;
  const day = new Date(`${value}T00:00`);
  return day.setDate(day.getDate() + daysLater);
}

/** @param {HTMLElement} element */
export async function audit(element) {
  await addTexts("audit", "organisation/rights", "organisation/administration");
  const who = h("div", { class: "bar", tabindex: -1 });
  const results = h("div", { class: "stack audit", tabindex: -1 });
  const onchange = () => attempt(() => turn([]));
  const kinds = Object.keys(KINDS).map((value) => h("option", { value }, word("entries", value)));
  const kind = h("select", { "aria-label": t("entries"), onchange }, kinds);
  const [from, until] = [h("input", { type: "date", onchange }), h("input", { type: "date", onchange })];
  const file = h("a", { download: true });
  const download = button(t("audit_download"), () => file.click(), { icon: "download" });
  /** @type {Actor | undefined} */
  let person;
  let turns = 0;

  /** @param {Actor | undefined} chosen */
  function filterBy(chosen) {
    person = chosen;
    return turn([]);
  }

  /** @param {Api.AuditPage} shown */
  async function choose(shown) {
    const actors = loadActors(shown);
    const chosen = await pick(t("by_person"), async (search) => findActors(await actors, search));
    if (chosen) await filterBy(chosen);
  }

  /** @param {string[]} trail the ends of the pages before this one */
  async function turn(trail) {
    const filter = { ...KINDS[kind.value], ...person?.filter, from: startOfDay(from), until: startOfDay(until, 1) };
    file.href = url("/api/download/audit-log", { filter: JSON.stringify(filter) });
    const own = ++turns;
    const page = await call("audit", { ...filter, before: trail.at(-1) });
    if (own !== turns) return;
    const { rows, next, names } = page;
    patch(
      who,
      button(person?.name ?? t("by_person"), () => choose(page), { icon: "person", look: person && "active" }),
      person && iconButton("close", t("everybody"), () => filterBy(undefined)),
    );
    /** @type {Parameters<typeof table<Api.AuditEntry>>[2]} */
    const columns = [
      [t("action"), (one) => word("audit_action", one.action)],
      [t("target"), (one) => target(one, names), "prose"],
      [t("actor"), (one) => actor(one, names), "prose"],
      [t("made_at"), (one) => dateTime(one.made_at), "unbroken"],
      [t("outcome"), result, "unbroken"],
    ];
    const isFiltered = person || kind.value || from.value || until.value;
    patch(
      results,
      table(t("audit"), rows, columns, t(isFiltered ? "no_match" : "nothing_yet")),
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
  const period = [h("label", {}, t("from"), from), h("label", {}, t("until"), until)];
  element.append(h("div", "bar audit-filters", h("div", "list-filters", kind, who, period), download), results);
}
