// Reading a case at the desk and on its page.

import { until } from "../processes.js";

/** The whole thread, with the case's other conversations. */
export const caseThread = (page) => page.getByRole("group", { name: "Messages" });

export const dividers = (page) => caseThread(page).getByRole("heading", { level: 3 });

/** The number in the header of the open conversation. */
export const shownNumber = async (page) => Number((await page.locator(".head .case-number").textContent()).slice(1));

/** Waits until a case is in a state, and returns it. */
export const caseIn = (user, number, state) =>
  until(() => user.call("cases/get", { number }).then((found) => found.state === state && found));

/** Waits until an agent's conversations hold no capacity. */
export const holdsNothing = (agent) => until(async () => (await agent.call("me/load")).load === 0);
