// The part of Meta's stand-ins that concerns the app: its secret, its token and its webhook.

import { createHmac } from "node:crypto";

export const APP_ID = "1";
export const APP_SECRET = "app-secret";

export const refusal = (code, message, subcode, headers) => [
  400,
  { error: { code, message, error_subcode: subcode, fbtrace_id: `Trace${code}` } },
  headers,
];

/** Meta, "Rate limits": a header gives the minutes until requests are taken again. */
export const rateLimit = (code, type, minutes) =>
  refusal(code, "Too many calls", undefined, {
    "x-business-use-case-usage": JSON.stringify({
      1: [{ type, call_count: 100, estimated_time_to_regain_access: minutes }],
    }),
  });

/** An app that is set up correctly. Tests change its fields. */
export const newApp = (object, token) => ({
  requiresSecret: false,
  isReviewed: true,
  webhook: { object, active: true, fields: [{ name: "messages" }] },
  token: { app_id: APP_ID, is_valid: true, expires_at: 0, ...token },
});

/** Answers the requests about the app, and those with a bad proof. Returns nothing for any other. */
export function answerForApp(provider, { address, headers }) {
  const { app } = provider;
  const token = headers.authorization?.split(" ")[1] ?? "";
  const name = address.pathname.split("/").at(-1);
  // The Graph API's reference for /{app-id}/subscriptions and /debug_token: both take the app's own token.
  const needsAppToken = ["subscriptions", "debug_token"].includes(name);
  if (needsAppToken && token !== `${APP_ID}|${APP_SECRET}`) return refusal(190, "Invalid access token signature");

  // Meta, "Secure requests".
  const proof = address.searchParams.get("appsecret_proof");
  if (!proof && app.requiresSecret) return refusal(100, "This call requires an appsecret_proof argument");
  if (proof && proof !== createHmac("sha256", APP_SECRET).update(token).digest("hex"))
    return refusal(100, "Invalid appsecret_proof");

  if (name === "subscriptions") return { data: [{ callback_url: provider.hook, ...app.webhook }] };
  if (name !== "debug_token") return;
  const invalid = { is_valid: false, scopes: [], error: { code: 190, message: "The session has expired" } };
  return { data: address.searchParams.get("input_token") === provider.token ? app.token : invalid };
}
