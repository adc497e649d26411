// Finds steps and unused names in a flow. This module needs no browser.

/** @param {Flow} flow @param {string} name */
export const stepOf = (flow, name) => flow.steps.find((step) => step.name === name);

/** The name of the step that an exit leads to, or nothing. @param {Step} step @param {string | undefined} exit */
export const nextOf = (step, exit = "") => (Object.hasOwn(step.exits, exit) && step.exits[exit]) || "";

/** The preferred name, or else that name with the first free number. @param {string} wish @param {string[]} taken */
export function freeName(wish, taken) {
  let name = wish;
  for (let number = 2; taken.includes(name); number++) name = `${wish} ${number}`;
  return name;
}
