// The stand-ins for everything outside that a recorded store names: providers, mail servers, a bot and a company's servers.

import { createServer } from "node:net";
import { service } from "../harness/automations/mock-service.js";
import { botServer } from "../harness/bots/bots.js";
import { smtpSink } from "../harness/mail/smtp-sink.js";
import { messenger, whatsapp } from "../harness/messaging/meta.js";
import { twilio } from "../harness/messaging/twilio.js";
import { listen } from "../harness/processes.js";
import { receiver } from "./clients.js";

const HTTP_PEERS = ["sms", "whatsapp", "messenger", "service", "bot", "app"];
export const SERVICE_SECRET = "the secret of the order service";
/** With these weights, one agent can hold a conversation of every channel. */
export const LIGHT_WEIGHTS = ["CHAT", "DIGITAL_CONNECT", "SMS", "EMAIL", "WHATSAPP", "MESSENGER"].map((name) => ({
  channel: `CHANNEL_${name}`,
  points: 1,
}));

const portOf = ({ url }) => new URL(url).port;

export async function startPeers() {
  const orders = await service({ serve: () => ({ state: "shipped" }) });
  const settings = { address: `${orders.url}/orders`, auth: "bearer" };
  orders.connection = { service: "http", settings, credentials: { secret: SERVICE_SECRET } };
  return {
    sms: await twilio(),
    whatsapp: await whatsapp(),
    messenger: await messenger(),
    service: orders,
    bot: await botServer(({ text }) => ({ messages: [{ text: `You said: ${text}` }] })),
    app: await receiver(),
    postbox: await smtpSink(),
  };
}

/** The addresses and credentials that a store has of its peers. */
export const describePeers = (peers, imapPort) => ({
  urls: Object.fromEntries(HTTP_PEERS.map((name) => [name, peers[name].url])),
  imapPort,
  smtpPort: portOf(peers.postbox),
  smsAuthorization: peers.sms.authorization(),
  whatsappToken: peers.whatsapp.token,
  messengerToken: peers.messenger.token,
  signingSecret: peers.service.signingSecret,
});

/** Makes new peers accept the recorded credentials. Returns each recorded address with its replacement. */
export async function replacePeers(recorded, peers) {
  peers.sms.authorization = () => recorded.smsAuthorization;
  peers.whatsapp.token = recorded.whatsappToken;
  peers.messenger.token = recorded.messengerToken;
  // The mailbox is not part of the recording, so its server is down.
  const imapPort = await listen(createServer((socket) => socket.destroy()));
  return [
    ...HTTP_PEERS.map((name) => [recorded.urls[name], peers[name].url]),
    [`"imap_port":${recorded.imapPort}`, `"imap_port":${imapPort}`],
    [`"smtp_port":${recorded.smtpPort}`, `"smtp_port":${portOf(peers.postbox)}`],
  ];
}
