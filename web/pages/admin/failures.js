// Jobs that keep failing or were given up, with their remedies.

import { ask } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { dateTime, moment, t, word } from "../lib/text.js";
import { attempt, button, empty, iconButton, table, toast } from "../lib/ui.js";
import { call, directory, unlessPassing, url } from "../shell/session.js";

const REFRESH_MS = 5000;

/** @param {Api.Trouble | Api.Failure} one */
const touchpoint = ({ destination }) => directory.touchpoints.find(({ id }) => id === destination)?.name ?? destination;

/** @param {Api.Trouble | Api.Failure} one */
const cause = ({ cause, detail }) =>
  cause ? [h("div", {}, word("cause", cause)), h("small", { lang: "en" }, detail)] : t("cause_waiting");

/** @param {number} count @param {string} look */
const counted = (count, look) => (count ? h("span", `tag ${look}`, count) : "–");

/** @param {HTMLElement} element */
export async function failures(element) {
  const results = element.appendChild(h("div", "stack"));
  let before = "";

  /** @param {Partial<Api.Jobs>} selection */
  async function retry(selection) {
    toast(t("retried", await call("failures/retry", selection)));
    await load();
  }

  /** @param {Partial<Api.Jobs>} selection @param {number} count */
  async function dismiss(selection, count) {
    const action = () => call("failures/dismiss", selection);
    await ask(t("dismiss_failures"), { text: t("dismiss_text", { count }), verb: t("delete"), danger: true, action });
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
        [t("touchpoint"), (one) => [h("div", {}, touchpoint(one)), h("small", {}, word("lane", one.lane))]],
        [t("late"), (one) => counted(one.late, "warm")],
        [t("given_up"), (one) => counted(one.given_up, "bad")],
        [t("since"), (one) => moment(one.since)],
        [t("cause"), cause],
        [t("remedy"), (one) => word("remedy", one.cause, "")],
        [t("actions"), (one) => controls({ touchpoint: one.destination }, one.given_up), "controls"],
      ],
    );

  /** @param {Api.Failure[]} rows */
  const oneByOne = (rows) =>
    table(t("given_up"), rows, [
      [t("made_at"), (one) => h("a", { href: url(`/history/${one.subject}`) }, dateTime(one.failed_at))],
      [t("touchpoint"), touchpoint],
      [t("attempts"), (one) => one.attempts],
      [t("cause"), cause],
      [t("actions"), (one) => controls({ id: one.id }, 1), "controls"],
    ]);

  async function load(position = before) {
    before = position;
    const { troubles, rows, next } = await call("failures", { before });
    patch(
      results,
      troubles.length ? byTouchpoint(troubles) : empty("check", t("no_failures")),
      rows.length > 0 && [h("h2", {}, t("given_up")), oneByOne(rows)],
      h(
        "div",
        "buttons",
        before && button(t("first_page"), () => load("")),
        next && button(t("next_page"), () => load(next)),
      ),
    );
  }

  await load();
  const timer = setInterval(
    () => (results.isConnected ? attempt(() => load().catch(unlessPassing)) : clearInterval(timer)),
    REFRESH_MS,
  );
}
