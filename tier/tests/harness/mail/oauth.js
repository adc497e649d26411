// A provider's sign-in for the account `MODERN` of the mail servers, whose access tokens it gives out.

import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { text as bodyOf } from "node:stream/consumers";
import { listen } from "../processes.js";
import { MODERN } from "./servers.js";

const visit = async (address, cookie) =>
  (await fetch(address, { headers: { cookie }, redirect: "manual" })).headers.get("location");

/** As Microsoft does, it replaces the refresh token at each use. */
export async function mailSignIn(mail) {
  const grant = { current: "", challenge: "", count: 0 };
  const port = await listen(
    createServer(async (request, response) => {
      const asked = Object.fromEntries(new URLSearchParams(await bodyOf(request)));
      const proof = createHash("sha256")
        .update(asked.code_verifier ?? "")
        .digest("base64url");
      const isRight = asked.code
        ? asked.code === "code" && proof === grant.challenge
        : asked.refresh_token === grant.current;
      if (!isRight) return response.writeHead(400).end('{"error":"invalid_grant"}');
      grant.current = `refresh-${++grant.count}`;
      const body = new URLSearchParams({
        grant_type: "refresh_token",
        refresh_token: MODERN,
        client_secret: asked.client_secret,
      });
      const token = await (await fetch(mail.token_url, { method: "POST", body })).json();
      response.end(JSON.stringify({ ...token, refresh_token: grant.current }));
    }),
  );
  return {
    grant,
    settings: {
      sign_in: "oauth",
      client_id: "desk",
      authorize_url: `http://127.0.0.1:${port}/authorize`,
      token_url: `http://127.0.0.1:${port}/token`,
    },
    /** Starts a sign-in at our address. The result comes back with a code, and gives the page that follows. */
    async begin(address, cookie) {
      const asked = new URL(await visit(address, cookie)).searchParams;
      grant.challenge = asked.get("code_challenge");
      return (code, as = cookie) =>
        visit(`${asked.get("redirect_uri")}?${new URLSearchParams({ code, state: asked.get("state") })}`, as);
    },
    expire: () => fetch(mail.token_url.replace("token", "expire"), { method: "POST" }),
  };
}
