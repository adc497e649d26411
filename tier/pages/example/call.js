// The simulated customer's telephone.

import { h, patch } from "../lib/dom.js";
import { post } from "../lib/net.js";
import { addTexts, t, word } from "../lib/text.js";
import { button } from "../lib/ui.js";

await addTexts("example");

const REFRESH_MS = 500;

/** @param {string} key */
const text = (key) => word("handset", key);

const status = h("p", { role: "status" });
const keys = h("div", "buttons");

/** @param {"call" | "hang_up"} [act] */
async function exchange(act) {
  /** @type {Api.SimulatedCall} */
  const { state } = await post("/try/call", { act });
  const isIdle = state === "idle";
  patch(status, text(state));
  const key = button(text(isIdle ? "call" : "hang_up"), () => exchange(isIdle ? "call" : "hang_up"), {
    look: isIdle ? "primary" : "danger",
  });
  patch(keys, state !== "no_line" && key);
}

document.body.append(
  h(
    "main",
    "phone",
    h("h1", "unseen", t("try_phone")),
    h("p", "notice calm", text("about")),
    h("div", "handset", h("h2", {}, "Example Cycles"), h("p", "muted", "+1 202 555 0100"), status, keys),
    h("p", "muted endings", text("endings")),
  ),
);
await exchange();
// The next poll makes up for a failed one.
setInterval(() => exchange().catch(() => {}), REFRESH_MS);
