// The list of flows.

import { ask } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { addStyles } from "../lib/styles.js";
import { moment } from "../lib/text.js";
import { button, iconButton, table, toast } from "../lib/ui.js";
import { askToDelete } from "../references/deletion.js";
import { brokenMarks } from "../references/marks.js";
import { adminLink } from "../shell/admin-link.js";
import { call, directory, url } from "../shell/session.js";
import { single } from "./controls.js";
import { STARTERS } from "./starters.js";
import { noBotYet } from "./steps/bot.js";
import { choices, field, t, word } from "./texts.js";
import { createFlow, exportFlow, importFlow } from "./versions/import-export.js";

/** @typedef {Api.Calls["flows"]["answer"][number]} Listed */

/** @param {FlowNames} names @returns {Partial<Field>} */
const starterChoice = (names) => ({
  control(one) {
    const { element, input, read } = single(
      { ...one, type: "select", choices: choices("begin", Object.keys(STARTERS)) },
      "",
    );
    const about = h("div", { role: "status" });
    const explain = () =>
      patch(about, h("small", {}, word("about_begin", read())), read() === "bot" && !names.bots.length && noBotYet());
    input.onchange = explain;
    // A link leaves the dialog's screen.
    about.onclick = ({ target }) => target instanceof HTMLAnchorElement && element.closest("dialog")?.close();
    explain();
    element.append(about);
    return { element, read };
  },
});

async function newFlow() {
  const names = await call("flows/names");
  if (!names.queues.length) return toast(t("no_queue"), " ", adminLink("queues", t("queues")));
  await ask(t("new_flow"), {
    fields: [
      field("name", { required: true }),
      field("begin_with", starterChoice(names)),
      field("fallback_queue", {
        type: "select",
        choices: names.queues.map((name) => [name, name]),
        hint: t("fallback_hint"),
      }),
    ],
    verb: t("create"),
    action({ name, begin_with, fallback_queue }) {
      const queues = [...new Set([fallback_queue, ...names.queues])];
      return createFlow({ name, fallback_queue, ...STARTERS[begin_with]({ ...names, queues }) });
    },
  });
}

/** @param {Listed} flow */
const statusTags = ({ published, has_changes }) =>
  h(
    "span",
    "tags",
    published ? h("span", "tag good", t("published_number", { number: published })) : h("span", "tag", t("draft")),
    Boolean(published) && has_changes && h("span", "tag warm", t("has_changes")),
  );

/** @param {Listed} flow */
function touchpointsOf({ touchpoints }) {
  const names = touchpoints.map((id) => directory.touchpoints.find((one) => one.id === id)?.name ?? id);
  const tags = names.map((name) => h("span", "tag", name));
  return tags.length ? h("span", "tags", tags) : "–";
}

/** @param {HTMLElement} element */
export async function showList(element) {
  let [flows, marks] = await Promise.all([call("flows"), brokenMarks("flow"), addStyles("screens")]);
  const search = h("input", { type: "search", placeholder: t("search"), "aria-label": t("search"), oninput: show });
  const list = h("div", { tabindex: -1 });

  /** @param {Listed} flow */
  async function remove({ id, name }) {
    const action = () => call("flows/delete", { id });
    await askToDelete([{ kind: "flow", id }], { text: t("delete_text", { name }), action });
    flows = await call("flows");
    show();
  }

  /** @param {Listed} flow */
  const controls = (flow) => [
    iconButton("download", t("export"), async () => exportFlow((await call("flows/get", { id: flow.id })).draft)),
    iconButton("bin", t("delete"), () => remove(flow)),
  ];

  function show() {
    const found = flows.filter(({ name }) => fold(name).includes(fold(search.value)));
    patch(
      list,
      table(
        t("flows"),
        found,
        [
          [t("name"), ({ id, name }) => [h("a", { href: url(`/flows/${id}`) }, name), marks(id)]],
          [t("version"), statusTags, "prose"],
          [t("touchpoints"), touchpointsOf],
          [t("changed"), (flow) => [moment(flow.changed_at), flow.changed_by].filter(Boolean).join(" · ")],
          [t("actions"), controls, "controls"],
        ],
        t(flows.length ? "no_match" : "no_flows"),
      ),
    );
  }

  element.classList.add("flow-list");
  element.append(
    h("div", {}, h("h1", {}, t("flows")), h("p", "muted", t("about_flows"))),
    h(
      "div",
      "bar toolbar",
      search,
      h(
        "div",
        "buttons",
        adminLink("connections", t("connections"), "button"),
        button(t("import"), importFlow),
        button(t("new_flow"), newFlow, { icon: "plus", look: "primary" }),
      ),
    ),
    list,
  );
  show();
}
