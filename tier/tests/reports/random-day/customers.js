// A customer's side of each channel. A request has its id before its first attempt, so a repeat adds nothing.

import { randomUUID } from "node:crypto";
import { persist } from "../../harness/company.js";

const FILE = { name: "order.txt", data: btoa("A-0042") };

async function visitor(centre, { public_key }) {
  const { ticket } = await centre.post(`/chat/${public_key}/session`, { visitor: randomUUID() });
  const call = (name, input) =>
    centre.post(`/chat/${public_key}/${name}`, input, { authorization: `Bearer ${ticket}` });
  return {
    write: (text) => call("send", { id: randomUUID(), text }),
    attach: (text) => call("upload", { id: randomUUID(), text, file: FILE }),
    leave: () => call("end", {}),
    rate: (score) => call("rate", { score }),
  };
}

async function appUser(centre, { api_key }, { earlier }) {
  const request = (name, input) => centre.post(`/apps/v1/${name}`, input, { authorization: `Bearer ${api_key}` });
  const { id: thread } = await request("Start", { customer: { id: randomUUID() }, earlier });
  const call = (name, input) => request(name, { thread, ...input });
  return {
    thread,
    write: (text) => call("Send", { id: randomUUID(), text }),
    attach: (text) => call("Send", { id: randomUUID(), text, file: FILE }),
    leave: () => call("Close"),
    rate: (score) => call("Rate", { score }),
  };
}

function correspondent(centre, provider) {
  const from = `${randomUUID()}@example.com`;
  function write(text) {
    const events = [{ type: "message", id: randomUUID(), from, text }];
    const hook = () => `${centre.anyInstance().web}${new URL(provider.hook).pathname}`;
    return persist(async () => (await provider.post(hook(), events)).ok);
  }
  return { write };
}

const BY_CHANNEL = { chat: visitor, digital_connect: appUser, email: correspondent };

/** A new customer of a touchpoint. `options.earlier` has the messages that an app brings along. */
export const newCustomer = (centre, touchpoint, options) => BY_CHANNEL[touchpoint.channel](centre, touchpoint, options);
