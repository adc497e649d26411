// An identity provider whose answers a test dictates, and a tier that is registered there.

import { generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { listen } from "../processes.js";

export const SECRET = "a secret: with+signs";
export const newKey = () => generateKeyPairSync("rsa", { modulusLength: 2048 });

/** A server without a handler, and a tier that takes it for its provider. */
export async function register(account, { args = [], env, path = "" } = {}) {
  const server = createServer();
  const [issuer, file] = [`http://127.0.0.1:${await listen(server)}${path}`, account.cluster.file("secret")];
  writeFileSync(file, `${SECRET}\n`);
  const flags = ["--oidc-issuer", issuer, "--oidc-client-id", "desk", "--oidc-client-secret-file", file];
  const tier = await account.cluster.tier([...flags, ...args], env);
  return { server, issuer, tier, web: tier.web };
}

function signed(claims, { key, alg }) {
  const parts = [{ typ: "JWT", alg, kid: "1" }, claims];
  const body = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${body}.${alg === "none" ? "" : sign("sha256", Buffer.from(body), key.privateKey).toString("base64url")}`;
}

/** The method of a token request with the right secret. None if it names the client twice, which Okta refuses. */
function methodOf(request, form) {
  const basic = request.headers.authorization?.match(/^Basic (.*)/)?.[1];
  if (!basic) return form.get("client_id") === "desk" && form.get("client_secret") === SECRET && "client_secret_post";
  const secret = new URLSearchParams(atob(basic).replace(":", "=")).get("desk");
  return secret === SECRET && !form.has("client_id") && !form.has("client_secret") && "client_secret_basic";
}

/** `offers` are the methods in its discovery, and `takes` is the one that the client is registered with. */
export async function mockProvider(account, { offers, takes = "client_secret_basic", ...options } = {}) {
  const [{ server, issuer, tier, web }, own] = [await register(account, options), newKey()];
  let grant = {};
  async function answer(request) {
    switch (request.url.split("/").at(-1)) {
      case "openid-configuration":
        return {
          issuer,
          authorization_endpoint: `${issuer}/authorize`,
          token_endpoint: `${issuer}/token`,
          userinfo_endpoint: `${issuer}/userinfo`,
          jwks_uri: `${issuer}/keys`,
          token_endpoint_auth_methods_supported: offers,
        };
      case "keys":
        return { keys: [{ ...own.publicKey.export({ format: "jwk" }), use: "sig", kid: "1" }] };
      case "token":
        return methodOf(request, new URLSearchParams(await text(request))) === takes && grant.tokens;
      case "userinfo":
        return request.headers.authorization === `Bearer ${grant.tokens.access_token}` && grant.userInfo;
    }
  }
  server.on("request", async (request, response) => {
    const body = await answer(request);
    response.writeHead(body ? 200 : 401).end(JSON.stringify(body || { error: "invalid_client" }));
  });

  const begin = () => fetch(`${web}/sign-in/sso`, { redirect: "manual" });
  const cookieOf = (response) => response.headers.get("set-cookie")?.split(";")[0];
  return {
    issuer,
    tier,
    anotherBrowser: async () => cookieOf(await begin()),
    /** The address of the user who gets a session for these claims; `null` if none does. */
    async signIn({ key = own, alg = "RS256", cookie, headers, userInfo = {}, ...changed }) {
      const begun = await begin();
      const { state, nonce } = Object.fromEntries(new URL(begun.headers.get("location")).searchParams);
      const now = Math.floor(Date.now() / 1000);
      const claims = { iss: issuer, aud: "desk", sub: randomUUID(), iat: now, exp: now + 600, nonce, ...changed };
      grant = {
        tokens: { token_type: "Bearer", access_token: randomUUID(), id_token: signed(claims, { key, alg }) },
        userInfo: userInfo && { sub: claims.sub, ...userInfo },
      };
      const back = await fetch(`${web}/sign-in/callback?code=1&state=${state}`, {
        redirect: "manual",
        headers: { cookie: cookie ?? cookieOf(begun), ...headers },
      });
      if (!cookieOf(back)) return null;
      this.lastCookie = cookieOf(back);
      const page = await fetch(web, { headers: { cookie: cookieOf(back), ...headers } });
      return (await page.text()).match(/"email":"(.*?)"/)[1];
    },
  };
}
