// The page that a link to a simulated service opens: a ticket, a customer or a channel.

import { h, pageData } from "../lib/dom.js";
import { addTexts, dateTime, word } from "../lib/text.js";
import { facts } from "../lib/ui.js";

await addTexts("example");

/** @type {Api.SimulatedSheet | null} */
const sheet = pageData.sheet;
const title = sheet?.title ?? word("sheet", "forgotten");

/** @param {Api.SimulatedEntry} entry */
const card = ({ at, text }) => h("article", "card", at && h("small", {}, dateTime(at)), h("p", { dir: "auto" }, text));

document.title = title;
document.body.append(
  h(
    "main",
    "mailbox sheet",
    h("p", "notice calm", word("sheet", pageData.service)),
    h(
      "div",
      "card",
      h("h1", { dir: "auto" }, title),
      sheet
        ? sheet.facts.length > 0 && facts(sheet.facts.map(([name, value]) => [word("sheet", name), value]))
        : h("p", {}, word("sheet", "forgotten_text")),
    ),
    sheet?.entries.map(card),
  ),
);
