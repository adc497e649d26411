// An agent with a conversation, for the tests of the help at the desk.

import { randomUUID } from "node:crypto";
import { automatic } from "../harness/browser/desk.js";
import { until } from "../harness/processes.js";

export const REFUNDS = {
  title: "Refunds",
  body: "A refund takes 5 days. It goes back to the card that you paid with.",
};
export const QUESTION = "How long does a refund take?";

/** Returns a function that brings a new customer to the same agent. */
export async function assistedAgent(firm) {
  const agent = await firm.agent("Ana");
  const desk = await agent.desk();
  const app = await firm.app({}, automatic(firm.support));

  return async (text = QUESTION) => {
    const name = randomUUID();
    await app.begin(name, text);
    const { id, root, routing } = await until(() => desk.work.find((one) => one.name === name));
    const messages = () => desk.threads.find((one) => one.id === id).messages;
    const { number } = await until(() => messages().find((one) => one.text === text));
    const request = { id, conversation: id, number, language: "en" };
    return {
      id,
      root,
      messages,
      ask: (endpoint, more, user = agent) => user.call(`knowledge/desk/${endpoint}`, { ...request, ...more }),
      say: (text, more) => desk.say(id, text, more),
      redact: (more) => agent.call("conversations/redact", { conversation: id, number, ...more }),
      async end() {
        await desk.command("EndContact", { conversation: routing });
        await desk.command("Complete", { conversation: routing });
        await firm.settle();
      },
    };
  };
}
