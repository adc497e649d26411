// The list of scorecards.

import { itemLink } from "../../components/item-page.js";
import "../../quality/assets.js";
import { localListing } from "../../components/editable-table.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { percent } from "../../quality/labels.js";
import { call, navigate, url } from "../../shell/session.js";
import { scorecardEditor } from "./editor.js";

/** @param {Api.Scorecard} scorecard */
const deleteScorecard = ({ id, name }) =>
  ask(t("delete"), {
    text: t("delete_text", { name }),
    verb: t("delete"),
    danger: true,
    action: () => call("quality/scorecards/delete", { id }),
  });

/** @param {Api.Scorecard} scorecard */
const toggleArchived = (scorecard) =>
  call("quality/scorecards/save", { scorecard: { ...scorecard, is_archived: !scorecard.is_archived } });

/** @param {Api.Scorecard} scorecard */
const nameCell = ({ id, name, is_archived }) => [
  itemLink(url(`/admin/scorecards/${id}`), name),
  is_archived && [" ", h("span", "tag", t("scorecard_archived"))],
];

/** @param {HTMLElement} element @param {string} [id] of the scorecard to edit, or `new` */
export async function scorecardsPage(element, id) {
  if (id) return scorecardEditor(element, id);

  /** @param {Api.Scorecard} scorecard @returns {Child} */
  const controls = (scorecard) => [
    button(t("copy"), () => navigate(url("/admin/scorecards/new", { copy: scorecard.id }))),
    button(
      t(scorecard.is_archived ? "scorecard_restore" : "scorecard_archive"),
      list.changing(() => toggleArchived(scorecard)),
    ),
    button(t("edit"), () => navigate(url(`/admin/scorecards/${scorecard.id}`))),
    iconButton(
      "bin",
      t("delete"),
      list.changing(() => deleteScorecard(scorecard)),
    ),
  ];

  const list = localListing({
    title: t("scorecards"),
    load: () => call("quality/scorecards"),
    columns: [
      [t("name"), nameCell],
      [t("scorecard_questions"), ({ questions }) => questions.length, "figure", ({ questions }) => questions.length],
      [t("scorecard_pass_mark"), ({ pass_mark }) => percent(pass_mark), "figure", ({ pass_mark }) => pass_mark],
      [t("scorecard_version"), ({ version }) => version, "figure", ({ version }) => version],
    ],
    controls,
    none: t("scorecards_none"),
  });
  const add = () => navigate(url("/admin/scorecards/new"));
  const addButton = button(t("scorecard_new"), add, { icon: "plus", look: "primary", keys: "Alt+N" });
  await list.reload();
  element.append(h("div", "bar toolbar", list.search, addButton), list.element);
}
