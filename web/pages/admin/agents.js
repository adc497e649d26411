import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { named, queueTags } from "../shell/labels.js";
import { call } from "../shell/session.js";
import { channelChoices, collection, listAll } from "./collection.js";

/** @param {Json} row @param {Choice[]} queues @returns {import("../lib/dialog.js").Question} */
function edit(row, queues) {
  let agent = row?.id;
  return {
    fields: [
      field("name", { required: true, hint: t("agent_name_hint") }),
      field("capacity", { type: "number", min: 1, max: 100, required: true }),
      field("queues", { type: "several", choices: queues }),
      field("channels", { type: "several", choices: channelChoices, hint: t("channels_hint") }),
      field("skills", {
        type: "rows",
        fields: [
          field("skill", { name: "name", required: true }),
          field("level", { type: "number", min: 1, max: 100, required: true }),
        ],
      }),
    ],
    values: { capacity: 100, ...row?.settings, skills: row?.skills },
    async action({ skills, ...settings }) {
      if (agent) await call("Admin/UpdateAgent", { agent, settings });
      else agent = (await call("Admin/CreateAgent", { settings })).id;
      await call("Supervisor/SetSkills", { agent, skills });
    },
  };
}

/** @param {HTMLElement} element */
export async function agents(element) {
  const queues = named(await listAll("Queues"));
  await collection(element, {
    add: "new_agent",
    load: () => listAll("Agents"),
    columns: [
      [t("queues"), (row) => h("span", "tags", queueTags(row.settings.queues))],
      [
        t("skills"),
        (row) =>
          h(
            "span",
            "tags",
            row.skills.map((/** @type {Json} */ { name, level }) => h("span", "tag", `${name} ${level}`)),
          ),
      ],
      [t("capacity"), (row) => row.settings.capacity],
    ],
    edit: (row) => edit(row, queues),
    remove: ({ id }) => call("Admin/DeleteAgent", { id }),
  });
}
