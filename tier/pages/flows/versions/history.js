// A flow's versions: compare them, go back to one, or copy one into the draft.

import { patientCall } from "../../admin/calls/requests.js";
import { ask, dialog } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { coalesce } from "../../lib/net.js";
import { dateTime, number } from "../../lib/text.js";
import { attempt, button, table, toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { field, t } from "../texts.js";
import { differenceList } from "./differences.js";
import { showRefusal } from "./publish.js";

/** The draft's number in a comparison. */
const DRAFT = 0;

/** @typedef {StoredFlow["versions"][number]} Version */

/** @param {FlowEditor} editor */
function comparison({ draft, stored: { versions } }) {
  /** @type {Choice[]} */
  const numbered = versions.map((version) => [String(version.number), t("version_number", version)]);
  /** @type {Partial<Field>} */
  const select = { type: "select", choices: [[String(DRAFT), t("draft")], ...numbered] };
  const published = versions.find((version) => version.is_published) ?? versions[0];
  const ends = fields([field("compare_from", select), field("compare_to", select)], {
    compare_from: String(published.number),
  });
  const result = h("div", "stack");
  const compare = coalesce(async () => {
    const { compare_from, compare_to } = ends.read();
    const differences = await call("flows/compare", {
      id: draft.id,
      from: Number(compare_from),
      to: Number(compare_to),
    });
    patch(result, differenceList(differences, draft.flow));
  });
  attempt(compare);
  return h("div", { class: "stack", onchange: () => attempt(compare) }, ends.element, result);
}

/** Says whether the version is published now. @param {FlowEditor} editor @param {Version} version */
async function goBack(editor, version) {
  /** @type {Api.Calls["flows/go-back"]["answer"] | undefined} */
  let answer;
  await ask(t("go_back"), {
    text: t("go_back_text", version),
    verb: t("go_back"),
    async action() {
      answer = await patientCall("flows/go-back", { id: editor.draft.id, number: version.number });
    },
  });
  if (answer?.number === null) showRefusal(editor, answer.review, t("old_refused_text"));
  return Boolean(answer?.number);
}

/** @param {FlowEditor} editor @param {Version} version */
async function copyIntoDraft(editor, version) {
  const copy = await call("flows/version", { id: editor.draft.id, number: version.number });
  editor.draft.change((flow) => Object.assign(flow, copy, { name: flow.name }));
  editor.rebuild();
}

/** @param {FlowEditor} editor */
export async function showVersions(editor) {
  await editor.save();
  await editor.reload();
  const { versions } = editor.stored;

  /** @param {Version} version */
  const controls = (version) => [
    !version.is_published &&
      button(t("go_back"), async () => {
        if (!(await goBack(editor, version))) return;
        element.close();
        await editor.reload();
        toast(t("went_back", version));
      }),
    button(t("copy_into_draft"), async () => {
      await copyIntoDraft(editor, version);
      element.close();
      toast(t("copied_into_draft", version));
    }),
  ];
  /** @param {Version} version */
  const state = ({ is_published }) =>
    h("span", is_published ? "tag good" : "tag", t(is_published ? "published" : "archived"));
  const list = table(
    t("versions"),
    versions.map((version) => ({ id: String(version.number), ...version })),
    [
      [t("version"), (version) => [version.number, " ", state(version)]],
      [t("date"), (version) => [dateTime(version.published_at), h("small", "clip", version.published_by)]],
      [t("live_runs"), (version) => number(version.live_runs), "figure"],
      [t("actions"), controls, "controls"],
    ],
    t("no_versions"),
  );
  const element = dialog(
    t("versions"),
    h("div", "stack", h("div", "versions", list), versions.length > 0 && comparison(editor)),
    "wide",
  );
}
