// Stand-ins for Meta: one WhatsApp number, and one Page.

import { createHmac, randomUUID } from "node:crypto";
import { APP_ID, APP_SECRET, answerForApp, newApp, rateLimit, refusal } from "./meta-app.js";
import { connect, deliver, digits, mockMessagingProvider, newNumber } from "./mock-provider.js";

export { APP_SECRET };

const DAY_MS = 86_400_000;
const PAGE_FIELDS = [
  ...["messages", "message_deliveries", "message_reads", "message_echoes", "message_reactions", "message_edits"],
  ...["messaging_postbacks", "messaging_referrals", "messaging_policy_enforcement"],
];
const EXPIRED = [401, { error: { code: 190, message: "Error validating access token" } }];
export const approved = (name, ...components) => ({
  name,
  language: "en",
  status: "APPROVED",
  category: "UTILITY",
  components,
});
const TEMPLATES = [
  approved(
    "order_ready",
    { type: "HEADER", format: "TEXT", text: "Order {{1}}" },
    { type: "BODY", text: "Hello {{1}}, it is ready at {{2}}.", example: { body_text: [["Eva", "the shop"]] } },
    {
      type: "BUTTONS",
      buttons: [
        { type: "QUICK_REPLY", text: "Thanks" },
        { type: "URL", text: "Track", url: "https://shop.test/{{1}}" },
      ],
    },
  ),
  { ...approved("sale", { type: "BODY", text: "Buy!" }), status: "REJECTED" },
  approved("invoice", { type: "HEADER", format: "DOCUMENT" }, { type: "BODY", text: "Your invoice, {{first_name}}." }),
];

/** As Meta writes it: with all beyond ASCII escaped. */
function signed(url, object, entry) {
  const escaped = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  const body = JSON.stringify({ object, entry }).replace(/[\u0080-\uffff]/g, escaped);
  const signature = createHmac("sha256", APP_SECRET).update(body).digest("hex");
  return { url, body, headers: { "x-hub-signature-256": `sha256=${signature}` } };
}

const parts = ({ body, headers }) => new Response(body, { headers }).formData();
const described = async (file) => ({ name: file.name, type: file.type, content: await file.text() });

