// One agent with room for many conversations of SMS, WhatsApp and Messenger.

import { randomUUID } from "node:crypto";
import { until } from "../processes.js";
import { digits, newNumber } from "./mock-provider.js";

/** The settings of its company need these. */
export const WEIGHTS = ["SMS", "WHATSAPP", "MESSENGER"].map((name) => ({ channel: `CHANNEL_${name}`, points: 1 }));
const CUSTOMERS = { twilio: newNumber, whatsapp: () => ({ number: newNumber() }), messenger: digits };

export async function messagingCompany(firm) {
  const agent = await firm.agent("Ana");
  const desk = await agent.desk();
  const threadWith = (text) => desk.threads.find(({ messages }) => messages.some((one) => one.text === text));

  /** A new customer writes to a line, optionally at an earlier time, and the agent gets the conversation. */
  async function talk(line, { customer = CUSTOMERS[line.entrance.connector](), at } = {}) {
    const greeting = randomUUID();
    await line.write(customer, greeting, at);
    const thread = await until(() => threadWith(greeting)?.summary?.owner && threadWith(greeting));
    const message = (wanted) => until(() => thread.messages.find(wanted));
    const hasOutcome = (delivery) => delivery && (delivery.cause || delivery.state !== "queued");
    return {
      customer,
      thread,
      message,
      /** Returns the delivery after the first attempt. */
      async answer(text, more) {
        const { number } = await desk.say(thread.id, text, more);
        return (await message((one) => one.number === number && hasOutcome(one.delivery))).delivery;
      },
    };
  }

  return {
    ...{ firm, agent, desk, talk },
    test: ({ touchpoint }, more) => firm.admin.call("entrances/test", { touchpoint, ...more }),
    log: ({ touchpoint }) => firm.admin.call("entrances/log", { touchpoint }),
    /** The causes of a line's present failures. */
    failures: async ({ touchpoint }) =>
      (await firm.admin.call("entrances/health")).flatMap((one) => (one.touchpoint === touchpoint && one.cause) || []),
  };
}
