// Runs `centralita import zendesk` against the stand-in, and compares a workspace with the stand-in's tickets.

import assert from "node:assert/strict";
import { once } from "node:events";
import { BINARY, launch } from "./processes.js";

/** The machine's own credentials must never reach the command. */
const NO_CREDENTIALS = Object.fromEntries(
  ["ACCESS_TOKEN", "CLIENT_ID", "CLIENT_SECRET", "EMAIL", "API_TOKEN"].map((name) => [`ZENDESK_${name}`, ""]),
);
const COLUMNS = ["there", "here", "new", "updated", "unchanged", "kept", "leftOut"];
const STATES = { new: "open", hold: "on_hold" };
const COMPARED_AT_ONCE = 6;
const TEXT_MAX = 10_000;
const TAG_MAX = 40;

/** Starts the command. Its `result` has the exit code, the output, and the closing table by the titles of its rows. */
export function startImport({ address, url, key, state, credentials, args = [] }) {
  const env = { ...NO_CREDENTIALS, ...credentials, CENTRALITA_API_KEY: key };
  const running = launch(BINARY, ["import", "zendesk", address, "--url", url, "--state", state, ...args], { env });
  running.result = once(running.child, "close").then(([code]) => {
    const rows = [...running.output.matchAll(/^([A-Z][a-z ]+?)((?: +\d+){2,})$/gm)].map(([, title, cells]) => [
      title,
      Object.fromEntries(cells.match(/\d+/g).map((cell, place) => [COLUMNS[place], Number(cell)])),
    ]);
    return { code, output: running.output, table: Object.fromEntries(rows) };
  });
  return running;
}

/** Yields each page of a list, so that a long one is never held whole. */
async function* pagesOf(api, path) {
  for (let cursor = ""; cursor !== null; ) {
    const page = await api.get(`${path}?limit=100${cursor && `&cursor=${cursor}`}`);
    yield page.data;
    cursor = page.next_cursor;
  }
}

function expectedKind(ticket, { public: isPublic, author }) {
  if (!isPublic) return "note";
  return author.role === "end-user" && author.id !== ticket.assignee?.id ? "customer" : "agent";
}

/** `compare` checks a case against its ticket, and `compareAll` does so for every case. */
export async function comparison(zendesk, api, web) {
  const queues = new Map((await api.all("/queues")).map(({ id, name }) => [id, name]));
  const agents = new Map((await api.all("/people")).map(({ agent_id, email }) => [agent_id, email]));

  async function download(message, { position }) {
    const path = `/conversations/${message.conversation_id}/messages/${message.number}/files/${position}`;
    const response = await fetch(`${web}/api/v1${path}`, { headers: { authorization: `Bearer ${api.secret}` } });
    return Buffer.from(await response.arrayBuffer());
  }

  async function compareMessage(ticket, comment, message) {
    const where = `comment ${comment.id} of ticket ${ticket.id} (${ticket.kind})`;
    assert.deepEqual(
      [message.kind === "note" ? "note" : message.author, Date.parse(message.sent_at), message.has_html],
      [expectedKind(ticket, comment), Date.parse(comment.createdAt), comment.files.some(({ inline }) => inline)],
      where,
    );
    if (comment.author.id > 0) assert.equal(message.author_name, comment.author.name, where);
    const files = message.files.filter(({ available }) => available);
    const isLong = comment.text.length > TEXT_MAX;
    const text = isLong ? (await download(message, files.pop())).toString() : message.text;
    // A call's comment also gets its transcript.
    assert.equal(ticket.kind === "caller" ? text.slice(0, comment.text.length) : text.trimEnd(), comment.text, where);

    const wanted = comment.files.filter(({ state, size }) => state === "present" && size > 0);
    assert.deepEqual(
      [files.map(({ name }) => name), message.files.filter(({ available }) => !available).length],
      [wanted.map(({ name }) => name), comment.files.length - wanted.length],
      where,
    );
    for (const [place, file] of files.entries())
      assert.ok(wanted[place].bytes.equals(await download(message, file)), `${file.name} of ${where}`);
  }

  async function compare(stored) {
    const ticket = zendesk.truth(Number(stored.external_id));
    const { requester, assignee, group } = ticket;
    const where = `ticket ${ticket.id} (${ticket.kind})`;
    assert.deepEqual(
      {
        number: stored.number,
        subject: stored.subject,
        // A case that was solved long ago closes by itself, at any moment after its import.
        state: ticket.status === "solved" && stored.state === "closed" ? "solved" : stored.state,
        createdAt: Date.parse(stored.created_at),
        queue: queues.get(stored.queue_id),
        owner: stored.agent_id && agents.get(stored.agent_id),
        tags: stored.tags.toSorted(),
      },
      {
        number: ticket.id,
        subject: ticket.subject,
        state: STATES[ticket.status] ?? ticket.status,
        createdAt: Date.parse(ticket.createdAt),
        queue: group && !group.deleted ? group.name : "Support",
        owner: assignee?.active && assignee.role !== "end-user" ? assignee.email : null,
        tags: ticket.tags.filter((tag) => tag.length <= TAG_MAX).toSorted(),
      },
      where,
    );
    const contact = await api.get(`/contacts/${stored.contact_id}`);
    assert.equal(contact.name, requester.name, where);
    const hasAddress = contact.addresses.some(({ value }) => value === requester.email);
    assert.equal(hasAddress, Boolean(requester.active && requester.email), where);

    const all = await api.all(`/conversations/${stored.conversation_id}/messages`);
    const messages = all.filter(({ kind }) => kind !== "event");
    assert.equal(messages.length, ticket.comments.length, where);
    for (const [place, comment] of ticket.comments.entries()) await compareMessage(ticket, comment, messages[place]);
  }

  /** Returns the number of cases. No two have one ticket, since each has that ticket's number. */
  async function compareAll() {
    let count = 0;
    for await (const cases of pagesOf(api, "/cases")) {
      count += cases.length;
      const work = async () => {
        while (cases.length) await compare(cases.pop());
      };
      await Promise.all(Array.from({ length: COMPARED_AT_ONCE }, work));
    }
    return count;
  }

  return { compare, compareAll };
}
