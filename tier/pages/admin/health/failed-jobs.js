// Jobs that keep failing or were given up, with their remedies.

import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { dateTime, moment, t, word } from "../../lib/text.js";
import { attempt, button, empty, iconButton, table, toast } from "../../lib/ui.js";
import { nameOf } from "../../shell/labels.js";
import { has } from "../../shell/rights.js";
import { call, directory, unlessTemporary, url } from "../../shell/session.js";
import { sectionLink } from "../navigation.js";
import { touchpointErrorTexts } from "./error-texts.js";
import { restoreNotice } from "./restore-notice.js";

const REFRESH_MS = 5000;

/** Messages that are late without a failure wait for their rate limit. @param {Api.Trouble} trouble */
const reasonOf = ({ cause, lane }) => cause || (lane === "provider" ? "backlog" : "");

/** @param {Api.Trouble | Api.Failure} one */
const touchpoint = ({ destination }) =>
  [...directory.touchpoints, directory.domain].find(({ id }) => id === destination)?.name ?? destination;

/** @param {Api.Trouble | Api.Failure} one */
const cause = ({ cause, detail }) =>
  cause ? [h("div", {}, word("cause", cause)), h("small", { lang: "en" }, detail)] : t("cause_waiting");

/** @param {Summary | undefined} one */
function customer(one) {
  if (!one) return "–";
  return has("conversations.view") ? h("a", { href: url(`/history/${one.id}`) }, nameOf(one)) : nameOf(one);
}

/** @param {number} count @param {string} look */
const counted = (count, look) => (count ? h("span", `tag ${look}`, count) : "–");

/** @param {HTMLElement} element */
export async function failures(element) {
  const results = element.appendChild(h("div", "stack"));
  const [touchpoints, broken] = await Promise.all([
    call("entrances"),
    import("../../references/broken.js").then(({ brokenReferences }) => brokenReferences()),
  ]);
  const configs = new Map(touchpoints.map((one) => [one.touchpoint, one]));
  if (broken) results.after(broken);
  let before = "";

  /** @param {Partial<Api.Jobs>} selection */
  async function retry(selection) {
    toast(t("retried", await call("failures/retry", selection)));
    await load();
  }

  /** @param {Partial<Api.Jobs>} selection @param {number} count */
  async function dismiss(selection, count) {
    const action = () => call("failures/dismiss", selection);
    await ask(t("dismiss_failures"), {
      text: t("dismiss_text", { count }),
      verb: t("dismiss_failures"),
      danger: true,
      action,
    });
    await load();
  }

  /** @param {Partial<Api.Jobs>} selection @param {number} givenUp */
  const controls = (selection, givenUp) => [
    button(t("retry_jobs"), () => retry(selection)),
    givenUp > 0 && iconButton("bin", t("dismiss_failures"), () => dismiss(selection, givenUp)),
  ];

  /** @param {Api.Trouble[]} troubles */
  const byTouchpoint = (troubles) =>
    table(
      t("failures"),
      troubles.map((one) => ({ ...one, id: `${one.lane} ${one.destination}` })),
      [
        [
          t("touchpoint"),
          (one) => [
            h("div", {}, sectionLink(one.lane === "rule" ? "rules" : "touchpoints", touchpoint(one))),
            h("small", {}, word("lane", one.lane)),
          ],
        ],
        [t("late"), (one) => counted(one.late, "warm")],
        [t("given_up"), (one) => counted(one.given_up, "bad")],
        [t("since"), (one) => moment(one.since)],
        [t("cause"), cause, "prose"],
        [t("remedy"), (one) => touchpointErrorTexts(configs.get(one.destination)).remedy(reasonOf(one)), "prose"],
        [t("actions"), (one) => controls({ touchpoint: one.destination }, one.given_up), "controls"],
      ],
    );

  /** @param {Api.Failures} failures */
  const oneByOne = ({ rows, conversations }) =>
    table(t("given_up"), rows, [
      [t("contact"), ({ subject }) => customer(conversations.find(({ id }) => id === subject))],
      [t("made_at"), (one) => dateTime(one.failed_at)],
      [t("touchpoint"), touchpoint],
      [t("attempts"), (one) => one.attempts],
      [t("cause"), cause, "prose"],
      [t("actions"), (one) => controls({ id: one.id }, 1), "controls"],
    ]);

  /** @param {string} position */
  async function turn(position) {
    before = position;
    await load();
    element.scrollIntoView();
  }

  /** @returns {Promise<void>} */
  async function load() {
    const found = await call("failures", { before });
    const { troubles, connections, rows, next, restore } = found;
    if (before && !rows.length) return turn("");
    const ofRules =
      connections.length > 0 &&
      (await (await import("../connections/failing-connections.js")).failingConnections(connections));
    patch(
      results,
      restore && restoreNotice(restore, load),
      troubles.length ? byTouchpoint(troubles) : !ofRules && !broken && empty("check", t("no_failures")),
      ofRules,
      rows.length > 0 && [h("h2", {}, t("given_up")), oneByOne(found)],
      h(
        "div",
        "buttons",
        before && button(t("first_page"), () => turn("")),
        next && button(t("next_page"), () => turn(next)),
      ),
    );
  }

  await load();
  const timer = setInterval(
    () => (results.isConnected ? attempt(() => load().catch(unlessTemporary)) : clearInterval(timer)),
    REFRESH_MS,
  );
}
