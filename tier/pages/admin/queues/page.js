// The page of one queue. Each tab has its own address.

import { listAddress, showHeading, showMissing, showTabs } from "../../components/item-page.js";
import { replacePage } from "../../components/leave-guard.js";
import { showForm } from "../../components/page-form.js";
import { tryLastWeekButton } from "../../components/try-last-week.js";
import { h } from "../../lib/dom.js";
import { t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { named } from "../../shell/labels.js";
import { hasAny } from "../../shell/rights.js";
import { directory, url } from "../../shell/session.js";
import { members } from "../people/list.js";
import { loadQueues } from "./channel-targets.js";
import { generalQuestion } from "./general.js";
import { rulesQuestion, targetsQuestion } from "./policy.js";

const TABS = /** @type {const} */ (["general", "members", "targets", "rules"]);
const FORMS = { general: generalQuestion, targets: targetsQuestion, rules: rulesQuestion };

/** @typedef {(typeof TABS)[number]} Tab */

/** @param {string} id @param {Tab} tab */
export const queueAddress = (id, tab) => url(`/admin/queues/${id}/${tab}`);

export const maySeeMembers = () => hasAny("people.view", "people.manage", "teams.manage");

/** A new queue leads on to its members. The first leads to the list, where the checklist goes on. @param {HTMLElement} element */
export async function newQueuePage(element) {
  const question = await generalQuestion(undefined);
  const isFirst = named(directory.queues).length === 0;
  const back = listAddress("queues");
  function onSaved() {
    toast(t("saved"));
    if (element.isConnected) replacePage(isFirst ? back : queueAddress(question.savedId(), "members"));
  }
  showHeading(element, t("new_queue"), back);
  showForm(element, question, { onSaved, cancelAddress: back });
}

/** An address without a tab shows the members, as in earlier releases. @param {HTMLElement} element @param {string} id */
export async function queuePage(element, id, wantedTab = "members") {
  const queues = await loadQueues();
  const queue = queues.find((one) => one.id === id);
  if (!queue) return showMissing(element, "queues");
  const tabs = TABS.filter((tab) => tab !== "members" || maySeeMembers());
  const current = tabs.find((tab) => tab === wantedTab) ?? "general";

  /** @param {Tab} tab */
  const link = (tab) =>
    h("a", { href: queueAddress(id, tab), "aria-current": tab === current ? "page" : null }, word("queue_tab", tab));
  showHeading(element, queue.name, listAddress("queues"), queue.paused && h("span", "tag warm", t("queue_is_paused")));
  showTabs(element, h("nav", { class: "item-tabs", "aria-label": t("queue") }, tabs.map(link)));
  if (current === "members") return members(element, queue);

  function onSaved() {
    toast(t("saved"));
    // The next save needs the queue's new version.
    if (element.isConnected) replacePage(queueAddress(id, current));
  }
  const question = await FORMS[current](queue, queues);
  const more = tryLastWeekButton(() => question.toChange(page.read()));
  const page = showForm(element, { ...question, more }, { onSaved });
}
