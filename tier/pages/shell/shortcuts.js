// The list of keyboard shortcuts.

import "../desk/load-styles.js";
import { usesEmailEditor } from "../desk/email/reply-headers.js";
import { dialog } from "../lib/dialog.js";
import { h, isApple } from "../lib/dom.js";
import { addTexts, t } from "../lib/text.js";
import { directory } from "./session.js";

await addTexts("messages/mail-editor");

/** On a Mac, Option+I starts an accent. */
export const INSERT_SUGGESTION_KEYS = isApple() ? "Alt+D" : "Alt+I";

const CONTROL = isApple() ? "⌘" : "Ctrl";

/** Each action with its alternative keys. @typedef {[TextKey, [TextKey, ...string[]][]]} Group */

/** @type {Group[]} */
const GROUPS = [
  [
    "keys_anywhere",
    [
      ["accept", "Alt+A"],
      ["reject", "Alt+R"],
      ["mentions", "Alt+Q"],
      ["command_menu", `${CONTROL}+K`],
      ["shortcuts", "?", "Alt+H"],
    ],
  ],
  [
    "conversation",
    [
      ["transfer", "Alt+T"],
      ["more_actions", "Alt+X"],
      ["run_rule", "Alt+V"],
      ["set_pending", "Alt+S"],
      ["set_on_hold", "Alt+L"],
      ["keys_solve", "Alt+W"],
      ["undo", "Alt+Z"],
      ["keys_submit", `${CONTROL}+Enter`],
    ],
  ],
  [
    "keys_lists",
    [
      ["assigned_to_you", "Alt+J"],
      ["inbox", "Alt+B"],
      ["take_next_case", "Alt+N"],
      ["search", "Alt+K"],
      ["keys_move", "↑", "↓"],
      ["open", "Enter"],
      ["keys_select", "X"],
      ["keys_select_range", "Shift+X"],
      ["select_all", `${CONTROL}+A`],
      ["clear_selection", "Esc"],
    ],
  ],
  [
    "keys_writing",
    [
      ["reply", "Alt+M"],
      ["note", "Alt+O"],
      ["send", "Enter"],
      ["send_and_pending", "Alt+Enter"],
      ["send_and_solve", `${CONTROL}+Shift+Enter`],
      ["keys_new_line", "Shift+Enter"],
      ["templates", "/", "Alt+P"],
      ["emoji", "Alt+Y"],
      ["bold", `${CONTROL}+B`],
      ["italic", `${CONTROL}+I`],
      ["mention", "@"],
    ],
  ],
];

/** @type {Group} */
const MAIL = [
  "keys_mail",
  [
    ["send", `${CONTROL}+Enter`],
    ["enlarge_editor", "Alt+F"],
    ["link", `${CONTROL}+K`],
    ["strike", `${CONTROL}+Shift+X`],
    ["superscript", `${CONTROL}+.`],
    ["subscript", `${CONTROL}+,`],
    ["bullets", `${CONTROL}+Shift+8`],
    ["numbers", `${CONTROL}+Shift+7`],
    ["quote", `${CONTROL}+Shift+9`],
    ["indent", `${CONTROL}+]`],
    ["outdent", `${CONTROL}+[`],
  ],
];

/** @type {Group} */
const CALLS = [
  "keys_calls",
  [
    ["call", "Alt+C"],
    ["call_answer", "Alt+A"],
    ["keys_mute", "Alt+E"],
    ["keys_hold", "Alt+L"],
    ["call_transfer", "Alt+S"],
    ["call_hang_up", "Alt+G"],
  ],
];

/** @type {Group} */
const ARTICLES = [
  "assist_articles",
  [
    ["assist_insert_first", INSERT_SUGGESTION_KEYS],
    ["assist_search", "Alt+U"],
  ],
];

/** @param {[TextKey, ...string[]]} act */
const line = ([name, ...keys]) => [
  h("dt", {}, t(name)),
  h(
    "dd",
    {},
    keys.map((key) => h("kbd", {}, key)),
  ),
];

export async function listShortcuts() {
  const hasMail = Object.keys(directory.carriage).some(usesEmailEditor);
  const listed = [...GROUPS, ...(hasMail ? [MAIL] : []), ...(directory.lines.length ? [CALLS] : [])];
  if (directory.has_articles) {
    await addTexts("knowledge/assistance");
    listed.push(ARTICLES);
  }
  const groups = listed.map(([title, acts]) => h("section", {}, h("h3", {}, t(title)), h("dl", {}, acts.map(line))));
  dialog(t("shortcuts"), h("div", { class: "keys", tabindex: 0 }, groups), "wide");
}
