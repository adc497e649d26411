// The flows to start from, in the user's language and with the workspace's queues. The server fills in the defaults.

import { sendersOf, targetsOf } from "./steps/send-link.js";
import { SAMPLE_CALLER } from "./testing/settings.js";
import { t } from "./texts.js";

const MENU_CHOICES = 3;
/** Carriers end an unanswered call after one to three minutes. */
const RINGING_S = 50;
/** A choice is an exit, whose name is short and none of the question's own. */
const isLabel = (/** @type {string} */ name) =>
  name.length <= 60 && !["answered", "invalid", "timeout", "error"].includes(name);

const hello = () => ({ says: t("starter.hello") });

/** The steps that both menus have during opening hours. @param {string[]} queues @param {{text: string, retry?: string}} texts */
function choiceOfQueue(queues, texts) {
  const [hours, question, closed, anyone] = /** @type {const} */ (["hours", "menu", "closed", "anyone"]).map((name) =>
    t(`starter.${name}`),
  );
  const offered = queues.filter(isLabel).slice(0, MENU_CHOICES);
  const other = t("starter.other");
  const toQueue = (/** @type {string} */ queue) => t("starter.to_queue", { queue });
  const ways = Object.fromEntries(offered.map((queue) => [queue, toQueue(queue)]));
  return {
    start: hours,
    closed,
    steps: [
      { name: hours, kind: "hours", queue: queues[0], exits: { open: question, closed } },
      {
        name: question,
        kind: "question",
        ...texts,
        expects: "choice",
        choices: [...new Set([...offered, other])],
        variable: t("starter.topic"),
        timeout_s: 0,
        exits: { [other]: anyone, ...ways, invalid: anyone, timeout: anyone },
      },
      ...offered.map((queue) => ({ name: toQueue(queue), kind: "assign", queues: [queue] })),
      { name: anyone, kind: "assign" },
    ],
    firstChoice: offered[0] ?? other,
    choiceCase: {
      name: t("starter.case_choice"),
      expect: { step: offered.length ? toQueue(offered[0]) : anyone, ending: "assigned" },
    },
    closedCase: { name: t("starter.case_closed"), figures: { queues: { [queues[0]]: { open: false } } } },
  };
}

/** @param {FlowNames} names */
function menu({ queues }) {
  const texts = { text: t("starter.menu_text"), retry: t("starter.menu_retry") };
  const { start, closed, steps, firstChoice, choiceCase, closedCase } = choiceOfQueue(queues, texts);
  const inbox = t("starter.inbox");
  return {
    start,
    steps: [
      ...steps,
      { name: closed, kind: "message", text: t("starter.closed_text"), exits: { next: inbox } },
      { name: inbox, kind: "assign", accept: "inbox" },
    ],
    cases: [
      { ...choiceCase, inputs: [hello(), { says: firstChoice }] },
      { ...closedCase, inputs: [hello()], expect: { step: inbox, ending: "assigned" } },
    ],
  };
}

/** @param {FlowNames} names */
function phoneMenu({ queues }) {
  const { start, closed, steps, choiceCase, closedCase } = choiceOfQueue(queues, {
    text: t("starter.phone_menu_text"),
  });
  const facts = { channel: "voice", has_audio: true };
  return {
    start,
    steps: [...steps, { name: closed, kind: "voicemail", text: t("starter.closed_voicemail_text") }],
    cases: [
      { ...choiceCase, facts, inputs: [{ keys: "1" }] },
      { ...closedCase, facts, expect: { step: closed, ending: "voicemail" } },
    ],
  };
}

/** @param {FlowNames} names */
function botFirst({ bots }) {
  const [bot, handOver, anyone, goodbye] = /** @type {const} */ (["bot", "hand_over", "anyone", "goodbye"]).map(
    (name) => t(`starter.${name}`),
  );
  const person = t("talk_to_person");
  const exits = { solved: goodbye, hand_over: handOver, silence: goodbye, error: handOver };
  const reply = { bot: { messages: [{ text: t("starter.bot_text") }] } };
  return {
    start: bot,
    steps: [
      { name: bot, kind: "bot", bot: bots[0] ?? "", person, timeout_s: 0, exits },
      { name: handOver, kind: "message", text: t("starter.hand_over_text"), exits: { next: anyone } },
      { name: anyone, kind: "assign" },
      { name: goodbye, kind: "close", text: t("starter.goodbye_text") },
    ],
    cases: [
      {
        name: t("starter.case_person"),
        inputs: [hello(), reply, { says: person }],
        expect: { step: anyone, ending: "assigned" },
      },
    ],
  };
}

