import { createHmac } from "node:crypto";

/** A customer's identity for a chat, as the company's server signs it. */
export function token({ secret, public_key }, claims, alg = "HS256") {
  const parts = [{ alg }, { sub: "c-1", aud: public_key, exp: Date.now() / 1000 + 300, ...claims }];
  const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${signed}.${createHmac("sha256", secret).update(signed).digest("base64url")}`;
}
