// The notes in which colleagues have named the user.

import "../load-styles.js";
import { dialog, form } from "../../lib/dialog.js";
import { arrows, focus, h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { randomId } from "../../lib/net.js";
import { isolated, moment, t } from "../../lib/text.js";
import { once } from "../../lib/ui.js";
import { nameOf } from "../../shell/labels.js";
import { changesConversations } from "../../shell/rights.js";
import { call, desk, navigate, url } from "../../shell/session.js";
import { Reader } from "../conversation/reader.js";
import { mentionedIn, offerColleagues } from "../editor/key-handlers.js";

/** @typedef {Api.Calls["mentions"]["answer"][number]} Mention */

/** Another's conversation opens above the user's own work, and takes notes. @param {string} conversation */
function readAndNote(conversation) {
  const closing = new AbortController();
  const reader = new Reader(conversation, closing.signal);
  let id = randomId();
  const note = form({
    fields: [field("note", { type: "textarea", required: true })],
    verb: t("add_note"),
    async action(values) {
      await call("conversations/send", {
        conversation,
        id,
        text: values.note,
        note: true,
        mentions: mentionedIn(values.note),
      });
      id = randomId();
      note.reset();
    },
  });
  offerColleagues(/** @type {HTMLTextAreaElement} */ (note.querySelector("textarea")));
  if (changesConversations()) reader.foot.append(h("div", "wrap-up", note));
  dialog(t("conversation"), reader.middle, "wide flush").addEventListener("close", () => closing.abort());
}

/** @param {Mention} mention */
async function open({ conversation }) {
  if (desk.work.some(({ id }) => id === conversation)) navigate(url(`/desk/${conversation}`));
  else readAndNote(conversation);
  await call("mentions/see", { conversation });
}

export async function listMentions() {
  const list = h("div", { class: "picks", onkeydown: arrows });
  const element = dialog(t("mentions"), list);

  /** @param {Mention} mention @param {number} at */
  function item(mention, at) {
    const onclick = once(() => {
      element.close();
      return open(mention);
    });
    const title = t("mentioned_by", { by: isolated(mention.by), name: isolated(nameOf(mention.summary)) });
    return h(
      "button",
      { type: "button", "data-item": true, tabindex: at ? -1 : 0, onclick },
      h(
        "span",
        "bar",
        h("strong", "grow clip", title),
        !mention.is_seen && h("b", "count", t("new_in_inbox")),
        h("small", {}, moment(mention.at)),
      ),
      h("small", { dir: "auto" }, mention.excerpt),
    );
  }

  const found = await call("mentions");
  patch(list, found.length ? found.map(item) : h("p", "none", t("no_mentions")));
  focus(list.querySelector("button"));
}