export async function whatsapp() {
  const [number, numberId, accountId] = [newNumber(), digits(), digits()];
  const uploads = new Map();
  const own = {
    id: numberId,
    display_phone_number: number,
    verified_name: "Example Cycles",
    quality_rating: "GREEN",
  };

  function send(sent) {
    if (sent.status === "read") return provider.read.push(sent.message_id) && { success: true };
    const message = {
      request: sent,
      to: sent.to ?? sent.recipient,
      text: sent.text?.body,
      file: uploads.get(sent[sent.type].id),
    };
    return provider.accept(message, (id) => refuseMessage(sent) ?? { messages: [{ id }] });
  }

  function refuseMessage({ template, messaging_account_id: payer }) {
    // Meta, "Managing messaging accounts": a token that reaches several must name one. The code is our guess.
    if (provider.messagingAccounts.length > 1 && !provider.messagingAccounts.includes(payer))
      return refusal(100, "messaging_account_id is required");
    const parts = provider.templates.find(({ name }) => name === template?.name)?.components;
    const buttons = parts?.find(({ type }) => type === "BUTTONS")?.buttons ?? [];
    for (const [at, { type }] of buttons.entries()) {
      const given = template.components.find(({ index }) => index === `${at}`);
      // Seen on a live account in juspay/clairvoyance#1128.
      if (type === "FLOW" && given?.sub_type !== "flow") return refusal(131009, "Components sub_type invalid");
      // Meta, "Template components": the value of a link must be percent-encoded.
      if (type === "URL" && /[^!-~]/.test(given?.parameters[0].text ?? "")) return refusal(100, "Invalid URL");
    }
  }

  /** Meta, "Delete WABA alternate callback": a POST without an override removes the current one. */
  function subscribedApps(method, body) {
    if (method === "POST") {
      provider.subscription = { override_callback_uri: JSON.parse(body).override_callback_uri };
      return { success: true };
    }
    const ours = provider.subscription && { whatsapp_business_api_data: { id: APP_ID }, ...provider.subscription };
    return { data: [{ whatsapp_business_api_data: { id: "2" } }, ours].filter(Boolean) };
  }

  /** Only the requested fields. */
  const numberState = (query) =>
    Object.fromEntries(
      query
        .get("fields")
        .split(",")
        .map((field) => [field, provider.numberState[field]]),
    );

  /** One template a page, so that the pages are followed. */
  function templates(query) {
    const all = provider.templates.filter(({ name }) => name.includes(query.get("name") ?? ""));
    const at = Number(query.get("after") ?? 0);
    return { data: all.slice(at, at + 1), paging: { cursors: { after: `${at + 1}` }, next: all[at + 1] && "more" } };
  }

  const provider = await mockMessagingProvider("whatsapp", async (request) => {
    const { method, address, headers, body } = request;
    const ofApp = answerForApp(provider, request);
    if (ofApp) return ofApp;
    if (headers.authorization?.split(" ")[1] !== provider.token) return EXPIRED;
    const name = address.pathname.split("/").at(-1);
    // Meta, "About the platform": these share an hourly limit, which sending does not count against.
    if (["message_templates", "phone_numbers", "subscribed_apps"].includes(name) && provider.readsLeft-- <= 0)
      return rateLimit(80008, "whatsapp_business_management", 30);
    const answers = {
      messages: () => send(JSON.parse(body)),
      async media() {
        const id = digits();
        uploads.set(id, await described((await parts(request)).get("file")));
        return { id };
      },
      message_templates: () => templates(address.searchParams),
      phone_numbers: () => ({
        data: [{ id: "1", display_phone_number: "+1 202-555-0199", verified_name: "Outlet" }, own],
      }),
      subscribed_apps: () => subscribedApps(method, body),
      whatsapp_business_profile: () =>
        method === "GET" ? { data: [provider.profile] } : Object.assign(provider.profile, JSON.parse(body)),
      uploads: () => ({ id: "upload:1" }),
      "upload:1"() {
        provider.files.set("picture", () => body);
        provider.profile.profile_picture_url = `${provider.url}/files/picture`;
        return { h: "handle" };
      },
      1: () => ({ name_status: "PENDING_REVIEW" }),
      [numberId]: () => numberState(address.searchParams),
      [accountId]: () => ({ business_verification_status: "verified" }),
    };
    const media = () =>
      provider.files.has(name)
        ? { url: `${provider.url}/files/${name}` }
        : [400, { error: { code: 100, error_subcode: 33 } }];
    return (answers[name] ?? media)();
  });

  const change = (value) => ({ field: "messages", value: { metadata: { phone_number_id: numberId }, ...value } });
  const batch = (values) =>
    signed(provider.hook, "whatsapp_business_account", [{ id: accountId, changes: values.map(change) }]);
  /** `customer` has a number, a user id or both, and a name. `content` is a text, or a message's fields. */
  function written({ number, user_id, name = "Eva" }, content, at = Date.now()) {
    const from = number?.slice(1);
    const fields = typeof content === "string" ? { type: "text", text: { body: content } } : content;
    const message = {
      from,
      from_user_id: user_id,
      id: `wamid.${randomUUID()}`,
      timestamp: `${Math.floor(at / 1000)}`,
      ...fields,
    };
    return { contacts: [{ profile: { name }, wa_id: from, user_id }], messages: [message] };
  }
  const message = (...all) => batch([written(...all)]);
  const status = ({ id, to, request }, status, more) =>
    batch([
      {
        statuses: [
          {
            id,
            status,
            recipient_id: to.replace("+", ""),
            biz_opaque_callback_data: request.biz_opaque_callback_data,
            ...more,
          },
        ],
      },
    ]);
  return Object.assign(provider, {
    number,
    settings: { number, number_id: numberId, account_id: accountId, app_id: APP_ID, server: provider.url },
    credentials: { token: provider.token, app_secret: APP_SECRET },
    app: newApp("whatsapp_business_account", {
      scopes: ["whatsapp_business_messaging", "whatsapp_business_management"],
    }),
    /** Null while the app is not subscribed to the account. */
    subscription: {},
    numberState: { name_status: "APPROVED", status: "CONNECTED", health_status: { can_send_message: "AVAILABLE" } },
    templates: [...TEMPLATES],
    readsLeft: 5000,
    messagingAccounts: [accountId],
    profile: { about: "Bicycles" },
    /** The ids that were marked as read. */
    read: [],
    batch,
    written,
    message,
    status,
    write: (...all) => deliver(message(...all)),
    report: (...all) => deliver(status(...all)),
  });
}

