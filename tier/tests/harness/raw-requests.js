// Requests made by hand: bodies that stall, and gRPC without a client library.

import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { connect } from "node:net";
import { defer } from "./processes.js";

/** A POST over HTTP/1.1 that announces `length` bytes and sends `body`. `answer` holds the text that has come. */
export function rawPost(url, headers, length, body = "{") {
  const { port, host, pathname, origin } = new URL(url);
  const lines = Object.entries({ host, origin, "content-length": length, ...headers }).map((pair) => pair.join(": "));
  const socket = connect(port, "127.0.0.1").on("error", () => {});
  const call = { socket, answer: "" };
  socket.on("data", (bytes) => {
    call.answer += bytes.toString("latin1");
  });
  socket.write(`POST ${pathname} HTTP/1.1\r\n${lines.join("\r\n")}\r\n\r\n${body}`);
  defer(() => socket.destroy());
  return call;
}

export async function http2(url, options) {
  const session = connectHttp2(url, options).on("error", () => {});
  defer(() => session.destroy());
  await once(session, "remoteSettings");
  return session;
}

const varint = (number) => (number < 128 ? [number] : [(number % 128) + 128, ...varint(Math.floor(number / 128))]);

/** A protobuf field that holds a text, bytes or a message. */
export function field(number, ...parts) {
  const payload = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from([...varint(number * 8 + 2), ...varint(payload.length)]), payload]);
}

export const repeated = (count, bytes) => Buffer.alloc(count * bytes.length, bytes);

/** A unary call. With `length` above the message's, the request stays open. */
export function grpc(session, path, message, { headers = {}, length = message.length, compressed = false } = {}) {
  const prefix = Buffer.from([Number(compressed), 0, 0, 0, 0]);
  prefix.writeUInt32BE(length, 1);
  const stream = session.request({ ":method": "POST", ":path": path, "content-type": "application/grpc", ...headers });
  stream[length === message.length ? "end" : "write"](Buffer.concat([prefix, message]));
  const chunks = [];
  return new Promise((resolve) => {
    const finish = ({ "grpc-status": status, "grpc-message": text = "" }) => {
      if (status) resolve({ status: Number(status), text: decodeURIComponent(text), body: Buffer.concat(chunks) });
    };
    stream.on("data", (chunk) => chunks.push(chunk));
    stream.on("response", finish).on("trailers", finish);
    stream.on("error", (error) => resolve({ text: error.message }));
  });
}
