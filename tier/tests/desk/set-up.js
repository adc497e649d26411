// What the desk's tests start from.

import { randomUUID } from "node:crypto";
import { editor } from "../harness/browser/chromium.js";
import { arrive, automatic, MINE } from "../harness/browser/desk.js";
import { company, socket } from "../harness/company.js";
import { until } from "../harness/processes.js";

/** A visitor with a socket, and without a browser. */
export async function visit(chat) {
  const visitor = Object.assign(await chat.visitor(), { messages: [], signs: 0 });
  visitor.write = (text, more) => visitor.call("send", { id: randomUUID(), text, ...more });
  visitor.connect = () =>
    socket(
      `${chat.url}/socket`,
      {},
      () => [{ ticket: visitor.ticket }],
      ({ type, anew, messages = [] }) => {
        visitor.messages = [...(anew ? [] : visitor.messages), ...messages];
        if (type === "typing") visitor.signs++;
      },
    );
  visitor.send = visitor.connect();
  visitor.hears = (event) => until(() => visitor.messages.find((message) => message.event === event));
  visitor.texts = () => visitor.messages.filter(({ kind }) => kind === "text").map(({ text }) => text);
  return visitor;
}

/** A visitor without a browser writes, and a desk that had no conversation opens this one. */
export async function startChat(firm, page, text, { settings, form } = {}) {
  const visitor = await visit(await firm.chat(settings, automatic(firm.support)));
  await visitor.write(text, { form });
  await editor(page).waitFor();
  return visitor;
}

/** Ana's desk, with these customers assigned and the first of them open. */
export async function atWork(account, settings, ...customers) {
  const firm = await company(account);
  await firm.admin.call("settings/save", { settings });
  const app = await firm.app({}, automatic(firm.support));
  const ana = await (await firm.agent("Ana")).page();
  await arrive(app, ana, MINE, ...customers);
  await editor(ana).waitFor();
  return { firm, app, ana };
}

/** Returns a reader of the period for which a page has last asked an endpoint. */
export function watchPeriod(page, endpoint) {
  let filter = {};
  page.on("request", (request) => {
    if (request.url().includes(`/api/${endpoint}?`)) ({ filter } = request.postDataJSON());
  });
  return () => [filter.from ?? filter.created_from, filter.until ?? filter.created_until];
}