function orderLookUp() {
  const [number, lookUp, tell, unknown, anyone, goodbye] = /** @type {const} */ ([
    "number",
    "look_up",
    "tell",
    "unknown",
    "anyone",
    "goodbye",
  ]).map((name) => t(`starter.${name}`));
  const [order, state, yes, no] = [t("starter.order"), t("starter.state"), t("yes"), t("no")];
  const response = { status: 200, body: { state: t("starter.shipped") } };
  return {
    start: number,
    steps: [
      {
        name: number,
        kind: "question",
        text: t("starter.number_text"),
        expects: "code",
        variable: order,
        apologises: true,
        timeout_s: 0,
        exits: { answered: lookUp, invalid: anyone, timeout: anyone },
      },
      {
        name: lookUp,
        kind: "look_up",
        address: `https://shop.example/orders/{vars.${order}}`,
        save: { [state]: "state" },
        exits: { found: tell, refused: unknown, error: anyone },
      },
      {
        name: tell,
        kind: "question",
        text: t("starter.tell_text"),
        expects: "choice",
        choices: [yes, no],
        apologises: true,
        timeout_s: 0,
        exits: { [yes]: anyone, [no]: goodbye, invalid: anyone, timeout: goodbye },
      },
      { name: unknown, kind: "message", text: t("starter.unknown_text"), exits: { next: anyone } },
      { name: anyone, kind: "assign" },
      { name: goodbye, kind: "close", text: t("starter.goodbye_text") },
    ],
    cases: [
      {
        name: t("starter.case_order"),
        inputs: [hello(), { says: "A-1042" }, { response }, { says: no }],
        expect: { step: goodbye, ending: "closed", says: [response.body.state] },
      },
    ],
  };
}

/** @param {FlowNames} names */
function insteadOfWaiting(names) {
  const [hours, wait, callback, link, waitOn, hangUp] = /** @type {const} */ ([
    "hours",
    "wait",
    "callback",
    "link",
    "wait_on",
    "hang_up",
  ]).map((name) => t(`starter.${name}`));
  const [[queue], [sender], targets] = [names.queues, sendersOf(names), targetsOf(names)];
  const target = targets.find(({ service }) => service === "link") ?? targets.at(0);
  const text = t("starter.closed_link_text");
  /** @param {string} caller */
  const callFrom = (caller) => ({ channel: "voice", data: { caller } });
  return {
    start: hours,
    steps: [
      { name: hours, kind: "hours", queue, exits: { open: wait, closed: link } },
      { name: wait, kind: "assign", wait_s: RINGING_S, exits: { timeout: callback } },
      { name: callback, kind: "callback", exits: { error: waitOn } },
      { name: waitOn, kind: "assign" },
      {
        name: link,
        kind: "send_link",
        sender: sender?.name,
        text,
        leads_to: target?.name,
        page: target?.page,
        exits: { error: hangUp },
      },
      { name: hangUp, kind: "close" },
    ],
    cases: [
      {
        name: t("starter.case_callback"),
        facts: callFrom(SAMPLE_CALLER),
        inputs: ["timeout"],
        expect: { step: callback, ending: "callback" },
      },
      { name: t("starter.case_withheld"), facts: callFrom(""), inputs: ["timeout"], expect: { step: waitOn } },
      {
        name: t("starter.case_closed"),
        facts: callFrom(SAMPLE_CALLER),
        figures: { queues: { [queue]: { open: false } } },
        expect: { step: link, ending: "link_sent" },
      },
    ],
  };
}

/** @type {Record<string, (names: FlowNames) => Json>} */
export const STARTERS = {
  nothing: () => ({}),
  menu,
  bot: botFirst,
  order: orderLookUp,
  phone_menu: phoneMenu,
  call: insteadOfWaiting,
};
