// The page that draws a sample of conversations to review.

import { itemHeading } from "../components/item-page.js";
import { formHeading, returnAfterSave, showForm } from "../components/page-form.js";
import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { coalesce } from "../lib/net.js";
import { choices, number, t } from "../lib/text.js";
import { empty, explain } from "../lib/ui.js";
import { anyOf, CHANNELS, named, period } from "../shell/labels.js";
import { call, directory } from "../shell/session.js";
import { agentChoices, reviewerField, scorecardField, sortedChoices } from "./labels.js";

/** The server's limit. */
const SIZE_MAX = 500;
const USUAL_DAYS = 7;
const USUAL_SIZE = 10;

/** The lowest and the highest rating of each choice. @type {Record<string, [number, number]>} */
const RATINGS = { low: [1, 2], middle: [3, 3], high: [4, 5], any: [1, 5] };

/** A date of the reader's time zone, as a date field wants it. @param {number} days */
function daysAgo(days) {
  const date = new Date();
  date.setDate(date.getDate() - days);
  return [date.getFullYear(), date.getMonth() + 1, date.getDate()].map((part) => `${part}`.padStart(2, "0")).join("-");
}

/** A filter that is hidden while there is nothing to choose. @param {string[]} names @returns {Partial<Field>} */
const anyName = (names) => ({ ...anyOf(names.map((name) => [name, name])), when: () => names.length > 0 });

async function sampleFields() {
  const [scorecard, reviewer, teams, agents] = await Promise.all([
    scorecardField(),
    reviewerField(),
    call("quality/teams"),
    agentChoices(),
  ]);
  return [
    scorecard,
    reviewer,
    formHeading("sample_filters_heading"),
    field("from", { type: "date", required: true }),
    field("until", { type: "date", required: true }),
    field("agent_team", { name: "team", ...anyOf(sortedChoices(teams)), when: () => teams.length > 1 }),
    field("agent", anyOf(agents)),
    field("queue", anyOf(named(directory.queues))),
    field("channel", anyOf(choices("channel", CHANNELS))),
    field("sample_rating", { name: "rating", ...anyOf(choices("sample_rating", Object.keys(RATINGS))) }),
    field("disposition", anyName([...new Set(directory.queues.flatMap((queue) => queue.dispositions))])),
    field("tag", anyName(directory.domain.settings.tags)),
  ];
}

const sizeFields = () => [
  formHeading("sample_size_heading"),
  field("sample_size", { name: "size", type: "number", min: 1, max: SIZE_MAX, required: true }),
  field("sample_counted", { name: "counted", type: "select", choices: choices("sample_counted", ["total", "agent"]) }),
  field("sample_seed", { name: "seed", hint: t("sample_seed_hint") }),
];

/** @param {Json} values @returns {Api.Sample} */
function sampleOf({ scorecard, reviewer, size, counted, seed, rating, from, until, ...filter }) {
  const [rating_min = null, rating_max = null] = RATINGS[rating] ?? [];
  return {
    scorecard,
    reviewer,
    size,
    seed,
    is_per_agent: counted === "agent",
    filter: { ...filter, ...period({ from, until }), rating_min, rating_max },
  };
}

/** Says beside the buttons how many conversations the form would draw. @param {ReturnType<typeof showForm>} form */
function addPreview({ element, read }) {
  const outlook = h("p", { class: "sample-outlook", role: "status" });
  const preview = coalesce(async () => {
    if (!element.checkValidity()) return outlook.replaceChildren();
    try {
      const { candidates, drawn } = await call("quality/samples/preview", sampleOf(read()));
      const values = { count: candidates, drawn: number(drawn.length) };
      outlook.textContent = candidates ? t("sample_outlook", values) : t("sample_empty");
    } catch (error) {
      outlook.replaceChildren(h("span", "bad", explain(error)));
    }
  });
  element.querySelector(":scope > .buttons")?.prepend(outlook);
  element.addEventListener("change", preview);
  preview();
}

/** @param {HTMLElement} element @param {Field[]} fields @param {string} back */
function showSampleForm(element, fields, back) {
  let confirmation = "";

  /** @param {Json} values */
  async function action(values) {
    const { reviews, seed } = await call("quality/samples/draw", sampleOf(values));
    if (!reviews.length) throw new Error(t("sample_empty"));
    confirmation = t("sample_drawn", { count: reviews.length, seed });
  }

  const values = { from: daysAgo(USUAL_DAYS - 1), until: daysAgo(0), size: USUAL_SIZE };
  const onSaved = () => returnAfterSave(element, back, confirmation);
  addPreview(showForm(element, { fields, values, verb: t("sample_create"), action }, { onSaved, cancelAddress: back }));
}

/** @param {HTMLElement} element @param {string} back the address of the list that the user came from */
export async function showSample(element, back) {
  element.classList.add("quality-sample");
  element.append(itemHeading(t("sample_draw"), back));
  try {
    showSampleForm(element, [...(await sampleFields()), ...sizeFields()], back);
  } catch (error) {
    // For example, every scorecard is archived. The way back stays on the page.
    element.append(empty("warning", explain(error)));
  }
}
