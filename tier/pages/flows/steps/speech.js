// The settings that steps have for lines that carry audio. They appear once the workspace has such a line.

import { promptControl } from "../../admin/calls/prompt-picker.js";
import { h } from "../../lib/dom.js";
import { onlyIf, single, whole } from "../controls.js";
import { field, t } from "../texts.js";

/** As in tier/flows/src/steps/question.rs. */
const KEY_WAIT_S = 5;

/** @param {"prompt" | "farewell"} name @returns {Field} */
export const promptField = (name) => field(name, { control: promptControl, placeholder: t(`no_${name}`) });

/** A setting that an imported flow has stays visible. @param {FlowEditor} editor @param {Json} step @param {Field[]} fields */
export const whenSpoken = ({ names }, step, fields) =>
  names.has_audio || fields.some(({ name }) => step[name]) ? fields : [];

/** A number that files leave out while it has its usual value. @param {number} usual @returns {Partial<Field>} */
const usually = (usual) => ({
  control(one, value = usual) {
    const { element, read } = single(one, value || null);
    return { element, read: () => read() ?? usual };
  },
});

/** @returns {Field[]} */
export const keypadFields = () => [
  promptField("prompt"),
  field("keys", { ...onlyIf("expects", "choice"), hint: t("choice_keys_hint") }),
  field("digits", {
    ...whole(1, 32),
    ...usually(0),
    required: false,
    hint: t("digits_hint"),
    when: ({ expects }) => ["number", "code", "phone"].includes(expects),
  }),
  field("key_wait_s", { ...whole(1, 30), ...usually(KEY_WAIT_S), hint: t("key_wait_hint") }),
  field("is_secret", {
    type: "checkbox",
    hint: t("is_secret_hint"),
    when: ({ expects, is_secret }) => expects === "code" || is_secret,
  }),
];

/** What a caller hears, in the test pane. @param {Api.FlowUtterance} utterance */
export const spokenLine = ({ source }) =>
  h(
    "div",
    "message",
    h("div", "by", t("prompt" in source ? "plays_prompt" : "caller_hears")),
    h("div", "bubble", "prompt" in source ? source.prompt : source.text),
  );
