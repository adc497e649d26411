// A connected call on a line that carries audio, and the people who can be added to it.

import { company, socket } from "../company.js";
import { assignment, withOrganisation } from "../organisation.js";
import { until } from "../processes.js";
import { agentAt, audioLine, callsOf, hasCalls, PATIENT, ringing, settles, silentDesk } from "./company.js";
import { phone } from "./phones.js";

/** Rosa is the customer. */
export async function startPhones() {
  const numbers = ["201", "202", "203", "+34600111222", "+34600999888"];
  const [ana, ben, sara, rosa, outside] = await Promise.all(numbers.map((number) => phone(number)));
  return { ana, ben, sara, rosa, outside };
}

/** Each phone hears all the others, and nothing else. */
export const allHearEachOther = (...phones) =>
  Promise.all(phones.map((one) => one.hearsOnly(...phones.filter((other) => other !== one))));

/** Ana talks to Rosa, and Ben is free. `openDesk` opens Ana's desk. */
export async function connectedCall(account, pbx, phones, { openDesk = silentDesk } = {}) {
  const firm = withOrganisation(account, await company(account, PATIENT));
  const line = await audioLine(firm, pbx, { mode: ringing(firm.billing) });

  async function hire(name, phone, open = silentDesk) {
    const agent = await agentAt(firm, name, phone.number, [firm.billing]);
    return { ...agent, phone, openDesk: await open(agent) };
  }

  const ana = await hire("Ana", phones.ana, openDesk);
  phones.rosa.dial(line.user);
  await phones.ana.answer();
  await hasCalls(firm, "talking");
  const isOwnedBy = ({ agent }) => settles(async () => (await callsOf(firm))[0].owner, agent);
  await isOwnedBy(ana);
  const ben = await hire("Ben", phones.ben);
  const [{ id: conversation }] = await callsOf(firm);
  const act = (user, name, input) => user.call(name, { conversation, ...input });

  /** Ana consults a colleague, or a phone without an agent. It returns the guest's id after the answer. */
  async function consult({ agent, phone }) {
    await act(ana, "conferences/invite", agent ? { agent } : { number: phone.number });
    await phone.answer();
    return until(async () => {
      const latest = (await ana.call("conferences/own")).guests.at(-1);
      return latest.has_answered && latest.id;
    });
  }

  async function supervisor(role = assignment("supervisor", "queues", firm.billing)) {
    const sara = await firm.person("Sara", role);
    await sara.call("phones/save", { phone: phones.sara.number });
    return sara;
  }

  /** The timeline's events about guests and transfers, each with its name. */
  async function events() {
    const messages = await timeline(account, firm, conversation);
    const shown = messages.filter(({ event = "" }) => /guest|forwarded|transfer/.test(event));
    return shown.map(({ event, name }) => `${event} ${name}`);
  }

  return { firm, line, conversation, ana, ben, hire, supervisor, act, consult, isOwnedBy, events };
}

function timeline({ web, cookie }, { domain }, conversation) {
  return new Promise((resolve) => {
    const greet = () => [{ type: "watch", tag: 1, conversation }];
    const send = socket(`${web}/api/socket?domain=${domain}`, { cookie }, greet, ({ type, messages }) => {
      if (type !== "thread") return;
      send.close();
      resolve(messages);
    });
  });
}
