// An account and its domains, set up through the tier's own API.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { connect, createServer as createRelay } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import WebSocket from "ws";
import { button, editor, newPage, press, write } from "./browser/chromium.js";
import { defer, listen, until } from "./processes.js";
import { settleWith } from "./settle.js";

const WATCHES_MAX = 32;
export const PASSWORD = "correct horse battery";

export const request = (url, input = {}, headers = {}) =>
  fetch(url, {
    method: "POST",
    body: JSON.stringify(input),
    headers: { origin: new URL(url).origin, ...headers },
    signal: AbortSignal.timeout(40_000),
  });

/** A slow machine may refuse some of many new conversations at once. Those are repeated, as the answer asks. */
export async function post(url, input, headers, repeats = 30) {
  const response = await request(url, input, headers);
  const answer = await response.json();
  if (answer?.reason === "BUSY" && repeats > 0) {
    await sleep(1000 * response.headers.get("retry-after"));
    return post(url, input, headers, repeats - 1);
  }
  if (!response.ok) throw Object.assign(new Error(answer.message), answer, { status: response.status });
  return answer;
}

/** Repeats a call as a client should: after a lost connection or a passing failure. */
export const persist = (call) =>
  until(
    () =>
      call().catch((error) => (error.status <= 500 && error.reason !== "LEVEL_TOO_LOW" ? Promise.reject(error) : null)),
    120,
  );

export async function signIn(web, way, input) {
  const response = await request(`${web}/sign-in/${way}`, input);
  assert.equal(response.status, 200, await response.text());
  return response.headers.get("set-cookie").split(";")[0];
}

export async function setUp(web, link, email = "admin@example.com") {
  await persist(() => post(`${web}/sign-in/link`, { link: link.split("#")[1] }));
  return {
    web,
    cookie: await signIn(web, "setup", {
      link: link.split("#")[1],
      company: "Example",
      name: "Admin",
      email,
      password: PASSWORD,
    }),
  };
}

/** A socket that reconnects until the tests end. `greet` gives its first messages. */
export function socket(url, headers, greet, hear) {
  let [ws, closed] = [null, false];
  const send = (message) => ws.readyState === WebSocket.OPEN && ws.send(JSON.stringify(message));
  function dial() {
    if (closed) return;
    ws = new WebSocket(url.replace("http", "ws"), { headers: { origin: new URL(url).origin, ...headers } });
    ws.on("open", () => greet().forEach(send)).on("message", (data) => hear(JSON.parse(data)));
    ws.on("error", () => {}).on("close", () => setTimeout(dial, 500 + 500 * Math.random()));
  }
  dial();
  function close() {
    closed = true;
    ws.terminate();
  }
  defer(close);
  return Object.assign(send, { close });
}

