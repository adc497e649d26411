// A name server for a test file that runs with `needsPhones({ hasNameServer: true })`.

import { createSocket } from "node:dgram";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { defer } from "../processes.js";
import { OWN_RESOLVER } from "./namespace.js";

const HEADER_BYTES = 12;
const TYPE = { a: 1, srv: 33 };
const IS_ANSWER = 0x8180;
const NAME_OF_QUESTION = 0xc00c;
const isAsked = existsSync("/etc/resolv.conf") && readFileSync("/etc/resolv.conf").equals(readFileSync(OWN_RESOLVER));

export const needsNameServer = isAsked ? {} : { skip: "the resolver cannot be replaced" };

const words = (...values) => values.flatMap((value) => [value >> 8, value & 255]);
const labels = (name) => [...name.split("."), ""].flatMap((label) => [label.length, ...Buffer.from(label)]);

/** Each record has a `name`, and either an `address`, or a `priority`, a `port` and a `target`. */
export async function nameServer(records) {
  const socket = createSocket("udp4").bind(53, "127.0.0.1");
  await once(socket, "listening");
  defer(() => socket.close());
  socket.on("message", (query, client) => {
    const question = query.subarray(HEADER_BYTES, query.indexOf(0, HEADER_BYTES) + 5);
    const answers = [];
    for (const { name, address, priority, port, target } of records) {
      const typeAndClass = words(address ? TYPE.a : TYPE.srv, 1);
      if (!question.equals(Buffer.from([...labels(name), ...typeAndClass]))) continue;
      const data = address ? address.split(".").map(Number) : [...words(priority, 0, port), ...labels(target)];
      answers.push([...words(NAME_OF_QUESTION), ...typeAndClass, ...words(0, 60, data.length), ...data]);
    }
    const header = words(query.readUInt16BE(), IS_ANSWER, 1, answers.length, 0, 0);
    socket.send(Buffer.from([...header, ...question, ...answers.flat()]), client.port, client.address);
  });
}
