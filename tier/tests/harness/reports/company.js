// A company whose agents have worked today, for the tests of reports.

import { company, PASSWORD, signIn, user } from "../company.js";
import { until } from "../processes.js";

const hoursBehind = new Date().getUTCHours() - 12;

/** A zone in which it is about noon, so that no test meets midnight. */
export const NOON_ZONE = `Etc/GMT${hoursBehind < 0 ? "" : "+"}${hoursBehind}`;

/**
 * Ana has handled two conversations in Support, and Ben one in Billing. Sara supervises Billing.
 * `prepare` gets the company and both agents before they work.
 */
export async function companyAtWork(account, prepare) {
  const firm = await company(account);
  const [ana, ben] = [await firm.agent("Ana"), await firm.agent("Ben", [firm.billing])];
  await prepare?.(firm, { ana, ben });

  async function handle(agent, queue, customers) {
    const app = await firm.app({}, { to_queue: { ...firm.offered.to_queue, queues: [queue] } });
    const desk = await agent.desk();
    for (const customer of customers) {
      await app.begin(customer, "Hello");
      const { id, routing } = await until(() => desk.work[0]);
      await desk.say(id, "Done");
      await desk.command("EndContact", { conversation: routing });
      if (queue === firm.support) await desk.command("Complete", { conversation: routing, disposition: "Solved" });
      await until(() => desk.work.length === 0);
    }
  }
  await Promise.all([handle(ana, firm.support, ["Carla", "Diego"]), handle(ben, firm.billing, ["Elena"])]);

  async function person(name, more) {
    const saved = { name, email: `${name.toLowerCase()}@${firm.domain.replace("_", "")}.example`, ...more };
    saved.domains ??= [firm.domain];
    const { id } = await firm.admin.call("users/save", { user: saved, password: PASSWORD });
    const cookie = await signIn(account.web, "password", { email: saved.email, password: PASSWORD });
    return {
      id,
      email: saved.email,
      ...user({ web: account.web, cookie }, firm.domain),
      change: (change) => firm.admin.call("users/save", { user: { ...saved, id, ...change } }),
    };
  }
  const sara = await person("Sara", { role: "supervisor", queues: [firm.billing] });
  return Object.assign(firm, { ana, ben, sara, person });
}
