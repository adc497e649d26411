// A searchable list of the screen's actions, the other screens, and the cases and customers that match what is typed.

import "../desk/load-styles.js";
import { callOffer } from "../calls/call-offer.js";
import { pick } from "../lib/dialog.js";
import { fold } from "../lib/folding.js";
import { t } from "../lib/text.js";
import { caseUrl } from "./case-labels.js";
import { nameOf } from "./labels.js";
import { call, navigate, url } from "./session.js";

/** @typedef {import("../lib/pick-list.js").Option<() => unknown>} Command */

const CASE_NUMBER = /^#?\s*(\d{1,15})$/;

const SEARCHED_LENGTH_MIN = 3;
const CUSTOMERS_MAX = 5;

/** @param {Element} control */
const labelOf = (control) => (control.ariaLabel ?? control.textContent ?? "").trim();

/** The visible buttons that have a shortcut. @returns {Command[]} */
function actions() {
  const buttons = [...document.querySelectorAll("button")].filter(
    (one) => one.ariaKeyShortcuts && !one.disabled && one.checkVisibility(),
  );
  return buttons.map((control) => {
    const label = labelOf(control);
    function press() {
      // The screen keeps changing behind the menu, and may have given the button another job.
      if (!control.isConnected || labelOf(control) !== label) throw new Error(t("command_gone"));
      control.click();
    }
    return { heading: t("actions"), label, detail: control.ariaKeyShortcuts ?? "", value: press };
  });
}

/** @param {string} label @param {string} href @returns {Command} */
const goTo = (label, href) => ({ heading: t("command_go_to"), label, detail: "", value: () => navigate(href) });

/** @param {string} typed @returns {Promise<Command[]>} */
async function customers(typed) {
  /** @type {Match[]} */
  const found = await call("contacts/search", { query: typed });
  return found.slice(0, CUSTOMERS_MAX).map(({ contact }) => ({
    ...goTo(nameOf(contact), url(`/contacts/${contact.id}`)),
    heading: t("contacts"),
  }));
}

/** @param {{name: string, label: string, href: string}[]} screens those that the user may open */
export async function openCommandMenu(screens) {
  const commands = [...actions(), ...screens.map(({ label, href }) => goTo(label, href))];
  const opens = (/** @type {string} */ screen) => screens.some(({ name }) => name === screen);

  /** @param {string} query */
  async function search(query) {
    const typed = query.trim();
    const offer = callOffer(typed);
    const calls = offer ? [{ heading: t("actions"), label: offer.label, detail: "", value: offer.open }] : [];
    const number = typed.match(CASE_NUMBER)?.[1];
    if (number && opens("cases")) return [goTo(t("command_case", { number }), caseUrl(Number(number))), ...calls];
    const found = commands.filter(({ label }) => fold(label).includes(fold(typed)));
    // A command must not wait for the server.
    if (found.length || typed.length < SEARCHED_LENGTH_MIN) return found;
    const inCases = goTo(t("command_search_cases", { text: typed }), url("/cases", { view: "all", search: typed }));
    return [...(opens("contacts") ? await customers(typed) : []), ...calls, ...(opens("cases") ? [inCases] : [])];
  }

  const command = await pick(t("command_menu"), search);
  await command?.();
}