export function user({ web, cookie }, domain) {
  const call = (name, input) => post(`${web}/api/${name}?domain=${domain}`, input, { cookie });
  return {
    cookie,
    call,
    /** For a user whose session has ended. An open desk follows when it reconnects. */
    async signInAgain(email = this.email ?? "admin@example.com") {
      cookie = await signIn(web, "password", { email, password: PASSWORD });
      this.cookie = cookie;
    },
    download: (what, query) =>
      fetch(`${web}/api/download/${what}?${new URLSearchParams({ domain, ...query })}`, { headers: { cookie } }),
    async page(path = "/desk", { via = web, ...options } = {}) {
      const page = await newPage(options);
      await page.context().addCookies([{ name: "centralita", value: cookie.split("=")[1], url: via }]);
      await page.goto(`${via}${path}?domain=${domain}`);
      return page;
    },
    /** A desk without a browser. It `accepts` every offer, and keeps every message that it is sent, repeated ones too. */
    async desk({ accepts = true } = {}) {
      const desk = {
        threads: [],
        work: [],
        signs: 0,
        command: (method, input) => call(`AgentDesk/${method}`, { ...input, epoch: desk.epoch }),
      };
      const watch = ({ id, messages, change }, tag) => ({
        type: "watch",
        tag,
        conversation: id,
        after: messages.at(-1)?.number,
        change,
      });
      const [accepted, watched] = [new Set(), new Set()];
      /** A window may watch only so many, so the oldest that has left the desk gives way. */
      function open(id) {
        const gone = [...watched].find((tag) => !desk.work.some((one) => one.id === desk.threads[tag].id));
        if (watched.size >= WATCHES_MAX && watched.delete(gone)) send({ type: "unwatch", tag: gone });
        const tag = desk.threads.push({ id, messages: [] }) - 1;
        watched.add(tag);
        send(watch(desk.threads[tag], tag));
      }
      const send = socket(
        `${web}/api/socket?domain=${domain}`,
        {
          get cookie() {
            return cookie;
          },
        },
        () => [{ type: "desk", window: "one" }, ...[...watched].map((tag) => watch(desk.threads[tag], tag))],
        ({ messages = [], ...news }) => {
          if (news.type === "thread") Object.assign(desk.threads[news.tag], news).messages.push(...messages);
          for (const message of news.changed ?? [])
            Object.assign(
              desk.threads[news.tag].messages.find(({ number }) => number === message.number),
              message,
            );
          for (const message of [...messages, ...(news.changed ?? [])]) if (message.delivery) desk.onchange?.(message);
          if (news.type === "typing") desk.signs++;
          if (news.type === "refused") desk.refused = news.problem;
          if (news.status !== "here") return;
          Object.assign(desk, news);
          for (const { id } of news.offers.filter(({ id }) => accepts && !accepted.has(id))) {
            accepted.add(id);
            desk.command("Accept", { offer: id }).catch(() => accepted.delete(id));
          }
          for (const { id } of news.work.filter(({ id }) => !desk.threads.some((one) => one.id === id))) open(id);
        },
      );
      desk.see = (conversation, number) => send({ type: "seen", conversation, number });
      desk.showTyping = (conversation) => send({ type: "typing", conversation });
      desk.say = (conversation, text, more) =>
        call("conversations/send", { conversation, text, id: randomUUID(), ...more });
      return until(() => desk.epoch && desk);
    },
  };
}

/** A new domain with the queues Support and Billing. */
export async function company(account, settings = {}) {
  const { web } = account;
  const { id: domain } = await persist(() =>
    user(account, "").call("Admin/CreateDomain", { settings: { name: randomUUID(), ...settings } }),
  );
  const admin = user(account, domain);
  const create = async (kind, settings) => (await admin.call(`Admin/Create${kind}`, { settings })).id;
  const support = await create("Queue", { name: "Support", wrap_up_max_ms: 300_000, dispositions: ["Solved", "Spam"] });
  const billing = await create("Queue", { name: "Billing" });
  await persist(() =>
    admin.call("Admin/ChangeQueue", { queue: billing, settings: { name: "Billing" }, mask: ["name"] }),
  );
  const offered = { to_queue: { queues: [support], accept: { manual: { ring_ms: 120_000 } } } };

  async function entrance(channel, mode, settings) {
    const touchpoint = await create("Touchpoint", {
      address: randomUUID(),
      channel: `CHANNEL_${channel.toUpperCase()}`,
      ...mode,
    });
    return {
      ...(await admin.call("entrances/save", { touchpoint, channel, settings })),
      ...(await admin.call("entrances/renew", { touchpoint })),
    };
  }

  return {
    domain,
    admin,
    support,
    billing,
    offered,
    /** Waits until the background work of this domain has ended. It takes the addresses of any further instances. */
    settle: (...otherWebs) => settleWith({ domains: [domain] }, web, ...otherWebs),
    live: async () => (await admin.call("live")).conversations.rows,
    async agent(name, queues = [support], role = "agent") {
      const agent = await create("Agent", { name, queues });
      const email = `${agent}@example.com`;
      const { id } = await admin.call("users/save", { user: { name, email, role, agent }, password: PASSWORD });
      await admin.call("Supervisor/SetPresence", { agent, intent: { available: {} } });
      return {
        id,
        agent,
        email,
        ...user({ web, cookie: await signIn(web, "password", { email, password: PASSWORD }) }, domain),
      };
    },
    async app(settings = {}, mode = { simplified: { queues: [support] } }) {
      const app = await entrance("digital_connect", mode, settings);
      app.call = (method, input) => post(`${web}/apps/v1/${method}`, input, { authorization: `Bearer ${app.api_key}` });
      app.begin = async (name, text, more) => {
        const { id } = await app.call("Start", { customer: { id: `${domain} ${name}`, name }, ...more });
        return (await app.call("Send", { thread: id, id: randomUUID(), text })).id;
      };
      return app;
    },
    async chat(settings = {}, mode = offered) {
      const shop = await site();
      const chat = await entrance("chat", mode, { sites: [shop.url], ...settings });
      const line = (attributes = "", via = web) =>
        `<script src="${via}/widget.js" data-chat="${chat.public_key}" ${attributes} async></script>`;
      const url = `${web}/chat/${chat.public_key}`;
      return {
        ...chat,
        shop,
        line,
        url,
        visit: (attributes, via) => shop.visit(line(attributes, via)),
        /** A visitor without a browser. */
        async visitor(identity, headers, secret = randomUUID()) {
          const { ticket } = await post(`${url}/session`, { visitor: secret, identity }, headers);
          return {
            ticket,
            call: (name, input) => post(`${url}/${name}`, input, { authorization: `Bearer ${ticket}`, ...headers }),
          };
        },
      };
    },
  };
}

