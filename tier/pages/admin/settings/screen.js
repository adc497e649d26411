// The domain's own settings.

import { guardLeaving } from "../../components/leave-guard.js";
import { ask, form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { Problem, post } from "../../lib/net.js";
import { addStyles } from "../../lib/styles.js";
import { t } from "../../lib/text.js";
import { attempt, button, toast } from "../../lib/ui.js";
import { mayRemove } from "../../references/deletion.js";
import { has } from "../../shell/rights.js";
import { call, directory, url } from "../../shell/session.js";
import { callGroups, callValues, saveCallValues } from "./calls.js";
import { settingGroups, settingsCard } from "./field-groups.js";
import { showSearchSetting } from "./message-search.js";
import { routingSaver, settingsSaver } from "./saving.js";
import { HANDLING_OF_NEW_DOMAINS } from "./weights.js";

/** @param {Json} settings */
async function createDomain(settings) {
  try {
    return await call("Admin/CreateDomain", { settings: { ...settings, handling: HANDLING_OF_NEW_DOMAINS } });
  } catch (error) {
    // Such a cluster has only the basic settings.
    if (Problem.of(error).reason !== "LEVEL_TOO_LOW") throw error;
    return call("Admin/CreateDomain", { settings });
  }
}

/** A released call leaves these off, so the page turns them on. */
const CASES_OF_NEW_DOMAINS = { queue_reads_solved: true, sends_notices: true };

/** @param {Json} settings */
async function createAndOpen(settings) {
  const query = { domain: (await createDomain(settings)).id };
  await post(url("/api/settings/save", query), { settings: { cases: CASES_OF_NEW_DOMAINS } });
  location.assign(url("/admin", query));
}

const addDomain = () =>
  ask(t("new_domain"), {
    text: t("new_domain_text"),
    fields: [field("name", { required: true })],
    action: createAndOpen,
  });

/** Asks before a retention gets shorter. @param {"retention" | "contact_retention" | "facts_retention"} kind @param {Json} settings */
async function mayDelete(kind, settings) {
  const days = settings[`${kind}_days`];
  const before = directory.domain.settings[`${kind}_days`] || Number.POSITIVE_INFINITY;
  const warning = { text: t(`${kind}_text`, { count: days }), verb: t("delete"), danger: true, action() {} };
  return days === 0 || days >= before || (await ask(t(`${kind}_days`), warning));
}

/** @param {string[]} before @param {string[]} after */
function mayRemoveTags(before, after) {
  const removed = before.filter((tag) => !after.includes(tag));
  return mayRemove(
    removed.map((id) => ({ kind: "tag", id })),
    removed,
  );
}

/** A form also passes the values through that it has no field for. @param {{fields: Field[], read(): Json}} group */
function ownValues(group) {
  const values = group.read();
  return group.fields.map(({ name }) => [name, values[name]]);
}

/** @param {Json} before @param {Json} after */
const changes = (before, after) =>
  Object.fromEntries(Object.entries(after).filter(([name, value]) => !isSame(value, before[name])));

/** @param {unknown} one @param {unknown} other */
const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** @param {HTMLElement} element */
export async function settings(element) {
  await addStyles("screens");
  const newDomain = has("account.manage") && button(t("new_domain"), addDomain);
  if (has("settings.manage")) await domainSettings(element, newDomain);
  else element.append(h("div", {}, newDomain));
  if (!has("account.manage")) return;
  const search = h("div", "settings");
  element.append(search);
  await attempt(() => showSearchSetting(search));
}

/** @param {HTMLElement} element @param {Child} more further buttons */
async function domainSettings(element, more) {
  const stored = () => ({ name: directory.domain.name, ...directory.domain.settings });
  const groups = settingGroups().map((group) => ({ ...group, ...fields(group.fields, stored()) }));
  const domain = await call("Admin/GetDomain");
  const ofCalls = callValues(domain);
  const groupsOfCalls = callGroups().map((group) => ({ ...group, ...fields(group.fields, ofCalls) }));
  const read = () => Object.fromEntries(groups.flatMap(ownValues));
  const readCalls = () => Object.fromEntries(groupsOfCalls.flatMap(ownValues));
  let [saved, savedCalls] = [read(), readCalls()];
  const [saveSettings, saveRouting] = [settingsSaver(), routingSaver(domain)];

  async function save() {
    const [values, calls] = [read(), readCalls()];
    const { name, ...changed } = changes(saved, values);
    const settings = { ...directory.domain.settings, ...changed };
    if (!(await mayDelete("retention", settings)) || !(await mayDelete("facts_retention", settings))) return;
    if (!(await mayDelete("contact_retention", settings)) || !(await mayRemoveTags(saved.tags, values.tags))) return;
    if (name !== undefined) await saveRouting({ name });
    await saveCallValues(savedCalls, calls, saveRouting);
    savedCalls = calls;
    await saveSettings(changed);
    saved = values;
    toast(t("saved"));
  }

  let lastSave = Promise.resolve();
  function action() {
    lastSave = save();
    return lastSave;
  }

  const page = form({ action }, more);
  page.classList.add("settings");
  page.prepend(...[...groups, ...groupsOfCalls].map(({ title, element }) => settingsCard(title, element)));
  element.append(page);
  const hasChanges = () => !isSame([saved, savedCalls], [read(), readCalls()]);
  guardLeaving(page, hasChanges, () => lastSave);
}
