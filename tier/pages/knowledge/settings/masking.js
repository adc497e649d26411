// What is masked before a text goes to a model, with a place to try it.

import { showHeading } from "../../components/item-page.js";
import { returnAfterSave, showForm } from "../../components/page-form.js";
import { h } from "../../lib/dom.js";
import { choices, t, word } from "../../lib/text.js";
import { explain } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { saveSettings } from "./requests.js";

const KINDS = ["iban", "national_id", "email", "phone"];
const TYPING_PAUSE_MS = 250;

/** @param {Api.ModelOverview} overview */
export function maskingCard({ settings }) {
  const { kinds, patterns } = settings.masking;
  const masked = ["card", ...kinds].map((kind) => word("masked_kind", kind));
  if (patterns.length) masked.push(t("masking_pattern_count", { count: patterns.length }));
  return h(
    "section",
    { class: "card", "aria-label": t("masking") },
    h("h2", {}, t("masking")),
    h("p", "muted", t("masking_about")),
    h(
      "ul",
      {},
      masked.map((text) => h("li", {}, text)),
    ),
    h("div", "model-actions", h("a", { class: "button", href: url("/knowledge/settings/masking") }, t("edit"))),
  );
}

/** @param {HTMLElement} element @param {Api.ModelOverview} overview */
export function maskingPage(element, overview) {
  const back = url("/knowledge/settings");
  const output = h("output");
  const preview = h("label", "masking-preview", t("masking_result"), output);
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    text: t("masking_limits"),
    fields: [
      { name: "kinds", label: t("masking_kinds"), type: "several", choices: choices("masked_kind", KINDS) },
      { name: "patterns", label: t("masking_patterns"), hint: t("masking_patterns_hint"), type: "lines" },
      { name: "sample", label: t("masking_sample"), type: "textarea", onlyUnfolds: true },
      { name: "preview", label: "", control: () => ({ element: preview, read() {} }) },
    ],
    values: { ...overview.settings.masking, sample: t("masking_example") },
    action: ({ kinds, patterns }) => saveSettings(overview, { masking: { kinds, patterns } }),
  };
  showHeading(element, t("masking"), back);
  const form = showForm(element, question, { onSaved: () => returnAfterSave(element, back), cancelAddress: back });

  let timer = 0;
  async function showSample() {
    const ownTimer = timer;
    const { kinds, patterns, sample } = form.read();
    const masked = call("knowledge/settings/mask", { rules: { kinds, patterns }, text: sample });
    const content = await masked.then(
      ({ text }) => text,
      (error) => h("span", "model-failure", explain(error)),
    );
    if (ownTimer === timer) output.replaceChildren(content);
  }
  form.element.addEventListener("input", () => {
    clearTimeout(timer);
    timer = window.setTimeout(showSample, TYPING_PAUSE_MS);
  });
  showSample();
}
