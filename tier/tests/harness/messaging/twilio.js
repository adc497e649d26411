// A stand-in for Twilio, with one number.

import { createHmac, randomUUID } from "node:crypto";
import { connect, deliver, mockMessagingProvider, newNumber } from "./mock-provider.js";

const refusal = (status, code, message) => [status, { code, message, status }, { "twilio-request-id": `RQ${code}` }];

export async function twilio() {
  const account = `AC${randomUUID().replaceAll("-", "")}`;

  /** The resources and their fields are those of Twilio's Python library. */
  function read({ pathname, searchParams: query }) {
    const own = {
      sms_url: provider.hook ?? "",
      sms_method: "POST",
      sms_application_sid: null,
      ...provider.numberState,
    };
    const matching = (filter, fields) => (provider.number.includes(query.get(filter)) ? [{ ...fields, ...own }] : []);
    const resource = pathname.replace(/^\/2010-04-01\/Accounts\/AC\w+|\.json$/g, "");
    if (resource === "/Messages") return { messages: [] };
    if (provider.hasOnlyMessages) return [404, ""];
    if (resource === "") return provider.accountState;
    if (resource === "/SMS/ShortCodes") return { short_codes: matching("ShortCode", { short_code: provider.number }) };
    if (resource !== "/IncomingPhoneNumbers") return refusal(404, 20404, "Not found");
    const fields = { phone_number: provider.number, capabilities: { sms: true } };
    return { incoming_phone_numbers: matching("PhoneNumber", fields) };
  }

  const provider = await mockMessagingProvider("twilio", ({ method, address, headers, body }) => {
    if (headers.authorization !== provider.authorization()) return refusal(401, 20003, "Authenticate");
    if (method === "GET") return read(address);
    // Twilio's error dictionary, 21608 and 63038. This trial account has verified no recipient.
    if (provider.accountState.type === "Trial") return refusal(400, 21608, "The number is unverified");
    if (provider.sent.length >= provider.dailyLimit) return refusal(429, 63038, "Daily limit exceeded");
    const form = new URLSearchParams(`${body}`);
    const [to, from, text, callback] = ["To", "From", "Body", "StatusCallback"].map((name) => form.get(name));
    return provider.accept({ to, from, text, callback, files: form.getAll("MediaUrl") }, (sid) => [
      201,
      { sid, status: "queued" },
    ]);
  });
  const number = newNumber();

  function signed(fields, address = provider.hook) {
    const [url] = address.split("#");
    const text = Object.keys(fields)
      .sort()
      .reduce((all, name) => all + name + fields[name], url);
    const signature = createHmac("sha1", provider.token).update(text).digest("base64");
    return { url, body: `${new URLSearchParams(fields)}`, headers: { "x-twilio-signature": signature } };
  }
  const message = (from, text, more) =>
    signed({ MessageSid: `SM${randomUUID()}`, From: from, To: number, Body: text, ...more });
  const status = ({ id, to, callback }, state, more) =>
    signed({ MessageSid: id, MessageStatus: state, To: to, ...more }, callback);
  return Object.assign(provider, {
    number,
    settings: { number, account_sid: account, server: provider.url },
    credentials: { token: provider.token },
    authorization: () => `Basic ${btoa(`${account}:${provider.token}`)}`,
    accountState: { status: "active", type: "Full" },
    /** Replaces fields of the number's resource. */
    numberState: {},
    dailyLimit: Number.POSITIVE_INFINITY,
    /** As another provider that copies only a part of the API. */
    hasOnlyMessages: false,
    /** Serves a file from the second request on: the webhook can come before it (chatwoot/chatwoot#15504). */
    announceFile(name, content) {
      let asked = 0;
      provider.files.set(name, () => (asked++ ? content : refusal(404, 20404, "Not found")));
      return `${provider.url}/files/${name}`;
    },
    message,
    status,
    write: (...parts) => deliver(message(...parts)),
    report: (...parts) => deliver(status(...parts)),
  });
}

export const smsLine = async (firm, options) => connect(firm, "sms", await twilio(), options);
