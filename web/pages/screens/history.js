// Ended conversations.

import { pickContact } from "../desk/contact-changes.js";
import { h, patch } from "../lib/dom.js";
import { field, fields } from "../lib/form.js";
import { coalesce } from "../lib/net.js";
import { choices, dateTime, span, t, word } from "../lib/text.js";
import { attempt, button, table } from "../lib/ui.js";
import { anyCurrent, anyOf, CHANNELS, channel, nameOf, period } from "../shell/labels.js";
import { call, directory, on, unlessPassing, url } from "../shell/session.js";
import { showConversation } from "./conversation.js";

// The search stays while a conversation is read.
/** @type {Json} */
let chosen = {};
/** @type {Contact | undefined} */
let contact;
/** The start of each page after the first. @type {Page["next"][]} */
let pages = [];

const filter = () => ({ ...chosen, ...period(chosen), contact: contact?.id });

/** Deleted ones too. @param {() => Resource[]} resources */
const anyEver = (resources) => anyCurrent(() => resources().map(({ id, name }) => [id, name]));

/** @param {Summary[]} rows */
const list = (rows) =>
  table(
    t("history"),
    rows,
    [
      [
        t("contact"),
        (one) => [
          h("a", { href: url(`/history/${one.id}`) }, nameOf(one)),
          h("small", "clip", one.subject || one.preview),
        ],
      ],
      [t("ended"), (one) => dateTime(one.ended_at ?? 0)],
      [t("channel"), (one) => channel(one.channel)],
      [t("queue"), (one) => one.queue_name],
      [t("agent"), (one) => one.agent_name],
      [
        t("outcome"),
        (one) =>
          h(
            "span",
            one.ending === "completed" ? "tag good" : "tag warm",
            one.disposition || word("ending", one.ending),
          ),
      ],
      [t("duration"), (one) => span((one.ended_at ?? 0) - one.started_at, true), "figure"],
    ],
    t("no_match"),
  );

/** @type {View} */
export async function view(element, [id], signal) {
  if (id) return showConversation(element, id, "/history", signal);
  /** @type {Resource[]} */
  let agents = [];
  const dispositions = () => [...new Set(directory.queues.flatMap((queue) => queue.dispositions))];
  const filters = fields(
    [
      field(
        "queue",
        anyEver(() => directory.queues),
      ),
      field(
        "agent",
        anyEver(() => agents),
      ),
      field("channel", anyOf(choices("channel", CHANNELS))),
      field("disposition", dispositions().length ? anyCurrent(() => dispositions().map((name) => [name, name])) : {}),
      field("from", { type: "date" }),
      field("until", { type: "date" }),
    ],
    chosen,
  );
  const loadChoices = coalesce(async () => {
    agents = await call("agents");
    filters.refresh();
  });
  on(["directory"], () => attempt(() => loadChoices().catch(unlessPassing)), signal);
  await loadChoices();
  const [heading, results] = [h("div", "bar heading"), h("div", "stack")];
  const download = () =>
    h("a", { href: url("/api/download/history", { filter: JSON.stringify(filter()) }), download: true }).click();

  async function toggleContact() {
    contact = contact ? undefined : await pickContact(t("contact"));
    await turn([]);
  }

  /** @param {typeof pages} to */
  function turn(to) {
    [pages, chosen] = [to, filters.read()];
    return load();
  }

  const load = coalesce(async () => {
    /** @type {Page} */
    const { rows, next } = await call("conversations/history", { filter: { ...filter(), after: pages.at(-1) } });
    patch(
      heading,
      h("h1", "grow", t("history")),
      button(contact ? nameOf(contact) : t("by_contact"), toggleContact, {
        icon: contact ? "close" : "person",
        look: contact && "active",
      }),
      button(t("download_csv"), download, { icon: "download" }),
    );
    patch(
      results,
      list(rows),
      h(
        "div",
        "buttons",
        pages.length > 0 && button(t("previous_page"), () => turn(pages.slice(0, -1))),
        next && button(t("next_page"), () => turn([...pages, next])),
      ),
    );
  });
  element.append(
    heading,
    h("div", { class: "filters", oninput: () => attempt(() => turn([])) }, filters.element),
    results,
  );
  await load();
}
