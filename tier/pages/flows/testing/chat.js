// The test chat. It builds a test case, whose inputs the server runs again after each change.

import { focus, h, patch } from "../../lib/dom.js";
import { richCards } from "../../lib/messages/rich-cards.js";
import { coalesce } from "../../lib/net.js";
import { attempt, button, facts } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { writeValue } from "../controls.js";
import { currentStep } from "../diagram/drawing.js";
import { languageName } from "../languages/names.js";
import { languagesOf } from "../languages/translations.js";
import { stepOf } from "../model.js";
import { actionLine, hasId } from "../steps/action.js";
import { linkLine } from "../steps/send-link.js";
import { spokenLine } from "../steps/speech.js";
import { outcomeText, t, word } from "../texts.js";
import { saveAsCase } from "./cases.js";
import { isCall, newSeed, testSettings, withLanguage } from "./settings.js";
import { simulateReply, simulateResponse } from "./simulated-results.js";

/** The number of a ticket or a case in the test chat. */
const SAMPLE_ID = "12345";
const CHANNELS_WITHOUT_PICTURES = ["sms", "email"];

/** An input in words. @param {Api.FlowInput} input */
export function inputText(input) {
  if (typeof input === "string") return word("input", input);
  if ("says" in input) return input.says;
  if ("keys" in input) return t("input.keys", input);
  if ("response" in input) return t("input.response", input.response);
  if ("bot" in input) return t("input.bot", { next: word("bot_next", input.bot.next) });
  if ("failure" in input) return t("input.failure", { cause: input.failure });
  return word("input", Object.keys(input)[0]);
}

/** @param {Api.FlowCard[]} cards @param {string} channel */
function cardLines(cards, channel) {
  if (!CHANNELS_WITHOUT_PICTURES.includes(channel)) return h("div", "message", richCards(cards));
  const texts = cards.map(({ title, text, link, label }) =>
    [title, text, link && `${label}: ${link}`].filter(Boolean).join("\n"),
  );
  const text = texts.filter(Boolean).join("\n\n");
  return [
    text && h("div", "message", h("div", "bubble", text)),
    cards.some(({ picture }) => picture) && h("p", "event", t("picture_left_out")),
  ];
}

/** @param {FlowEditor} editor @param {Api.FlowLine} line */
function lineOf(editor, line) {
  if ("action" in line) return actionLine(editor, line.action);
  if ("link" in line) return linkLine(line.link);
  if ("spoken" in line) return spokenLine(line.spoken);
  if ("speech" in line) {
    const { bot, text, cards } = line.speech;
    if (cards) return cardLines(cards, editor.sample.facts.channel);
    return h("div", "message", bot && h("div", "by", `${bot} · ${t("author.bot")}`), h("div", "bubble", text));
  }
  const isSaid = typeof line.input === "object" && ("says" in line.input || "keys" in line.input);
  const text = inputText(line.input);
  return isSaid ? h("div", "message own", h("div", "bubble", text)) : h("p", "event", text);
}

/** @param {Api.FlowFacts} facts */
const callText = ({ data }) => (data.caller ? t("call_from", data) : t("call_withheld"));

/** @param {Api.FlowTrial} trial */
function remarks({ path, outcome, awaited, place, mismatches }) {
  const errors = path.filter(({ cause }) => cause).map(({ step, cause }) => h("p", "event bad", `${step}: ${cause}`));
  return [
    errors,
    mismatches.some(({ code }) => code === "input") && h("p", "event", t("inputs_left_over")),
    outcome && h("p", "event", h("strong", {}, outcomeText(outcome))),
    awaited && awaited !== "customer" && h("p", "event", `${place.step}: ${word("awaited", awaited)}`),
  ];
}

