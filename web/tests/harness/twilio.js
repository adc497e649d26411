// A stand-in for Twilio, with one number.

import { createHmac, randomUUID } from "node:crypto";
import { connect, deliver, newNumber, standIn } from "./stand-in.js";

export async function twilio() {
  const account = `AC${randomUUID().replaceAll("-", "")}`;
  const provider = await standIn("twilio", ({ method, headers, body }) => {
    if (headers.authorization !== provider.authorization()) return [401, { code: 20003, message: "Authenticate" }];
    if (method === "GET") return { messages: [] };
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
    message,
    status,
    write: (...parts) => deliver(message(...parts)),
    report: (...parts) => deliver(status(...parts)),
  });
}

export const smsLine = async (firm, options) => connect(firm, "sms", await twilio(), options);
