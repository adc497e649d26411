// The “Message” step in the editor.

import { fields } from "../../lib/form.js";
import { pictureControl } from "../../lib/pictures/picker.js";
import { call } from "../../shell/session.js";
import { labels, list } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";
import { withVariables } from "../variables.js";
import { promptField, whenSpoken } from "./speech.js";

const PICTURE_SIDE_PX = 1200;
/** Messenger's limit for the text of a card. */
const SHORT_TEXT_MAX = 80;

/** @param {Api.FlowCard} card */
export const cardName = ({ title }) => title || t("card_picture");

/** @param {FlowEditor} editor */
function cardList(editor) {
  const upload = (/** @type {{content: string}} */ request) => call("pictures/upload", request);
  /** @param {Json} card */
  const remark = ({ text }) => (text.length > SHORT_TEXT_MAX ? t("long_card_text", { max: SHORT_TEXT_MAX }) : "");
  const cardFields = [
    field("card_picture", { name: "picture", control: pictureControl(upload, PICTURE_SIDE_PX) }),
    field("card_title", { name: "title", ...withVariables(editor, "text") }),
    field("card_text", { name: "text", ...withVariables(editor), remark }),
    field("card_link", { name: "link", placeholder: "https://", ...withVariables(editor, "text") }),
    field("card_label", { name: "label" }),
  ];
  return list({
    add: t("add_card"),
    isOrdered: true,
    isFramed: true,
    fresh: () => ({}),
    entry: (card) => fields(cardFields, card),
  });
}

/** @type {import("./definition.js").StepDefinition<"message">} */
export const messageStep = {
  category: "messaging",
  icon: () => pathIcon("M4 5h16v11H9l-5 4z"),
  defaults: () => ({ text: "", buttons: [] }),
  exits: () => ({ required: ["next"] }),
  mainExit: "next",
  fields: (editor, step) => [
    field("text", withVariables(editor)),
    ...whenSpoken(editor, step, [promptField("prompt")]),
    field("buttons", { ...labels("button", "add_button"), hint: t("buttons_hint") }),
    field("cards", { control: cardList(editor), hint: t("cards_hint") }),
  ],
  summary: ({ text, prompt, cards = [] }) => [text || prompt, ...cards.map(cardName)].filter(Boolean).join(" · "),
};