export async function messenger() {
  const pageId = digits();
  const lastWritten = new Map();

  async function send(request) {
    const isJson = request.headers["content-type"] === "application/json";
    const form = isJson ? undefined : await parts(request);
    const sent = isJson
      ? JSON.parse(request.body)
      : {
          recipient: JSON.parse(form.get("recipient")),
          message: JSON.parse(form.get("message")),
          tag: form.get("tag"),
        };
    if (sent.sender_action) return provider.read.push(sent.recipient.id) && {};
    const message = {
      request: sent,
      to: sent.recipient.id,
      text: sent.message.text,
      file: form && (await described(form.get("filedata"))),
    };
    return provider.accept(message, (id) => refuseMessage(sent) ?? { message_id: id });
  }

  function refuseMessage({ recipient, tag }) {
    // The Send API's error codes; 2018300 is quoted in davidchua/pymessenger#93.
    if (!provider.app.isReviewed) return refusal(10, "This person has no role in the app", 2018028);
    if (provider.takenThreads.has(recipient.id)) return refusal(10, "Another app controls this thread", 2018300);
    // Meta, "Human Agent": seven days with the tag, and otherwise 24 hours.
    const windowMs = tag === "HUMAN_AGENT" ? 7 * DAY_MS : DAY_MS;
    if (Date.now() - lastWritten.get(recipient.id) >= windowMs) return refusal(10, "Outside the window", 2018278);
  }

  function subscribedApps({ method, body }) {
    if (method === "GET") return { data: provider.subscription ? [{ id: APP_ID, ...provider.subscription }] : [] };
    provider.subscription = { subscribed_fields: JSON.parse(body).subscribed_fields.split(",") };
    return { success: true };
  }

  /** Facebook Login: a code gives a brief token, that a lasting one, and that the Page's. */
  function signIn(name, { searchParams: query }, response) {
    if (name === "oauth") {
      response.setHeader("location", `${query.get("redirect_uri")}?code=code&state=${query.get("state")}`);
      return [302, ""];
    }
    const token = query.get("code") === "code" ? "brief" : query.get("fb_exchange_token") === "brief" && "lasting";
    return token && query.get("client_secret") === APP_SECRET ? { access_token: token } : EXPIRED;
  }

  const provider = await mockMessagingProvider("messenger", (request) => {
    const { address, headers, response } = request;
    const [name, token] = [address.pathname.split("/").at(-1), headers.authorization?.split(" ")[1]];
    if (address.pathname.includes("oauth")) return signIn(name, address, response);
    const ofApp = answerForApp(provider, request);
    if (ofApp) return ofApp;
    if (name === "accounts" && token === "lasting")
      return {
        data: [
          { id: "1", access_token: "other" },
          { id: pageId, access_token: provider.token },
        ],
      };
    if (token !== provider.token) return EXPIRED;
    if (name === "messages") return send(request);
    if (name === "subscribed_apps") return subscribedApps(request);
    return provider.names[name] ?? [400, { error: { code: 100, error_subcode: 2018218 } }];
  });

  const entry = (user, fields, at = Date.now()) => ({
    id: pageId,
    messaging: [{ sender: { id: user }, recipient: { id: pageId }, timestamp: at, ...fields }],
  });
  const batch = (entries) => signed(provider.hook, "page", entries);
  function written(user, text, at = Date.now()) {
    lastWritten.set(user, Math.max(at, lastWritten.get(user) ?? 0));
    return entry(user, { message: { mid: `m_${randomUUID()}`, text } }, at);
  }
  const message = (...all) => batch([written(...all)]);
  function status({ id, to, request }, state) {
    const echo = {
      sender: { id: pageId },
      recipient: { id: to },
      message: { mid: id, is_echo: true, ...request.message },
    };
    const watermark = Date.now();
    return batch([
      entry(
        to,
        { sent: echo, delivered: { delivery: { mids: [id], watermark } }, read: { read: { watermark } } }[state],
      ),
    ]);
  }
  return Object.assign(provider, {
    pageId,
    settings: { page_id: pageId, app_id: APP_ID, server: provider.url, sign_in_server: provider.url },
    credentials: { token: provider.token, app_secret: APP_SECRET },
    app: newApp("page", { profile_id: pageId, scopes: ["pages_messaging", "pages_manage_metadata"] }),
    /** Null while the app is not subscribed to the Page. */
    subscription: { subscribed_fields: PAGE_FIELDS },
    /** The time of each user's last message, by Meta's count. */
    lastWritten,
    /** The users whose threads another app controls. */
    takenThreads: new Set(),
    /** By user. Others' are refused. */
    names: {},
    /** The users who were told that their messages were read. */
    read: [],
    entry,
    batch,
    written,
    message,
    status,
    write: (...all) => deliver(message(...all)),
    report: (...all) => deliver(status(...all)),
  });
}

export const whatsappLine = async (firm, options) => connect(firm, "whatsapp", await whatsapp(), options);
export const messengerPage = async (firm, options) => connect(firm, "messenger", await messenger(), options);
