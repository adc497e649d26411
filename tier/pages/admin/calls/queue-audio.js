// What callers hear in each queue: the workspace's default, and the queues that differ from it.

import { askWithSearch, listAll, localListing } from "../../components/editable-table.js";
import { itemLink, showMissing } from "../../components/item-page.js";
import { compare } from "../../components/searchable-choices.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { span, t } from "../../lib/text.js";
import { button, facts } from "../../lib/ui.js";
import { call, navigate, url } from "../../shell/session.js";
import { showQueueAudioForm } from "./queue-audio-form.js";

/** Stands for the workspace in an address. */
const DEFAULT = "default";

/** @typedef {{id: string, name: string}} Queue */

/** @param {string} id */
const addressOf = (id) => url(`/admin/queue-audio/${id}`);

/** @param {Api.QueueAudioSettings} settings */
const music = (settings) => settings.music || t("queue_audio_melody");

/** @param {Api.QueueAudioSettings} settings */
function announcements({ message, says_position, says_wait, interval_s }) {
  const parts = [message, says_position && t("queue_audio_position"), says_wait && t("queue_audio_wait")];
  const list = parts.filter(Boolean).join(" · ");
  return list ? t("queue_audio_every", { list, time: span(1000 * interval_s, true) }) : t("prompt_none");
}

/** @param {Api.QueueAudioSettings} settings */
const callback = ({ callback_key: key, callback_after_s }) =>
  key === null
    ? t("queue_audio_no_callback")
    : t("queue_audio_key_after", { key, time: span(1000 * callback_after_s, true) });

/** @param {Api.QueueAudioSettings} settings */
const defaultCard = (settings) =>
  h(
    "section",
    { class: "card queue-audio-default", "aria-label": t("queue_audio_default") },
    h("h2", {}, t("queue_audio_default")),
    button(t("edit"), () => navigate(addressOf(DEFAULT))),
    facts([
      [t("queue_audio_music"), music(settings)],
      [t("queue_audio_announcements"), announcements(settings)],
      [t("callback"), callback(settings)],
    ]),
  );

/** @param {Queue} queue */
const useDefault = ({ id, name }) =>
  ask(name, {
    text: t("queue_audio_remove_text"),
    verb: t("queue_audio_use_default"),
    action: () => call("queue-audio/remove", { queue: id }),
  });

/** @param {Queue[]} queues */
async function chooseQueue(queues) {
  /** @type {Choice[]} */
  const choices = queues.map(({ id, name }) => [id, name]);
  const chosen = await askWithSearch(t("queue_audio_add"), {
    fields: [{ name: "queue", label: t("queue"), type: "select", required: true, choices }],
    verb: t("edit"),
    action() {},
  });
  if (chosen) navigate(addressOf(chosen.queue));
}

/** @param {HTMLElement} element @param {Queue[]} queues @param {Api.QueueAudioSettings} defaults */
async function showList(element, queues, defaults) {
  async function load() {
    const { entries } = await call("queue-audio/list");
    const own = new Map(entries.map(({ queue, settings }) => [queue, settings]));
    return queues.filter(({ id }) => own.has(id)).map(({ id, name }) => ({ id, name, ...own.get(id) }));
  }
  /** @param {Queue} queue @returns {Child} */
  const controls = (queue) => button(t("queue_audio_use_default"), () => useDefault(queue).then(list.reload));
  const list = localListing({
    title: t("queue_audio_own"),
    none: t("queue_audio_no_own"),
    load,
    controls,
    columns: [
      [t("queue"), ({ id, name }) => itemLink(addressOf(id), name), "audio-names"],
      [t("queue_audio_music"), music, "audio-names"],
      [t("queue_audio_announcements"), announcements, "audio-names"],
      [t("callback"), callback, "audio-callback"],
    ],
  });
  const add = button(t("queue_audio_add"), () => chooseQueue(queues), { icon: "plus", keys: "Alt+N" });
  await list.reload();
  const toolbar = h("div", "bar toolbar", list.search, h("div", "buttons", queues.length > 0 && add));
  element.append(defaultCard(defaults), h("h2", {}, t("queue_audio_own")), toolbar, list.element);
}

/** @param {HTMLElement} element @param {string} id */
export async function queueAudioPage(element, id) {
  const [{ entries, built_in }, queues] = await Promise.all([call("queue-audio/list"), listAll("Queues")]);
  const [defaults] = entries;
  queues.sort((one, other) => compare(one.name, other.name));
  if (!id) return showList(element, queues, defaults.settings);
  if (id === DEFAULT) return showQueueAudioForm(element, t("queue_audio_default"), defaults, built_in);
  const queue = queues.find((one) => one.id === id);
  if (!queue) return showMissing(element, "queue-audio");
  const entry = entries.find((one) => one.queue === id) ?? { ...defaults, queue: id, revision: "" };
  return showQueueAudioForm(element, t("queue_audio_of", { name: queue.name }), entry, built_in);
}
