import { createHmac } from "node:crypto";

/** A customer's token for a chat, as the company's server signs it. */
export function identityToken(chat, claims) {
  const encode = (json) => Buffer.from(JSON.stringify(json)).toString("base64url");
  const exp = Math.floor(Date.now() / 1000) + 600;
  const signed = `${encode({ alg: "HS256" })}.${encode({ aud: chat.public_key, exp, ...claims })}`;
  return `${signed}.${createHmac("sha256", chat.secret).update(signed).digest("base64url")}`;
}