/** @param {FlowEditor} editor @returns {FlowPanel} */
export function chatPanel(editor) {
  const { draft } = editor;
  const head = h("div", "bar");
  const log = h("div", { class: "talk", role: "log", "aria-label": t("messages"), tabindex: 0 });
  const moves = h("div", "moves");
  const input = h("input", { "aria-label": t("write_as_customer"), placeholder: t("write_as_customer") });
  const foot = h("div", "chat-foot");
  /** @type {Flow | undefined} */
  let triedFlow;
  let isLive = false;
  /** The number of the sample's inputs that its last run has taken, if some did not fit. @type {number | undefined} */
  let fitting;

  const run = coalesce(async () => {
    const { sample } = editor;
    const request = { flow: draft.flow, case: sample, is_live: isLive };
    isLive = false;
    // A call starts without a message.
    const answer = sample.inputs.length || isCall(sample.facts) ? await call("flows/try", request) : undefined;
    if (editor.sample !== sample || !element.isConnected) return;
    const unfit = answer?.trial.mismatches.find((mismatch) => mismatch.code === "input");
    fitting = unfit && unfit.number - 1;
    editor.sample = answer?.case ?? sample;
    editor.trial = answer?.trial;
    editor.render();
    log.scrollTop = log.scrollHeight;
    if (answer) editor.graph.reveal(currentStep(draft.flow, answer.trial));
  });

  const inputs = () => editor.sample.inputs.slice(0, fitting);

  /** @param {Api.FlowInput[]} all */
  function runWith(all) {
    editor.sample = { ...editor.sample, inputs: all };
    fitting = undefined;
    (form.hidden ? log : input).focus();
    return run();
  }

  /** @param {Api.FlowInput} one */
  const give = (one) => runWith([...inputs(), one]);

  /** @param {Api.FlowInput[]} first */
  function restart(first = []) {
    editor.sample = { ...editor.sample, name: "", facts: { ...editor.sample.facts, seed: newSeed() } };
    return runWith(first);
  }

  function callForReal() {
    isLive = true;
    return runWith(inputs());
  }

  /** @param {Api.FlowTrial} trial */
  function movesOf({ awaited, lines, place, outcome }) {
    const runOut = button(t("run_out"), () => give("timeout"), { look: "quiet" });
    const fail = button(t("let_fail"), () => give({ failure: t("simulated_failure") }));
    if (outcome?.ending === "link_sent" || outcome?.ending === "callback") return [fail];
    if (awaited === "keys") return [button(t("press_nothing"), () => give("timeout"), { look: "quiet" })];
    if (awaited === "agent") return [button(t("agent_takes"), () => give("taken")), runOut];
    if (awaited === "forward")
      return [
        button(t("let_succeed"), () => give({ done: "" })),
        button(t("let_be_busy"), () => give("busy")),
        button(t("let_refuse"), () => give({ refused: t("simulated_failure") })),
        runOut,
      ];
    if (awaited === "action") {
      const last = lines.findLast((line) => "action" in line);
      const done = last && hasId(last.action) ? SAMPLE_ID : "";
      return [button(t("let_succeed"), () => give({ done })), fail, runOut];
    }
    if (awaited === "response" || awaited === "bot") {
      const step = place.flow ? undefined : stepOf(draft.flow, place.step);
      const simulate = async () => {
        const result = await (awaited === "bot" ? simulateReply() : simulateResponse(step));
        if (result) await give(result);
      };
      return [button(t("call_for_real"), callForReal), button(t("simulate_result"), simulate), fail];
    }
    if (awaited !== "customer") return [];
    const spoken = lines.slice(lines.findLastIndex((line) => "input" in line) + 1);
    const speeches = spoken.flatMap((line) => ("speech" in line ? [line.speech] : []));
    const offered = speeches.findLast(({ choices }) => choices.length)?.choices ?? [];
    const labels = [...offered, speeches.at(-1)?.person ?? ""].filter(Boolean);
    return [labels.map((says) => button(says, () => give({ says }), { look: "choice" })), runOut];
  }

  function languageSelect() {
    const chosen = editor.sample.facts.language ?? "";
    const codes = [...new Set(["", ...languagesOf(draft.flow.steps), chosen])];
    const options = codes.map((code) => h("option", { value: code }, code ? languageName(code) : t("main_texts")));
    /** @param {Event} event */
    function onchange({ target }) {
      editor.sample = withLanguage(editor.sample, /** @type {HTMLSelectElement} */ (target).value);
      attempt(run);
    }
    return codes.length > 1 && h("select", { "aria-label": t("customer_language"), value: chosen, onchange }, options);
  }

  function showSettings() {
    const settings = testSettings(editor);
    element.replaceWith(settings);
    focus(settings.querySelector("select"));
  }

  function refresh() {
    const { trial, sample } = editor;
    const variables = Object.entries(trial?.variables ?? {}).map(([name, value]) => [name, writeValue(value)]);
    const values = /** @type {[string, string][]} */ ([...variables, ...Object.entries(trial?.properties ?? {})]);
    const about = [sample.name, word("channel", sample.facts.channel), sample.facts.contact.name];
    const isHidden = isCall(sample.facts) && trial?.awaited !== "keys";
    if (isHidden && form.contains(document.activeElement)) log.focus();
    form.hidden = isHidden;
    input.placeholder = t(isCall(sample.facts) ? "press_as_caller" : "write_as_customer");
    input.ariaLabel = input.placeholder;
    patch(
      head,
      button(t("test_settings"), showSettings),
      languageSelect(),
      h("small", "clip grow", about.filter(Boolean).join(" · ")),
      trial &&
        sample.inputs.length > 0 &&
        button(t("take_back"), () => runWith(inputs().slice(0, -1)), { icon: "back", look: "quiet" }),
    );
    patch(
      log,
      isCall(sample.facts) && h("p", "event", callText(sample.facts)),
      trial ? [trial.lines.map((line) => lineOf(editor, line)), remarks(trial)] : h("p", "none", t("chat_hint")),
    );
    patch(moves, trial && movesOf(trial));
    patch(
      foot,
      values.some(([, value]) => value) &&
        h("section", { "aria-label": t("run_variables"), tabindex: 0 }, facts(values)),
      trial &&
        h(
          "div",
          "buttons",
          button(t("start_again"), restart),
          button(t("save_as_case"), () => saveAsCase(editor, { ...sample, inputs: inputs() }, trial)),
        ),
    );
    if (triedFlow === draft.flow) return;
    triedFlow = draft.flow;
    attempt(run);
  }

  /** After the end, a message starts the next conversation. @param {SubmitEvent} event */
  function onsubmit(event) {
    event.preventDefault();
    const says = input.value.trim();
    if (!says) return;
    input.value = "";
    if (isCall(editor.sample.facts)) attempt(() => give({ keys: says.replace(/\s/g, "") }));
    else attempt(() => (editor.trial?.outcome ? restart([{ says }]) : give({ says })));
  }

  const form = h("form", { class: "bar", onsubmit }, input, h("button", "primary", t("send")));
  const element = h("div", "test-chat", head, log, moves, form, foot);
  return { element, refresh, first: () => (form.hidden ? log : input) };
}
