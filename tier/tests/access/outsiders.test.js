// Sends every request of docs/reference/access.md and every socket message as a person without a role, and as people
// who are limited to another team or queue. outsiders-answers.js lists each answer that contains anything.

import assert from "node:assert/strict";
import { on, once } from "node:events";
import { readFileSync } from "node:fs";
import { before, describe, it } from "node:test";
import WebSocket from "ws";
import { asker, distinctInputs, STAFF_ROWS } from "../harness/auth/access-table.js";
import { markedCompany } from "../harness/auth/marked-company.js";
import { assignment } from "../harness/organisation.js";
import { ROOT, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { WITH_A_LIMITED_ROLE, WITHOUT_A_ROLE } from "./outsiders-answers.js";

const SOCKETS = { "/api/socket": "socket/protocol.rs", "/api/live/socket": "live/socket.rs" };

/** The types of the messages that a socket takes. */
function messageTypes(path) {
  const source = readFileSync(`${ROOT}tier/web/staff/src/${SOCKETS[path]}`, "utf8");
  const [variants] = source.match(/enum ClientMessage \{.*?\n\}/s);
  const names = [...variants.matchAll(/^(?: {4}#\[serde\(rename = "(\w+)"\)\]\n)? {4}(\w+)/gm)];
  return names.map(([, renamed, name]) => renamed ?? name.toLowerCase());
}

const hasContent = (value) =>
  value && typeof value === "object" ? Object.values(value).some(hasContent) : Boolean(value);

/** A refusal has none. A page or a file has some. */
function answerHasContent({ reason, text }) {
  return reason === "OK" && hasContent(/^([[{]|null$)/.test(text) ? JSON.parse(text) : text);
}

describe("outsiders", () => {
  // The walks make far more requests than a person does.
  const account = sharedAccount({ args: ["--web-limits", "user_calls=1000000"] });
  let firm, ask;
  before(async () => {
    firm = await markedCompany(account);
    ask = asker(account, firm.domain);
  });

  /** A person with a desk in Billing, who has only this role. */
  async function withDesk(name, role) {
    const person = await firm.agent(name, [firm.billing], "none");
    await firm.change(person.id, { assignments: [role] });
    return { ...person, hasDesk: true };
  }

  /** What a new socket gets when it opens, and then for one message. */
  async function talk({ cookie }, path, message) {
    const socket = new WebSocket(`${account.web}${path}?domain=${firm.domain}`, {
      headers: { origin: account.web, cookie },
    });
    const incoming = on(socket, "message", { close: ["close"] });
    const send = (sent) => socket.send(JSON.stringify(sent));
    async function hearUntil(isLast) {
      const heard = [];
      for (let next = await incoming.next(); !next.done; next = await incoming.next()) {
        heard.push(JSON.parse(next.value[0]));
        if (isLast(heard.at(-1))) break;
      }
      return heard;
    }
    await once(socket, "open");
    const isLive = path === "/api/live/socket";
    // A window hears of its inbox after all else.
    const opening = isLive ? [] : await hearUntil(({ type }) => type === "inbox");
    send(message);
    const answers = message.type === "inbox" ? await hearUntil(({ update }) => update) : [];
    // The answer to a further message shows that the first has been handled.
    send(isLive ? { type: "wish", tag: 2, zone: "UTC" } : { type: "watch", tag: 2 });
    answers.push(...(await hearUntil(({ tag }) => tag === 2)).filter(({ tag }) => tag !== 2 || isLive));
    socket.close();
    const asAnswer = ({ type, tag, problem, ...rest }) => ({
      reason: problem?.reason ?? "OK",
      text: JSON.stringify({ problem, ...rest }),
    });
    return { opening: opening.map(asAnswer), answers: answers.map(asAnswer) };
  }

  /** The messages to try, by their type. */
  function messagesOf(type) {
    const about = (more) => [firm.live, firm.ended].map(({ id }) => ({ conversation: id, ...more }));
    const tried = {
      ...{ awake: [{}], active: [{}], inbox: [{}], phone: [{}], unknown: [{}], unwatch: [{ tag: 1 }] },
      ...{ desk: [{ window: "one" }], watch: about({ tag: 1 }), seen: about({ number: 1 }), typing: about() },
    };
    assert.ok(tried[type], `say how to try the socket's message '${type}'`);
    return tried[type].map((message) => ({ type, ...message }));
  }

  /** For each request or message whose answer contains anything, the kinds of marked data in it. */
  async function walk(people) {
    const found = {};
    function note(name, input, answer) {
      const isShown = (mark) => new RegExp(`\\b${mark}\\b`).test(answer.text) && !JSON.stringify(input).includes(mark);
      const kinds = Object.keys(firm.marks).filter((kind) => firm.marks[kind].some(isShown));
      if (kinds.length || answerHasContent(answer))
        found[name] = [...new Set([...(found[name] ?? []), ...kinds])].sort();
    }
    assert.deepEqual(messageTypes("/api/live/socket"), ["wish", "unknown"]);
    for (const person of people) {
      for (const message of messageTypes("/api/socket").flatMap(messagesOf)) {
        const { opening, answers } = await talk(person, "/api/socket", message);
        for (const answer of opening) note("socket", {}, answer);
        for (const answer of answers) note(`socket ${message.type}`, message, answer);
      }
      for (const list of [{}, { team: firm.south }, { agent: firm.ben.agent }]) {
        const wish = { type: "wish", tag: 2, zone: "UTC", list };
        for (const answer of (await talk(person, "/api/live/socket", wish)).answers)
          note("live/socket wish", wish, answer);
      }
      for (const row of STAFF_ROWS.filter(({ path }) => !SOCKETS[path])) {
        const send = (input) => ask({ ...row, path: firm.withIds(row.path) }, { cookie: person.cookie }, { input });
        const isPage = !row.path.startsWith("/api/");
        // The limits of the requests about one's own account would run out.
        const inputs = isPage || row.path.startsWith("/api/me/") ? [{}] : await distinctInputs(row, firm.inputs, send);
        const name = isPage ? "page" : row.path.slice("/api/".length);
        await Promise.all(inputs.map(async (input) => note(name, input, await send(input))));
      }
      // The cluster looks at these only within a desk's session.
      const { epoch } = person.hasDesk ? await person.desk() : {};
      for (const row of STAFF_ROWS.filter(({ path }) => epoch && path.startsWith("/api/AgentDesk/")))
        for (const more of [{}, { target: { queue: firm.billing } }]) {
          const input = { conversation: firm.live.routing, epoch, ...more };
          note(row.path.slice("/api/".length), input, await ask(row, { cookie: person.cookie }, { input }));
        }
    }
    return found;
  }

  async function assertOnlyListed(people, table) {
    // A conversation becomes idle by itself.
    const state = async () =>
      JSON.parse(JSON.stringify(await firm.state()), (name, value) => (name === "idle" ? null : value));
    const before = await state();
    const line = (name, kinds) => `${name} [${kinds.join(", ")}]`;
    const linesOf = ({ names, shows = [] }) => names.map((name) => line(name, shows));
    const [listed, required] = [table.flatMap(linesOf), table.filter((row) => !row.mayBeEmpty).flatMap(linesOf)];
    const found = Object.entries(await walk(people)).map(([name, kinds]) => line(name, kinds));
    const missingIn = (lines, others) => lines.filter((one) => !others.includes(one)).join("; ");
    const [unlisted, gone] = [missingIn(found, listed), missingIn(required, found)];
    assert.ok(!unlisted && !gone, `withhold these, or list them with a reason: ${unlisted}\nno longer found: ${gone}`);
    assert.deepEqual(await state(), before);
  }

  it("a person without a role gets only her own account, also of a conversation that has mentioned her", async () => {
    const leaver = await firm.agent("Nora");
    const note = { id: "mention", text: "Please look", note: true, mentions: [leaver.id] };
    await firm.ben.call("conversations/send", { conversation: firm.live.id, ...note });
    await firm.change(leaver.id, { role: "none", domains: [firm.domain] });
    // None of this role's rights has an effect within a team.
    const idle = await firm.person("Ida", assignment("author", "teams", firm.north));
    await firm.settle();
    await assertOnlyListed([leaver, idle], WITHOUT_A_ROLE);
  });

  it("a role for another team or queue gets nothing of this team's work, and changes none", async () => {
    const lead = await firm.person("Lena", assignment("team_lead", "teams", firm.north));
    const ofTeam = await withDesk("Tom", assignment("administrator", "teams", firm.north));
    const ofQueue = await withDesk("Quim", assignment("administrator", "queues", firm.billing));
    await firm.move([ofTeam], firm.north);
    await firm.settle();
    await assertOnlyListed([lead, ofTeam, ofQueue], WITH_A_LIMITED_ROLE);
  });

  it("a limited role finds another team's case by its number only while serving that customer", async () => {
    const { number, name } = firm.live;
    const partner = await withDesk("Paula", assignment("supervisor", "queues", firm.billing));
    const found = async (person) => (await person.call("cases", { filter: { search: `${number}` } })).rows;
    const refusal = (asked) => partner.call("cases/get", { number: asked }).catch((error) => ({ ...error }));
    assert.deepEqual([await found(partner), await refusal(number)], [[], await refusal(999_999)]);

    const desk = await partner.desk();
    const app = await firm.app({}, { to_queue: { ...firm.offered.to_queue, queues: [firm.billing] } });
    await app.begin("Olga", "Hello");
    const other = await until(() => desk.work[0]);
    const link = { id: other.case_id, other: firm.live.case_id, is_linked: true };
    await assert.rejects(partner.call("cases/link", link), { reason: "UNKNOWN" });
    await firm.admin.call("cases/link", link);
    assert.deepEqual((await partner.call("cases/get", { id: other.case_id })).linked, []);
    assert.deepEqual(await found(partner), []);

    await app.begin(name, "Hello again");
    await until(() => desk.work.some((one) => one.name === name));
    // An agent of the whole workspace can be told any number.
    for (const person of [partner, await firm.agent("Ana", [firm.billing])])
      for (const row of [(await found(person))[0], await person.call("cases/get", { number })])
        assert.deepEqual([row.number, row.latest.name, row.subject], [number, name, ""]);
  });

  it("a limited role keeps its own agents and companies", async () => {
    for (const scope of [
      ["teams", firm.south],
      ["queues", firm.support],
    ]) {
      const { call } = await firm.person("Sam", assignment("team_lead", ...scope));
      assert.ok((await call("agents/load")).some(({ id }) => id === firm.ben.agent));
      assert.equal((await call("reports/choices")).values.company[0].id, firm.employer);
      assert.ok((await call("cases/get", { number: firm.ended.number })).subject);
    }
  });
});
