import { collection, listAll } from "../../components/editable-table.js";
import { NEW } from "../../components/item-page.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { span, t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { named } from "../../shell/labels.js";
import { has } from "../../shell/rights.js";
import { call, navigate, url } from "../../shell/session.js";
import { setDispositions, setTarget } from "./bulk-changes.js";
import { loadQueues } from "./channel-targets.js";
import { deleteQueue } from "./deletion.js";
import { hoursFields } from "./general.js";
import { maySeeMembers, newQueuePage, queueAddress, queuePage } from "./page.js";

async function addSeveral() {
  let added = 0;
  const given = await ask(t("several_queues"), {
    fields: [field("queue_names", { name: "names", type: "lines", required: true, hint: t("queue_names_hint") })],
    verb: t("create"),
    async action({ names }) {
      ({ added } = await call("queues/add", { names }));
    },
  });
  if (given)
    toast(t("queues_added", { count: added }), " ", t("queues_existed", { count: given.names.length - added }));
}

/** @param {import("../../components/editable-table.js").ChangeSelected} changeSelected @param {Choice[]} schedules */
async function setHours(changeSelected, schedules) {
  const given = await ask(t("hours"), { fields: hoursFields(schedules), action() {} });
  if (!given) return;
  const hours = given.schedule ? given : undefined;
  await changeSelected(t("hours"), ({ id }) => call("Admin/ChangeQueue", { queue: id, hours, mask: ["hours"] }));
}

/** @param {boolean} paused */
const pausing = (paused) => (/** @type {ListRows["Queues"]} */ row) =>
  call("Supervisor/PauseQueue", { queue: row.id, paused });

/** @param {ListRows["Queues"]} row */
function membersLink({ id, agents }) {
  const count = t("member_count", { count: agents });
  return maySeeMembers() ? h("a", { href: queueAddress(id, "members") }, count) : count;
}

/** @param {Api.ChannelTarget} target */
const targetText = ({ percent, within_ms }) => t("queue_target_value", { percent, time: span(within_ms, true) });

/** @param {import("./channel-targets.js").QueueWithTargets} row */
function targetLines({ policy, channelTargets }) {
  const general = policy?.policy?.target;
  const ofChannels = Object.entries(channelTargets).map(
    ([channel, target]) => `${word("channel", channel)}: ${targetText(target)}`,
  );
  const lines = general ? [targetText(general), ...ofChannels] : ofChannels;
  return lines.length ? lines.map((line) => h("div", {}, line)) : "–";
}

/** @param {ListRows["Queues"]} row @returns {[TextKey, () => unknown][]} */
function pauseOrResume(row) {
  if (!has("agents.manage")) return [];
  return [[row.paused ? "resume" : "pause", () => pausing(!row.paused)(row)]];
}

/** @returns {[TextKey, (changeSelected: import("../../components/editable-table.js").ChangeSelected) => unknown][]} */
function pauseAndResumeSelected() {
  if (!has("agents.manage")) return [];
  return [
    ["pause", (changeSelected) => changeSelected(t("pause"), pausing(true))],
    ["resume", (changeSelected) => changeSelected(t("resume"), pausing(false))],
  ];
}

/** @type {import("../view.js").Section} */
export async function queues(element, id, _signal, tab) {
  if (id === NEW) return newQueuePage(element);
  if (id) return queuePage(element, id, tab);
  const schedules = named(await listAll("Schedules"));
  await collection(element, {
    kind: "queue",
    add: "new_queue",
    none: t("empty_queues"),
    section: "queues",
    address: (row) => queueAddress(row.id, "general"),
    load: loadQueues,
    columns: [
      [t("members"), membersLink, "unbroken", (row) => row.agents],
      [t("pick"), (row) => word("pick", row.settings.pick)],
      [
        t("wrap_up_time"),
        (row) => span(row.settings.wrap_up_max_ms || null, true),
        "",
        (row) => row.settings.wrap_up_max_ms,
      ],
      [t("hours"), (row) => row.hours?.hours.schedule ?? t("always_open")],
      [t("queue_target_column"), targetLines],
      [t("rules"), (row) => row.policy?.policy.rules.length ?? 0],
    ],
    remove: deleteQueue,
    warning: t("queue_deletion_warning"),
    actions: pauseOrResume,
    tools: [
      ["queue_files", () => navigate(url("/admin/import/queues"))],
      ["several_queues", addSeveral],
    ],
    inBulk: [
      ["hours", (changeSelected) => setHours(changeSelected, schedules)],
      ["queue_target", setTarget],
      ["dispositions", (_, selected) => setDispositions(selected)],
      ...pauseAndResumeSelected(),
    ],
  });
}