/** A company's site, with the strictest policy that the manual allows. */
export async function site() {
  const policy = "default-src 'none'; script-src http://127.0.0.1:*; frame-src http://127.0.0.1:*; img-src 'self'";
  const port = await listen(
    createServer((_, response) =>
      response
        .writeHead(200, { "content-type": "text/html; charset=utf-8", "content-security-policy": policy })
        .end(`<!doctype html><html lang="en"><title>Shop</title><main><h1>Shop</h1></main>${shop.html}`),
    ),
  );
  const shop = {
    url: `http://shop.test:${port}`,
    async visit(html) {
      shop.html = html;
      const page = await newPage();
      await page.goto(shop.url);
      await page.getByRole("button").first().click();
      return Object.assign(page.frameLocator("iframe:visible"), { host: page });
    },
  };
  return shop;
}

/** A visitor writes, and an agent accepts. */
export async function meet(visitor, desk, text = "Hello") {
  await write(visitor, text);
  await press(desk, "Accept");
  await button(desk, "Accept").waitFor({ state: "detached" });
  await editor(desk).waitFor();
}

/** A load balancer. While `drops` says so, it swallows the bytes of a direction, and that connection stays deaf. */
export async function relay(...targets) {
  const open = new Set();
  const deaf = new Set();
  const line = {
    drops: () => false,
    /** Gets all bytes that pass. */
    tap: () => {},
    /** Swallows the answers on so many connections, then breaks those. */
    async loseAnswers(count) {
      line.drops = (direction) => direction === "down";
      await until(() => deaf.size >= count);
      line.drops = () => false;
      for (const one of deaf) one.destroy();
      deaf.clear();
    },
  };
  let turn = 0;
  const port = await listen(
    createRelay({ noDelay: true }, (client) => {
      const server = connect({
        port: new URL(targets[turn++ % targets.length]).port,
        host: "127.0.0.1",
        noDelay: true,
      });
      for (const [from, to, direction] of [
        [client, server, "up"],
        [server, client, "down"],
      ]) {
        open.add(from);
        from.on("data", (bytes) => {
          line.tap(bytes);
          if (line.drops(direction)) deaf.add(to);
          if (!deaf.has(to)) to.write(bytes);
        });
        from.on("error", () => {}).on("close", () => open.delete(from) && !deaf.has(to) && to.end());
      }
    }),
  );
  defer(() => [...open].map((one) => one.destroy()));
  return Object.assign(line, { url: `http://127.0.0.1:${port}` });
}
