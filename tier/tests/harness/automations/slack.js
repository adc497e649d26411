// A stand-in for a Slack workspace, with a bot and an incoming webhook.

import { randomUUID } from "node:crypto";
import { Answer, service } from "./mock-service.js";

const TEXT_MAX = 40_000;
const ENTITIES = { "&amp;": "&", "&lt;": "<", "&gt;": ">" };

/** The Web API's failures have the status 200. */
export const notOk = (error) => new Answer(200, { ok: false, error });

/** What Slack makes of a text: whom it calls, where it links, and what people read. */
function rendered({ text, link_names, parse }) {
  const controls = [...text.matchAll(/<([^<>]+)>/g)].map(([, inside]) => inside);
  const findsNames = parse === "full" || ["true", "1"].includes(`${link_names}`);
  const names = findsNames ? (text.match(/(?<!\w)@\w+/g) ?? []) : [];
  return {
    mentions: [...controls.filter((one) => /^[!@]/.test(one)), ...names],
    links: controls.filter((one) => !/^[!@]/.test(one)),
    read: text.slice(0, TEXT_MAX).replace(/&(amp|lt|gt);/g, (entity) => ENTITIES[entity]),
  };
}

export async function slack() {
  const token = `xoxb-${randomUUID()}`;
  const hook = `/services/T0001/B0001/${randomUUID().replaceAll("-", "")}`;
  const channels = [
    { id: "C0000000001", name: "support", isMember: true },
    { id: "C0000000002", name: "alerts", isMember: true },
    { id: "C0000000003", name: "board", isMember: false },
    { id: "C0000000004", name: "old", isMember: true, isArchived: true },
    // The ids of older channels may have no digit, as their public links show.
    { id: "CQWXKBEDL", name: "customers", isMember: true },
  ];
  const posts = [];
  const channelNamed = (wanted) => channels.find(({ id, name }) => [id, name, `#${name}`].includes(wanted));

  /** A `thread_ts` that names no post of this channel is ignored. */
  function post({ name: channel }, body) {
    const parent = body.thread_ts && posts.find(({ ts, ...one }) => ts === body.thread_ts && one.channel === channel);
    // The last zero is lost by a client that takes it for a number.
    const ts = `1790000000.${`${posts.length + 1}`.padStart(5, "0")}0`;
    posts.push({ channel, ts, thread: parent?.thread ?? parent?.ts, text: body.text, ...rendered(body) });
    return ts;
  }

  function webhook({ path, body }) {
    const channel = channelNamed(mockMessagingProvider.hookChannel);
    if (path !== hook) return new Answer(404, "no_service");
    if (!body) return new Answer(400, "invalid_payload");
    if (!channel) return new Answer(404, "channel_not_found");
    if (channel.isArchived) return new Answer(410, "channel_is_archived");
    if (!body.text) return new Answer(400, "no_text");
    post(channel, body);
    return "ok";
  }

  function postMessage({ body = {} }) {
    const channel = channelNamed(body.channel);
    if (!channel) return notOk("channel_not_found");
    if (channel.isArchived) return notOk("is_archived");
    if (!channel.isMember) return notOk("not_in_channel");
    if (!body.text) return notOk("no_text");
    return { ok: true, channel: channel.id, ts: post(channel, body), message: { type: "message", text: body.text } };
  }

  function permalink({ query, body = Object.fromEntries(query) }) {
    if (!posts.some(({ ts }) => ts === body.message_ts)) return notOk("message_not_found");
    return {
      ok: true,
      permalink: `${mockMessagingProvider.url}/archives/${body.channel}/p${body.message_ts.replace(".", "")}`,
    };
  }

  /** Slack lists a token's scopes in a header. */
  function identity() {
    const body = {
      ok: true,
      url: `${mockMessagingProvider.url}/`,
      team: "Example",
      user: "centralita",
      bot_id: "B0001",
    };
    return new Answer(200, body, { "x-oauth-scopes": mockMessagingProvider.scopes.join() });
  }

  const methods = {
    "/api/chat.postMessage": postMessage,
    "/api/chat.getPermalink": permalink,
    "/api/auth.test": identity,
    // The bot has `chat:write` alone.
    "/api/conversations.info": () => notOk("missing_scope"),
    "/api/conversations.list": () => notOk("missing_scope"),
  };

  function serve(request) {
    if (request.path.startsWith("/services/")) return webhook(request);
    if (!methods[request.path]) return notOk("unknown_method");
    if (!request.headers.authorization) return notOk("not_authed");
    if (request.headers.authorization !== `Bearer ${mockMessagingProvider.token}`) return notOk("invalid_auth");
    return methods[request.path](request);
  }

  const busy = (seconds) => new Answer(429, { ok: false, error: "ratelimited" }, { "retry-after": seconds });
  const mockMessagingProvider = await service({ serve, busy });
  return Object.assign(mockMessagingProvider, {
    token,
    channels,
    /** Each has `channel`, `ts`, `thread`, `text`, and `mentions`, `links` and `read` as Slack renders it. */
    posts,
    scopes: ["chat:write"],
    hookChannel: "support",
    connection: {
      service: "slack",
      settings: { way: "bot", address: mockMessagingProvider.url, channel: "#support" },
      credentials: { token },
    },
    webhookConnection: {
      service: "slack",
      settings: { way: "webhook", address: mockMessagingProvider.url },
      credentials: { webhook: `${mockMessagingProvider.url}${hook}` },
    },
  });
}
